"""Runs Pydantic AI's model requests and tools as the steps of a call."""

import collections
import contextvars
import re
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

from pydantic_ai import RunContext
from pydantic_ai.durable_exec import (
    JSON_CODEC,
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

from .._adapter.records import digest
from .._journal.scope import current_step
from .._worker.call import Call
from ..errors import StepFailed
from ._previews import Previews
from ._usage import Delegates

_NOTE = "aether"
"""The adapter's own member in the result of a step. Pydantic AI ignores it."""


class Journal:
    """Names the steps of one turn."""

    def __init__(self, call: Call, previews: Previews | None = None) -> None:
        self.call = call
        self.counts = collections.defaultdict[str | None, collections.Counter[str]](
            collections.Counter
        )
        """The number of steps with each prefix, by tool call id."""
        self.old_round = False
        """Release 0.3.0 has stored the last response, so its questions and steps keep that form."""
        self._previews = previews or Previews(call, text=False, reasoning=False)
        self._delegates = Delegates(call)

    async def model_step(
        self, name: str, tool_call_id: str | None, body: Callable[[], Awaitable[Any]]
    ) -> object:
        step = self._next_name(name, tool_call_id)

        async def request() -> object:
            self._previews.begin(step)
            result = await body()
            return result | {_NOTE: {"preview": self._previews.written()}}

        result = await self._run(step, request)
        self.old_round = _NOTE not in result
        if self.old_round:
            self._previews.add_old(step, result.get("response", result))
        else:
            self._previews.add(step, result[_NOTE]["preview"])
        return result

    async def tool_step(
        self, name: str, ctx: RunContext[Any], body: Callable[[], Awaitable[Any]]
    ) -> object:
        executed = False

        async def use_tool() -> object:
            nonlocal executed
            executed = True
            with self._delegates.watching(ctx.usage):
                result = await body()
                used = await self._delegates.report(ctx.usage)
            return result | {_NOTE: {"usage": used}} if used else result

        result = await self._run(self._next_name(name, ctx.tool_call_id), use_tool)
        if _NOTE in result and not executed:
            self._delegates.restore(ctx.usage, result[_NOTE]["usage"])
        return result

    async def step(
        self, name: str, tool_call_id: str | None, body: Callable[[], Awaitable[object]]
    ) -> object:
        return await self._run(self._next_name(name, tool_call_id), body)

    def _next_name(self, name: str, tool_call_id: str | None) -> str:
        """Concurrent tool calls start in any order, so each counts its own steps."""
        prefix = f"{name.encode()[-160:].decode(errors='ignore')} {digest(name, tool_call_id)[:16]}"
        counts = self.counts[tool_call_id]
        counts[prefix] += 1
        return f"{prefix} {counts[prefix]}"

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
        tool_call_id = ctx.tool_call_id if ctx else None
        if isinstance(operation_id, ModelRequestId):
            return await journal.model_step(name, tool_call_id, body)
        if ctx and isinstance(operation_id, ToolsetCallToolId):
            return await journal.tool_step(name, ctx, body)
        return await journal.step(name, tool_call_id, body)


class Durability(BaseDurabilityCapability[Any]):
    """The engine. It is active where `running` is set."""

    engine_spec = DurabilityEngineSpec(
        engine_name="Aether Gateway",
        durable_unit_noun="step",
        durable_container_noun="call",
        codec=JSON_CODEC,
    )

    @property
    def in_durable_context(self) -> bool:
        return _journal() is not None

    def get_durable_operation_backend(self) -> _Backend:
        config = RoleBasedOperationConfig(model=None, event=None, capability=None, tool=None)
        return _Backend(agent_name=self.name, default_model_id=self.default_model_id, config=config)


def _journal() -> Journal | None:
    journal = running.get()
    return None if journal is None or current_step(journal.call._hold) else journal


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
