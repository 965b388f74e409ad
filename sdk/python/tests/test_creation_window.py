"""The order of tasks' creations. test/conformance shows it on a gateway."""

import asyncio
import contextlib

from aether import proto as pb
from aether._connection.window import Place, Window


async def test_a_retried_creation_is_written_before_those_that_it_has_held_back() -> None:
    window = Window()
    written: list[str] = []

    async def retry(place: Place) -> None:
        await place.await_turn()
        written.append(place.key)

    with contextlib.ExitStack() as stack:
        requests = [pb.CreateTaskRequest(idempotency_key=key) for key in "0123"]
        places = [stack.enter_context(window.place(request)) for request in requests]
        for place in places:
            await place.await_turn()
        for place in places:
            place.requeue()
        await asyncio.gather(*map(retry, reversed(places)))  # The oldest has the longest backoff.
    assert written == ["0", "1", "2", "3"]
