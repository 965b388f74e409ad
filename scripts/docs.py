"""Builds the manual's site. scripts/docs.sh runs it in the checkout's root, with its tools."""

import json
import os
import re
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

import pygments
from pygments.formatters.html import HtmlFormatter
from pygments.lexers.go import GoLexer

BUILD = Path(".cache/docs")
PAGES = BUILD / "pages"
MARKDOWN = BUILD / "markdown"
INDEX = Path("docs/README.md")
LAST_SECTION = "\n## Running the examples\n"
# Former pages that the files of a released `gateway new` name, and their successors.
MOVED = {"build/application.md": "guide/install.md"}
GO_REFERENCE = "api/go.md"
CODE_OR_LINK = re.compile(r"^```.*?^```$|\]\((?P<path>[^)#:\s]+)(?=[)#])", re.S | re.M)
ENTRY = re.compile(r"^- \[(.+?)\]\((.+?)\).*", re.M)
# A listing in Python, and the same program in Go, which the Markdown folds away.
LISTINGS = re.compile(
    r"^(?P<Python>```python\n(?:(?!```).*\n)*```\n)\n"
    r"<details><summary>Go</summary>\n\n(?P<Go>```go\n(?:(?!```).*\n)*```\n)\n</details>\n",
    re.M,
)
MODULES = ["blocking", "errors", "notices", "testing", "langgraph", "openai_agents", "pydantic_ai"]


def write(page: Path | str, text: str) -> None:
    (PAGES / page).parent.mkdir(parents=True, exist_ok=True)
    (PAGES / page).write_text(text)


def as_markdown(source: Path) -> str:
    if source.suffix == ".md":
        return source.read_text()
    title = f"# `{source}`\n\n"
    if source.is_file():
        return f"{title}````{source.suffix[1:]}\n{source.read_text()}\n````\n"
    names = subprocess.check_output(["git", "ls-files"], cwd=source, text=True).splitlines()
    # The site has the files of an example, but only lists those of the product.
    item = "- [`{0}`]({1}/{0})\n" if source.is_relative_to("examples") else "- `{0}`\n"
    return title + "".join(item.format(name, source.name) for name in names)


def stage(source: Path) -> Path:
    """Adds a file or directory to the site, with all that it links to, and returns its page."""
    if source.is_relative_to("docs") and source.suffix in (".md", ".png"):
        page = source.relative_to("docs")
    else:  # Zensical would skip a name that begins with a dot.
        page = Path(f"repository/{source}".replace("/.", "/dot-").removesuffix(".md") + ".md")
    if (PAGES / page).exists():
        return page
    write(page, "")  # Pages link to each other in cycles.

    def relink(match: re.Match[str]) -> str:
        if not match["path"]:
            return match[0]
        target = Path(os.path.normpath(source.parent / match["path"]))
        if not target.exists():
            sys.exit(f"{source}: dangling link to {match['path']}")
        return "](" + os.path.relpath(stage(target), page.parent)

    if page.suffix == ".png":
        shutil.copy(source, PAGES / page)
    elif source.suffix == ".md" or source.is_dir():
        write(page, CODE_OR_LINK.sub(relink, as_markdown(source)))
    else:
        write(page, as_markdown(source))
    return page


def with_tabs(page: str) -> str:
    """Shows the languages of each listing as tabs, in a syntax that only the site knows."""

    def tabs(listing: re.Match[str]) -> str:
        return "\n".join(
            f'=== "{language}"\n\n{textwrap.indent(code, "    ")}'
            for language, code in listing.groupdict().items()
        )

    return LISTINGS.sub(tabs, page)


def with_linked_types(page: str) -> str:
    """Renders the declarations of the Go reference as HTML, in which each type is a link."""
    types = "|".join(re.findall(r"^type (\w+)", page, re.M))
    # A name after a dot belongs to another package.
    name = re.compile(rf'(?<!\.</span>)<span class="nx">({types})</span>')

    def html(block: re.Match[str]) -> str:
        code = pygments.highlight(block[1], GoLexer(), HtmlFormatter(nowrap=True))
        code = name.sub(r'<a href="#\1">\1</a>', code)
        return f'<div class="highlight declaration"><pre><code>{code}</code></pre></div>\n'

    return re.sub(r"^```go\n(.*?)^```\n", html, page, flags=re.S | re.M)


def for_site(page: Path) -> str:
    """Returns a page with the markup that its published Markdown should not have."""
    text = page.read_text()
    if page == PAGES / GO_REFERENCE:
        return with_linked_types(text)
    # A user who searches wants the manual, and not the pages for contributors or the changelog.
    if page.relative_to(PAGES).parts[0] in ("internals", "repository"):
        text = "---\nsearch: {exclude: true}\n---\n" + text
    return with_tabs(text)


def sdk_references() -> str:
    """Generates the references from the SDKs' source, and returns their section of the index."""
    section = "\n## SDK reference\n\n"
    for module in ["aether", *(f"aether.{name}" for name in MODULES)]:
        write(f"api/{module}.md", f"# Python: {module}\n\n::: {module}\n")
        section += f"- [Python: {module}](api/{module}.md)\n"
    go = subprocess.check_output(["go", "run", "tools/docs/goreference.go"], text=True)
    write(GO_REFERENCE, go)
    subprocess.run(["typedoc", "--options", "tools/docs/typedoc.json"], check=True)
    return section + f"- [Go]({GO_REFERENCE})\n- [TypeScript](api/typescript/index.html)\n"


def write_redirects(site: Path) -> None:
    """Keeps the address of each moved page, as HTML and as Markdown."""
    for former, successor in MOVED.items():
        if not (PAGES / successor).exists():
            sys.exit(f"{former} has moved to {successor}, which does not exist")
        page = site / former
        target = Path(os.path.relpath(site / successor, page.parent))
        page.write_text(f"This page has [moved]({target}).\n")
        html = target.with_suffix(".html")
        page.with_suffix(".html").write_text(
            f'<!doctype html><meta http-equiv="refresh" content="0; url={html}">'
            f'<title>Moved</title>This page has <a href="{html}">moved</a>.\n'
        )


def main() -> None:
    shutil.rmtree(BUILD, ignore_errors=True)
    home = stage(INDEX)
    index = (PAGES / home).read_text()
    index = index.replace(LAST_SECTION, sdk_references() + LAST_SECTION)
    write(home, index)
    shutil.copy(Path(sys.prefix, "node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js"), PAGES)
    shutil.copy("tools/docs/site.css", PAGES)

    navigation: list[dict[str, object]] = [{"Home": str(home)}]
    summary = index.split("\n\n")[1].partition(". ")[0]
    llms = f"# Aether Gateway\n\n> {summary}.\n"
    for section in index.split("\n## ")[1:]:
        if entries := list(ENTRY.finditer(section)):
            title = section.partition("\n")[0]
            navigation.append({title: [{entry[1]: entry[2]} for entry in entries]})
            llms += f"\n## {title}\n\n" + "".join(f"{entry[0]}\n" for entry in entries)
    # The Markdown of a Python reference has only the module's name.
    write("llms.txt", re.sub(r"(api/aether.*)\.md", r"\1.html", llms))

    shutil.copytree(PAGES, MARKDOWN)
    for page in PAGES.rglob("*.md"):
        page.write_text(for_site(page))

    config = BUILD / "site.yml"
    config.write_text(f"{Path('tools/docs/site.yml').read_text()}nav: {json.dumps(navigation)}\n")
    subprocess.run(["zensical", "build", "--strict", "--config-file", config], check=True)
    shutil.copytree(MARKDOWN, BUILD / "site", dirs_exist_ok=True)  # llms.txt links to it.
    write_redirects(BUILD / "site")


if __name__ == "__main__":
    main()
