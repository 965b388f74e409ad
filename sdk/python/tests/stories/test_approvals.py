"""A framework's approvals reach the caller whole, and the caller's decision is final."""

import random

import agents
import pytest
from langchain.agents import create_agent
from langgraph.types import interrupt
from pydantic_ai import (
    Agent,
    ApprovalRequired,
    FunctionToolset,
    RunContext,
    Tool,
    ToolApproved,
    ToolDenied,
)
from scripted_model import Response, use
from stage import Decide, Stage

import aether
from test_langgraph import chain
from versions import LOWEST, require_newest, reviewing
from world import asked

SCRIPT = [use("pay", amount=500), "Done."]
EDIT = {"type": "edit", "edited_action": {"name": "pay", "args": {"amount": 50}}}
OVERRIDE = {"kind": "tool-approved", "override_args": {"amount": 50}}
ALL = ["approve", "edit", "reject", "respond"]

# What the caller sends, what the framework takes, and the payments.
GRAPH_DECISIONS = [
    ("deny", {"type": "reject"}, []),
    (EDIT, EDIT, [50]),
    ({"choice": "approve", "note": "Make it 5."}, {"type": "approve"}, [500]),
    ({"choice": "deny", "note": "Too much."}, {"type": "reject", "message": "Too much."}, []),
]
if not LOWEST:
    RESPOND = {"type": "respond", "message": "Paid."}
    GRAPH_DECISIONS.append((RESPOND, RESPOND, []))
AGENT_DECISIONS = [
    ("deny", False, []),
    (OVERRIDE, ToolApproved(override_args={"amount": 50}), [50]),
    ({"choice": "approve", "note": "Make it 5."}, True, [500]),
    (
        {"choice": "deny", "note": "No."},
        ToolDenied("The tool call was denied. The user said: No."),
        [],
    ),
    ({"kind": "tool-denied", "message": "Too much."}, ToolDenied("Too much."), []),
]


def reviewed_graph(stage: Stage, mode: str = "batched", **config):
    review = reviewing({"pay": {"allowed_decisions": ALL} | config}, mode)
    return create_agent(stage.langchain_model(), [stage.pay], middleware=[review])


def reviewed_agent(stage: Stage):
    return Agent(stage.pydantic_model(), tools=[Tool(stage.pay, requires_approval=True)])


def reviewed_openai_agent(stage: Stage) -> agents.Agent:
    return stage.openai_agent(tools=[agents.function_tool(stage.pay, needs_approval=True)])


@pytest.mark.parametrize("mode", ["batched", "per_call"])
async def test_decisions_of_the_middleware(stage: Stage, mode: str) -> None:
    graph = reviewed_graph(stage, mode, description="Pay the supplier?")
    replies = [
        Decide(sent, {"decisions": [native]} if mode == "batched" else native)
        for sent, native, _ in GRAPH_DECISIONS
    ]
    played = await stage.play(graph, [SCRIPT[0]] * len(replies) + ["Done."], "Pay.", *replies)
    assert stage.paid == [50, 500]
    question = played.questions[0]
    assert (question.message, list(question.choices)) == ("Pay the supplier?", ["approve", "deny"])
    assert question.data == {
        "tool_call": {"id": "call_1_0", "name": "pay", "arguments": {"amount": 500}},
        "allowed_decisions": ALL,
        "reads_note": True,
    }
    stored = [event.data for event in played.events if event.kind == "input"]
    assert stored == [b"deny", b"approve", b"approve", b"deny", b"deny"][: len(replies)]


async def test_decisions_and_metadata_of_pydantic_ai(stage: Stage) -> None:
    def pay(ctx: RunContext, amount: int) -> str:
        if not ctx.tool_call_approved:
            raise ApprovalRequired({"limit": 100})
        return stage.pay(amount)

    replies = [Decide(sent, native) for sent, native, _ in AGENT_DECISIONS]
    agent = Agent(stage.pydantic_model(), tools=[pay])
    played = await stage.play(agent, [SCRIPT[0]] * len(replies) + ["Done."], "Pay.", *replies)
    assert stage.paid == [50, 500]
    assert played.questions[0].data["metadata"] == {"limit": 100}


@pytest.mark.parametrize(
    ("build", "native"),
    [(reviewed_graph, {"decisions": [{"type": "approve"}]}), (reviewed_agent, True)],
)
async def test_long_arguments_are_shown_whole(stage: Stage, build, native) -> None:
    script = [use("pay", amount=5, memo="x" * 70_000), "Done."]
    played = await stage.play(build(stage), script, "Pay.", Decide("approve", native))
    assert len(played.questions[0].data["tool_call"]["arguments"]["memo"]) == 70_000


@pytest.mark.parametrize(
    ("build", "misspelt", "correct"),
    [
        (reviewed_graph, {"type": "approve", "args": {"amount": 50}}, EDIT),
        (reviewed_agent, {"kind": "tool-approved", "args": {"amount": 50}}, OVERRIDE),
    ],
)
async def test_malformed_edit_is_asked_again(stage: Stage, build, misspelt, correct) -> None:
    story = "Pay.", Decide(misspelt, None), Decide(correct, None)
    played = await stage.serve_and_play(build(stage), SCRIPT, *story)
    assert played.questions[1].message.startswith("The reply is not valid: ")
    assert stage.paid == [50]


async def test_only_allowed_decisions_are_taken(stage: Stage) -> None:
    stage.model.play(SCRIPT)
    address = await stage.serve(reviewed_graph(stage, allowed_decisions=["approve"]))
    answer = await (await stage.world.user()).call(address, "Pay.")
    await asked(answer)
    for reply in (EDIT, {"choice": "approve", "amount": 50}, {"choice": "approve", "note": 1}, []):
        with pytest.raises(aether.InvalidArgument, match="one of the choices"):
            await answer.reply(reply)
    await answer.reply("deny")
    with pytest.raises(aether.CallFailed, match="denied pay"):
        await answer.text()
    assert stage.paid == []


@pytest.mark.parametrize("nested", [False, True])
async def test_deploy_that_removes_the_waiting_node_fails_only_a_call_of_version_0(
    stage: Stage, nested: bool
) -> None:
    old, new = reviewed_graph(stage), create_agent(stage.langchain_model(), [stage.pay])
    if nested:
        old, new = chain(inner=old).compile(), chain(inner=new).compile()
    stage.model.play(SCRIPT)
    address, user = await stage.serve(old, version_0=True), await stage.world.user()
    answer = await user.call(address, "Pay.", context_id="chat")
    await asked(answer)
    await stage.serve(new)
    await answer.reply("approve")
    with pytest.raises(aether.CallFailed, match="no longer has the node 'HumanInTheLoop"):
        await answer.text()
    assert await (await user.call(address, "Hello?", context_id="chat")).text() == "Done."


async def test_edit_reaches_a_child(stage: Stage) -> None:
    stage.model.play(SCRIPT)
    address = await stage.serve(reviewed_agent(stage))

    async def parent(call):
        return await (await call.call(address, "Pay.")).text()

    front = await stage.world.serving(parent, "front")
    answer = await (await stage.world.user()).call(front.address, "Go.")
    await asked(answer)
    await answer.reply(OVERRIDE)
    assert (await answer.text(), stage.paid) == ("Done.", [50])


@pytest.mark.parametrize("answered", [0, 1])
async def test_denial_is_final_when_the_limit_rises(stage: Stage, answered: int) -> None:
    rules = {}
    tools = FunctionToolset([stage.pay], id="bank").approval_required(
        lambda ctx, tool, arguments: arguments["amount"] > rules["limit"]
    )
    replies = [Decide("deny", False), Decide("approve", True)]
    replies.insert(answered, lambda: rules.update(limit=1000))
    script = [use("pay", amount=500), use("pay", amount=2000), "Done."]
    agent = Agent(stage.pydantic_model(), toolsets=[tools])
    await stage.play(agent, script, lambda: rules.update(limit=100), "Pay.", *replies)
    assert stage.paid == [2000]


@pytest.mark.parametrize("reply", ["deny", EDIT])
async def test_graph_cannot_ignore_a_decision_when_the_limit_rises(stage: Stage, reply) -> None:
    require_newest("the option `when`")
    rules = {"limit": 100}
    graph = reviewed_graph(stage, when=lambda r: r.tool_call["args"]["amount"] > rules["limit"])
    story = "Pay.", lambda: rules.update(limit=1000), Decide(reply, None)
    with pytest.raises(aether.CallFailed, match="against the reviewer's decision"):
        await stage.serve_and_play(graph, SCRIPT, *story)
    assert stage.paid == []


@pytest.mark.parametrize(
    ("question", "reply"),
    [
        ("Pay?", Decide("false", False)),
        ({"choices": ["true", "false"]}, Decide("false", "false")),
        ({"choices": [True, False]}, Decide("false", False)),
        (
            {"choices": [{"label": "A"}, {"label": "B", "n": 2}]},
            Decide("B", {"label": "B", "n": 2}),
        ),
        ({"choices": list(range(100))}, Decide("7", "7")),
    ],
)
async def test_interrupt_returns_the_value(stage: Stage, question, reply: Decide) -> None:
    graph = chain(ask=lambda _: {"messages": [("ai", repr(interrupt(question)))]}).compile()
    assert (await stage.play(graph, [], "Go.", reply)).text == repr(reply.native)


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("framework", ["langgraph", "pydantic_ai"])
async def test_random_conversation_equals_its_control(
    stage: Stage, framework: str, seed: int
) -> None:
    chance, is_graph = random.Random(seed), framework == "langgraph"
    script, story, paid = [], [], []
    for turn in range(3):
        story.append(f"Message {turn}.")
        texts = [chance.choice(["", "Wait."]) for _ in range(chance.randrange(1, 3))]
        for text in texts:
            sent, native, payments = chance.choice(GRAPH_DECISIONS if is_graph else AGENT_DECISIONS)
            script.append(Response(text, [("pay", {"amount": 500})]))
            story.append(Decide(sent, native))
            paid += payments
        script.append("Done.")
    agent = reviewed_graph(stage, "per_call") if is_graph else reviewed_agent(stage)
    played = await stage.play(agent, script, *story)
    assert (played.text, stage.paid) == ("\n\n".join(filter(None, [*texts, "Done."])), paid)
