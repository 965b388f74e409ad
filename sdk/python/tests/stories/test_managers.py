"""A user other than the caller approves a tool call."""

from typing import Any

import pytest
from chats import Served, bank
from scripted_model import Response, use
from stage import Stage
from test_memory import WIRE, every, last_prompt, managed

import aether
from aether._adapter.opentools import DENIED, NOT_RUN, PENDING
from world import asked, until


@every
async def test_request_is_pending_until_its_call_ends(stage: Stage, framework: str) -> None:
    chat, _ = await managed(stage, bank(stage, framework))
    await chat.say("Wire.", WIRE)
    waiting = chat.answer
    await chat.say("Hello?", "Wait.")
    assert last_prompt(stage) == ["Wire.", PENDING, "Hello?"]
    await waiting.cancel()
    await chat.say("And now?", "It was cancelled.")
    assert last_prompt(stage) == ["Wire.", NOT_RUN, "Hello?", "Wait.", "And now?"]


@every
async def test_denied_tool_is_not_pending_beside_another(stage: Stage, framework: str) -> None:
    chat, manager = await managed(stage, bank(stage, framework))
    await chat.say("Wire.", Response(tools=[*WIRE.tools, ("wire", {"amount": 5})]))
    [question] = [q async for q in manager.questions()]
    await question.reply("deny")
    await asked(chat.answer)
    await chat.say("Hello?", "Wait.")
    assert last_prompt(stage) == ["Wire.", DENIED, PENDING, "Hello?"]


@every
async def test_function_chooses_the_approvers_once(stage: Stage, framework: str) -> None:
    on_duty, callers = [f"bob-{stage.world.name}"], []

    async def approvers(call: aether.Call, tool_call: dict[str, Any]) -> Any:
        callers.append(call.user)
        return on_duty if tool_call["arguments"]["amount"] > 100 else aether.CALLER

    chat = await Served(stage, bank(stage, framework)).start(approvers=approvers)
    manager = await stage.world.user("bob")
    await chat.say("Wire.", WIRE)
    assert [q.caller async for q in manager.questions()] == callers
    on_duty[:] = ["carol"]
    await chat.deploy(chat.agent)
    await chat.approve_as(manager, chat.answer, "Wired.")
    await chat.say("Wire a little.", use("wire", amount=5))
    await chat.approve_as(chat.user, chat.answer, "Wired.")
    assert (stage.paid, len(callers)) == ([900, 5], 2)


@every
async def test_bad_approvers_fail_the_call(stage: Stage, framework: str) -> None:
    results = {"none": None, "empty": [], "text": "bob", "address": ["sv::web"]}
    chat = await Served(stage, bank(stage, framework)).start(
        approvers=lambda call, _: results[call.text]
    )
    for request in [*results, "unknown"]:
        with pytest.raises(aether.CallFailed, match="approver" if request in results else request):
            await chat.say(request, WIRE)
    assert stage.paid == []


@every
async def test_worded_approval_and_a_managers_note(stage: Stage, framework: str) -> None:
    chat = await Served(stage, bank(stage, framework)).start(
        approvers=[f"bob-{stage.world.name}"],
        approval_text=lambda _, tool_call: f"Wire {tool_call['arguments']['amount']} euros?",
    )
    await chat.say("Wire.", WIRE)
    [question] = [q async for q in (await stage.world.user("bob")).questions()]
    assert question.text == "Wire 900 euros?"
    await stage.serve(chat.agent, approvers=question.approvers)  # The reply outlives the wording.
    stage.model.play(["Denied."])
    await question.reply({"choice": "deny", "note": "Too much."})
    assert await chat.answer.text() == "Denied."
    assert last_prompt(stage)[-1].endswith("The approver said: Too much.")


async def test_question_expires(stage: Stage) -> None:
    chat = await Served(stage, bank(stage, "pydantic_ai")).start(question_timeout=0.01)
    answer = await chat.send("Wire.", WIRE)

    async def has_failed() -> bool:
        return "no reply" in await stage.world.command("calls", "errors", answer.id)

    await until(has_failed)
    with pytest.raises(aether.CallFailed, match="no reply"):
        await (await chat.user.attach(answer.id)).text()
    await chat.say("Well?", "It has expired.")
    assert last_prompt(stage) == ["Wire.", NOT_RUN, "Well?"]
