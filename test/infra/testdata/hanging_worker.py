"""A replica for TestHungPeersAndLostCommits. It prints each of its side effects."""

import asyncio
import os
import signal
import time

import aether


async def effect(name: str, seconds: float = 0) -> None:
    print(f"effect: {name}", flush=True)
    await asyncio.sleep(seconds)


def block_the_loop() -> None:
    time.sleep(3600)


async def handle(call: aether.Call) -> str:
    match call.text:
        case "block":
            await effect("block")
            block_the_loop()
        case "buy":
            await call.step("reserve", effect, "reserve")
            if os.environ.get("FREEZE"):
                await effect("freeze")
                os.kill(os.getpid(), signal.SIGSTOP)
            try:
                await call.step("charge", effect, "charge")
            finally:
                print("the handler has ended", flush=True)
        case "count":
            for number in range(10):
                await call.step(f"count {number}", effect, "count", 1)
                await call.write(str(number))
        case "pay":
            price = await call.step("quote", os.getenv, "PRICE")
            reply = await call.ask(f"Pay {price}?")
            if reply.text == "yes":
                await call.step("pay", effect, "pay")
        case "sleep":
            await call.sleep(1)
    return "done"


async def main() -> None:
    async with aether.connect() as client:
        client.serve(handle, resumable=True)
        print("serving", flush=True)
        await client.run()


asyncio.run(main())
