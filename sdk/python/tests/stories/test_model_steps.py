"""The methods of OpenAI's client are steps as they are."""

import pytest
from pydantic import BaseModel
from stage import Stage

import aether
from world import asked


class Item(BaseModel):
    name: str


@pytest.mark.parametrize("annotated", [True, False])
async def test_parsed_completion_keeps_its_class(stage: Stage, annotated: bool) -> None:
    method, seen = stage._openai.chat.completions.parse, []

    async def parse(**arguments):
        return await method(**arguments)

    async def handler(call: aether.Call) -> None:
        request = {"model": "main", "messages": [], "response_format": Item}
        completion = await call.step("parse", method if annotated else parse, **request)
        seen.append(completion.choices[0].message.parsed)
        await call.ask("Right?")

    stage.model.play(['{"name": "tea"}'])
    agent, user = await stage.world.serving(handler), await stage.world.user()
    answer = await user.call(agent.address, "")
    await asked(answer)
    await answer.reply("yes")
    await answer.text()
    assert seen == [Item(name="tea")] * 2
