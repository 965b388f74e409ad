"""Runs Pydantic AI's model requests and tools as the steps of a call."""

import collections
import contextvars
import re
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

from pydantic_ai import AgentRun, RunContext, ToolReturnPart
from pydantic_ai.durable_exec import (
    BaseDurabilityCapability,
    DurabilityEngineSpec,
    DurableOperationId,
    JournalCallableOperationBackend,
    ModelRequestId,
    RoleBasedOperationConfig,
    ToolsetCallToolId,
    record_durable_unit,
)
from pydantic_ai.exceptions import ModelAPIError, ModelHTTPError, UserError

from .. import proto as pb
from .._adapter import host, outages
from .._adapter.deps import DepsGuard
from .._adapter.records import digest
from .._base import checks as check
from ..errors import StepFailed
from ._history import History
from ._previews import Previews
from ._results import Encoded, Replayed, Results
from ._usage import Delegates

NAME = "agent"
"""Is part of the names of the steps. The agent's own name may change between deploys."""

_ROUND = "round "
_NOTE = "aether"
"""The adapter's own member in the result of a step. Pydantic AI ignores it."""


class Journal:
    """Names the steps of one turn."""

    def __init__(self, history: History, previews: Previews, deps: DepsGuard) -> None:
        self.call = call = history.records.call
        self.history = history
        self.run: AgentRun[Any, Any] | None = None
        self.old_call = any(name.startswith(f"{NAME}__") for name in host.stored_steps(call))
        """The names of the call's stored steps have no rounds, so its further steps have none."""
        self.counts = collections.defaultdict[str | None, collections.Counter[str]](
            collections.Counter
        )
        """The number of steps with each prefix, by tool call id."""
        self.old_round = False
        """The last stored response has no note, so its questions and steps keep their form."""
        self.previews = previews
        self._deps = deps
        self._delegates = Delegates(call)
        self._unstored: dict[str, str] = {}
        """The failures of the requests that have met an outage, by step."""

    async def model_step(
        self, name: str, ctx: RunContext[Any] | None, body: Callable[[], Awaitable[Any]]
    ) -> object:
        step = self._next_name(name, ctx)
        if self.run:
            await self.history.add_request(self.run.all_messages())

        async def request() -> object:
            self.previews.begin(step)
            with outages.own_step(self.call, self._round()):
                result = await body()
            while self._unstored:  # A replay must reach the fallback that has responded.
                failed, reason = self._unstored.popitem()
                stored = pb.CallStep(name=failed, data=reason.encode(), failed=True)
                await host.store_step(self.call, host.new_step(self.call, failed), stored, [])
            return result | {_NOTE: {"preview": self.previews.written()}}

        result = await self._run(step, request)
        self.history.strip_outdated(step, result.get("response", result))
        self.old_round = _NOTE not in result
        if self.old_round:
            self.previews.add_old(step, result.get("response", result))
        else:
            self.previews.add(step, result[_NOTE]["preview"])
        return result

    async def tool_step(
        self, name: str, ctx: RunContext[Any], body: Callable[[], Awaitable[Any]]
    ) -> object:
        result: Any = None

        async def use_tool() -> object:
            nonlocal result
            before = self._deps.snapshot()
            with self._delegates.watching(ctx.usage):
                result = await body()
                used = await self._delegates.report(ctx.usage)
            self._deps.note_changes(f"the tool {ctx.tool_name}", before)
            if part := _as_part(ctx, result):
                self.history.add_result(part)
            typed = result.typed_result() if isinstance(result, Encoded) else None
            return (
                {**result, _NOTE: {"usage": used, "typed": typed}} if used or typed else {**result}
            )

        # Pydantic AI's name has the toolset, which a deploy may change.
        step = self._next_name(name if self.old_call else f"tool {ctx.tool_name}", ctx)
        stored = await self._run_with_records(step, use_tool)
        if result is not None:
            return result
        note = stored.get(_NOTE, {})
        if note.get("usage"):
            self._delegates.restore(ctx.usage, note["usage"])
        return Replayed(stored, note["typed"]) if note.get("typed") else stored

    async def result_step(self, part: Any, report: Callable[[], Awaitable[None]]) -> None:
        """Stores a tool's result in its last form, which hooks may have changed."""
        self.history.add_result(part, final=True)
        step = self._count(f"result of {part.tool_name}", part.tool_call_id, self._round())

        async def report_with_step() -> None:
            host.stage_output(self.call)
            await report()

        await self._run_with_records(step, report_with_step)

    async def step(
        self, name: str, ctx: RunContext[Any] | None, body: Callable[[], Awaitable[object]]
    ) -> object:
        return await self._run(self._next_name(name, ctx), body)

    def steps_of_round(self) -> dict[str, int]:
        """Counts the steps of the current round that belong to no tool call."""
        label = f"{_ROUND}{self._round()} "
        return {name: count for name, count in self.counts[None].items() if name.startswith(label)}

    def skip_steps(self, tool_call_id: str | None, counts: dict[str, int]) -> None:
        self.counts[tool_call_id] |= collections.Counter(counts)

    def _round(self) -> int:
        return self.run.ctx.state.run_step if self.run else 0

    def _next_name(self, name: str, ctx: RunContext[Any] | None) -> str:
        if ctx is None:
            return self._count(name, None, self._round())
        return self._count(name, ctx.tool_call_id, ctx.run_step)

    def _count(self, name: str, tool_call_id: str | None, round_number: int) -> str:
        """Concurrent tool calls start in any order, so each counts its own steps."""
        prefix = f"{name.encode()[-160:].decode(errors='ignore')} {digest(name, tool_call_id)[:16]}"
        if not self.old_call:
            prefix = f"{_ROUND}{round_number} {prefix}"
        counts = self.counts[tool_call_id]
        counts[prefix] += 1
        return f"{prefix} {counts[prefix]}"

    async def _run_with_records(self, step: str, body: Callable[[], Awaitable[object]]) -> Any:
        return await self.history.records.with_step(step, body, self._run)

    async def _run(self, step: str, body: Callable[[], Awaitable[object]]) -> Any:
        executed = False

        async def perform() -> object:
            nonlocal executed
            executed = True
            return await body()

        try:
            return await self.call.step(step, perform)
        except StepFailed as failure:
            error = failure.__cause__ if executed and failure.__cause__ else _rebuild(failure)
        except outages.Unstored as failure:
            error = failure.__cause__ or failure
            self._unstored[step] = check.describe(error)
        finally:
            record_durable_unit(executed=executed)
        raise error


running = contextvars.ContextVar[Journal | None]("journal", default=None)


class _Backend(JournalCallableOperationBackend[None]):
    async def execute(
        self,
        *,
        operation_id: DurableOperationId,
        name: str,
        body: Callable[[], Awaitable[object]],
        cache_key: tuple[object, ...],
        config: None,
    ) -> object:
        journal = _journal()
        if journal is None:
            return await body()
        ctx = next((part for part in cache_key if isinstance(part, RunContext)), None)
        if isinstance(operation_id, ModelRequestId):
            return await journal.model_step(name, ctx, body)
        if ctx and isinstance(operation_id, ToolsetCallToolId):
            return await journal.tool_step(name, ctx, body)
        return await journal.step(name, ctx, body)


class Durability(BaseDurabilityCapability[Any]):
    """The engine. It is active where `running` is set."""

    engine_spec = DurabilityEngineSpec(
        engine_name="Aether Gateway",
        durable_unit_noun="step",
        durable_container_noun="call",
        codec=Results(),
    )

    @property
    def in_durable_context(self) -> bool:
        return _journal() is not None

    def get_durable_operation_backend(self) -> _Backend:
        config = RoleBasedOperationConfig(model=None, event=None, capability=None, tool=None)
        return _Backend(agent_name=self.name, default_model_id=self.default_model_id, config=config)


def _journal() -> Journal | None:
    journal = running.get()
    return None if journal is None or host.current_step(journal.call) else journal


def _as_part(ctx: RunContext[Any], encoded: dict[str, Any]) -> ToolReturnPart | None:
    """Returns what a tool has returned, or None if it has failed or deferred its call."""
    if "result" not in encoded:
        return None
    content = encoded["result"]
    match encoded:
        case {"kind": "tool_return", "result": {"kind": "tool-return"}}:
            content = content["return_value"]
        case {"kind": "tool_return_with_raw_content"}:
            content = content["return_value"]
    return ToolReturnPart(str(ctx.tool_name), content, str(ctx.tool_call_id))


def _rebuild(failure: StepFailed) -> Exception:
    """Gives a replayed failure its type again, so that a fallback takes the same path.

    The gateway stores the type's name and the text.
    """
    kind, _, text = failure.reason.partition(": ")
    if kind == UserError.__name__:
        return UserError(text)
    http = re.match(r"status_code: (\d+), model_name: ([^,]*), body: (.*)", text, re.DOTALL)
    arguments = (int(http[1]), http[2], http[3]) if http else ("", text)
    for candidate in _family(ModelAPIError):
        # A category of errors has two classes with one name: with an HTTP status, and without.
        if candidate.__name__ == kind and issubclass(candidate, ModelHTTPError) == bool(http):
            try:
                return candidate(*arguments)
            except TypeError:
                return ModelAPIError("", text)
    return failure


def _family(base: type[Exception]) -> Iterator[type[Exception]]:
    yield base
    for subclass in base.__subclasses__():
        yield from _family(subclass)
