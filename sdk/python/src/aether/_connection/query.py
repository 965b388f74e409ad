"""Requests that outlast a session."""

import asyncio
import contextlib
import functools
from collections.abc import AsyncIterator
from typing import Any

from .. import proto as pb
from .._base.time import Backoff
from ..errors import AetherError, Throttled, UnknownOutcome
from . import status
from .connection import Connection
from .link import Link
from .room import units_of
from .session import ORDER
from .window import Place


async def query(
    connection: Connection,
    frame: pb.UpstreamMessage,
    *,
    idempotent: bool,
    patient: bool = False,
    place: Place | None = None,
) -> Any:
    """Waits for a session, sends a request, and returns the payload of its response.

    An idempotent request is retried after a lost connection, a store outage or throttling, until
    the caller is cancelled or the client ends.

    Args:
        idempotent: Whether the request is safe to retry.
        patient: Wait out throttling even if the client has `fail_fast`.
        place: Orders the tries of a task's creation among those of other creations.
    """
    backoff: Backoff | None = None
    unknown: UnknownOutcome | None = None
    units = units_of(frame)
    while True:
        if place is not None:
            await place.await_turn()
        await connection.room.enter(units)
        link: Link | None = None
        try:
            link = await connection.usable_link()
            if place is not None:
                ordered = link.supports(ORDER) and not connection.options.fail_fast
                frame.create_task.follows_key = place.follows() if ordered else ""
            return await ask(link, frame)
        except AetherError as error:
            if link is None:
                if unknown is not None:  # It says more about the outcome.
                    raise unknown from error
                raise
            if not idempotent:
                raise
            if place is not None:
                place.requeue()
            if isinstance(error, UnknownOutcome) and link.ended.done():
                unknown = error
                continue
            fail_fast = connection.options.fail_fast and not patient
            if error.code not in status.TRANSIENT or (fail_fast and isinstance(error, Throttled)):
                raise
            backoff = backoff or query_backoff()
            delay = backoff.next(error.retry_after)
        finally:
            connection.room.leave(units)
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(delay):
                await connection.done.wait()


async def pages(connection: Connection, frame: pb.UpstreamMessage) -> AsyncIterator[Any]:
    """Yields the responses to a request that has a `page_token`."""
    request = getattr(frame, frame.WhichOneof("payload") or "")
    while True:
        page = await query(connection, frame, idempotent=True)
        yield page
        if not page.next_page_token:
            return
        request.page_token = page.next_page_token


async def ask(link: Link, frame: pb.UpstreamMessage) -> Any:
    """Sends a request once. It raises the error of a response that reports a failure."""
    response = await link.ask(frame)
    if not _has_success(response.DESCRIPTOR) or response.success:
        return response
    if isinstance(response, pb.CreateTaskResponse):
        raise link.observe(status.from_code(response.error_code, response.error_message))
    if isinstance(response, pb.AuthorityGrantResponse):
        raise link.observe(status.from_code(response.error, response.message))
    raise link.observe(status.from_text(response.error))


@functools.cache
def _has_success(descriptor: Any) -> bool:
    """Is much cheaper than `hasattr` for a field that a message lacks."""
    return "success" in descriptor.fields_by_name


async def insist(link: Link, frame: pb.UpstreamMessage) -> Any:
    """Sends a request until this session accepts it, or rejects it permanently."""
    backoff = query_backoff()
    while True:
        try:
            return await ask(link, frame)
        except AetherError as error:
            if error.code not in status.TRANSIENT:
                raise
            await asyncio.sleep(backoff.next(error.retry_after))


def query_backoff() -> Backoff:
    return Backoff(0.1, 2)
