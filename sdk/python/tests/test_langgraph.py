"""The LangGraph adapter."""

import asyncio
import base64
import os
import sys
from collections.abc import Callable
from typing import Annotated, TypedDict

import pytest
from langchain_core.language_models import BaseChatModel, GenericFakeChatModel
from langchain_core.messages import AIMessage, AIMessageChunk, ToolMessage
from langchain_core.outputs import ChatGenerationChunk
from langgraph import channels
from langgraph.func import entrypoint, task
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.prebuilt import ToolNode
from langgraph.types import Command, RetryPolicy, interrupt

import aether
import aether.langgraph
from aether.langgraph import _speech
from aether.langgraph._nodes import Nodes
from versions import LOWEST, require_newest
from world import asked, crash, forever, kinds, outline, read_until


class Scripted(BaseChatModel):
    """Streams what an async generator yields."""

    script: Callable
    _llm_type = "scripted"

    def _generate(self, *args, **kwargs):
        raise AssertionError("the model must stream")

    async def _astream(self, messages, *args, **kwargs):
        async for piece in self.script():
            yield ChatGenerationChunk(
                message=AIMessageChunk(piece) if isinstance(piece, str) else piece
            )


def speaking(script):
    async def node(state):
        return {"messages": [await Scripted(script=script).ainvoke("")]}

    return node


def saying(text):
    return lambda _: {"messages": [GenericFakeChatModel(messages=iter([text])).invoke("")]}


def chain(state=MessagesState, **nodes):
    return StateGraph(state).add_sequence(list(nodes.items())).add_edge(START, next(iter(nodes)))


async def serving(world, graph, **options):
    agent = await world.agent(wait_for_identity=60)
    aether.langgraph.serve(
        agent, graph.compile() if isinstance(graph, StateGraph) else graph, **options
    )
    return agent


async def start(world, graph, content="go", **options):
    agent, user = await serving(world, graph, **options), await world.user()
    return agent, user, await user.call(agent.address, content, context_id="chat")


async def test_tokens_reasoning_tools_and_usage(world):
    async def script():
        yield AIMessageChunk([{"type": "reasoning", "reasoning": "Hm."}])
        usage = {"input_tokens": 3, "output_tokens": 4, "total_tokens": 7}
        use = {"id": "1", "name": "double", "args": {"n": 2}}
        yield AIMessageChunk(
            "Wait.", tool_calls=[use], usage_metadata=usage, response_metadata={"model_name": "m"}
        )

    def double(n: int) -> int:
        """Doubles a number."""
        saying("A tool's own model is not the answer.")(None)
        return 2 * n

    inner = chain(model=speaking(script), tools=ToolNode([double])).compile()
    graph = chain(route=saying("private"), inner=inner, end=saying("It is 4."))
    _, user, answer = await start(world, graph, nodes=["inner", "end"])
    events = [event async for event in answer]
    assert [e.data for e in events if e.name == "reasoning"] == [b"Hm."]
    assert [e.json() for e in events if e.media_type == aether.USAGE] == [
        {"model": "m", "input_tokens": 3, "output_tokens": 4}
    ]
    assert await outline(user, answer) == [
        "Wait.",
        {"id": "1", "name": "double", "arguments": {"n": 2}},
        {"id": "1", "result": "4"},
        "\n\nIt is 4.",
    ]


@pytest.mark.parametrize("nested", [False, True])
async def test_crash_repeats_only_the_unfinished_node(world, nested):
    runs = []

    async def first():
        runs.append("first")
        yield "One."

    async def second():
        runs.append("second")
        yield f"Run {len(runs)}"
        if len(runs) == 2:
            await forever()

    graph = chain(first=speaking(first), second=speaking(second))
    graph = chain(inner=graph.compile()) if nested else graph
    agent, _, answer = await start(world, graph)
    await read_until(answer, "Run 2")
    await crash(agent)
    await serving(world, graph)
    assert await answer.text() == "One.\n\nRun 3"
    assert runs == ["first", "second", "second"]


async def test_crash_between_the_writes_and_the_step_loses_no_text(world, monkeypatch):
    reached = asyncio.Event()

    async def hang(*_):
        reached.set()
        await agent._connection.done.wait()
        raise aether.TurnEnded("crashed")

    monkeypatch.setattr(Nodes, "_save", hang)
    graph = chain(first=saying("One."), second=saying("Two."))
    agent, _, answer = await start(world, graph)
    await reached.wait()
    await crash(agent)
    monkeypatch.undo()
    await serving(world, graph)
    assert await answer.text() == "One.\n\nTwo."


async def test_draining_worker_finishes_its_node(world):
    runs, proceed = [], asyncio.Event()

    async def slow():
        runs.append("slow")
        yield "One."
        await proceed.wait()

    agent, user, answer = await start(world, chain(slow=speaking(slow), end=saying("Old.")))
    await read_until(answer, "One.")
    closing = asyncio.create_task(agent.close(60))
    await user.attach(answer.id)
    proceed.set()
    assert await closing
    await serving(world, chain(slow=speaking(slow), end=saying("New.")))
    assert (await answer.text(), runs) == ("One.\n\nNew.", ["slow"])
    assert "reset" not in await kinds(user, answer)


async def test_cancellation_stops_the_node_and_frees_the_slot(world):
    async def endless():
        yield "More"
        await forever()

    agent, user, answer = await start(world, chain(talk=speaking(endless)), concurrency=1)
    await read_until(answer, "More")
    await answer.cancel()
    await read_until(await user.call(agent.address, "next", context_id="chat"), "More")


@pytest.mark.parametrize("nested", [False, True])
async def test_equal_approvals_are_each_asked(world, nested):
    action = {"tool_call": {"id": "1", "name": "pay", "arguments": {}}}

    def pay(_):
        return {"messages": [("ai", f"{interrupt(action)} {interrupt(action)}")]}

    graph = chain(hello=saying("Hi."), first=pay, second=pay)
    inner = graph.compile()
    _, user, answer = await start(
        world, chain(outer=lambda s: inner.invoke(s)) if nested else graph
    )
    for reply in ("approve", "deny", "deny", "approve"):
        question = await asked(answer)
        assert (question.data, list(question.choices)) == (action, ["approve", "deny"])
        await answer.reply(reply)
    assert await answer.text() == "Hi.\n\napprove deny\n\ndeny approve"
    assert "reset" not in await kinds(user, answer)


@pytest.mark.parametrize("fault", ["error", "crash"])
async def test_replayed_reply_does_not_answer_the_next_interrupt(world, monkeypatch, fault):
    faults, reached, end = [fault], asyncio.Event(), Nodes.end

    def pay(_):
        first = interrupt("First?")
        if faults == ["error"]:
            raise ValueError(faults.pop())
        return {"messages": [("ai", first + interrupt("Second?"))]}

    async def end_only_inner_nodes(nodes, task_id, *args):
        if nodes.open[task_id].name == "outer":
            reached.set()
            await agent._connection.done.wait()
        await end(nodes, task_id, *args)

    # LangGraph cannot show the state of a subgraph that the node builds.
    graph = chain(outer=lambda state: chain(pay=pay).compile().invoke(state))
    agent, _, answer = await start(world, graph, attempts=2)
    await asked(answer)
    if fault == "crash":
        monkeypatch.setattr(Nodes, "end", end_only_inner_nodes)
    await answer.reply("a")
    if fault == "crash":
        await reached.wait()
        await crash(agent)
        monkeypatch.undo()
        await serving(world, graph)
    assert (await asked(answer)).message == "Second?"
    await answer.reply("b")
    assert await answer.text() == "ab"


async def test_long_tool_result_is_reported_in_part(world):
    result = {"messages": [ToolMessage("x" * 2_000_000, tool_call_id="1"), ("ai", "Done.")]}
    _, user, answer = await start(world, chain(tools=lambda _: result))
    report, text = await outline(user, answer)
    assert (len(report["result"]) <= 1 << 16, text) == (True, "Done.")


@pytest.mark.parametrize(
    ("options", "text"), [({"nodes": ["review"]}, "Draft.\n\nyes"), ({}, "yes")]
)
async def test_text_before_an_interrupt_is_shown_and_not_doubled(world, options, text):
    def review(state):
        saying("Draft.")(state)
        return {"messages": [("ai", interrupt({"question": "Good?", "choices": ["yes"]}))]}

    _, _, answer = await start(world, chain(review=review), **options)
    assert ((await asked(answer)).message, answer.partial_text) == ("Good?", "Draft.")
    await answer.reply("yes")
    assert await answer.text() == text


async def test_review_of_the_middleware_and_a_breakpoint(world):
    def review(_):
        request = {"action_requests": [{"name": "pay", "args": {}}] * 2, "review_configs": []}
        return {"messages": [("ai", " ".join(d["type"] for d in interrupt(request)["decisions"]))]}

    response = AIMessage("", tool_calls=[{"id": i, "name": "pay", "args": {}} for i in "ab"])
    graph = chain(model=lambda _: {"messages": [response]}, review=review, act=saying("Acted."))
    _, _, answer = await start(world, graph.compile(interrupt_before=["act"]))
    for tool_id, reply in (("a", "approve"), ("b", "deny")):
        assert (await asked(answer)).data["tool_call"]["id"] == tool_id
        await answer.reply(reply)
    assert (await asked(answer)).message == "Continue with act?"
    await answer.reply("deny")
    with pytest.raises(aether.CallFailed, match="denied act"):
        await answer.text()
    assert answer.partial_text == "approve reject"


async def test_parallel_nodes_keep_their_texts_and_replies_apart(world):
    graph = StateGraph(MessagesState)
    for name in "ab":

        async def script(name=name):
            for letter in interrupt(name):
                yield letter
                await asyncio.sleep(0)

        graph.add_node(name, speaking(script)).add_edge(START, name)
    _, _, answer = await start(world, graph)
    for _ in "ab":
        await answer.reply((await asked(answer)).message * 9)
    assert sorted((await answer.text()).split()) == ["a" * 9, "b" * 9]


@pytest.mark.parametrize("policy", [RetryPolicy(initial_interval=0, jitter=False), None])
async def test_retry_voids_the_failed_run(world, policy):
    texts = ["good", "bad"]

    async def flaky():
        yield texts.pop()
        if texts:
            raise ConnectionError

    graph = chain(hello=saying("Hi.")).add_node("flaky", speaking(flaky), retry_policy=policy)
    _, _, answer = await start(world, graph.add_edge("hello", "flaky"), attempts=1 if policy else 2)
    assert await answer.text() == "Hi.\n\ngood"


async def test_handoff_from_a_subgraph_keeps_its_text(world):
    def hand_over(state):
        return Command(graph=Command.PARENT, goto="other", update=saying("Over.")(state))

    graph = chain(inner=chain(hand_over=hand_over).compile())
    graph.add_node("other", lambda _: {"messages": [("ai", interrupt("?"))]})
    _, _, answer = await start(world, graph)
    await asked(answer)
    await answer.reply("Here.")
    assert await answer.text() == "Over.\n\nHere."


async def test_each_use_of_an_agent_is_one_child_whose_question_reaches_the_caller(world):
    async def child(call):
        if (text := (await call.ask("Which?")).text) == "none":
            raise ValueError("no such thing")
        return text

    tool = aether.langgraph.tool((await world.serving(child, "child")).address)

    async def first(_):
        return {"messages": [("ai", await tool.ainvoke("same"))]}

    graph = chain(first=first, second=lambda _: {"messages": [("ai", tool.invoke("same"))]})
    _, _, answer = await start(world, graph)
    for reply in ("this", "none"):
        await asked(answer)
        await answer.reply(reply)
    assert (await answer.text()).startswith("this\n\nthe child ")
    assert answer.partial_text.endswith("no such thing")


def with_deltas():
    require_newest("DeltaChannel")
    channel = channels.DeltaChannel(lambda old, new: old + [m for w in new for m in w])

    class Deltas(TypedDict):
        messages: Annotated[list, channel]

    return Deltas


@pytest.mark.parametrize("deltas", [False, True])
async def test_thread_is_the_conversation_of_one_caller(world, deltas):
    schema = with_deltas() if deltas else MessagesState

    def recall(state):
        texts = [m.content for m in state["messages"] if m.type == "human"]
        assert texts[-1] != "fail"
        return {"messages": [AIMessage(" ".join(texts))]}

    agent, alice, first = await start(world, chain(schema, recall=recall), "a")
    assert await first.text() == "a"

    async def say(user, text):
        return await (await user.call(agent.address, text, context_id="chat")).text()

    with pytest.raises(aether.CallFailed):
        await say(alice, "fail")
    assert await say(await world.user("bob"), "x") == "x"
    assert await say(await world.user(), "b") == "a fail b"
    assert await say(alice, "c") == "a fail b c"


async def test_large_state_is_stored_once(world):
    text = base64.b64encode(os.urandom(900_000)).decode() + "word " * 40_000

    async def measure(state, runtime):
        assert state["messages"][0].content == text
        interrupt("?")
        await runtime.context.write(
            str(sum([len(v) async for _, v in runtime.context.state.items()]))
        )

    options = {"input": lambda _: {"messages": [text]}, "context": lambda call: call}
    _, _, answer = await start(
        world, chain(a=lambda _: {}, b=lambda _: {}, measure=measure), **options
    )
    await asked(answer)
    await answer.reply("yes")
    assert 1_200_000 < int(await answer.text()) < len(text) + 20_000


async def test_functional_graph_takes_and_returns_json(world):
    runs = []

    @task
    def double(n):
        runs.append(n)
        return 2 * n

    @entrypoint()
    async def flow(request):
        doubled = await double(request["n"])
        more = int(interrupt("More?")) if LOWEST else interrupt("More?", response_schema=int)
        return {"sum": doubled + more}

    agent, user, answer = await start(world, flow, {"n": 2})
    await asked(answer)
    await answer.reply("3")
    assert (await outline(user, answer), runs) == ([{"sum": 7}], [2])
    with pytest.raises(aether.CallFailed, match="option `input`"):
        await (await user.call(agent.address, "text")).text()


async def test_mistakes_are_named(world):
    agent, builder = await world.agent(), chain(a=saying(""))
    for graph, options, cause in (
        (builder, {}, "compile"),
        (builder.compile(interrupt_after=["a"]), {}, "interrupt_after"),
        (builder.compile(), {"nodes": ["b"]}, "no node 'b'"),
        (builder.compile(), {"approver": ["bob"]}, "unknown option"),
        (builder.compile(), {"approvers": []}, "approvers"),
    ):
        with pytest.raises(aether.InvalidArgument, match=cause):
            aether.langgraph.serve(agent, graph, **options)
    with pytest.raises(aether.InvalidArgument, match="not an address"):
        aether.langgraph.tool("researcher")


async def test_burst_of_tokens_shares_a_write(monkeypatch):
    speech = _speech.Speech(shown=True)
    thought = AIMessage([{"type": "reasoning", "reasoning": "hm"}])
    loop = asyncio.get_running_loop()
    now = loop.time()
    with monkeypatch.context() as frozen:
        frozen.setattr(loop, "time", lambda: now)
        for piece in (AIMessage("a"), AIMessage("b"), AIMessage("c"), thought, AIMessage("d")):
            speech.add(piece)
    assert _speech._join(speech.batches.get_nowait()) == [("", "a")]
    # The rest follows although the model pauses.
    assert _speech._join(await speech.batches.get()) == [("", "bc"), ("reasoning", "hm"), ("", "d")]


async def test_factory_may_name_a_type_that_only_the_type_checker_imports(world):
    annotation = "Absent" if sys.version_info >= (3, 14) else "'Absent'"
    names = {"graph": chain(reply=lambda _: {"messages": [("ai", "Hello.")]})}
    exec(f"def build(config: {annotation}): return graph", names)
    agent = await world.agent()
    aether.langgraph.serve(agent, names["build"])
    assert await (await (await world.user()).call(agent.address, "Hi.")).text() == "Hello."
