"""The agent of a pilot: a chat with a memory and a photo, an approval, a payment and a report."""

import asyncio
import json
import os
from urllib.parse import urlsplit

import aether


def record(effect: str) -> None:
    with open(os.environ["EFFECTS"], "a") as file:
        print(effect, file=file)


async def handle(call: aether.Call) -> str:
    if call.text == "report":
        await call.step("report", record, "report")
        return "reported"
    if call.text == "refund":
        await call.step("reserve", record, "reserve")
        reply = await call.ask("Refund?")
        return f"refund: {reply.text}"
    if call.text == "pay":
        payment = await call.callback("payment")
        await call.step("link", record, urlsplit(payment.url).path)
        body = await payment.wait()
        return f"paid {body.json()['amount']}"
    memory = [*json.loads(await call.state.get("memory") or "[]"), call.text]
    await call.state.put("memory", memory)
    history = await call.history(finished=True)
    photo = await (history[0] if history else call).files[0].read()
    return f"{photo.decode()}: {','.join(memory)}"


async def main() -> None:
    async with aether.connect(agent="acme/pilot/1") as client:
        client.serve(handle, resumable=True)
        print("connected", flush=True)
        await client.run()


asyncio.run(main())
