"""The program of main.go, with the Python SDK."""

import asyncio
import os
from pathlib import Path

import aether


def record(mode: str, line: str) -> None:
    with Path(os.environ["EFFECTS"] + mode).open("a") as file:
        print(line, file=file)


def serve(client: aether.Client, mode: str) -> None:
    send = client.post if mode == "post" else client.send

    @client.on_message
    async def tick(message: aether.Message) -> None:
        record(mode, "run")
        count = 0
        while not os.access(message.text, os.F_OK):
            try:
                await send(message.source, str(count))
            except aether.AetherError as error:
                record(mode, error.code)
            count += 1
            await asyncio.sleep(0.1)
        record(mode, f"end {count}")


async def main() -> None:
    agent = f"acme/{os.environ['NAME']}"
    async with (
        aether.connect(agent=f"{agent}/post") as poster,
        aether.connect(agent=f"{agent}/send") as sender,
        aether.connect(agent=f"{agent}/try", wait_for_log=False) as impatient,
    ):
        serve(poster, "post")
        serve(sender, "send")
        serve(impatient, "try")
        print("connected", flush=True)
        async for notice in poster.notices():
            if isinstance(notice, aether.notices.Rejected):
                record("post", notice.error.code)


asyncio.run(main())
