"""Tells a clean-up in `finally` from a fallback or a compensation in `except`.

Python runs both while it handles the exception, so only the handler's source shows the difference.
Without the source, nothing counts as a clean-up.
"""

import ast
import dis
import functools
import linecache
import sys
import traceback
import types
from collections.abc import Iterable, Iterator

_SDK = __name__.partition(".")[0] + "."
_OPERATIONS = ("step", "call", "ask", "sleep", "timeout", "write", "write_data", "get", "put")
"""The methods of a call, which change nothing that a `finally` block could read."""


def passing_error() -> BaseException | None:
    """Returns the error that is being handled, if a success would reach the caller too."""
    error = sys.exception()
    at = None if error is None else error.__traceback__
    if at is None:
        return None
    for frame, line in traceback.walk_stack(sys._getframe()):
        if frame is at.tb_frame:
            return error if _is_cleanup(frame.f_code, at.tb_lineno, line) else None
        if not frame.f_globals.get("__name__", "").startswith(_SDK) and _branches(frame.f_code):
            break
    return None


def _branches(helper: types.CodeType) -> bool:
    names = (instruction.opname for instruction in dis.get_instructions(helper))
    return any("_IF_" in name or name == "FOR_ITER" for name in names)


@functools.lru_cache(maxsize=256)
def _is_cleanup(code: types.CodeType, raised_at: int, line: int) -> bool:
    try:
        module = ast.parse("".join(linecache.getlines(code.co_filename)))
    except SyntaxError:
        return False
    for block in ast.walk(module):
        if not isinstance(block, ast.Try) or not _statement_at(block.body, raised_at):
            continue
        if _is_plain_call(_statement_at(block.finalbody, line)):
            changed = _names(_targets([*block.body, *block.handlers, *block.orelse]))
            # A nested function may read any variable in a cell.
            return changed.isdisjoint({*_names(block.finalbody), *code.co_cellvars})
    return False


def _statement_at(block: list[ast.stmt], line: int) -> ast.stmt | None:
    return next((s for s in block if s.lineno <= line <= (s.end_lineno or 0)), None)


def _is_plain_call(statement: ast.stmt | None) -> bool:
    value = statement.value if isinstance(statement, ast.Expr | ast.Assign) else None
    return isinstance(value.value if isinstance(value, ast.Await) else value, ast.Call)


def _targets(block: Iterable[ast.AST]) -> Iterator[ast.AST]:
    """Yields what a block may change: by assignment, by a method, or by yielding it."""
    for node in _walk(block):
        match node:
            case ast.Call(func=ast.Attribute(value=receiver, attr=name)) if name not in _OPERATIONS:
                yield receiver
            case ast.Yield():
                yield node
            case ast.Name() | ast.Attribute() | ast.Subscript():
                if not isinstance(node.ctx, ast.Load):
                    yield node


def _names(nodes: Iterable[ast.AST]) -> set[str]:
    return {node.id for node in _walk(nodes) if isinstance(node, ast.Name)}


def _walk(nodes: Iterable[ast.AST]) -> Iterator[ast.AST]:
    for node in nodes:
        yield from ast.walk(node)
