"""The handler of teller.go without its reminders, written against the Python SDK of 1.0.0.

Its step "pay" changes an argument, which the journal of a call that is not strict stores.
"""

import asyncio
import os

import aether

UPGRADED = bool(os.environ.get("UPGRADED"))


def record(request: str, effect: str) -> str:
    with open(os.environ["EFFECTS"], "a") as file:
        file.write(f"python: {request}: {effect}\n")
    return effect


def pay(request: str, receipts: list[str]) -> None:
    receipts.append(record(request, "pay"))


async def verify(request: str) -> str:
    if not UPGRADED:
        record(request, "stall")
        await asyncio.Event().wait()
    return record(request, "verify")


async def wait(call: aether.Call) -> str:
    if call.text == "sleep":
        await call.sleep(3600)
        return "slept"
    if call.text == "crash":
        return await call.step("verify", verify, call.text)
    if call.text == "parent":
        child = await call.call("ag::acme::python::1", "child")
        return f"({await child.text()})"
    reply = await call.ask("Book it?")
    return reply.text


async def handle(call: aether.Call) -> str:
    first = "estimate" if call.text == "renamed" and UPGRADED else "quote"
    await call.step(first, record, call.text, first)
    receipts: list[str] = []
    await call.step("pay", pay, call.text, receipts)
    outcome = await wait(call)
    await call.step("book", record, call.text, "book")
    return ";".join([*receipts, outcome])


async def main() -> None:
    async with aether.connect(agent="acme/python/1") as client:
        client.serve(handle, resumable=True)
        print("connected", flush=True)
        await client.run()


asyncio.run(main())
