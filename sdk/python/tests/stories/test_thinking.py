"""Anthropic's thinking blocks reach the model only behind the messages that they were made for."""

import asyncio
import functools
import itertools
import threading

import pytest
from agents.models.chatcmpl_converter import Converter
from chats import KILL, Served, approval, bank, compare, outcome, outcome_alone
from langchain_core.messages import AIMessage
from scripted_model import Response
from stage import Stage
from test_memory import PAY, WIRE, every, last_prompt, managed

from aether._adapter import memory, thinking
from aether._adapter.opentools import NOT_RUN
from aether.langgraph._messages import without_thinking


@pytest.fixture(autouse=True)
def claude(stage: Stage, monkeypatch: pytest.MonkeyPatch) -> None:
    stage.api = "messages"
    # LitellmModel passes this option to the same converter.
    convert = functools.partial(Converter.items_to_messages, preserve_thinking_blocks=True)
    monkeypatch.setattr(Converter, "items_to_messages", convert)


def blocks(stage: Stage) -> list[int]:
    """Counts the thinking blocks of each request."""
    assert not stage.model.rejections
    return [sum("thinking_blocks" in m for m in r["messages"]) for r in stage.model.requests]


def cache_misses(stage: Stage) -> int:
    prompts = (request["messages"] for request in stage.model.requests)
    return sum(after[: len(before)] != before for before, after in itertools.pairwise(prompts))


@every
async def test_plain_chat_keeps_its_thinking_and_its_cache(
    stage: Stage, framework: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def story(chat: Served) -> None:
        await chat.say("Hi.", "Hello.")
        await chat.say("Pay.", PAY, KILL, "Paid.")
        await chat.say("Thanks.", "Sure.")
        await chat.say("Bye.", "Bye.")

    monkeypatch.setattr(memory, "_MAX_SEGMENTS", 1)  # The third call compacts the state.
    await compare(stage, bank(stage, framework), story)
    assert (blocks(stage), cache_misses(stage)) == ([0, 1, 2, 3, 4], 0)


@every
async def test_chat_beside_an_approval(stage: Stage, framework: str) -> None:
    control = await outcome_alone(
        stage,
        framework,
        ("Start.", "Ready."),
        ("Hi.", "Wait."),
        ("Wire.", WIRE),
        (approval(framework), PAY, "Wired."),
        ("Thanks.", "Sure."),
    )
    chat, manager = await managed(stage, bank(stage, framework))
    await chat.say("Start.", "Ready.")
    await chat.say("Wire.", WIRE)
    waiting = chat.answer
    await chat.say("Hi.", "Wait.")
    await chat.approve_as(manager, waiting, PAY, KILL, "Wired.")
    await chat.say("Thanks.", "Sure.")
    assert outcome(stage) == control
    assert last_prompt(stage)[2:6] == ["Hi.", "Wait.", "Wire.", "paid 900"]
    assert (stage.paid, blocks(stage), cache_misses(stage)) == ([900, 500], [0, 1, 2, 1, 2, 3], 1)


@every
async def test_chat_after_a_cancelled_approval(stage: Stage, framework: str) -> None:
    control = await outcome_alone(
        stage,
        framework,
        ("Wire.", WIRE),
        ("Hi.", "Wait."),
        ("Well?", "Wait."),
        ("And now?", "Cancelled."),
        ("Thanks.", "Sure."),
    )
    chat, _ = await managed(stage, bank(stage, framework))
    await chat.say("Wire.", WIRE)
    waiting = chat.answer
    await chat.say("Hi.", "Wait.")
    await chat.say("Well?", "Wait.")
    await waiting.cancel()
    await chat.say("And now?", "Cancelled.")
    await chat.say("Thanks.", "Sure.")
    assert outcome(stage) == control
    assert last_prompt(stage)[1] == NOT_RUN
    assert (blocks(stage), cache_misses(stage)) == ([0, 1, 2, 1, 2], 1)


@every
async def test_overlapping_turns(stage: Stage, framework: str) -> None:
    chat = await Served(stage, bank(stage, framework)).start(when_busy="parallel")
    both_asked = threading.Barrier(2, timeout=60)

    def respond(_: object) -> Response:
        if len(stage.model.requests) <= 2:
            both_asked.wait()
        return Response("Yes.")

    stage.model.play(respond)
    await asyncio.gather(chat.say("One."), chat.say("Two."))
    await chat.say("Three.")
    assert blocks(stage)[-1] < 2
    assert last_prompt(stage).count("Yes.") == 2
    served, order = outcome(stage), sorted(["One.", "Two."], key=last_prompt(stage).index)
    turns = [(text, "Yes.") for text in (*order, "Three.")]
    assert served == await outcome_alone(stage, framework, *turns)


@every
async def test_turns_without_a_digest_lose_their_thinking_once(
    stage: Stage, framework: str
) -> None:
    control = await outcome_alone(
        stage,
        framework,
        ("Hi.", "Hello."),
        ("Wire.", WIRE),
        (approval(framework), "Wired."),
        ("Thanks.", "Sure."),
    )
    chat, manager = await managed(stage, bank(stage, framework))
    with pytest.MonkeyPatch.context() as stored_form:
        stored_form.setattr(thinking.Prefix, "store", lambda _, put, change: put(change))
        await chat.say("Hi.", "Hello.")
        await chat.say("Wire.", WIRE)
    await chat.approve_as(manager, chat.answer, "Wired.")
    await chat.say("Thanks.", "Sure.")
    assert outcome(stage) == control
    assert blocks(stage)[2:] == [0, 1]


@pytest.mark.parametrize(
    ("provider", "kind", "stays"),
    [("google_genai", "thinking", 1), ("openai", "reasoning", 1), ("anthropic", "reasoning", 0)],
)
async def test_only_anthropic_loses_its_blocks(provider: str, kind: str, stays: int) -> None:
    message = AIMessage([{"type": kind}], response_metadata={"model_provider": provider})
    assert len(without_thinking(message).content) == stays
