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
    EventStreamHandlerId,
    JournalCallableOperationBackend,
    RoleBasedOperationConfig,
    record_durable_unit,
)
from pydantic_ai.exceptions import ModelAPIError, ModelHTTPError, UserError

from .._adapter.records import digest
from .._journal.steps import current_step
from .._worker.call import Call
from ..errors import StepFailed


class Journal:
    """Names the steps of one turn."""

    def __init__(self, call: Call) -> None:
        self.call = call
        self._counts = collections.Counter[str]()

    async def step(
        self, name: str, tool_call_id: str | None, body: Callable[[], Awaitable[object]]
    ) -> object:
        """Concurrent tool calls start in any order, so each counts its own steps."""
        prefix = f"{name.encode()[-160:].decode(errors='ignore')} {digest(name, tool_call_id)[:16]}"
        self._counts[prefix] += 1
        executed = False

        async def perform() -> object:
            nonlocal executed
            executed = True
            return await body()

        try:
            return await self.call.step(f"{prefix} {self._counts[prefix]}", perform)
        except StepFailed as failure:
            error = failure.__cause__ or _rebuild(failure)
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
        # The adapter's event handler acts only on tokens, which arrive inside a model's step.
        if journal is None or isinstance(operation_id, EventStreamHandlerId):
            return await body()
        ids = (part.tool_call_id for part in cache_key if isinstance(part, RunContext))
        return await journal.step(name, next(ids, None), body)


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
        return _Backend(
            agent_name=self.name, default_model_id=self._default_model_id, config=config
        )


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
