"""Finds the private names of other code that a module of an adapter uses."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import aether

ROOT = Path(aether.__file__).parent
ADAPTERS = ["langgraph", "openai_agents", "pydantic_ai"]

# Python and Pydantic document these.
DOCUMENTED = {
    *dir(type),
    *dir(lambda: None),
    *("__aenter__", "__aexit__", "__func__", "__self__", "__cause__", "__context__", "__main__"),
    *("__pydantic_extra__", "__pydantic_private__", "_get_running_loop"),
}


def is_private(name: str) -> bool:
    is_own = name.startswith("_aether_")
    return bool(re.fullmatch(r"_+[a-z]\w*", name)) and name not in DOCUMENTED and not is_own


def private_uses(node: ast.AST) -> Iterator[str]:
    """Yields private imports, members of objects other than `self`, and strings for `getattr`."""
    match node:
        case ast.Import(names):
            yield from (alias.name for alias in names if "._" in alias.name)
        case ast.ImportFrom(module, names, level=0):
            paths = (f"{module}.{alias.name}" for alias in names)
            yield from (path for path in paths if "._" in path)
        case ast.Attribute(owner, name) if is_private(name.lower()):
            if ast.unparse(owner) not in ("self", "cls", "super()"):
                yield ast.unparse(node)
        case ast.Constant(str(text)) if re.fullmatch(r"\w[\w.]*", text):
            if any(map(is_private, text.split("."))):
                yield text
    for child in ast.iter_child_nodes(node):
        if not (isinstance(node, ast.JoinedStr) and isinstance(child, ast.Constant)):
            yield from private_uses(child)


def private_uses_in(path: Path) -> set[str]:
    return set(private_uses(ast.parse(path.read_text())))
