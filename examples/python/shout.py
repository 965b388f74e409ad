import asyncio

import aether


async def main():
    async with aether.connect(agent="demo/shout/1") as client:  # AETHER_ADDR, AETHER_TOKEN

        @client.serve(concurrency=8)
        async def shout(call: aether.Call):
            for word in call.text.split():  # or the tokens of a model
                await call.write(word.upper() + " ")

        await client.run()


asyncio.run(main())
