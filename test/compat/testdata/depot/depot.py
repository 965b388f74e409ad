"""The handler of main.go, with the Python SDK."""

import asyncio
import os

import aether


def record(request: str, effect: str) -> None:
    with open(os.environ["EFFECTS"], "a") as file:
        file.write(f"python: {request}: {effect}\n")


async def step(call: aether.Call, name: str) -> None:
    await call.step(name, record, call.text, name)


async def wait(call: aether.Call) -> str:
    if call.text == "message":
        messages = await call.messages(wait=True)
        return messages[0].text
    reply = await call.ask("Ship?", key="ship")
    return reply.text


async def handle(call: aether.Call) -> str:
    await step(call, "pay" if call.text in os.environ["RENAMED"].split() else "charge")
    if call.version >= 2:
        await step(call, "insure")
    wish = await wait(call)
    await step(call, "ship")
    return f"version {call.version}: {wish}"


async def main() -> None:
    async with aether.connect(agent=f"acme/python/{os.environ['REPLICA']}") as client:
        version = int(os.environ["VERSION"])
        client.serve(handle, resumable=True, strict=True, version=version, messages=True)
        print("connected", flush=True)
        await client.run()


asyncio.run(main())
