"""The messages that a handler under test has sent."""

import dataclasses
import json
from typing import Any


@dataclasses.dataclass(frozen=True, slots=True)
class Sent:
    """A message of `Call.send`. The tester records it, and does not pass it to the gateway."""

    to: str
    subject: str
    payload: bytes
    metadata: dict[str, str]

    @property
    def text(self) -> str:
        """The payload as UTF-8. Invalid bytes become U+FFFD."""
        return self.payload.decode(errors="replace")

    def json(self) -> Any:
        """Parses the payload as JSON."""
        return json.loads(self.payload)
