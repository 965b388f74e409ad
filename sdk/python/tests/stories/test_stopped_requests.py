"""A request that is stopped before it starts stays in the chat, so the agent knows it."""

from typing import Any

import pytest
from chats import KILL, RATE_LIMIT, STOP, Direct, Served, bank
from langchain.agents import create_agent
from langchain.agents.middleware import PIIMiddleware
from pydantic_ai import Agent
from pydantic_ai.capabilities import ProcessHistory
from scripted_model import Response
from stage import Stage
from test_memory import both, every, last_prompt

import aether
from world import read_until


async def after_stop(stage: Stage, agent: Any, text: str, **options: Any) -> Served:
    """Returns a chat whose first request was stopped before a worker came."""
    chat = Served(stage, agent)
    user = await stage.world.user()
    answer = await user.call(stage.world.agent_address(), text, context_id=chat.context_id)
    await answer.cancel()
    return await chat.start(**options)


@every
async def test_early_stop_equals_a_stop_at_the_model(stage: Stage, framework: str) -> None:
    async def rest(chat: Served | Direct) -> list[Any]:
        await chat.say("Hello?", RATE_LIMIT)
        await chat.say("Who is it?", "Ann.", edit=True)
        await chat.say("Hello?", RATE_LIMIT)
        await chat.say("Thanks.", "Bye.")
        return stage.model.prompts()[-4:]

    control = Direct(stage, bank(stage, framework))
    await control.say("I am Ann.", STOP)
    expected = await rest(control)
    assert await rest(await after_stop(stage, control.agent, "I am Ann.")) == expected
    assert last_prompt(stage) == ["I am Ann.", "Who is it?", "Ann.", "Hello?", "Thanks."]


@every
async def test_queued_requests_keep_their_order_and_files(stage: Stage, framework: str) -> None:
    chat = await Served(stage, bank(stage, framework)).start()
    running = await chat.send("Pay.", Response("It is", stalls=True))
    await read_until(running, "It is")

    async def stop(address: str, text: str, **options: Any) -> None:
        await (await chat.user.call(address, text, context_id=chat.context_id, **options)).cancel()

    for text in "abcd":
        await stop(chat.address, text)
    await stop(chat.address, "", files=[aether.File(b"12 EUR", "bill.txt")])
    await stop(stage.world.agent_address("another"), "Secret.")
    expiring = await chat.user.call(chat.address, "Late.", context_id=chat.context_id, deadline=1)
    with pytest.raises(aether.CallFailed):
        await expiring.text()
    await running.cancel()
    for text in ("Go on.", "Thanks."):
        await (await chat.send(text, "Done.")).text()
    stopped = [*"abcd", "The file 'bill.txt':\n12 EUR", "Late."]
    assert last_prompt(stage) == ["Pay.", "It is", *stopped, "Go on.", "Done.", "Thanks."]


@both
async def test_stopped_request_passes_the_guard(stage: Stage, framework: str) -> None:
    def redact(messages: list[Any]) -> list[Any]:
        newest = messages[-1].parts[-1]
        newest.content = newest.content.replace("ann@example.com", "[REDACTED_EMAIL]")
        return messages

    if framework == "pydantic_ai":
        agent = Agent(stage.pydantic_model(), capabilities=[ProcessHistory(redact)])
    else:
        agent = create_agent(stage.langchain_model(), middleware=[PIIMiddleware("email")])
    chat = await after_stop(stage, agent, "I am ann@example.com")
    await chat.say("Hello?", KILL, "Hello.")
    assert stage.model.prompts() == [[("user", "I am [REDACTED_EMAIL]\n\nHello?")]]


@every
async def test_stop_is_no_way_around_the_option_input(stage: Stage, framework: str) -> None:
    request = "Checked." if framework != "langgraph" else {"messages": ["Checked."]}
    chat = await after_stop(stage, bank(stage, framework), "Secret.", input=lambda _: request)
    await chat.say("Hello?", "Hello.")
    assert last_prompt(stage) == ["Checked."]
