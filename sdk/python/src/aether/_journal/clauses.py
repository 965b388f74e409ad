"""Finds the `finally` and `except` clauses that an exception passes.

Python runs both kinds while it handles the exception, so only the handler's source shows the
difference. Without the source, nothing counts as a clean-up, and each frame may catch.
"""

import ast
import builtins
import functools
import linecache
import sys
import traceback
import types
from typing import Any

_RUNTIME = {__name__.partition(".")[0], *sys.stdlib_module_names}
_EXITS = ("__exit__", "__aexit__")


def passing_error() -> BaseException | None:
    """Returns the error for which the caller is in a `finally` clause or in a context's exit."""
    error = sys.exception()
    at = None if error is None else error.__traceback__
    if at is None:
        return None
    callee = sys._getframe()
    for frame, line in traceback.walk_stack(sys._getframe()):
        if frame is at.tb_frame:
            is_cleanup = _is_exit_for(error, callee) or any(
                _spans([block], at.tb_lineno) and _spans(block.finalbody, line)
                for block in _try_blocks(frame.f_code.co_filename) or ()
            )
            return error if is_cleanup else None
        callee = frame
    return None


def _is_exit_for(error: BaseException, frame: types.FrameType) -> bool:
    """A `with` block inside an `except` clause also ends while that error is being handled."""
    values = frame.f_locals.values() if frame.f_code.co_name in _EXITS else ()
    return any(v is error for value in values for v in (value if type(value) is tuple else [value]))


def may_be_caught(error: BaseException) -> bool:
    """Whether an error has reached an `except` clause that fits it."""
    for frame, line in traceback.walk_tb(error.__traceback__):
        if frame.f_globals.get("__name__", "").partition(".")[0] in _RUNTIME:
            continue
        blocks = _try_blocks(frame.f_code.co_filename)
        if blocks is None:
            return True
        clauses = (c for block in blocks if _spans(block.body, line) for c in block.handlers)
        if any(_fits(error, _resolve(clause.type, frame)) for clause in clauses):
            return True
    return False


@functools.lru_cache(maxsize=64)
def _try_blocks(path: str) -> list[ast.Try | ast.TryStar] | None:
    """Returns None for a file without source."""
    try:
        module = ast.parse("".join(linecache.getlines(path)))
    except SyntaxError:
        return None
    blocks = [node for node in ast.walk(module) if isinstance(node, ast.Try | ast.TryStar)]
    return blocks if module.body else None


def _spans(statements: list[ast.stmt], line: int) -> bool:
    return any(s.lineno <= line <= (s.end_lineno or 0) for s in statements)


def _resolve(classes: ast.expr | None, frame: types.FrameType) -> Any:
    """Returns what an `except` clause names, or BaseException if that is not plain."""
    match classes:
        case ast.Name(id=name) if name not in frame.f_locals:
            return frame.f_globals.get(name, getattr(builtins, name, BaseException))
        case ast.Attribute(value=owner, attr=name):
            return getattr(_resolve(owner, frame), name, BaseException)
        case ast.Tuple(elts=members):
            return tuple(_resolve(member, frame) for member in members)
    return BaseException


def _fits(error: BaseException, classes: Any) -> bool:
    try:
        return isinstance(error, classes)
    except TypeError:
        return True
