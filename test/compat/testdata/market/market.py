"""The handler of main.go, with the Python SDK."""

import asyncio
import itertools
import json
import os

import aether


def record(effect: str) -> None:
    with open(os.environ["EFFECTS"], "a") as file:
        file.write(f"python: {effect}\n")


async def collect(call: aether.Call, subject: str) -> None:
    events = [call.json()]
    for n in itertools.count():
        if n == len(events):
            events += [message.json() for message in await call.messages(wait=True)]
        item = events[n]["item"]
        await call.step(f"item-{n}", record, f"{subject}: item {n} is {item}")
        if item == "last":
            return


async def refund(call: aether.Call) -> None:
    await call.send("ag::acme::ledger::1", "python", key="announce")
    result = await call.tool("ag::acme::till::1", "refund", {"order": "python"})
    await call.write(result["content"][0]["text"])


async def spend(call: aether.Call) -> None:
    async def think() -> None:
        await call.usage("large", input_tokens=int(call.text), output_tokens=0)

    for key in ("draft", "review"):
        await call.step(key, think)
        await call.ask("Go on?", key=key)
    await call.write("done")


async def handle(call: aether.Call) -> None:
    if call.trigger:
        await collect(call, call.trigger.subject)
    elif call.text == "refund":
        await refund(call)
    elif call.text.startswith("use "):
        _, tool, arguments = call.text.split(" ", 2)
        await call.write_data(await call.tool("ag::acme::till::1", tool, json.loads(arguments)))
    else:
        await spend(call)


async def main() -> None:
    async with aether.connect(agent=f"acme/python/{os.environ['REPLICA']}") as client:
        client.serve(handle, strict=True, messages=True)
        print("connected", flush=True)
        await client.run()


asyncio.run(main())
