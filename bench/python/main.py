"""One process of the benchmark's Python cells: main.py SYSTEM ROLE CELL SIZE.

BENCH_ADDR names the server. A server or an agent prints a ready line, and runs until it is ended. A
caller prints "begin", and then its result as JSON.
"""

import asyncio
import importlib
import json
import os
import sys

import conversations
import workloads

CELLS = workloads.CELLS | conversations.CELLS


async def main(system: str, role: str, cell: str, size: str) -> None:
    module = importlib.import_module(f"with_{system}")
    async with getattr(module, role)(os.environ["BENCH_ADDR"], cell) as opened:
        if role == "caller":
            print(json.dumps(await CELLS[cell](opened, int(size))), flush=True)
        else:
            print(f"ready grpc={opened or ''}", flush=True)
        await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
