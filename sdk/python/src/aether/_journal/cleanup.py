"""Tells a clean-up in `finally` from a fallback or a compensation in `except`.

Python runs both while it handles the exception, so only the handler's source shows the difference.
Without the source, nothing counts as a clean-up.
"""

import ast
import functools
import linecache
import types
from collections.abc import Iterable, Iterator

_OPERATIONS = ("step", "call", "put", "delete")


def is_cleaning_up(error: BaseException) -> bool:
    """Whether the frame that handles an error is at an operation that a success would reach too."""
    at = error.__traceback__
    return at is not None and _is_cleanup(at.tb_frame.f_code, at.tb_lineno, at.tb_frame.f_lineno)


@functools.lru_cache(maxsize=256)
def _is_cleanup(code: types.CodeType, raised_at: int, line: int) -> bool:
    try:
        module = ast.parse("".join(linecache.getlines(code.co_filename)))
    except SyntaxError:
        return False
    for block in ast.walk(module):
        if not isinstance(block, ast.Try) or not _statement_at(block.body, raised_at):
            continue
        receiver = _receiver_of(_statement_at(block.finalbody, line))
        if receiver is not None:
            changed = _names(_targets([*block.body, *block.handlers, *block.orelse], receiver))
            # A nested function may read any variable in a cell.
            return changed.isdisjoint({*_names(block.finalbody), *code.co_cellvars})
    return False


def _statement_at(block: list[ast.stmt], line: int) -> ast.stmt | None:
    return next((s for s in block if s.lineno <= line <= (s.end_lineno or 0)), None)


def _receiver_of(statement: ast.stmt | None) -> set[str] | None:
    """Returns the names in `call`, if a statement is as plain as `await call.step(...)`."""
    value = statement.value if isinstance(statement, ast.Expr | ast.Assign) else None
    match value.value if isinstance(value, ast.Await) else value:
        case ast.Call(func=ast.Attribute(value=receiver, attr=method)) if method in _OPERATIONS:
            return _names([receiver])
    return None


def _targets(block: Iterable[ast.AST], call: set[str]) -> Iterator[ast.AST]:
    """Yields what a block may change: by assignment, by a method, or by yielding it."""
    for node in _walk(block):
        match node:
            case ast.Call(func=ast.Attribute(value=receiver)) if _names([receiver]) != call:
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
