"""Follows an exception through the `finally` and `except` clauses of a handler.

Python runs both kinds while it handles the exception, so only the handler's source shows the
difference. Without the source, nothing counts as a clean-up, and each frame may catch.
"""

import ast
import builtins
import contextlib
import functools
import inspect
import linecache
import sys
import traceback
import types
from typing import Any

from .._base.passing import Passing

_SDK = __name__.partition(".")[0]
_RUNTIME = {_SDK, *sys.stdlib_module_names}
_HANDLER_CALLERS = (f"{_SDK}._worker.turn", f"{_SDK}._base.threads")
_EXITS = ("__exit__", "__aexit__")

_Block = ast.Try | ast.TryStar | ast.With
Kind = type[BaseException]


def is_cleanup(passing: Passing) -> bool:
    """Whether an exception is in a `finally` clause or in a context's exit."""
    frame, raised_at = passing.raised
    depth = _depth(passing)
    if depth is None:
        return False
    if depth > 0 and _is_exit_for(passing.error, passing.stack[depth - 1][0]):
        return True
    line = passing.stack[depth][1]
    return any(
        _spans([block], raised_at) and _spans(block.finalbody, line)
        for block in _blocks(frame.f_code.co_filename) or ()
        if not isinstance(block, ast.With)
    )


def leaving_kind(passing: Passing) -> Kind | None:
    """Returns the class with which an exception will leave the handler, or None if it may not.

    In a task or a thread that the handler has started, the runtime catches it.
    """
    kind: Kind | None = type(passing.error)
    for frame, line in passing.stack[_depth(passing) :]:
        module = frame.f_globals.get("__name__")
        if module in _HANDLER_CALLERS:
            return kind
        blocks = [] if module == "contextlib" else _blocks(frame.f_code.co_filename)
        if blocks is None:
            break
        # A block inside the `finally` clause does not get the exception.
        raised_at = passing.raised[1] if frame is passing.raised[0] else line
        for block in reversed(blocks):  # The inner ones first.
            if kind is not None and _spans(block.body, line) and _spans(block.body, raised_at):
                kind = _kind_after(block, kind, frame)
    return None


def may_be_caught(error: BaseException) -> bool:
    """Whether an exception has reached an `except` clause that fits it."""
    for frame, line in traceback.walk_tb(error.__traceback__):
        if frame.f_globals.get("__name__", "").partition(".")[0] in _RUNTIME:
            continue
        blocks = _blocks(frame.f_code.co_filename)
        if blocks is None:
            return True
        if any(
            _spans(block.body, line) and _catcher(block, type(error), frame) for block in blocks
        ):
            return True
    return False


def _depth(passing: Passing) -> int | None:
    """Returns the index in the stack of the frame that handles the exception."""
    frames = (frame for frame, _ in passing.stack)
    return next((depth for depth, frame in enumerate(frames) if frame is passing.raised[0]), None)


def _is_exit_for(error: BaseException, frame: types.FrameType) -> bool:
    """A `with` block inside an `except` clause also ends while that error is being handled."""
    if frame.f_code.co_name not in _EXITS:
        return False
    names, rest, _, values = inspect.getargvalues(frame)
    return any(value is error for value in (*map(values.get, names), *values.get(rest or "", ())))


def _kind_after(block: _Block, kind: Kind, frame: types.FrameType) -> Kind | None:
    """Returns what leaves a block whose body has raised an exception, if that is certain."""
    clause = _catcher(block, kind, frame)
    if clause is None:
        return kind
    if not isinstance(clause, ast.ExceptHandler) or isinstance(block, ast.TryStar):
        return None
    exits = (ast.Raise, ast.Return, ast.Break, ast.Continue)
    if [node for node in ast.walk(clause) if isinstance(node, exits)] != [clause.body[-1]]:
        return None
    match clause.body[-1]:
        case ast.Raise(exc=None):
            return kind
        case ast.Raise(exc=ast.Name(id=name)) if name == clause.name:
            return kind
        case ast.Raise(exc=ast.Call(func=raised) | raised):
            other = _resolve(raised, frame)
            return other if inspect.isclass(other) and issubclass(other, Exception) else None
    return None


def _catcher(block: _Block, kind: Kind, frame: types.FrameType) -> ast.AST | None:
    """Returns the `except` clause or the `suppress` of a block that may take an exception."""
    if isinstance(block, ast.TryStar):
        return block.handlers[0]
    if isinstance(block, ast.Try):
        return next((c for c in block.handlers if _fits(kind, _resolve(c.type, frame))), None)
    for item in block.items:
        match item.context_expr:
            case ast.Call(func=name, args=kinds) if _resolve(name, frame) is contextlib.suppress:
                if _fits(kind, _resolve(ast.Tuple(kinds), frame)):
                    return item
    return None


@functools.lru_cache(maxsize=64)
def _blocks(path: str) -> list[_Block] | None:
    """Returns the outer blocks before the inner ones, or None for a file without source."""
    try:
        module = ast.parse("".join(linecache.getlines(path)))
    except SyntaxError:
        return None
    return [node for node in ast.walk(module) if isinstance(node, _Block)] if module.body else None


def _spans(statements: list[ast.stmt], line: int) -> bool:
    return any(s.lineno <= line <= (s.end_lineno or 0) for s in statements)


def _resolve(node: ast.expr | None, frame: types.FrameType) -> Any:
    """Returns the object that some names stand for, or BaseException if that is not plain."""
    match node:
        case ast.Name(id=name):
            scopes = frame.f_locals, frame.f_globals, vars(builtins)
            return next((scope[name] for scope in scopes if name in scope), BaseException)
        case ast.Attribute(value=owner, attr=name):
            return inspect.getattr_static(_resolve(owner, frame), name, BaseException)
        case ast.Tuple(elts=members):
            return tuple(_resolve(member, frame) for member in members)
    return BaseException


def _fits(kind: Kind, classes: Any) -> bool:
    try:
        return issubclass(kind, classes)
    except TypeError:
        return True
