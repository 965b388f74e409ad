"""Reads and fires the schedules that a tested handler has set, as their owner can over HTTP."""

import asyncio
import json
import urllib.error
import urllib.parse
import urllib.request
from datetime import datetime
from typing import Any

from .._journal.schedules import Schedule

NAME_KEY = "aether.schedule.name"
"""The metadata key that marks the call of such a schedule."""


class OwnedSchedules:
    """The schedules of one user or end user. `url` is that of the workspace."""

    def __init__(self, url: str, token: str, end_user: str) -> None:
        self._url = url
        self._headers = {"Authorization": f"Bearer {token}".encode()}
        if end_user:
            self._headers["Aether-End-User"] = end_user.encode()

    async def pending(self) -> list[Schedule]:
        """Returns what `Call.schedules` would."""
        return [_decode(stored) for stored in await self._read()]

    async def fire(self, name: str) -> str:
        """Makes the next call of a schedule now, and returns its id."""
        pending = {_decode(stored).name: stored for stored in await self._read()}
        if name not in pending:
            known = ", ".join(map(repr, pending)) or "none"
            raise AssertionError(f"no schedule {name!r} is pending; the caller has {known}")
        path = "/" + urllib.parse.quote(pending[name]["name"], safe="")
        fired = await asyncio.to_thread(self._request, "POST", f"{path}/run")
        if "at" in fired:  # A run leaves the schedule as it is.
            await asyncio.to_thread(self._request, "DELETE", path)
        return str(fired["last_call_id"])

    async def _read(self) -> list[Any]:
        page = await asyncio.to_thread(self._request, "GET", "?limit=100")
        own = [x for x in page["schedules"] if x["next"] and NAME_KEY in _metadata_of(x)]
        return sorted(own, key=lambda stored: datetime.fromisoformat(stored["next"][0]))

    def _request(self, method: str, path: str) -> Any:
        headers: Any = self._headers
        request = urllib.request.Request(f"{self._url}/schedules{path}", None, headers)
        request.method = method
        without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with without_proxy.open(request, timeout=30) as response:
                return json.loads(response.read() or "null")
        except urllib.error.HTTPError as error:
            with error:
                raise AssertionError(f"the gateway responds: {error.read().decode()}") from None


def _metadata_of(stored: Any) -> dict[str, str]:
    return dict(stored["call"].get("metadata", {}))


def _decode(stored: Any) -> Schedule:
    return Schedule(
        name=_metadata_of(stored)[NAME_KEY],
        text=stored["call"]["text"].partition("\n")[2],  # The first line names the author.
        next=datetime.fromisoformat(stored["next"][0]),
        cron=stored.get("cron", ""),
        timezone=stored.get("timezone", ""),
        context_id=stored["call"]["context_id"],
        paused="",
    )
