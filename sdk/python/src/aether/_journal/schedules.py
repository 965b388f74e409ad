"""The later calls that a handler arranges for the person whom it is answering."""

import collections
import dataclasses
from datetime import datetime
from typing import Self

from .. import proto as pb
from .._base import checks as check
from .._base.threads import Function
from .._base.time import from_milliseconds
from .._calls.ownedturn import OwnedTurn
from ..errors import InvalidArgument, StepFailed
from .identity import digest
from .scope import Step, current_step
from .sends import raise_refusal
from .steps import StepOptions, Steps

_METHODS = {
    pb.ScheduleOperation.OP_TYPE_PUT: "schedule",
    pb.ScheduleOperation.OP_TYPE_LIST: "schedules",
    pb.ScheduleOperation.OP_TYPE_DELETE: "unschedule",
}


@dataclasses.dataclass(frozen=True, slots=True)
class Schedule:
    """A later call that an agent has arranged with `Call.schedule`.

    Attributes:
        next: The time of its next call, in UTC. It is None only if a repeated step finds that its
            schedule has fired.
        cron: Empty for a single call.
        timezone: The zone of `cron`. Empty means UTC.
        context_id: The conversation of its calls.
        paused: The reason why it does not fire, or "".
    """

    name: str
    text: str
    next: datetime | None
    cron: str
    timezone: str
    context_id: str
    paused: str

    @classmethod
    def _decode(cls, x: pb.AgentSchedule) -> Self:
        due = from_milliseconds(x.next_ms)
        return cls(x.name, x.text, due, x.cron, x.timezone, x.context_id, x.paused)


def build_put(
    text: str, at: datetime | str | None, cron: str, timezone: str, name: str
) -> pb.ScheduleOperation:
    """Checks only the types. The gateway checks the values, for all SDKs."""
    if not isinstance(at, datetime | str | None):
        raise InvalidArgument(
            f"at must be a datetime or a text such as 2030-01-31T09:00:00+01:00, "
            f"not {type(at).__name__}"
        )
    moment = at.isoformat() if isinstance(at, datetime) else at or ""
    fields = {"text": text, "at": moment, "cron": cron, "timezone": timezone, "name": name}
    request = pb.ScheduleOperation(op=pb.ScheduleOperation.OP_TYPE_PUT)
    for field, value in fields.items():
        setattr(request, field, check.utf8(field, value))
    return request


class Schedules:
    """The requests of one run of a handler.

    Args:
        reply: The position of the reply that a handler without steps is answering, or 0.
    """

    def __init__(self, turn: OwnedTurn, steps: Steps | None, reply: int) -> None:
        self._turn = turn
        self._steps = steps
        self._reply = reply
        self._uses = collections.Counter[str]()

    async def perform(self, request: pb.ScheduleOperation, step: Step | None) -> list[Schedule]:
        """Stores the response as a step where it can, so that a replay undoes no later change."""
        if step or self._steps is None:
            data = await self._send(request, step)
        else:
            data = await self._send_as_step(request, self._steps)
        return [Schedule._decode(x) for x in pb.ScheduleList.FromString(data).schedules]

    async def _send_as_step(self, request: pb.ScheduleOperation, steps: Steps) -> bytes:
        async def send() -> bytes:
            return await self._send(request, current_step(self._turn))

        label = f"call.{_METHODS[request.op]} {digest(request.name, request.text)}"
        options = StepOptions(_numbered(self._uses, label), attempts=1)
        try:
            data: bytes = await steps.run(options, Function(send, (), {}))
        except StepFailed as failure:
            raise_refusal(failure)
        return data

    async def _send(self, request: pb.ScheduleOperation, step: Step | None) -> bytes:
        """The request's key is the same in each run that reaches this place."""
        if request.op == request.OP_TYPE_PUT:
            place, uses = (step.key, step.scheduled) if step else (self._reply, self._uses)
            request.key = f"{place} {_numbered(uses, request.name)}"
        response = await self._turn.request(pb.UpstreamMessage(schedule_op=request))
        return pb.ScheduleList(schedules=response.schedules).SerializeToString()


def _numbered(uses: collections.Counter[str], label: str) -> str:
    uses[label] += 1
    return f"{label} {uses[label]}"
