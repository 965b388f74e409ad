"""Renews a token within its session."""

import asyncio
import dataclasses
import logging
import time

from .. import notices
from .. import proto as pb
from .._base.time import Backoff, from_milliseconds
from ..errors import AetherError, Unauthenticated, Unavailable
from .connection import Connection, Part
from .link import Link

log = logging.getLogger("aether")

_RESPONSE_TIMEOUT = 15.0
_FRAME = "reauthenticate"


class Renewal(Part):
    """Presents a new token when the gateway announces that the current one expires."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._running = False
        connection.routes["credential_expiring"] = self._on_expiring
        connection.routes["reauthenticated"] = self._on_renewed

    def detach(self) -> None:
        self._running = False

    def _on_expiring(self, link: Link, frame: pb.CredentialExpiring) -> None:
        expires = frame.expires_at_ms
        self._connection.notifier.put(notices.CredentialExpiring(from_milliseconds(expires)))
        if self._connection.credentials.renewable and not self._running:
            self._running = True
            link.spawn(self._renew(link, expires / 1000))

    def _on_renewed(self, link: Link, frame: pb.Reauthenticated) -> None:
        self._connection.session = dataclasses.replace(
            link.session, credential_expires=from_milliseconds(frame.expires_at_ms)
        )
        link.resolve(_FRAME, frame)

    async def _renew(self, link: Link, expires: float) -> None:
        # Several attempts must fit into the remaining lifetime.
        least = min(max((expires - time.time()) / 8, 0.05), 1)
        backoff = Backoff(least, least)
        while True:
            try:
                await self._renew_once(link)
                break
            except AetherError as error:
                log.warning("token renewal failed; retrying: %s", error)
                backoff.most = min(max((expires - time.time()) / 2, least), 60)
                await asyncio.sleep(backoff.next(error.retry_after))
        self._running = False

    async def _renew_once(self, link: Link) -> None:
        credentials = await self._connection.credentials.fetch()
        if credentials == self._connection.presented:
            raise Unauthenticated(
                "the token source returned the token that is about to expire",
                code="CLIENT_TOKEN_SOURCE",
            )
        frame = pb.UpstreamMessage(reauthenticate=pb.Reauthenticate(credentials=credentials))
        try:
            async with asyncio.timeout(_RESPONSE_TIMEOUT):
                await link.exchange(_FRAME, frame)
        except TimeoutError:
            raise Unavailable(f"no response within {_RESPONSE_TIMEOUT:g} s") from None
        self._connection.presented = credentials
