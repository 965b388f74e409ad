"""Input into a running call: callbacks, and the further messages of the caller."""

import collections
import dataclasses
import json
from datetime import datetime
from typing import Any

from .. import proto as pb
from .._base import charsets
from .._base import checks as check
from .._base.time import from_milliseconds
from .._calls.question import Reply
from ..errors import InvalidArgument, Unsupported
from . import pauses
from .identity import digest
from .operation import Request
from .receive import ReadMessages, Receive
from .run import Run
from .scope import require_outside_step


@dataclasses.dataclass(frozen=True, slots=True)
class CallbackBody:
    """The body of a POST to a callback.

    Attributes:
        media_type: The request's Content-Type, or "".
        time: When the gateway got it.
    """

    data: bytes
    media_type: str
    time: datetime | None

    @property
    def text(self) -> str:
        """`data` in the charset of its media type, or else as UTF-8."""
        return charsets.decode(self.media_type, self.data)

    def json(self) -> Any:
        """Parses `text` as JSON."""
        return json.loads(self.text)


class Callback:
    """A URL by which another system continues a call, from `Call.callback`.

    Attributes:
        url: It is the only credential, so keep it from the caller and out of logs.
    """

    def __init__(self, inputs: "Inputs", name: str, url: str) -> None:
        self.name = name
        self.url = url
        self._inputs = inputs

    def __repr__(self) -> str:
        return f"<Callback {self.name!r}>"

    async def wait(self, timeout: float | None = None) -> CallbackBody:
        """Returns the next body. Until there is one, it releases the worker, as `Call.ask` does.

        Args:
            timeout: The seconds after which it raises `TimeoutError`, also across releases.
        """
        run = self._inputs.run
        require_outside_step(run.turn, "the wait for a callback")
        if timeout is None:
            return await self._inputs.next_body(self)
        try:
            async with pauses.timeout(run, timeout, digest("callback", self.name)):
                return await self._inputs.next_body(self)
        except TimeoutError:
            raise TimeoutError(f"the callback {self.name!r} got no POST in time") from None


class Inputs:
    """How much input one run has given to its handler. Only the outcomes of operations move it."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._bodies = collections.Counter[str]()
        self._messages = 0

    async def callback(self, name: str, *, repeats: bool) -> Callback:
        check.text("the callback's name", name, check.MAX_NAME, required=True)
        self._require_order("call.callback")

        async def send() -> bytes:
            frame = pb.UpstreamMessage(open_callback=pb.OpenCallback(name=name, repeats=repeats))
            address: pb.CallbackAddress = await self.run.turn.request(frame)
            return address.url.encode()

        request = Request(self.run.numbers.take(f"callback:{name}"), send, has_effect=False)
        await self.run.execute(request)
        return Callback(self, name, request.data().decode())

    async def next_body(self, callback: Callback) -> CallbackBody:
        while True:
            receive = Receive(self.run, callback.name, callback.url, self._bodies[callback.name])
            await self.run.execute(receive)
            event = pb.StoredEvent.FromString(receive.data())
            if self._bodies[callback.name] == receive.position:  # Else another branch has got it.
                self._bodies[callback.name] += 1
                return CallbackBody(event.data, event.media_type, from_milliseconds(event.at_ms))

    async def messages(self, *, wait: bool) -> list[Reply]:
        if not self.run.shared.reads_messages:
            raise InvalidArgument("call.messages needs serve(resumable=True, messages=True)")
        if not self.run.ordered and not wait:
            return []  # A call whose journal has no order takes no messages.
        self._require_order("call.messages(wait=True)")
        while True:
            read = ReadMessages(self.run, self._messages, wait=wait)
            await self.run.execute(read)
            read.data()
            taken = self._messages - read.position  # Another branch may have read.
            new = read.page.inputs[taken:]
            self._messages += len(new)
            if new or not wait:
                return [Reply._decode(event, self.run.turn.files) for event in new]

    def _require_order(self, operation: str) -> None:
        if not self.run.ordered:
            raise Unsupported(
                f"{operation} does not work in a framework adapter, nor in a call whose stored "
                "journal has no order"
            )
