"""A reply reaches the tool that has asked, however a graph runs its ToolNode."""

import asyncio
import collections
import uuid
from collections.abc import Callable
from typing import Any

import pytest
from langchain_core.messages import AIMessage
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.prebuilt import ToolNode
from langgraph.types import Command, interrupt
from stage import Decide, Stage

import aether
from aether.langgraph._replies import _Replies
from test_langgraph import chain
from world import asked

REPLIES = {"read_logs": "yes", "drop_table": "no", "Begin?": "begin", "End?": "end"}
ACTIONS = ("read_logs", "drop_table")


class Console:
    """Has a tool whose calls reach their questions in a given order."""

    def __init__(self) -> None:
        self.late = "drop_table"
        self.got: set[tuple[str, str]] = set()
        self._passed = collections.defaultdict[str, asyncio.Event](asyncio.Event)

    def delay(self, action: str) -> None:
        self.late = action
        self._passed.clear()

    def ask(self, question: str) -> str:
        reply = interrupt(question)
        self.got.add((question, reply))
        return reply

    async def act(self, action: str) -> str:
        """Asks for an approval."""
        if action == self.late:
            await self._passed[ACTIONS[action == ACTIONS[0]]].wait()
        self._passed[action].set()
        return self.ask(action)


def response(name_id: Callable[[str], str] = str, actions: tuple[str, ...] = ACTIONS) -> Any:
    uses = [{"name": "act", "args": {"action": a}, "id": name_id(a)} for a in actions]
    return {"messages": [AIMessage("", tool_calls=uses)]}


def build(console: Console, form: str) -> Any:
    tools = ToolNode([console.act])

    class Subclass(ToolNode):
        pass

    class Review:
        async def _arun_one(self, call: Any, *args: Any) -> Any:
            await console.act(**call["args"])
            return await super()._arun_one(call, *args)

    class Reviewing(Review, ToolNode):
        pass

    async def asking(state: Any) -> Any:
        console.ask("Begin?")
        results = await tools.ainvoke(state["messages"])
        console.ask("End?")
        return {"messages": results}

    async def splitting(state: Any) -> None:
        await asyncio.gather(*(tools.ainvoke([use]) for use in state["messages"][-1].tool_calls))

    async def with_new_ids(_: Any) -> None:
        await tools.ainvoke(response(lambda _: uuid.uuid4().hex))

    async def with_one_id(_: Any) -> None:
        await tools.ainvoke(response(lambda _: "0"))

    node = {
        "subclass": Subclass([console.act]),
        "override": Reviewing([]),
        "retry": tools.with_retry(wait_exponential_jitter=False),
        "asking": asking,
        "splitting": splitting,
        "new ids": with_new_ids,
        "one id": with_one_id,
    }[form]
    return chain(model=lambda _: response(), tools=node).compile()


async def reply_to_all(answer: aether.Answer, console: Console) -> list[str]:
    """The tool that has asked comes last in the next run."""
    questions: list[str] = []
    while len(questions) < 10:
        try:
            await answer.text()
            break
        except aether.InputRequired as question:
            questions.append(question.message)
            console.delay(question.message if question.message in ACTIONS else console.late)
            await answer.reply(REPLIES[question.message])
    return questions


@pytest.mark.parametrize(
    "form", ["subclass", "override", "retry", "asking", "splitting", "new ids", "one id"]
)
@pytest.mark.parametrize("version_0", [False, True])
async def test_tools_that_ask_in_a_varying_order(stage: Stage, form: str, version_0: bool) -> None:
    """The control has a constant order and no retry, because LangGraph alone needs both."""
    control, console, questions = Console(), Console(), []
    direct = build(control, "subclass" if form == "retry" else form)
    direct = direct.copy({"checkpointer": InMemorySaver()})
    request, thread = {"messages": ["Go."]}, {"configurable": {"thread_id": "chat"}}
    while pending := (await direct.ainvoke(request, thread)).get("__interrupt__"):
        questions.append(pending[0].value)
        request = Command(resume=REPLIES[questions[-1]])
        control.delay("drop_table")

    address = await stage.serve(build(console, form), version_0=version_0)
    answer = await (await stage.world.user()).call(address, "Go.")
    served = await reply_to_all(answer, console)
    assert console.got == control.got == {(question, REPLIES[question]) for question in questions}
    assert served == questions


@pytest.mark.parametrize(
    ("actions", "questions"),
    [(ACTIONS[:1], ["read_logs"]), (ACTIONS, ["read_logs", "drop_table", "read_logs"])],
)
async def test_reply_without_a_stored_asker_counts_only_for_a_single_tool(
    stage: Stage, monkeypatch: pytest.MonkeyPatch, actions: tuple[str, ...], questions: list[str]
) -> None:
    console = Console()
    delay = console.delay
    # A tool can wait only for another unfinished one, because the node skips those that have ended.
    monkeypatch.setattr(
        console, "delay", lambda a: delay("" if console.got or not actions[1:] else a)
    )
    graph = chain(model=lambda _: response(str, actions), tools=ToolNode([console.act])).compile()
    with monkeypatch.context() as stored_form:
        stored_form.setattr(_Replies, "_store", lambda *_: None)
        address = await stage.serve(graph, version_0=True)
        answer = await (await stage.world.user()).call(address, "Go.")
        await asked(answer)
    assert await reply_to_all(answer, console) == questions
    assert console.got == {(action, REPLIES[action]) for action in actions}


async def test_retry_of_an_approved_tool_keeps_its_approval(stage: Stage) -> None:
    replies = []

    def act(action: str) -> str:
        """Fails once."""
        replies.append(interrupt(action))
        if len(replies) == 1:
            raise ConnectionError
        return "Done."

    tools = ToolNode([act]).with_retry(wait_exponential_jitter=False)
    graph = chain(model=lambda _: response(str, ACTIONS[:1]), tools=tools).compile()
    played = await stage.serve_and_play(graph, [], "Go.", Decide("yes", None))
    assert (played.text, replies) == ("Done.", ["yes", "yes"])


async def test_loop_that_repeats_a_tool_call_asks_each_time(stage: Stage) -> None:
    def act(action: str) -> str:
        """Asks for an approval."""
        return interrupt(action)

    def loop(_: Any) -> Any:
        results = [ToolNode([act]).invoke(response(str, ACTIONS[:1])) for _ in range(3)]
        return {"messages": [("ai", " ".join(r["messages"][0].text for r in results))]}

    replies = [Decide(reply, reply) for reply in ("yes", "no", "never")]
    played = await stage.play(chain(loop=loop).compile(), [], "Go.", *replies)
    assert played.text == "yes no never"


def test_langgraph_without_the_hook_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(ToolNode, "_arun_one")
    with pytest.raises(aether.InvalidArgument, match="approval of another; upgrade"):
        aether.langgraph.serve(None, build(Console(), "subclass"))


@pytest.mark.parametrize("version_0", [False, True])
async def test_tool_that_pays_beside_one_that_asks_pays_once(stage: Stage, version_0: bool) -> None:
    async def act(action: str) -> str:
        """Pays or asks."""
        return stage.pay(5) if action == "pay" else interrupt("Close?")

    graph = chain(model=lambda _: response(actions=("pay", "close")), tools=ToolNode([act]))
    address = await stage.serve(graph.compile(), version_0=version_0)
    answer = await (await stage.world.user()).call(address, "Go.")
    await asked(answer)
    await stage.serve(graph.compile())
    await answer.reply("yes")
    assert (await answer.text()).endswith("yes")
    assert stage.paid == [5]
