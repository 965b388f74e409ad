"""Input into a running call: callbacks, and the further messages of the caller."""

import collections
import dataclasses
import email.message
import json
from collections.abc import Awaitable
from datetime import datetime
from typing import Any

from .. import proto as pb
from .._base import checks as check
from .._base.time import from_milliseconds
from .._calls.question import Reply
from .._connection.session import JOURNAL
from ..errors import InvalidArgument, Unsupported
from . import pauses
from .identity import digest
from .operation import Operation, Request
from .receive import Receive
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
        headers = email.message.Message()
        headers["Content-Type"] = self.media_type
        try:
            return self.data.decode(headers.get_content_charset("utf-8"), "replace")
        except (LookupError, ValueError):
            return self.data.decode(errors="replace")

    def json(self) -> Any:
        """Parses `text` as JSON."""
        return json.loads(self.text.removeprefix("\ufeff"))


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
        require_outside_step(run.hold, "the wait for a callback")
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

    async def callback(self, name: str) -> Callback:
        check.text("the callback's name", name, check.MAX_NAME, required=True)
        if not self.run.ordered:
            raise Unsupported(
                "call.callback does not work in a framework adapter, nor in a call that an SDK or "
                "a gateway before 0.4.0 has begun"
            )

        async def send() -> bytes:
            frame = pb.UpstreamMessage(open_callback=pb.OpenCallback(name=name))
            address: pb.CallbackAddress = await self.run.hold.request(frame, JOURNAL)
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

    async def messages(self) -> list[Reply]:
        if not self.run.shared.reads_messages:
            raise InvalidArgument("call.messages needs serve(resumable=True, messages=True)")
        if not self.run.ordered:
            return []  # An older SDK or gateway has begun the call, so it takes no messages.
        read = _ReadMessages(self.run, self._messages)
        await self.run.execute(read)
        read.data()
        new = read.page.inputs[self._messages - read.position :]  # Another branch may have read.
        self._messages += len(new)
        return [Reply._decode(event, self.run.hold.files) for event in new]


class _ReadMessages(Operation):
    def __init__(self, run: Run, position: int) -> None:
        super().__init__(run.numbers.take(f"messages:{position}"))
        self.position = position
        self.page = pb.InputPage()
        self._hold = run.hold

    async def perform(self) -> pb.JournalResult:
        frame = pb.UpstreamMessage(read_input=pb.ReadInput(after=self.position))
        response = await self._hold.request(frame, JOURNAL)
        self.page = pb.InputPage(inputs=response.inputs)
        result = pb.JournalResult(data=self.page.SerializeToString())
        await self._fetch_files()
        return result

    def load(self, result: pb.JournalResult) -> Awaitable[None] | None:
        self.page = pb.InputPage.FromString(result.data)
        return self._fetch_files() if any(event.files for event in self.page.inputs) else None

    async def _fetch_files(self) -> None:
        for event in self.page.inputs:
            await self._hold.files.fetch(event)
