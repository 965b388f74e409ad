"""No response of a model, and no result of a tool, ends a chat for good."""

import contextlib
import json
import os
from collections.abc import Callable, Iterator
from typing import Any

import agents
import openai
import pytest
from chats import Chat, Direct, Served, approval, bank
from langgraph.graph import MessagesState, StateGraph
from langgraph.prebuilt import ToolNode
from pydantic_ai import IncompleteToolCall
from scripted_model import Json, Response, use
from stage import Stage
from test_deploys import held
from test_memory import PAY, WIRE, every, last_prompt

import aether

REFUSAL = Response(status=400)
REFUSED = "the model refused the request"
APIS = ["chat", "responses", "messages"] if os.environ.get("AETHER_TEST_LONG") else ["chat"]
every_api = pytest.mark.parametrize("api", APIS)


def refuse(stage: Stage, rule: Callable[[Json], object], response: Response = REFUSAL) -> None:
    """Puts a rule of the provider before the script of the current chat."""
    respond = stage.model.respond
    stage.model.respond = lambda request: response if rule(request) else respond(request)


def is_too_long(request: Json) -> bool:
    return len(json.dumps(request["messages"])) > 10_000


def objects(value: Any) -> Iterator[Json]:
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    for item in value if isinstance(value, list) else ():
        yield from objects(item)


def results(stage: Stage) -> list[str]:
    return [text for role, text in stage.model.prompts()[-1] if role == "tool"]


def export() -> list[dict[str, str]]:
    """Exports all orders."""
    return [{"order": "kettle"}] * 1000


@every
@every_api
async def test_a_result_beyond_the_window_is_shortened(
    stage: Stage, framework: str, api: str
) -> None:
    if api == "chat":
        control = Direct(stage, bank(stage, framework, export))
        refuse(stage, is_too_long)
        await control.say("Export.", PAY, use("export"))
        await control.say("Pay again.")
        assert is_too_long(stage.model.requests[-1])

    stage.api = api
    chat = await Served(stage, bank(stage, framework, export)).start()
    refuse(stage, is_too_long)
    with pytest.raises(aether.CallFailed):
        await chat.say("Export.", use("pay", amount=1), use("export"))
    await chat.say("Pay again.", use("pay", amount=2), use("wire", amount=3))
    assert not any(map(is_too_long, stage.model.requests[-2:]))
    await chat.reply(approval(framework), "Done.")
    await chat.say("Thanks.", "Bye.")
    assert await chat.answer.text() == "Bye."
    first, long, *later = results(stage)
    assert (first, later, stage.paid) == ("paid 1", ["paid 2", "paid 3"], [1, 2, 3])
    assert "kettle" in long
    assert long.endswith("because it is too long.]")


@every
async def test_a_refused_stopped_text_is_left_out(stage: Stage, framework: str) -> None:
    async def story(chat: Chat) -> list[tuple[str, Any]]:
        refuse(stage, lambda request: "Unreasoned" in str(request))
        await chat.say("Hi.", "Hello.")
        stopped = Response("Unreasoned text", stalls=True)
        if isinstance(chat, Served):
            async for event in await chat.send("Pay.", PAY, stopped):
                if event.text:
                    break
            await chat.answer.cancel()
            await chat._stalled.wait()
            chat._stalled.clear()
        else:
            await chat.say("Pay.", PAY, stopped)
        await chat.say("Paid?", "Yes.")
        await chat.say("Thanks.", "Bye.")
        return stage.model.prompts()[-1]

    alone = await story(Direct(stage, bank(stage, framework)))
    assert await story(await Served(stage, bank(stage, framework)).start()) == alone


@every
async def test_the_caller_learns_of_a_refusal(stage: Stage, framework: str) -> None:
    class BadOrder(Exception):
        status_code = 400

    def order() -> str:
        """Orders."""
        raise BadOrder

    options = {"attempts": 2, "stream": False}
    chat = await Served(stage, bank(stage, framework, export)).start(**options)
    await chat.say("Export.", use("export"), "Done.")
    with pytest.raises(aether.CallFailed) as failure:
        await chat.say("More.", *[REFUSAL] * 8)
    assert failure.value.message == REFUSED
    assert list(map(is_too_long, stage.model.requests[2:])) == [True, False] * 2
    assert "overloaded" in await stage.world.command("calls", "errors", chat.answer.id)

    await chat.say("Wire.", WIRE)
    assert is_too_long(stage.model.requests[-1])  # The refusal has cost the history nothing.
    refuse(stage, lambda _: True)
    await chat.answer.reply("approve")
    await held(stage, chat.answer, "400")

    chat = await Served(stage, bank(stage, framework, order)).start()
    with pytest.raises(aether.CallFailed) as failure:
        await chat.say("Order.", use("order"))
    assert REFUSED not in failure.value.message


@every
async def test_a_refusal_uses_the_attempts(stage: Stage, framework: str) -> None:
    chat = await Served(stage, bank(stage, framework)).start(attempts=3)
    await chat.say("Pay.", REFUSAL, REFUSAL, PAY, REFUSAL, REFUSAL, "Paid.")
    assert (await chat.answer.text(), stage.paid) == ("Paid.", [500])
    await chat.say("Thanks.", "Bye.")
    assert last_prompt(stage) == ["Pay.", "paid 500", "Paid.", "Thanks."]


@every
async def test_a_message_that_each_attempt_fails_at_is_forgotten(
    stage: Stage, framework: str
) -> None:
    chat = await Served(stage, bank(stage, framework)).start(attempts=2)
    with pytest.raises(aether.CallFailed, match=REFUSED):
        await chat.say("Unreadable.", *[REFUSAL] * 4)
    await chat.say("Hi.", REFUSAL, REFUSAL, "Hello.")
    await chat.say("Thanks.", "Bye.")
    assert last_prompt(stage) == ["Hi.", "Hello.", "Thanks."]


def cut_at_the_limit(whole: Json, events: list[Json]) -> None:
    """Ends the arguments {"amount": 1250} after their first digit."""
    for part in objects([whole, events]):
        for key in part.keys() & {"arguments", "delta", "partial_json"}:
            if isinstance(part[key], str):
                part[key] = part[key].removesuffix("250}")
        if part.get("finish_reason"):
            part["finish_reason"] = "length"
        if part.get("type") == "response.completed":
            part["type"] = "response.incomplete"
            whole |= {"status": "incomplete", "incomplete_details": {"reason": "max_output_tokens"}}
        if part.get("stop_reason"):
            part["stop_reason"] = "max_tokens"
        if part.get("input") == {"amount": 1250}:
            part["input"] = {}


def has_broken_arguments(request: Json) -> bool:
    try:
        for part in objects(request):
            json.loads(part.get("arguments", "{}"))
    except ValueError:
        return True
    return False


@every
@every_api
async def test_a_cut_tool_call_does_not_run(stage: Stage, framework: str, api: str) -> None:
    stage.api = api
    agent = bank(stage, framework)
    address, user = await stage.serve(agent), await stage.world.user()

    def respond(request: Json) -> Response | str:
        if has_broken_arguments(request):
            return Response(status=500)  # As llama.cpp does.
        for tool in ("pay", "wire"):
            if f"Use {tool}" in str(request["messages"][-1]):
                return Response(tools=[(tool, {"amount": 1250})], edit=cut_at_the_limit)
        return "Hello."

    with contextlib.suppress(IncompleteToolCall, agents.ModelBehaviorError):
        assert (await stage.play_alone(agent, respond, "Use pay"))[1] == []
    for tool in ("pay", "wire"):
        with contextlib.suppress(aether.CallFailed):  # A question would raise InputRequired.
            await (await user.call(address, f"Use {tool}", context_id=tool)).text()
        assert await (await user.call(address, "Hi.", context_id=tool)).text() == "Hello."
        assert stage.paid == []
        assert "may have taken effect" not in str(results(stage))


async def test_a_graph_that_ignores_a_cut_tool_call(stage: Stage) -> None:
    model = stage.langchain_model()
    graph = StateGraph(MessagesState).set_entry_point("answer")
    graph.add_node("answer", lambda state: {"messages": [model.invoke(state["messages"])]})
    script = [Response("Paying.", [("pay", {"amount": 1250})], edit=cut_at_the_limit), "No."]
    with pytest.raises(openai.BadRequestError, match="has no result"):
        await stage.play_alone(graph.compile(), script, "Pay.", "Paid?")
    assert (await stage.serve_and_play(graph.compile(), script, "Pay.", "Paid?")).text == "No."
    assert "not run" in results(stage)[0]


async def test_a_tool_that_parses_nothing_gets_no_cut_arguments(stage: Stage) -> None:
    async def pay(*_: object) -> str:
        return stage.pay(1)

    agent = stage.openai_agent(tools=[agents.FunctionTool("pay", "Pays.", {}, pay)])
    script = [Response(tools=[("pay", {"amount": 1250})], edit=cut_at_the_limit), "Sorry."]
    assert await stage.play_alone(agent, script, "Pay.") == ("Sorry.", [1])
    await stage.serve_and_play(agent, script, "Pay.")
    assert stage.paid == []
    assert "not run" in results(stage)[0]


@every
async def test_a_tool_call_without_a_name(stage: Stage, framework: str) -> None:
    def respond(request: Json) -> Response | str:
        return use("", amount=5) if request["messages"][-1]["content"] == "Pay." else "Sorry."

    agent = bank(stage, framework)
    if framework == "openai_agents":  # It raises an error for any unknown tool.
        with pytest.raises(agents.ModelBehaviorError, match="not found"):
            await stage.play_alone(agent, respond, "Pay.")
        with pytest.raises(aether.CallFailed, match="not found"):
            await stage.serve_and_play(agent, respond, "Pay.")
    else:
        await stage.play_alone(agent, respond, "Pay.")
        alone = results(stage)
        assert (await stage.serve_and_play(agent, respond, "Pay.")).text == "Sorry."
        assert results(stage) == alone != []

    chat = await Served(stage, agent).start()
    stage.model.play(respond)
    refuse(stage, lambda request: any(part.get("name") == "" for part in objects(request)))
    with contextlib.suppress(aether.CallFailed):
        await chat.say("Pay.")
    await chat.say("Hi.")
    assert await chat.answer.text() == "Sorry."


async def test_a_fallback_gets_the_whole_history(stage: Stage) -> None:
    model = stage.langchain_model("small").with_fallbacks([stage.langchain_model("large")])

    def answer(state: MessagesState) -> Json:
        return {"messages": [model.invoke(state["messages"])]}

    graph = StateGraph(MessagesState).add_sequence([answer, ("tools", ToolNode([export]))])
    chat = await Served(stage, graph.set_entry_point("answer").compile()).start()
    refuse(stage, lambda request: request["model"] == "small" and is_too_long(request))
    await chat.say("Export.", use("export"))
    await chat.say("Sum it up.", "Kettles.")
    assert is_too_long(stage.model.requests[-1])
    refuse(stage, is_too_long)
    await chat.say("Again.", "Kettles.")
