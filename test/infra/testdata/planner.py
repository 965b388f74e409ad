"""The root of TestTreeIsOneTrace. Its first process crashes."""

import asyncio
import os
import signal

import aether


async def handle(call: aether.Call) -> str:
    first = await call.step("plan", os.getpid)
    facts = await (await call.call("ag::w::researcher::1", call.text)).text()
    if first == os.getpid():
        os.kill(first, signal.SIGKILL)
    await call.ask(f"Publish {facts}?", choices=["yes", "no"])
    await call.step("publish", asyncio.sleep, 0.05)
    return facts


async def main() -> None:
    async with aether.connect() as client:
        client.serve(handle, resumable=True)
        await client.run()


asyncio.run(main())
