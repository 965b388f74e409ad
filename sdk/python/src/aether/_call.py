"""A call as its handler sees it."""

import json
from collections.abc import Mapping
from typing import Any

from . import _checks as check
from . import proto as pb
from ._connection import Connection
from ._conversation import ChatMessage, read_history
from ._event import Content, encode_content, text_of
from ._output import Output
from .errors import InvalidArgument


class NeedsInput(Exception):
    """Ends a handler's turn with a question. `Call.needs_input` creates it."""


class CallFields:
    """The request that a handler answers.

    Attributes:
        id: The call's task id.
        caller: The identity that made the call, verified by the gateway.
        context_id: The caller's conversation, or "". Other callers may use the same id.
        attempt: Counts from 1. A turn after a reply is not a new attempt.
        resumed: The content is the reply to a question, not the request.
        text: The request or reply, if it is text.
        data: The request or reply as bytes.
        media_type: Empty for plain text.
    """

    def __init__(self, assignment: pb.TaskAssignment) -> None:
        call = assignment.call
        self._assignment = assignment
        self.id: str = assignment.task_id
        self.caller: str = call.caller
        self.context_id: str = call.context_id
        self.workspace: str = assignment.workspace
        self.attempt: int = assignment.attempt
        self.metadata: Mapping[str, str] = dict(assignment.metadata)
        self.resumed: bool = call.HasField("input")
        self.data: bytes = call.input.data if self.resumed else assignment.payload
        self.media_type: str = call.input.media_type if self.resumed else call.media_type
        self.text: str = text_of(self.media_type, self.data)

    def __repr__(self) -> str:
        return f"<Call {self.id} from {self.caller}>"

    def json(self) -> Any:
        """Parses `data` as JSON."""
        return json.loads(self.data)

    def needs_input(self, question: str) -> NeedsInput:
        """Returns the exception that asks the caller a question. Raise it.

        After the reply a handler runs again, possibly in another process, at no cost in attempts.
        """
        return NeedsInput(question)


class Call(CallFields):
    """One turn of a call. Returning from the handler completes it, and an exception fails it."""

    def __init__(
        self, assignment: pb.TaskAssignment, connection: Connection, output: Output
    ) -> None:
        super().__init__(assignment)
        self.cancelled = False
        """The call was cancelled, or this worker no longer holds it."""
        self._connection = connection
        self._output = output

    async def write(self, text: str | bytes, *, name: str = "") -> None:
        """Appends text to the main output, or to the output `name`, such as `reasoning`.

        A character may be split between writes. The call waits only while the buffer is full.
        """
        if not isinstance(text, str | bytes):
            raise InvalidArgument(f"write takes a str or bytes, not {type(text).__name__}")
        await self._output.text(check.text("name", name, check.MAX_NAME), text)

    async def write_data(self, content: Content, *, name: str = "", media_type: str = "") -> None:
        """Adds a whole part, such as JSON or an image. A URL has the type `text/uri-list`."""
        check.text("name", name, check.MAX_NAME)
        media_type, data = encode_content(content, media_type, self._connection.session.max_payload)
        await self._output.data(name, media_type or "text/plain", data)

    async def history(self) -> list[ChatMessage]:
        """Returns the messages before the one that the handler is answering, oldest first.

        They come from the conversation's last 100 calls, and include this call's earlier turns.
        """
        return await read_history(self._connection, self.id)
