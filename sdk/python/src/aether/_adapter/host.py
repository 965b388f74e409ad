"""What the SDK offers its adapters beyond the public API.

No other module of an adapter uses the journal or a private member of the SDK, so the worker and
its engine can change as long as this module keeps its promises.
"""

import asyncio
import json
from collections.abc import AsyncGenerator, Awaitable, Callable, Collection, Mapping, Sequence
from typing import Any, NoReturn

from .. import proto as pb
from .._calls.answer import Answer
from .._calls.conversation import CallRecord, read_entries
from .._calls.question import Reply
from .._client import Client
from .._journal import pauses, scope
from .._journal.childanswer import APPROVED
from .._journal.clock import Clock
from .._journal.log import StateChange as StateChange
from .._journal.run import Run
from .._journal.scope import Step as Step
from .._journal.scope import alternative_to as alternative_to
from .._journal.values import Codec as Codec
from .._worker.call import Call

Relay = Callable[[pb.StoredEvent], Awaitable[None]]

MODEL_WAIT = "model:"
"""Begins the key of each wait for an unavailable model."""

# The worker


def serve_unordered(
    client: Client, first_read: Callable[[pb.TaskAssignment], pb.CallStateOperation]
) -> None:
    """Turns off the journal's order, because an adapter names each of its operations.

    Args:
        first_read: Predicts a turn's first read of the state, which then travels with the claim.
    """
    client._server.shared.ordered = False
    client._server.shared.first_read = first_read


def worker_of(call: Call) -> object:
    """Returns a key that all calls of one client share, and that allows weak references."""
    return call._turn.connection


def loop_of(call: Call) -> asyncio.AbstractEventLoop:
    return call._turn.connection.loop


def assignment_of(call: Call) -> pb.TaskAssignment:
    return call._assignment


def max_payload(call: Call) -> int:
    return call._turn.connection.session.max_payload


# The turn and its waits


async def require_turn(call: Call) -> None:
    """Raises if the worker no longer owns the turn."""
    await call._turn.check()


def attempts_remain(call: Call) -> bool:
    return _run_of(call).attempts_remain


def has_waited(call: Call) -> bool:
    """Whether an earlier turn has ended at a question or a sleep, or a tool was approved."""
    has_paused = any(not key.startswith(MODEL_WAIT) for key in ended_waits(call))
    return has_paused or APPROVED in _run_of(call).log.steps


def keep_worker(call: Call, until: asyncio.Future[Any]) -> None:
    """Delays a release of the worker, as a running step does."""
    _run_of(call).work.occupy(until)


def park_only_if(call: Call, is_safe: Callable[[], bool]) -> None:
    """Keeps an idle parent on its worker while a release would repeat work."""
    _run_of(call).waits.may_park = is_safe


def ended_waits(call: Call) -> Collection[str]:
    return _run_of(call).waits.ended.keys()


def clock_of(call: Call) -> Clock:
    return _run_of(call).clock


async def hibernate(call: Call, duration_ms: int, key: str, text: str) -> None:
    """Releases the worker. Later turns find the key in `ended_waits`."""
    await pauses.sleep_unordered(_run_of(call), duration_ms, key, text)


async def admitted(call: Call) -> None:
    """Waits while the call prepares to release its worker."""
    await call._turn.check()
    with call._turn.waiting():
        await _run_of(call).work.admitting.wait()


async def ask(call: Call, spec: pb.WaitSpec, text: str) -> Reply:
    """Asks a question whose key the adapter has chosen."""
    return await call._ask(spec, text)


def decision_of(reply: Reply) -> Any:
    """Returns the JSON decision of a reply, or None for a plain choice."""
    return json.loads(reply._decision) if reply._decision else None


def position_of(call: Call) -> tuple[list[str], dict[str, list[int]]]:
    """Returns the operations that the run has begun, and how much output it has written."""
    run = call._require_replay("an agent")
    return run.numbers.taken(), run.transcript.written


def continue_at(call: Call, taken: list[str], written: dict[str, list[int]]) -> None:
    """Moves the run to a position that an earlier run has reached."""
    run = call._require_replay("an agent")
    run.numbers.skip(taken)
    run.transcript.skip_to(written)


# Steps and their output


class StepCall(Call):
    """A view of a call, whose output belongs to a step that the adapter stores itself."""

    def __init__(self, call: Call) -> None:
        self._call = call

    def __getattr__(self, name: str) -> Any:
        return getattr(object.__getattribute__(self, "_call"), name)

    def writing_step(self) -> Step:
        """Returns the step that gets the output."""
        raise NotImplementedError

    def reject_operation(self, operation: str) -> NoReturn:
        """Raises the error for an operation that a replay would have to repeat."""
        raise NotImplementedError

    def _current_step(self) -> Step:
        return self.writing_step()

    def _require_replay(self, operation: str) -> NoReturn:
        self.reject_operation(operation)


def require_resumable(call: Call, subject: str) -> None:
    """Rejects a call that a handler without a journal has begun. The error names `subject`."""
    call._require_replay(subject)


def stored_steps(call: Call, subject: str = "an agent") -> Mapping[str, pb.CallStep]:
    """Returns the steps of earlier turns that this turn has not reached, by name."""
    return call._require_replay(subject).log.steps


def current_step(call: Call) -> Step | None:
    return scope.current_step(call._turn)


def new_step(call: Call, name: str) -> Step:
    return Step(call._turn, name)


async def store_step(
    call: Call, step: Step, result: pb.CallStep, changes: Sequence[StateChange]
) -> None:
    """Stores a step's result together with its staged output and changes of the state."""
    await _run_of(call).log.save_unordered(result, changes, staged=step.source.staged)


def stage_output(call: Call) -> None:
    """Shows the current step's further output only when that step is stored."""
    call._source().stages = True


async def withdraw_output(call: Call, step: str) -> None:
    await call._turn.void(step=step)


async def flush_output(call: Call) -> None:
    await call._turn.output.flush()


async def withdraw_main_text(call: Call, steps: Collection[str]) -> None:
    """Withdraws the flushed text of steps."""
    request = pb.VoidOutput(text_of_steps=sorted(steps))
    await call._turn.request(pb.UpstreamMessage(void_output=request))


def wrap_relay(child: Answer, wrap: Callable[[Relay], Relay]) -> None:
    """Lets the adapter change the events that a relayed child adds to its parent's output."""
    if child._observe is not None:
        child._observe = wrap(child._observe)


# The conversation


async def read_state(call: Call, request: pb.CallStateOperation) -> pb.CallStateResponse:
    """Returns a page of the stored state, without the changes of running steps."""
    return await call.state._fetch(request)


async def change_state(call: Call, change: StateChange) -> None:
    """Changes a key. Inside a step, the change is stored with that step."""
    await call.state._change(change)


async def store_state(call: Call, changes: Sequence[StateChange]) -> None:
    """Stores several changes now, without a step."""
    await _run_of(call).log.save_unordered(None, changes)


def read_conversation(call: Call, page_size: int) -> AsyncGenerator[pb.ConversationEntry, None]:
    """Yields the calls of the conversation, newest first."""
    query = pb.ConversationQuery(task_id=call.id, limit=page_size)
    return read_entries(call._turn.connection, query)


def record_of(call: Call, entry: pb.ConversationEntry) -> CallRecord:
    return CallRecord._decode(entry, call._turn.files)


def _run_of(call: Call) -> Run:
    assert call._run is not None
    return call._run
