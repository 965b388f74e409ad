"""The agent of TestProviderOutage. It prints each of its side effects."""

import asyncio
import os
import time

import aether


def outline(request: str) -> None:
    os.write(1, f"outlined {request}\n".encode())


def ask_model(request: str) -> str:
    if os.path.exists(os.environ["OUTAGE_FILE"]):
        raise PermissionError("the key sk-secret is revoked")
    # The provider takes one request at a time, from all replicas together.
    os.mkdir(os.environ["OUTAGE_FILE"] + ".busy")
    time.sleep(0.2)
    os.rmdir(os.environ["OUTAGE_FILE"] + ".busy")
    return f"wrote {request}"


def block_the_loop() -> None:
    time.sleep(3600)


async def handle(call: aether.Call) -> str:
    if call.text == "block":
        block_the_loop()
    await call.step("outline", outline, call.text)
    text: str = await call.step("model", ask_model, call.text)
    return text


async def main() -> None:
    async with aether.connect(card=aether.Card(description="Writes.")) as client:
        client.serve(handle, resumable=True)
        print("serving", flush=True)
        await client.run()


asyncio.run(main())
