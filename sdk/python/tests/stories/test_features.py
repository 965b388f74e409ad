"""What the frameworks offer also works on the gateway."""

import contextlib
import dataclasses
import json
import zipfile
from pathlib import Path
from typing import TypedDict

import pytest
from langgraph.config import get_store, get_stream_writer
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.types import interrupt
from pydantic_ai import Agent, RunContext, Tool
from pydantic_ai.usage import UsageLimits
from scripted_model import Response, use
from stage import Decide, Stage

import aether
import aether.langgraph
from aether.langgraph._project import load
from test_examples import beside
from test_langgraph import chain


def reply(value: object) -> dict:
    return {"messages": [("ai", str(value))]}


async def remember(state):
    store, text = get_store(), state["messages"][-1].text
    await store.aput(("notes",), text, {"text": text})
    return reply(" ".join(item.key for item in await store.asearch(("notes",))))


async def test_store_answers_like_langgraphs_own(stage: Stage) -> None:
    def node(_):
        store = get_store()
        for n, namespace in enumerate([("a",), ("a", "b/c"), ("a", "b/c"), ("a", "ü"), ("ab",)]):
            store.put(namespace, str(n) * 600, {"n": n})
        store.delete(("a", "b/c"), "1" * 600)
        searches = ({}, {"filter": {"n": {"$gt": 0}}}, {"limit": 1, "offset": 1}, {"query": "any"})
        found = [[item.value["n"] for item in store.search(("a",), **s)] for s in searches]
        namespaces = store.list_namespaces(prefix=("a", "*")), store.list_namespaces(max_depth=1)
        return reply(
            [found, namespaces, store.get(("ab",), "4" * 600).value, store.get(("a",), "x")]
        )

    played = await stage.play(chain(node=node).compile(), [], "Go.")
    assert played.text.startswith("[[[0, 2, 3], [2, 3], [2], [0, 2, 3]]")


@pytest.mark.parametrize("shared", [False, True])
async def test_store_belongs_to_the_root_caller(stage: Stage, shared: bool) -> None:
    world = stage.world
    address = await stage.serve(chain(remember=remember).compile(), shared_store=shared)

    async def relay(call):
        return await (await call.call(address, call.text)).text()

    front, web = await world.serving(relay, "front"), await world.service()
    callers = [
        (await world.user("alice"), {}),
        (await world.user("bob"), {}),
        (web, {"end_user": f"alice-{world.name}"}),
        (web, {}),
    ]
    for n, (client, options) in enumerate(callers):
        await (await client.call(address, str(n), **options)).text()
    for n, (client, options) in enumerate(callers):
        text = await (await client.call(front.address, "more", **options)).text()
        assert text == ("0 1 2 3 more" if shared else f"{n} more")


async def test_export_and_erasure_cover_the_store(stage: Stage, tmp_path: Path) -> None:
    address, web = (
        await stage.serve(chain(remember=remember).compile()),
        await stage.world.service(),
    )

    async def say(end_user: str, text: str) -> str:
        return await (await web.call(address, text, end_user=end_user)).text()

    await say("ann", "tea")
    await say("ben", "milk")
    ann = f"sv::{stage.world.name}#ann"
    await stage.world.command("users", "export", ann, tmp_path / "ann.zip")
    with zipfile.ZipFile(tmp_path / "ann.zip") as archive:
        [exported] = archive.read("keys.jsonl").splitlines()
    assert b"tea" in exported
    await stage.world.command("users", "erase", ann, "--yes")
    assert (await say("ann", "more"), await say("ben", "more")) == ("more", "milk more")


@dataclasses.dataclass
class Defaults:
    tone: str = "kind"


async def test_context_has_the_defaults_of_its_schema(stage: Stage) -> None:
    class Optional(TypedDict, total=False):
        tone: str

    @dataclasses.dataclass
    class Required:
        tone: str

    def graph(schema: type):
        builder = StateGraph(MessagesState, context_schema=schema)
        builder.add_node("show", lambda _, runtime: reply(runtime.context))
        return builder.add_edge(START, "show").compile()

    assert (await stage.play(graph(Defaults), [], "Go.")).text == "Defaults(tone='kind')"
    assert (await stage.serve_and_play(graph(Optional), [], "Go.")).text == "{}"
    assert (await stage.serve_and_play(graph(Required), [], "Go.")).text == "None"


async def test_input_schema_without_messages_gets_the_json(stage: Stage) -> None:
    class Mail(TypedDict):
        subject: str

    class State(MessagesState):
        subject: str

    graph = StateGraph(State, input_schema=Mail).add_node("read", lambda s: reply(s["subject"]))
    played = await stage.play(graph.add_edge(START, "read").compile(), [], {"subject": "Tea"})
    assert played.text == "Tea"


async def test_stream_writer_gives_each_event_once(stage: Stage) -> None:
    def search(_):
        get_stream_writer()({"found": 3})

    async def ask(_, writer):
        writer("asking")
        return reply(interrupt("More?"))

    graph = chain(inner=chain(search=search).compile(), ask=ask).compile()
    stream = graph.astream({"messages": []}, stream_mode="custom", subgraphs=True)
    control = [value async for _, value in stream]
    played = await stage.play(graph, [], "Go.", Decide("no", "no"))
    assert played.data(name="custom") == control == [{"found": 3}, "asking"]


async def test_factories(stage: Stage) -> None:
    def plain(config):
        return chain(ask=lambda _: reply(config["configurable"]["greeting"] + interrupt("Who?")))

    async def without_config():
        return plain(config).compile()

    @contextlib.asynccontextmanager
    async def managed(config):
        yield plain(config).compile()

    config = {"configurable": {"greeting": "Hi "}}
    for factory in (plain, without_config, managed):
        played = await stage.serve_and_play(factory, [], "Go.", Decide("Ann", None), config=config)
        assert played.text == "Hi Ann"
    with pytest.raises(aether.InvalidArgument, match=r"not \(model, tools\)"):
        await stage.serve(lambda model, tools: None)


GRAPH = """
import os
from langgraph.graph import MessagesState, StateGraph
from .words import END
builder = StateGraph(MessagesState).set_entry_point("greet")
builder.add_node("greet", lambda _: {"messages": [("ai", os.environ["GREETING"] + END)]})
"""


@pytest.fixture
def project(tmp_path: Path) -> Path:
    graphs = {"shop": "./src/shop/graph.py:builder", "gone": {"path": "./gone.py:graph"}}
    (tmp_path / "src/shop").mkdir(parents=True)
    (tmp_path / "src/shop/graph.py").write_text(GRAPH)
    (tmp_path / "src/shop/words.py").write_text("END = '!'")
    (tmp_path / ".env").write_text('GREETING="Grüß dich"\r\n', "utf-16")
    config = tmp_path / "langgraph.json"
    config.write_text(json.dumps({"graphs": graphs, "env": ".env"}), "utf-8-sig")
    return config


async def test_project_is_served_from_its_configuration(world, project: Path) -> None:
    token = world.gateway.token(kind="agent", workspaces=[world.name], impl="pool", spec="*")
    command = "-m", "aether.langgraph", "shop", "--config", project
    process = await world.python(*command, AETHER_TOKEN=token, AETHER_IDENTITY=world.pool)
    answer = await (await world.user()).call(world.pool, "Hi.")
    assert await beside(process, answer.text()) == "Grüß dich!"


def test_mistakes_in_a_project_are_named(project: Path) -> None:
    for path, name, cause in (
        (project, None, r"graphs: \['shop', 'gone'\]"),
        (project.with_name("other.json"), None, "cannot read"),
        (project.with_name(".env"), None, "Invalid JSON"),
    ):
        with pytest.raises(aether.InvalidArgument, match=cause):
            load(path, name)


@pytest.mark.parametrize(
    ("name", "setting"),
    [
        ("auth", {"auth": {"path": "./auth.py:auth"}}),
        ("store.index", {"store": {"index": {"dims": 8}}}),
    ],
)
def test_project_is_refused_if_it_relies_on_a_missing_feature(
    project: Path, name: str, setting: dict[str, object]
) -> None:
    project.write_text(json.dumps({"graphs": {"gone": "./gone.py:graph"}} | setting))
    with pytest.raises(aether.InvalidArgument, match=f"remove `{name}`"):
        load(project, None)


async def test_tokens_of_delegates_count(stage: Stage) -> None:
    async def consult(ctx: RunContext) -> str:
        return (await Agent(stage.pydantic_model()).run("Think.", usage=ctx.usage)).output

    agent = Agent(stage.pydantic_model(), tools=[consult, Tool(stage.pay, requires_approval=True)])
    consulting = [Response(tools=[("consult", {})] * 2), "Hm.", "Hm."]
    played = await stage.play(agent, [*consulting, "Done."], "Go.")
    counted = sum(usage["input_tokens"] for usage in played.data(aether.USAGE))
    assert (played.text, counted) == ("Done.", stage.control.usage.input_tokens)

    script, limits = [*consulting, use("pay", amount=1), "Done."], UsageLimits(request_limit=4)
    with pytest.raises(aether.CallFailed, match="request_limit of 4"):
        await stage.serve_and_play(agent, script, "Go.", Decide("deny", None), usage_limits=limits)
