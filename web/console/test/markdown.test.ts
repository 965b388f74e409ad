import assert from "node:assert/strict";
import { test } from "node:test";
import { type ComponentChild, isValidElement } from "preact";
import { highlight } from "../src/highlight.tsx";
import { maxMarkdown, renderMarkdown, safeUrl } from "../src/markdown.tsx";

/** Returns a compact form of the elements: tag(children), with the target of a link. */
function outline(node: ComponentChild): string {
  if (Array.isArray(node)) return node.map(outline).join("");
  if (!isValidElement(node)) return String(node ?? "");
  if (typeof node.type === "function") return outline(node.props.children);
  const { href, children } = node.props as { href?: string; children?: ComponentChild };
  return `${String(node.type)}${href ? `@${href}` : ""}(${outline(children)})`;
}

const rendered = (text: string): string => outline(renderMarkdown(text));

test("Markdown becomes elements", () => {
  const cases: [string, string][] = [
    ["# a\n*b* **c** ~~d~~ `e`\nf", "h3(a)p(em(b) strong(c) s(d) code(e)br()f)"],
    ["- a\n- b\n\n> c\n\n---", "ul(li(a)li(b))blockquote(p(c))hr()"],
    ["```go\nx < y", "x < y"],
    ["See https://example.com/a_(b). Not agent.py or `https://example.com`", "p(See a@https://example.com/a_(b)(https://example.com/a_(b)). Not agent.py or code(https://example.com))"],
    ["| a |\n| - |\n| b |", "table(thead(tr(th(a)))tbody(tr(td(b))))"],
    ["[a](https://example.com) ![b](https://example.com/b)", "p(a@https://example.com/(a) a@https://example.com/b([image: b]))"],
    ["<b>a</b> &amp; &#x202e; 👩\u200d💻", "p(<b>a</b> & \u2423 👩\u200d💻)"],
  ];
  for (const [text, want] of cases) assert.equal(rendered(text), want);
});

test("code gets colours, and each prefix keeps its text", () => {
  assert.equal(outline(highlight('return "<b>" # why\n', "py title")), 'span(return) span("<b>") span(# why)\n');
  const code = 'def f[x]:\n\n\t"""a\n"""  `b` /* <div a="é😀"> \\\n';
  for (const language of ["python", "tsx", "html", "sh", "unknown"]) {
    for (let end = 0; end <= code.length; end++) assert.equal(outline(highlight(code.slice(0, end), language)).replace(/span\(|\)/g, ""), code.slice(0, end));
  }
});

test("only absolute web and mail addresses become links", () => {
  for (const url of ["https://example.com/a?b#c", "http://example.com/", "mailto:a@example.com"]) assert.equal(safeUrl(url), url);
  const unsafe = ["", "javascript:1", " javascript:1", "data:,", "blob:https://example.com/1", "file:///a", "//example.com", "/a", "#code=a", "http:a", "https://", "https://a:b@example.com"];
  for (const url of [...unsafe, `https://example.com/${"a".repeat(3000)}`]) assert.equal(safeUrl(url), undefined, url);
});

test("no prefix of a hostile text has an active element or link", () => {
  const text = '<img src=x onerror=f()> [a](javascript:f()) <javascript:f()> ![b](data:image/png;base64,AA) [c][d]\n\n[d]: data:image/gif;base64,AA "e"';
  for (let end = 0; end <= text.length; end++) {
    const paragraphs = renderMarkdown(text.slice(0, end)).flat().filter(isValidElement);
    for (const p of paragraphs) {
      assert.equal(p.type, "p");
      assert.deepEqual([p.props.children].flat(9).filter(isValidElement), [], text.slice(0, end));
    }
  }
});

test("a text that is too long or too complex is shown as plain text", () => {
  const start = `${"a".repeat(maxMarkdown - 1)}\n`;
  assert.equal(rendered(`${start}**b**`), `p(${start.trim()})p(**b**)`);
  const tables = `${"|a".repeat(250)}\n${"|-".repeat(250)}\n${"a\n".repeat(250)}\n`.repeat(60);
  const nested = `${"*".repeat(4000)}a${"*".repeat(4000)}`;
  for (const text of [tables, nested]) assert.ok(rendered(text) === `p(${text})`, text.slice(0, 20));
});
