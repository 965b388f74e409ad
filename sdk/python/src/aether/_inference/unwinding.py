"""Predicts from a handler's source whether an exception will leave it, and as what.

It follows samples of each exception that the passing one may become: through `except` clauses,
`finally` clauses and context managers. If the handler may go on after any of them, there is no
prediction.
"""

import ast
import asyncio
import contextlib
import inspect
import types
from typing import Any, NamedTuple

from .._messages.failure import leaves
from .passing import Passing
from .source import (
    EXIT_METHODS,
    Scope,
    blocks_around,
    body_of,
    exits,
    fits,
    is_runtime,
    resolve,
    scope_of,
    spans,
)

_SDK = __name__.partition(".")[0]
_HANDLER_CALLERS = (f"{_SDK}._worker.turn", f"{_SDK}._base.threads")

Errors = list[BaseException]


class Prediction(NamedTuple):
    failure: BaseException
    """The passing exception, or the error for which a time limit or a `TaskGroup` has cancelled."""
    leaving: Errors
    """Samples of what may leave the handler."""


class _MayGoOn(Exception):
    """The handler may catch the exception, or the source does not show what it does."""


def predict(passing: Passing) -> Prediction | None:
    """Returns None if the handler may go on after the exception.

    That includes any exception in a task or a thread that the handler has started, because the
    code that awaits it is not on the stack.
    """
    unwinding, errors = _Unwinding(passing.error), [passing.error]
    for frame, line in passing.stack[passing.depth() :]:
        module = frame.f_globals.get("__name__")
        if module in _HANDLER_CALLERS:
            # Only the handler's own blocks cancel its task, and they raise an error instead.
            leaving = [e for e in errors if not isinstance(e, asyncio.CancelledError)]
            return Prediction(unwinding.failure, leaving) if leaving else None
        raised_at = passing.raised[1] if frame is passing.raised[0] else line
        try:
            if module != "contextlib":
                errors = unwinding.leave(errors, frame.f_code, scope_of(frame), raised_at, line)
        except Exception:  # _MayGoOn, or an error from one of the program's own objects.
            break
    return None


class _Unwinding:
    """Each method returns what some exceptions may become in one construct."""

    def __init__(self, error: BaseException) -> None:
        self.failure = error

    def leave(
        self, errors: Errors, code: types.CodeType, scope: Scope, raised_at: int, line: int
    ) -> Errors:
        """Passes a function that is at `line`, perhaps in a clause for an error at `raised_at`."""
        blocks = blocks_around(code, raised_at)
        if blocks is None:
            raise _MayGoOn
        for block in (block for block in blocks if spans([block], line)):
            if isinstance(block, ast.With | ast.AsyncWith):
                for item in reversed(block.items):
                    errors = self._exit(errors, _manager_of(item, scope))
                continue
            if spans(block.body, raised_at) and spans(block.body, line):
                errors = [after for e in errors for after in _after_clauses(block, e, scope)]
            if not spans(block.finalbody, raised_at):
                errors = [*errors, *_raised_by(list(exits(block.finalbody)), [], scope)]
        return errors

    def _exit(self, errors: Errors, manager: Any) -> Errors:
        """Passes a context manager, or one that a class or a function will have made."""
        kind = manager if issubclass(type(manager), type) else type(manager)
        if type(manager) is contextlib.suppress:
            suppressed = vars(manager)["_exceptions"]
            if any(fits(part, suppressed) for error in errors for part in (error, *leaves(error))):
                raise _MayGoOn
            return errors
        if type(manager) in (contextlib.ExitStack, contextlib.AsyncExitStack):
            for _, callback in reversed(vars(manager)["_exit_callbacks"]):
                errors = self._exit(errors, getattr(callback, "__self__", None))
            return errors
        if kind is asyncio.TaskGroup:
            return [self._exit_group(error, getattr(manager, "_errors", [])) for error in errors]
        if kind is asyncio.Timeout:
            return self._exit_time_limit(errors)
        if kind is types.FunctionType:
            return self._exit_function(errors, inspect.unwrap(manager))
        if kind.__module__ == "contextlib" and (generator := getattr(manager, "gen", None)):
            frame = getattr(generator, "gi_frame", None) or getattr(generator, "ag_frame", None)
            return self._resume(errors, frame.f_code, scope_of(frame)) if frame else errors
        methods = (inspect.getattr_static(kind, name, None) for name in EXIT_METHODS)
        method = next(filter(inspect.isfunction, methods), None)
        if method is None:
            return _exit_unknown(errors)
        return [*errors, *_raised_by_exit(inspect.unwrap(method))]

    def _exit_group(self, error: BaseException, of_tasks: Errors | None) -> BaseException:
        is_cancellation = isinstance(error, asyncio.CancelledError)
        members = [*(of_tasks or ()), *(() if is_cancellation else (error,))]
        if not members:
            return error
        group = BaseExceptionGroup("unhandled errors in a TaskGroup", members)
        if is_cancellation:
            self.failure = group
        return group

    def _exit_function(self, errors: Errors, function: types.FunctionType) -> Errors:
        if is_runtime(function.__module__):
            is_time_limit = function.__name__ in ("timeout", "timeout_at")
            return self._exit_time_limit(errors) if is_time_limit else errors
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            return self._resume(errors, function.__code__, scope_of(function))
        return _exit_unknown(errors)

    def _exit_time_limit(self, errors: Errors) -> Errors:
        if not _has_cancellation(errors):
            return errors
        if isinstance(self.failure, asyncio.CancelledError):
            self.failure = TimeoutError()
        return [*errors, TimeoutError()]  # Another block may have cancelled the task.

    def _resume(self, errors: Errors, code: types.CodeType, scope: Scope) -> Errors:
        """Passes the generator of a context manager."""
        body = body_of(code)
        if body is None:
            raise _MayGoOn
        lines = [n.lineno for s in body for n in ast.walk(s) if isinstance(n, ast.Yield)]
        return [e for line in lines for e in self.leave(errors, code, scope, line, line)] or errors


def _exit_unknown(errors: Errors) -> Errors:
    """Such a context manager rarely suppresses an error, but may be what has cancelled the task."""
    if _has_cancellation(errors):
        raise _MayGoOn
    return errors


def _has_cancellation(errors: Errors) -> bool:
    return any(isinstance(error, asyncio.CancelledError) for error in errors)


def _manager_of(item: ast.withitem, scope: Scope) -> Any:
    """Returns the context manager if a variable has it, and otherwise what has made it."""
    if not isinstance(item.context_expr, ast.Call):
        return resolve(item.context_expr, scope)
    maker = resolve(item.context_expr.func, scope)
    if maker is contextlib.suppress:
        return contextlib.suppress(*resolve(ast.Tuple(item.context_expr.args), scope))
    entered = resolve(item.optional_vars, scope)
    return entered if type(entered) is maker else maker


def _after_clauses(block: ast.Try | ast.TryStar, error: BaseException, scope: Scope) -> Errors:
    parts = handled = [error]
    if isinstance(block, ast.TryStar):
        parts, handled = leaves(error), [BaseExceptionGroup("", leaves(error))]
    errors: Errors = []
    for part in parts:
        clause = next((c for c in block.handlers if fits(part, resolve(c.type, scope))), None)
        if clause is None:
            errors.append(error)
        elif _always_raises(clause.body):
            named = {**scope, clause.name: handled[0]} if clause.name else scope
            errors += _raised_by(list(exits(clause.body)), handled, named)
        else:
            raise _MayGoOn
    return list({id(error): error for error in errors}.values())


def _always_raises(statements: list[ast.stmt]) -> bool:
    match statements:
        case [*_, ast.If(body=body, orelse=otherwise)]:
            return _always_raises(body) and _always_raises(otherwise)
    return bool(statements) and isinstance(statements[-1], ast.Raise)


def _raised_by_exit(method: types.FunctionType) -> Errors:
    """Returns what the `__exit__` of a class may raise instead of an exception."""
    if is_runtime(method.__module__):
        return []
    body = body_of(method.__code__)
    if body is None:
        raise _MayGoOn
    return _raised_by([s for s in exits(body) if not _lets_pass(s)], [], scope_of(method))


def _lets_pass(statement: ast.stmt) -> bool:
    """Whether an `__exit__` returns a false value, or leaves the decision to another one."""
    match statement:
        case ast.Return(value=None | ast.Constant(value=None | False)):
            return True
        case ast.Return(value=ast.Await(value=ast.Call(func=called)) | ast.Call(func=called)):
            return isinstance(called, ast.Attribute) and called.attr in EXIT_METHODS
    return False


def _raised_by(statements: list[ast.stmt], handled: Errors, scope: Scope) -> Errors:
    """Returns a sample for each of some exits. A bare `raise` gives the `handled` error."""
    errors: Errors = []
    for statement in statements:
        if not isinstance(statement, ast.Raise):
            raise _MayGoOn
        made = statement.exc.func if isinstance(statement.exc, ast.Call) else statement.exc
        raised = resolve(made, scope)
        if made is None or any(raised is error for error in handled):
            errors += handled
        elif inspect.isclass(raised) and issubclass(raised, Exception):
            errors.append(_sample_of(raised))
        else:
            raise _MayGoOn
    return errors


def _sample_of(kind: type[Exception]) -> Exception:
    try:
        return kind.__new__(kind)
    except TypeError:  # It needs arguments, as a group does.
        raise _MayGoOn from None
