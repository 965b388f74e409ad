from collections.abc import AsyncIterator

import pytest
from openai import AsyncOpenAI, DefaultAsyncHttpxClient
from scripted_model import ScriptedModel
from stage import Stage

from world import World


@pytest.fixture
async def stage(world: World) -> AsyncIterator[Stage]:
    with ScriptedModel() as model:
        http = DefaultAsyncHttpxClient(trust_env=False)
        async with AsyncOpenAI(base_url=model.url, api_key="none", http_client=http) as openai:
            yield Stage(world, model, openai)
        model.shutdown()
