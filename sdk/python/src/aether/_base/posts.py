"""Makes the result of a handler or a step wait for its posts.

A post exists only in memory until its receipt arrives. If the process dies before that, the work
has no result yet, and runs again.
"""

from __future__ import annotations

import asyncio
import contextvars

from ..errors import AetherError

_current: contextvars.ContextVar[WorkPosts | None] = contextvars.ContextVar("posts", default=None)


class Batch:
    """The posts of a set between two waits. An unfinished batch before it counts as one."""

    __slots__ = ("done", "next", "pending", "set")

    def __init__(self, owner: PostSet, pending: int = 0) -> None:
        self.set = owner
        self.pending = pending
        self.done: asyncio.Event | None = None
        self.next = self

    def remove(self, error: AetherError | None) -> None:
        """Ends a post."""
        self.set.failure = self.set.failure or error
        batch = self
        batch.pending -= 1
        while batch.pending == 0 and batch.done is not None:
            batch.done.set()
            batch = batch.next
            batch.pending -= 1


class PostSet:
    """Counts the posts that have no outcome yet. It belongs to one event loop."""

    def __init__(self) -> None:
        self.loop = asyncio.get_running_loop()
        self.made = 0
        self.failure: AetherError | None = None
        self._newest = Batch(self)

    def add(self) -> Batch:
        self.made += 1
        self._newest.pending += 1
        return self._newest

    async def wait(self) -> None:
        """Waits for the outcomes of the posts so far. Later ones do not prolong the wait."""
        batch = self._newest
        if batch.pending:
            batch.done = asyncio.Event()
            self._newest = batch.next = Batch(self, pending=1)
            await batch.done.wait()


class WorkPosts:
    """The posts of one run of a handler or a step. `async with` ends by waiting for them.

    The client cannot tell to which work a post outside a handler belongs. So the result also waits
    for these loose posts if the program has made one during the work, but their failure fails no
    work.
    """

    __slots__ = ("_loose_before", "ended", "loose", "own")

    def __init__(self, loose: PostSet) -> None:
        self.loose = loose
        self._loose_before = loose.made
        self.own: PostSet | None = None
        self.ended = False
        """The work has its result, so further posts are loose."""

    def enter(self) -> None:
        """Makes the posts of the current context belong to this work."""
        _current.set(self)

    def has_any(self) -> bool:
        return self.own is not None or self.loose.made != self._loose_before

    async def wait(self) -> AetherError | None:
        """Waits for the work's posts, and returns the first failure of its own ones."""
        if self.loose.made != self._loose_before:
            await self.loose.wait()
        if self.own is None:
            return None
        await self.own.wait()
        if self.own.failure is None:
            return None
        failure = self.own.failure._copy()
        failure.message = f"a post has failed: {failure.message}"
        return failure

    async def __aenter__(self) -> None:
        self.enter()

    async def __aexit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self.ended = True
        if self.has_any() and (error is None or isinstance(error, Exception)):
            failure = await self.wait()
            if failure is not None and error is None:
                raise failure


def current_set(loose: PostSet) -> PostSet:
    """Returns the set to which a post of the current context belongs."""
    work = _current.get()
    if work is None or work.ended or work.loose.loop is not loose.loop:
        return loose
    work.own = work.own or PostSet()
    return work.own
