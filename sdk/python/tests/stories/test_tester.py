"""`aether.testing` runs a framework's agent through its adapter."""

from collections.abc import Callable
from typing import Any

import pytest
from langchain.agents import create_agent
from scripted_model import Response, use
from stage import Decide, Stage
from test_approvals import SCRIPT, reviewed_agent, reviewed_graph, reviewed_openai_agent

import aether
from aether.testing import STOP, AgentTester, CallHeld, agent_tester

__all__ = ["agent_tester"]


@pytest.mark.parametrize(
    ("build", "native"),
    [
        (reviewed_graph, {"decisions": [{"type": "approve"}]}),
        (reviewed_agent, True),
        (reviewed_openai_agent, True),
    ],
)
async def test_conversation_with_an_approval(
    stage: Stage, agent_tester: AgentTester, build: Callable[[Stage], Any], native: object
) -> None:
    agent, script = build(stage), [*SCRIPT, "Bye."]
    await stage.play(agent, script, "Pay.", Decide("approve", native), "Thanks.")
    control, stage.paid = stage.model.prompts(), []
    stage.model.play(script)
    options = {"context_id": stage.world.name, "end_user": "ann", "approvers": ["sv::web#maria"]}
    outcome = await agent_tester.acall(agent, "Pay.", replies=["approve"], **options)
    assert (outcome.text, stage.paid, len(outcome.questions), outcome.runs) == (
        "Done.",
        [500],
        1,
        3,
    )
    outcome = await agent_tester.acall(agent, "Thanks.", output=lambda _: {"ok": 1}, **options)
    assert (outcome.json, stage.model.prompts()) == ({"ok": 1}, control)

    stage.model.play(script)
    assert (await agent_tester.acall(agent, "Pay.", replies=[STOP])).cancelled
    assert stage.paid == [500]
    with pytest.raises(TypeError, match="'aprovers'"):
        await agent_tester.acall(agent, aprovers=["maria"])


async def test_graph_with_a_child_and_an_end_user(stage: Stage, agent_tester: AgentTester) -> None:
    async def child(call: aether.Call) -> str:
        return f"{call.end_user} says {(await call.ask('Sure?')).text}"

    stage.model.play([use("child", request="Go."), "Done."])
    graph = create_agent(stage.langchain_model(), [aether.langgraph.tool("tb::test::child")])
    script = {"children": {"tb::test::child": child}, "replies": ["yes"], "end_user": "ann"}
    assert (await agent_tester.acall(graph, "Go.", **script)).text == "Done."
    assert stage.model.prompts()[-1][-1] == ("tool", "ann says yes")


async def test_question_expires(stage: Stage, agent_tester: AgentTester) -> None:
    stage.model.play(SCRIPT)
    with pytest.raises(aether.CallFailed, match="no reply"):
        await agent_tester.acall(reviewed_agent(stage), "Pay.", replies={"Run the tool pay?": None})
    assert stage.paid == []


async def test_hold_fails_the_test(stage: Stage, agent_tester: AgentTester) -> None:
    stage.model.play([SCRIPT[0], Response(status=401)])
    with pytest.raises(CallHeld, match="401"):
        await agent_tester.acall(reviewed_graph(stage), "Pay.", replies=["approve"])
