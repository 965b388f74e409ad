"""Names and runs the steps of a call. Each turn replays the agent from the call's request."""

import asyncio
import collections
import contextlib
import contextvars
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

from .._adapter import host, outages
from .._adapter.records import digest
from .._adapter.typed import decode_typed, encode_exactly
from ..errors import StepFailed
from ._context import Context
from ._history import History
from ._reporter import Reporter

Body = Callable[[], Awaitable[Any]]


class Journal:
    """What the runs of one turn share."""

    def __init__(self, history: History, context: Context) -> None:
        self.history = history
        self.records = history.records
        self.call = history.records.call
        self.loop = asyncio.get_running_loop()
        self.cleanup = contextlib.ExitStack()
        """Runs when the agent has ended, or the turn is cancelled."""
        self.runs: dict[str, Run] = {}
        self.failure: Exception | None = None
        """Ends the turn, although the framework may have made a tool's result of it."""
        steps = host.stored_steps(self.call)
        self.failed = {name for name, step in steps.items() if step.failed}
        self.finished = steps.keys() - self.failed
        """The steps whose results earlier turns have stored."""
        self._context = context
        self._running = 0

    @contextlib.contextmanager
    def failing_turn(self) -> Iterator[None]:
        """Surrounds the adapter's own work, whose errors no model may see."""
        if self.failure:
            raise self.failure
        try:
            yield
        except Exception as error:
            self.failure = self.failure or error
            raise

    async def step(self, name: str, body: Body) -> Any:
        """Returns the stored JSON of `body`, or raises the exception of `body`."""

        async def perform() -> object:
            self._context.catch_up()
            self._running += 1
            try:
                result = await body()
            except outages.Unstored as failure:
                if self._running > 1:  # The error would interrupt a tool, which must not run again.
                    outages.mark(failure, None)
                raise
            finally:
                self._running -= 1
            self._context.save(name, alone=not self._running)
            self.history.remember()
            return result

        with self.failing_turn():
            try:
                stored = await self.records.with_step(name, perform, self.call.step)
            except (StepFailed, outages.Unstored) as failure:
                error = failure.__cause__ or failure
            else:
                self._context.restore(name)
                return stored
        raise error

    async def value_step(self, name: str, body: Body, fallback: Callable[[Any], Any]) -> Any:
        """As `step`, for any value. If that is not plain data, a replay gets its `fallback`."""
        values = []

        async def perform() -> object:
            value = await body()
            values.append(value)
            typed = None if type(value) is str else encode_exactly(value)
            return {"typed": typed, "fallback": fallback(value)}

        stored = await self.step(name, perform)
        if values:
            return values[0]
        if stored["typed"]:
            with contextlib.suppress(LookupError):  # A deploy has changed the class.
                return decode_typed(stored["typed"])
        return stored["fallback"]


class Run:
    """The run of the served agent, which has a reporter, or that of a tool with an agent."""

    def __init__(
        self, journal: Journal, path: str, agent: object, reporter: Reporter | None = None
    ) -> None:
        journal.runs[path] = self
        self.journal = journal
        self.agent = agent
        self.reporter = reporter
        self.round = 0
        """The number of model responses so far."""
        self.copies: dict[int, tuple[Any, Any]] = {}
        """Each agent with its copy, by the agent's `id`."""
        self.tool_calls: list[dict[str, Any]] = []
        """Those of the last response."""
        self.result: object = None
        self.tool_id = ""
        """Of the served agent's tool call that this run performs."""
        self._path = path
        self._counts = collections.Counter[str]()

    def key(self, label: str, *parts: object, of_round: bool = True) -> str:
        """Identifies something of the current round. Keys are stored, so they must not change."""
        short = label.encode()[:160].decode(errors="ignore")
        prefix = f"round {self.round} " if of_round else ""
        return f"{prefix}{short} {digest(self._path, label, *parts)[:16]}"

    def next_name(self, key: str) -> str:
        self._counts[key] += 1
        return f"{key} {self._counts[key]}"

    def has_finished(self, key: str) -> bool:
        """Whether the next step with a key has a stored result."""
        return f"{key} {self._counts[key] + 1}" in self.journal.finished


running = contextvars.ContextVar[Run | None]("run", default=None)


@contextlib.contextmanager
def entering(run: Run | None) -> Iterator[None]:
    token = running.set(run)
    try:
        yield
    finally:
        running.reset(token)


def durable(original: Callable[..., Any], replacement: Callable[..., Any]) -> Any:
    """Returns a function that calls `replacement` with the current run and its own arguments.

    A tool may start a run of its own with `ctx.agent` or `ctx.run_config`. That run is part of the
    tool's step, so it gets the original.
    """

    def choose(*args: Any, **kwargs: Any) -> Any:
        run = running.get()
        if run is None or host.current_step(run.journal.call):
            return original(*args, **kwargs)
        return replacement(run, *args, **kwargs)

    return choose


async def awaited(value: Any) -> Any:
    return await value if isinstance(value, Awaitable) else value
