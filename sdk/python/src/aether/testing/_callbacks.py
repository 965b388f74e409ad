"""Plays the systems that post to the callbacks of a call, and the user who sends it messages."""

import asyncio
import collections
import urllib.request
from collections.abc import Awaitable, Callable, Mapping, Sequence

from .._calls.event import Content, encode_content

_MAX_BODY = 1 << 20


class Senders:
    """Posts the next body of the script whenever the handler begins to wait for one."""

    def __init__(
        self,
        script: Mapping[str, Content | None],
        messages: Sequence[Content | None],
        send: Callable[[Content], Awaitable[None]],
    ) -> None:
        self.lacking = ""
        """Describes a wait for which the script has no further entry."""
        self._bodies = {
            name: collections.deque(bodies if isinstance(bodies, list) else [bodies])
            for name, bodies in script.items()
        }
        self._bodies[""] = collections.deque(messages)
        self._send = send
        self._waits: set[str] = set()

    async def post(self, wait_id: str, name: str, url: str) -> None:
        """The empty name stands for the messages."""
        if wait_id in self._waits:
            return  # It is a replay.
        self._waits.add(wait_id)
        if not self._bodies.get(name):
            self.lacking = (
                f"a body of {name!r}, which `callbacks` lacks"
                if name
                else "a message, which `later_messages` lacks"
            )
            return
        body = self._bodies[name].popleft()
        if body is not None:
            await (asyncio.to_thread(_post, url, body) if name else self._send(body))


def _post(url: str, body: Content) -> None:
    media_type, data = encode_content(body, "", _MAX_BODY)
    request = urllib.request.Request(url, data, {"Content-Type": media_type or "text/plain"})
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    without_proxy.open(request, timeout=30).close()
