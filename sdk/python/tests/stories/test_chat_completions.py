"""OpenAI's stock SDK calls the adapters through the gateway's Chat Completions."""

import types
from collections.abc import Callable
from typing import Any

import pytest
from openai import APIError, AsyncOpenAI
from pydantic_ai import Agent
from pydantic_ai.capabilities import ProcessHistory
from scripted_model import use
from stage import Stage, http_client
from test_approvals import reviewed_agent, reviewed_graph, reviewed_openai_agent

import aether
from proxy import Proxy
from world import World


def stock_client(world: World, addr: str = "") -> AsyncOpenAI:
    return AsyncOpenAI(
        base_url=f"http://{addr or world.gateway.http_addr}/v1/ws/{world.name}/openai",
        api_key=world.user_options()["token"],
        http_client=http_client(),
    )


async def say(client: AsyncOpenAI, messages: list[Any], text: str, **options: Any) -> str:
    messages.append({"role": "user", "content": text})
    response = await client.chat.completions.create(messages=messages, **options)
    if options.get("stream"):
        answer = "".join([chunk.choices[0].delta.content or "" async for chunk in response])
    else:
        answer = response.choices[0].message.content
    messages.append({"role": "assistant", "content": answer})
    return answer


@pytest.mark.parametrize("build", [reviewed_graph, reviewed_agent, reviewed_openai_agent])
@pytest.mark.parametrize("conversation", ["stored", ""])
async def test_a_conversation_with_an_approval(
    stage: Stage, build: Callable[[Stage], Any], conversation: str
) -> None:
    stage.model.play(["Hello.", use("pay", amount=500), "Done."])
    options = {
        "model": await stage.serve(build(stage)),
        "extra_headers": {"Aether-Conversation": conversation},
    }
    messages: list[Any] = []
    async with stock_client(stage.world) as client:
        assert await say(client, messages, "Hi.", **options) == "Hello."
        assert "500" in await say(client, messages, "Pay.", stream=True, **options)
        assert stage.paid == []
        assert await say(client, messages, "approve", stream=True, **options) == "Done."
    assert stage.paid == [500]
    assert stage.model.prompts()[-1] == [
        ("user", "Hi."),
        ("assistant", "Hello."),
        ("user", "Pay."),
        ("assistant", ""),
        ("tool", "paid 500"),
    ]


async def test_a_cut_response_and_a_failure_run_the_agent_once(world: World) -> None:
    proxy = await Proxy(types.SimpleNamespace(addr=world.gateway.http_addr)).start()
    runs = []

    async def handle(call: aether.Call) -> str:
        runs.append(call.text)
        if runs == ["cut"]:
            proxy.cut()
        if call.text == "fail":
            await call.write("Half")
            raise aether.Drop("out of ink")
        return "Whole."

    agent = await world.agent()
    agent.serve(handle)
    try:
        async with stock_client(world, proxy.addr) as client:
            assert await say(client, [], "cut", model=agent.address) == "Whole."
            for stream in (False, True):
                with pytest.raises(APIError, match="out of ink"):
                    await say(client, [], "fail", model=agent.address, stream=stream)
    finally:
        await proxy.close()
    assert runs == ["cut", "fail", "fail"]


def mask(message: aether.Call | aether.ChatMessage) -> str:
    return message.text.replace("ann@example.com", "***")


@pytest.mark.parametrize(
    ("build", "masked"),
    [
        (reviewed_graph, lambda call: {"messages": [mask(call)]}),
        (reviewed_agent, mask),
        (reviewed_openai_agent, mask),
    ],
)
async def test_supplied_history_passes_the_option_history(
    stage: Stage, build: Callable[[Stage], Any], masked: Any
) -> None:
    script = ["Hello.", "Ann.", "Bye."]

    async def converse(**options: Any) -> list[Any]:
        stage.model.play(script)
        address, messages = await stage.serve(build(stage), input=masked, **options), []
        async with stock_client(stage.world) as client:
            for text in ("I am ann@example.com", "Who?", "Thanks."):
                await say(client, messages, text, model=address)
        return stage.model.prompts()

    await stage.play(build(stage), script, "I am ***", "Who?", "Thanks.")
    control = stage.model.prompts()
    assert await converse(history=mask) == control
    assert (await converse(history=lambda _: None))[-1] == [("user", "Thanks.")]
    with pytest.raises(APIError, match="must return a str or None"):
        await converse(history=lambda _: True)
    with pytest.raises(APIError, match="the option `history`"):
        await converse()
    assert stage.model.prompts() == control[:1]


async def test_supplied_history_does_not_bypass_a_hook(stage: Stage) -> None:
    stage.model.play(["Hello.", "Ann."])
    agent = Agent(stage.pydantic_model(), capabilities=[ProcessHistory(lambda history: history)])
    address = await stage.serve(agent)
    async with stock_client(stage.world) as client:
        messages: list[Any] = []
        stored = {"model": address, "extra_headers": {"Aether-Conversation": "chat"}}
        await say(client, messages, "I am ann@example.com", **stored)
        with pytest.raises(APIError, match="the option `history`"):
            await say(client, messages.copy(), "Who?", model=address)
        assert await say(client, messages, "Who?", **stored) == "Ann."
