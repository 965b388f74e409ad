"""An agent written against the Python SDK, with a callback, messages and two branches.

The fixtures hold a call that this handler began, so do not change it.
"""

import asyncio
import os
from urllib.parse import urlsplit

import aether


def record(effect: str) -> str:
    with open(os.environ["EFFECTS"], "a") as file:
        file.write(f"desk: {effect}\n")
    return effect


async def handle(call: aether.Call) -> str:
    if call.text == "report":
        return await call.step("report", record, "report")
    payment = await call.callback("payment")
    await asyncio.gather(call.step("reserve", record, "reserve"), call.step("bill", record, "bill"))
    await call.step("link", record, f"link {urlsplit(payment.url).path}")
    body = await payment.wait()
    wishes = [message.text for message in await call.messages()]
    return f"got {body.json()['amount']} with {wishes}"


async def main() -> None:
    async with aether.connect(agent="acme/desk/1") as client:
        client.serve(handle, resumable=True, messages=True)
        print("connected", flush=True)
        await client.run()


asyncio.run(main())
