"""A creator or a worker of empty tasks: tasks.py ROLE POOL TASKS AT_ONCE.

Each prints "running" when it is connected. At each SIGUSR2, the creator creates TASKS tasks,
AT_ONCE at a time. The worker prints "handled" after each TASKS tasks.
typescript/tasks.ts is the same program in TypeScript.
"""

import asyncio
import os
import signal
import sys

import workloads

import aether

_ADDR, _TOKEN, _AGENT = (os.environ[f"BENCH_{name}"] for name in ("ADDR", "TOKEN", "AGENT"))


async def creator(pool: str, tasks: int, at_once: int) -> None:
    async with aether.connect(addr=_ADDR, token=_TOKEN, agent=f"{_AGENT}/{pool}") as client:
        asked = asyncio.Event()
        asyncio.get_running_loop().add_signal_handler(signal.SIGUSR2, asked.set)
        print("running", flush=True)
        while await asked.wait():
            asked.clear()
            await workloads.each(
                tasks, at_once, lambda _: client.tasks.create(pool=pool, type="empty")
            )


async def worker(pool: str, tasks: int) -> None:
    handled = 0

    async def handle(_: aether.TaskRun) -> None:
        nonlocal handled
        handled += 1
        if handled % tasks == 0:
            print("handled", flush=True)

    workspace = _AGENT.partition("/")[0]
    async with aether.connect(addr=_ADDR, token=_TOKEN, worker=f"{workspace}/{pool}") as client:
        client.serve_tasks(handle)
        print("running", flush=True)
        await client.run()


if __name__ == "__main__":
    role, pool, tasks, at_once = sys.argv[1:]
    asyncio.run(
        creator(pool, int(tasks), int(at_once)) if role == "creator" else worker(pool, int(tasks))
    )
