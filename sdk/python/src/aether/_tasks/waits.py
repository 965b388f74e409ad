"""Waits for the ends of tasks."""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from typing import TypeAlias

from .._calls.taskinfo import TaskInfo

_Get: TypeAlias = Callable[[str], Awaitable[TaskInfo]]

_WINDOW = 16
"""The number of tasks that one `wait_all` reads at a time."""
_FIRST_POLL = 0.1
_SLOWEST_POLL = 5.0
"""The polls are for a task whose end brings no notice, such as a task of another replica."""


class Waits:
    """Notices can be late, repeated or lost, so they only make a waiter read its task again."""

    def __init__(self) -> None:
        self._waiters: dict[str, set[asyncio.Event]] = {}

    def wake(self, task_id: str) -> None:
        for woken in self._waiters.get(task_id, ()):
            woken.set()

    def wake_all(self) -> None:
        for task_id in self._waiters:
            self.wake(task_id)

    async def wait(self, task_id: str, get: _Get) -> TaskInfo:
        woken, pause = asyncio.Event(), _FIRST_POLL
        waiters = self._waiters.setdefault(task_id, set())
        waiters.add(woken)
        try:
            while not (task := await get(task_id)).terminal:
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(pause):
                        await woken.wait()
                woken.clear()
                pause = min(2 * pause, _SLOWEST_POLL)
            return task
        finally:
            waiters.remove(woken)
            if not waiters:
                del self._waiters[task_id]

    async def wait_all(self, task_ids: list[str], get: _Get) -> list[TaskInfo]:
        ended: dict[str, TaskInfo] = {}
        remaining = iter(task_ids)

        async def wait_in_turn() -> None:
            for task_id in remaining:
                ended[task_id] = await self.wait(task_id, get)

        lanes = [asyncio.create_task(wait_in_turn()) for _ in task_ids[:_WINDOW]]
        try:
            await asyncio.gather(*lanes)
        finally:
            for lane in lanes:
                lane.cancel()
        return [ended[task_id] for task_id in task_ids]
