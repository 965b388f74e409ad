"""Tells which kind of clause is handling an exception.

Python runs `finally` and `except` clauses while it handles the exception, so only the handler's
source shows the difference. Without the source, nothing counts as a clean-up, and each frame may
catch.
"""

import ast
import contextlib
import inspect
import traceback
import types

from .passing import Passing
from .source import (
    EXIT_METHODS,
    Block,
    Scope,
    blocks_around,
    fits,
    is_runtime,
    resolve,
    scope_of,
    spans,
)


def is_cleanup(passing: Passing) -> bool:
    """Whether an exception is in a `finally` clause or in a context's exit."""
    frame, raised_at = passing.raised
    depth = passing.depth()
    if depth is None:
        return False
    if depth > 0 and _is_exit_for(passing.error, passing.stack[depth - 1][0]):
        return True
    line = passing.stack[depth][1]
    return any(
        spans(block.finalbody, line)
        for block in blocks_around(frame.f_code, raised_at) or ()
        if isinstance(block, ast.Try | ast.TryStar)
    )


def may_be_caught(error: BaseException) -> bool:
    """Whether an exception has reached an `except` clause that fits it."""
    for frame, line in traceback.walk_tb(error.__traceback__):
        if is_runtime(frame.f_globals.get("__name__")):
            continue
        blocks, scope = blocks_around(frame.f_code, line), scope_of(frame)
        if blocks is None:
            return True
        if any(spans(block.body, line) and _may_catch(block, error, scope) for block in blocks):
            return True
    return False


def _is_exit_for(error: BaseException, frame: types.FrameType) -> bool:
    """A `with` block inside an `except` clause also ends while that error is being handled."""
    if frame.f_code.co_name not in EXIT_METHODS:
        return False
    names, rest, _, values = inspect.getargvalues(frame)
    return any(value is error for value in (*map(values.get, names), *values.get(rest or "", ())))


def _may_catch(block: Block, error: BaseException, scope: Scope) -> bool:
    if isinstance(block, ast.TryStar):
        return True
    if isinstance(block, ast.Try):
        return any(fits(error, resolve(clause.type, scope)) for clause in block.handlers)
    for item in block.items:
        match item.context_expr:
            case ast.Call(func=name, args=kinds) if resolve(name, scope) is contextlib.suppress:
                if fits(error, resolve(ast.Tuple(kinds), scope)):
                    return True
    return False
