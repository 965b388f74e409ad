"""One process of the benchmark's Python cells: main.py SYSTEM ROLE CELL SIZE.

BENCH_ADDR names the server. Each process prints a ready line, and runs until it is ended. At each
SIGUSR1, a caller runs one round: it prints "begin" after any warm-up, and then its result as JSON.
"""

import asyncio
import importlib
import json
import os
import signal
import sys

import conversations
import workloads

CELLS = workloads.CELLS | conversations.CELLS


async def main(system: str, role: str, cell: str, size: str) -> None:
    module = importlib.import_module(f"with_{system}")
    async with getattr(module, role)(os.environ["BENCH_ADDR"], cell) as opened:
        asked = asyncio.Event()
        asyncio.get_running_loop().add_signal_handler(signal.SIGUSR1, asked.set)
        print(f"ready grpc={opened if role == 'server' else ''}", flush=True)
        while await asked.wait():
            asked.clear()
            print(json.dumps(await CELLS[cell](opened, int(size))), flush=True)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
