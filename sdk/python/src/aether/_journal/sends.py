"""The messages that a resumable handler sends, each as a step or as a part of one."""

import asyncio
import re
from typing import NoReturn

from .._base.threads import Function
from .._connection import status
from .._messages.message import RetryAfter
from .._messages.outgoing import SendOptions
from ..errors import AetherError, InvalidArgument, StepFailed
from . import pauses
from .identity import step_key
from .run import Run
from .scope import Step
from .steps import StepOptions, Steps

RETRY = 5.0
"""The seconds that one try may take, and those of the pause after it."""

_REFUSAL = re.compile(r"(ERR_[A-Z_]+): (.*)", re.DOTALL)
"""Finds a refusal in a step's failure, whichever SDK has stored it."""


def raise_refusal(failure: StepFailed) -> NoReturn:
    """Raises the gateway's refusal that has made a step of the SDK fail, or else the failure."""
    if refusal := _REFUSAL.search(failure.reason):
        raise status.from_code(refusal[1], refusal[2]) from failure
    raise failure


class Send:
    """One `Call.send`."""

    def __init__(self, run: Run, hops: int, to: str, payload: bytes, options: SendOptions) -> None:
        self._run = run
        self._hops = hops
        self._message = to, payload, options

    async def as_step(self, steps: Steps, key: str) -> None:
        # As arguments, the parts of the message are compared between the runs of a test.
        function = Function(self._try, (step_key(self._run.turn.key_seed, key), *self._message), {})
        while True:
            try:
                await steps.run(StepOptions(key, attempts=1), function)
                return
            except StepFailed as failure:
                raise_refusal(failure)
            except RetryAfter:  # A strict step waits by itself.
                pass
            await pauses.sleep(self._run, RETRY, key)

    async def in_step(self, step: Step, key: str) -> None:
        """Waits out an outage in place, because a new try would repeat the step's other effects."""
        if key in step.sent:
            raise InvalidArgument(
                f"the step {step.name!r} has already sent with the key {key!r}; "
                "in a loop, put the item's id into the key"
            )
        step.sent.add(key)
        while True:
            await self._run.turn.check()
            try:
                return await self._try(step_key(step.key, key), *self._message)
            except RetryAfter:
                await asyncio.sleep(RETRY)

    async def _try(self, message_id: str, to: str, payload: bytes, options: SendOptions) -> None:
        """Raises a refusal, or `RetryAfter` for an outage."""
        options = options | {"message_id": message_id, "agent_scoped_id": True, "timeout": RETRY}
        if self._run.monitor.intercept_send(to, payload, options):
            return
        try:
            send = await self._run.shared.sender.submit(to, payload, options, hops=self._hops)
            await send.result
        except AetherError as error:
            if error.retryable or not error.code.startswith("ERR_"):
                raise RetryAfter(RETRY) from error
            raise
