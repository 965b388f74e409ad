"""The next turn knows each tool result that the user has seen, however soon Stop follows."""

from typing import Any

import pytest
from chats import STOP, Served, bank, outcome_alone
from scripted_model import Response, use
from stage import Stage

import aether
from aether._adapter.opentools import FINISHED, UNKNOWN
from aether._calls.output import Output
from aether._journal.log import Log
from aether.pydantic_ai import _reporter
from world import forever

FRAMEWORKS = ["langgraph", "pydantic_ai", "openai_agents"]
QUESTION = "Did it work?"


def statement() -> str:
    """Returns more than a write of the journal usually carries."""
    return "line " * 10_000


async def result_after_stop(stage: Stage, framework: str, response: Response) -> str:
    """Lets the output overtake each write of the journal, and stops at the first shown result."""
    append, send, overtaken = Output._append, Log._send, []

    async def noting_append(output: Output, events: list[Any]) -> None:
        overtaken.extend(event for event in events if event.media_type == aether.TOOL_RESULT)
        await append(output, events)

    async def slow_send(log: Log, batch: list[Any]) -> None:
        await log._turn.output.flush()
        if overtaken:
            await forever()
        await send(log, batch)

    chat = await Served(stage, bank(stage, framework, statement)).start()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Output, "_append", noting_append)
        patch.setattr(Log, "_send", slow_send)
        answer = await chat.send("Go.", response, STOP)
        async for event in answer:
            if event.media_type == aether.TOOL_RESULT:
                break
        await answer.cancel()
    stage.model.play(lambda _: "Yes.")  # The stopped turn's second request may still arrive.
    await (await chat.send(QUESTION)).text()
    [prompt] = [prompt for prompt in stage.model.prompts() if ("user", QUESTION) in prompt]
    [result] = [text for role, text in prompt if role == "tool"]
    return result


@pytest.mark.parametrize("framework", FRAMEWORKS)
async def test_result(stage: Stage, framework: str) -> None:
    pay = use("pay", amount=500)
    _, control = await outcome_alone(stage, framework, ("Go.", pay, "Paid."))
    assert await result_after_stop(stage, framework, pay) == dict(control)["tool"] == "paid 500"


@pytest.mark.parametrize("framework", FRAMEWORKS)
async def test_long_result(stage: Stage, framework: str) -> None:
    assert await result_after_stop(stage, framework, use("statement")) == statement()


@pytest.mark.parametrize("framework", ["langgraph", "pydantic_ai"])
async def test_error_of_invalid_arguments(stage: Stage, framework: str) -> None:
    result = await result_after_stop(stage, framework, use("pay", amount="much"))
    assert result not in (UNKNOWN, FINISHED)
    assert "amount" in result


async def test_result_of_a_late_round(stage: Stage, monkeypatch: pytest.MonkeyPatch) -> None:
    """In such a round, a result of Pydantic AI has no step of its own."""
    monkeypatch.setattr(_reporter, "_PROMPT_ROUNDS", 0)
    assert "amount" in await result_after_stop(stage, "pydantic_ai", use("pay", amount="much"))
