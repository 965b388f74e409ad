"""A worker for the Python SDK of release 0.2.0, which has no files."""

import asyncio
import sys

import aether


async def main() -> None:
    async with aether.connect(worker="acme/py-pool", token=sys.argv[1]) as worker:

        @worker.serve
        async def handle(call: aether.Call) -> str:
            if call.text == "ask":
                raise call.needs_input("Which?")
            history = await call.history()
            parts = [p.data.decode() for m in history if m.role == "agent" for p in m.parts]
            return "|".join(["old", *(m.text for m in history), *parts])

        print("ready", flush=True)
        await asyncio.Event().wait()


asyncio.run(main())
