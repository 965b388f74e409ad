"""Keeps a handler's `SystemExit` or `KeyboardInterrupt` from stopping the program's event loop.

asyncio stops the loop if any task raises one of these, before the task's owner sees it. Libraries
run a handler's tools in tasks of their own, and `argparse` exits at a wrong argument.
"""

import asyncio
import contextvars
import dis
import itertools
import traceback
from collections.abc import Coroutine, Generator
from typing import Any

from . import checks as check
from . import fork, taskorder

_EXITS = (SystemExit, KeyboardInterrupt)


class TaskExit(BaseException):
    """Replaces the exit of a task that a running handler has created."""


class Containment:
    """Surrounds one run of a handler. A task that outlives the run can stop the loop as usual."""

    running = True

    def __enter__(self) -> None:
        loop = asyncio.get_running_loop()
        if loop.get_task_factory() is None:  # Libraries recognise some factories, so those stay.
            loop.set_task_factory(_create_task)
        _containment.set(self)

    def __exit__(self, *_: object) -> None:
        self.running = False


_containment = contextvars.ContextVar[Containment | None]("containment", default=None)


def is_signal(error: BaseException) -> bool:
    """Whether a signal raised an exit in the code that it interrupted. It must end the program."""
    if not isinstance(error, _EXITS) or (last := error.__traceback__) is None:
        return False
    # A signal handler gets the interrupted frame as an argument.
    for (interrupted, _), (frame, _) in itertools.pairwise(traceback.walk_tb(last)):
        for value in frame.f_locals.values():
            if any(item is interrupted for item in (value if type(value) is tuple else (value,))):
                return True
    # Python's own handler of SIGINT has no frame, and no raise statement.
    while last.tb_next is not None:
        last = last.tb_next
    operation = dis.opname[last.tb_frame.f_code.co_code[last.tb_lasti]]
    return isinstance(error, KeyboardInterrupt) and operation != "RAISE_VARARGS"


def start_ordered(work: Coroutine[Any, Any, Any], name: str) -> asyncio.Task[Any]:
    """Starts a handler whose tasks have a repeatable order, unless the program has a factory."""
    if asyncio.get_running_loop().get_task_factory() in (None, _create_task):
        return taskorder.start_root(work, name)
    return asyncio.create_task(work)


def start_uncontained(
    work: Coroutine[Any, Any, Any], loop: asyncio.AbstractEventLoop, context: contextvars.Context
) -> asyncio.Task[Any]:
    """Starts work of the SDK that catches exits by itself, and so does not need the proxy."""
    if loop.get_task_factory() is _create_task:
        return asyncio.Task(work, loop=loop, context=context)
    return loop.create_task(work, context=context)


def _create_task(loop: asyncio.AbstractEventLoop, work: Any, **options: Any) -> asyncio.Task[Any]:
    context = options.get("context")
    containment = _containment.get() if context is None else context.get(_containment)
    if containment is not None and containment.running and asyncio.iscoroutine(work):
        return taskorder.start(_Contained(work, containment), loop, **options)
    return asyncio.Task(work, loop=loop, **options)


class _Contained(Coroutine[Any, Any, Any]):
    """A proxy. Unlike a wrapping coroutine, it passes on a cancellation before the first step."""

    def __init__(self, work: Any, containment: Containment) -> None:
        self._work = work
        self._containment = containment

    def __getattr__(self, name: str) -> Any:
        return getattr(self._work, name)

    def __await__(self) -> Generator[Any, Any, Any]:
        return (yield from self._work.__await__())

    def send(self, value: Any) -> Any:
        try:
            return self._work.send(value)
        except _EXITS as error:
            self._contain(error)
            raise

    def throw(self, *thrown: Any) -> Any:
        try:
            return self._work.throw(*thrown)
        except _EXITS as error:
            self._contain(error)
            raise

    def close(self) -> None:
        self._work.close()

    def _contain(self, error: BaseException) -> None:
        if self._containment.running and not fork.inherited and not is_signal(error):
            raise TaskExit(check.describe(error)) from error
