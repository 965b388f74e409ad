"""The excerpts of the guides, each inside the program that it leaves out."""

import asyncio
import textwrap

import agents
import pytest
from chats import bank
from langgraph.types import interrupt
from pydantic_ai import Agent
from scripted_model import use
from stage import Decide, Stage
from test_approvals import SCRIPT, reviewed_agent, reviewed_graph
from test_results import guarded_graph

import aether
from aether.testing import STOP, agent_tester
from gateway import ROOT
from page import parse
from test_langgraph import chain
from world import asked

__all__ = ["agent_tester"]


def excerpts(guide: str, heading: str) -> list[str]:
    page = (ROOT / "docs/build" / guide).read_text()
    section = page.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    return [block.code for block in parse(section) if block.language == "python"]


def function(parameters: str, body: str, /, **names):
    """Returns an async function with that body, which can use `names`."""
    names["aether"] = aether
    exec(f"async def excerpt({parameters}):\n{textwrap.indent(body, '    ')}", names)
    return names["excerpt"]


@pytest.mark.parametrize(("reply", "text"), [("yes", "Booked."), (None, "The offer has expired.")])
def test_stored_timeout(agent_tester, reply, text):
    [waiting] = excerpts("resumable.md", "Waiting")
    handler = function("call", waiting + "return 'Booked.'")
    assert agent_tester.call(handler, "", replies={"Book the room?": reply}).text == text


def test_clean_up_after_stop(agent_tester):
    ordering, releasing = excerpts("resumable.md", "Cleaning up after Stop")
    held, freed = [], []
    handler = function("call", ordering + "await call.ask('Book?')", hold_room=held.append)
    release = function("call", releasing + "await release(call)", free_room=freed.append)
    outcome = agent_tester.call(handler, "", replies=[STOP], children={"tb::shop::rooms": release})
    [clean_up] = outcome.children["tb::shop::rooms"]
    agent_tester.call(release, {"release": "a user's own request"})
    assert (clean_up.parent_status, len(held), freed) == ("cancelled", 1, held)


async def test_mask_that_keeps_files(stage: Stage):
    masking = excerpts("frameworks.md", "Guards and supplied history")[-1]
    masked = await function("", masking + "return masked", mask=str.upper)()
    stage.model.play(["Done."])
    address = await stage.serve(Agent(stage.pydantic_model()), input=masked)
    notes = aether.File(b"tea", name="notes.txt", media_type="text/plain")
    await (await (await stage.world.user()).call(address, "Look.", files=[notes])).text()
    assert stage.model.prompts()[-1] == [("user", "LOOK.\n\nTEA")]


async def test_no_previews(stage: Stage, monkeypatch):
    [running] = excerpts("frameworks.md", "The answer")
    options = {}
    monkeypatch.setattr(aether.langgraph, "run", lambda _, **given: options.update(given))
    graph = guarded_graph(stage)
    await function("graph", running)(graph)
    played = await stage.play(graph, ["Our cost is 3."], "Your cost?", **options)
    assert played.seen == "I cannot say."


@pytest.mark.parametrize(
    ("line", "build", "paid"),
    [
        (0, reviewed_graph, [500]),
        (1, reviewed_graph, []),
        (2, reviewed_graph, [50]),
        (3, reviewed_agent, [50]),
    ],
)
async def test_replies_to_an_approval(stage: Stage, line, build, paid):
    replies = excerpts("frameworks.md", "Approvals")[0].splitlines()
    reply = [text for text in replies if text.startswith("await")][line]
    stage.model.play(SCRIPT)
    answer = await (await stage.world.user()).call(await stage.serve(build(stage)), "Pay.")
    await asked(answer)
    await function("answer", reply)(answer)
    assert (await answer.text(), stage.paid) == ("Done.", paid)


@pytest.mark.parametrize(("reply", "paid"), [("yes", [500]), ("no", [])])
async def test_interrupt_with_choices(stage: Stage, reply, paid):
    asking = excerpts("langgraph.md", "Questions")[0]
    node = function("state", asking, interrupt=interrupt, pay=lambda: stage.pay(500))
    played = await stage.play(chain(ask=node).compile(), [], "Pay.", Decide(reply, reply))
    assert (list(played.questions[0].choices), stage.paid) == (["yes", "no"], paid)


async def test_message_in_place_of_an_approval(stage: Stage):
    [calling] = excerpts("frameworks.md", "What the agent remembers")
    stage.model.play([use("wire", amount=500), use("pay", amount=50), "Done."])
    address, user = await stage.serve(bank(stage, "langgraph")), await stage.world.user()
    ends = []

    class Reader:
        """Reads each answer before the next message, as a person does."""

        async def call(self, *arguments, **options):
            answer = await user.call(*arguments, **options)
            ends.extend(await asyncio.gather(answer.text(), return_exceptions=True))

    await function("client", calling, BANK=address)(Reader())
    assert isinstance(ends[0], aether.InputRequired)
    assert (ends[1], stage.paid) == ("Done.", [50])


async def test_agent_as_a_tool(stage: Stage):
    async def research(call):
        return f"{call.text} {call.files[0].name}"

    [defining] = excerpts("frameworks.md", "Other agents as tools")
    child = await stage.world.serving(research, "researcher")
    defining = defining.replace("tb::demo::researcher", child.address)
    tool = await function("", defining + "return researcher")()
    stage.model.play([use("researcher", request="Read"), "Done."])
    address = await stage.serve(Agent(stage.pydantic_model(), tools=[tool]))
    notes = aether.File(b"tea", name="notes.txt", media_type="text/plain")
    await (await (await stage.world.user()).call(address, "Look.", files=[notes])).text()
    assert stage.model.prompts()[-1][-1] == ("tool", "Read notes.txt")


async def test_several_agents_in_turn(stage: Stage, agent_tester):
    @agents.input_guardrail(run_in_parallel=False)
    def check(_, __, text):
        return agents.GuardrailFunctionOutput(None, text == "Bad.")

    [defining] = excerpts("openai-agents.md", "Several agents in turn")
    names = {name: getattr(agents, name) for name in ("Runner", "InputGuardrailTripwireTriggered")}
    names |= {
        "outliner": stage.openai_agent(input_guardrails=[check]),
        "writer": stage.openai_agent(),
    }
    story = await function("", defining + "return story", **names)()
    stage.model.play(["Outline.", "Story."])
    for request, text in (("Tea.", "Story."), ("Bad.", "I cannot help with that.")):
        assert (await agent_tester.acall(story, request)).text == text
