"""An agent on the Aether SDK. server.py answers in the same way."""

import asyncio
import os

from script import count

import aether


async def main() -> None:
    card = aether.Card(name="Counter", skills=[aether.Skill("count")], public=True)
    async with aether.connect(agent="shop/ours/1", card=card) as client:

        @client.serve()
        async def answer(call: aether.Call) -> None:
            if call.resumed:
                await call.write(f"{call.text} owes nothing.")
            elif call.text == "ask":
                raise aether.NeedsInput("Which account?")
            else:
                await count(call.text, call.write)

        os.write(1, b"ready\n")
        await client.run()


asyncio.run(main())
