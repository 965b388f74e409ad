"""The application of main.go, with the Python SDK."""

import asyncio
import os
import sys

import aether

ADDRESS = "ag::acme::python::1"


def record(call: aether.Call, effect: str) -> None:
    with open(os.environ["EFFECTS"], "a") as file:
        file.write(f"python: {call.text}: {effect}\n")


async def pay(call: aether.Call) -> dict[str, int]:
    record(call, "pay")
    await call.write("paying;")
    return {"amount": 10}


def scan(call: aether.Call) -> bytes:
    record(call, "scan")
    return b"x" * 1_100_000


async def ship(call: aether.Call) -> bytes:
    record(call, "ship")
    return await call.files[0].read()


async def wait(call: aether.Call, receipt: dict[str, int]) -> str:
    if call.text.startswith("parent of "):
        request = call.text.replace("parent of ", "child's ")
        child = await call.call(ADDRESS, request, files=call.files)
        return f"({await child.text()})"
    if call.text.endswith("sleep"):
        await call.sleep(float(os.environ["SLEEP_SECONDS"]))
        return "slept"
    image = await call.step("scan", scan, call)
    reply = await call.ask("Ship?", data=receipt, choices=["yes", "no"])
    return f"{reply.by} said {reply.text} to {len(image)} bytes"


async def handle(call: aether.Call) -> None:
    receipt = await call.step("pay", pay, call)
    await call.write(f"paid {receipt['amount']} €;")
    await call.write_file(b"a receipt", name="receipt.txt")
    outcome = await wait(call, receipt)
    goods = await call.step("ship", ship, call)
    await call.write(f"{outcome};shipped {goods.decode()}")


async def serve() -> None:
    async with aether.connect(agent="acme/python/1") as client:
        client.serve(handle, resumable=True)
        print("connected", flush=True)
        await client.run()


async def order() -> None:
    async with aether.connect(user="erin", workspace="acme") as user:
        file = aether.File(b"ten desks", "order.txt")
        answer = await user.call(ADDRESS, "question", files=[file])
        try:
            await answer.text()
        except aether.InputRequired as question:
            print(question.message)
            await answer.reply("yes", question=question.id)
        print(await answer.text())
        print((await answer.files[0].read()).decode())


asyncio.run(order() if sys.argv[1] == "call" else serve())
