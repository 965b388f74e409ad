from collections.abc import AsyncIterator

import pytest
from openai import AsyncOpenAI
from scripted_model import ScriptedModel
from stage import Stage, http_client

from world import World


@pytest.fixture
async def stage(world: World) -> AsyncIterator[Stage]:
    with ScriptedModel() as model:
        http = http_client()
        async with AsyncOpenAI(base_url=model.url, api_key="none", http_client=http) as openai:
            yield Stage(world, model, openai)
        model.shutdown()
