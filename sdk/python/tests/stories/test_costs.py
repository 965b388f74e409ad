"""A turn costs what it adds: the stored and the transferred bytes are a multiple of the content."""

import contextlib
import os
import random
import sqlite3
from typing import Any

import agents
import pytest
from langchain.agents import create_agent
from langchain_core.language_models import GenericFakeChatModel
from langchain_core.messages import AIMessage
from openai.types.responses import Response
from pydantic_ai import Agent, UsageLimits
from pydantic_ai.models.function import DeltaToolCall, FunctionModel
from stage import Stage

from aether import proto as pb
from aether._connection.link import Link
from aether.langgraph._values import Values
from test_langgraph import chain
from versions import create_deep_agent, require_newest

BOUND = 5

# The agent, its turns, the tool rounds in each, and the bytes of a tool's result.
JOBS = [
    ("create_agent", 20, 1, 13_000),
    ("create_agent", 1, 30, 13_000),
    ("deepagents", 2, 10, 75_000),
    ("pydantic_ai", 20, 1, 13_000),
    ("openai_agents", 20, 1, 13_000),
]
if os.environ.get("AETHER_TEST_LONG"):
    JOBS += [
        ("create_agent", 200, 1, 13_000),
        ("create_agent", 1, 300, 13_000),
        ("deepagents", 20, 10, 75_000),
        ("pydantic_ai", 200, 1, 13_000),
        ("pydantic_ai", 1, 30, 13_000),
        ("pydantic_ai", 1, 300, 13_000),
        ("openai_agents", 200, 1, 13_000),
        ("subgraph", 20, 1, 13_000),
        ("subgraph", 200, 1, 13_000),
    ]


class Model(GenericFakeChatModel):
    def bind_tools(self, *_: object, **__: object) -> "Model":
        return self


def build(kind: str, turns: int, rounds: int, size: int) -> tuple[Any, dict[str, Any]]:
    """Returns an agent and its options. A model behind HTTP would take most of the test's time."""
    chance = random.Random(0)
    ids = (f"{t}-{r}" if r < rounds else "" for t in range(turns) for r in range(rounds + 1))

    async def fetch() -> str:
        """Returns a new document."""
        return chance.randbytes(size // 2).hex()

    async def stream(*_: object) -> Any:
        tool_id = next(ids)
        yield {0: DeltaToolCall("fetch", "{}", tool_call_id=tool_id)} if tool_id else "Done."

    def respond(tool_id: str) -> AIMessage:
        use = {"id": tool_id, "name": "fetch", "args": {}}
        return AIMessage("", tool_calls=[use]) if tool_id else AIMessage("Done.")

    class ItemModel(agents.Model):
        stream_response = None

        async def get_response(self, *_: object, **__: object) -> agents.ModelResponse:
            item = {"type": "function_call", "call_id": next(ids), "name": "fetch", "arguments": ""}
            if not item["call_id"]:
                text = {"type": "output_text", "text": "Done."}
                item = {"type": "message", "role": "assistant", "content": [text]}
            output = Response.construct(output=[item]).output
            return agents.ModelResponse(output, agents.Usage(), None)

    if kind == "openai_agents":
        agent = agents.Agent("main", model=ItemModel(), tools=[agents.function_tool(fetch)])
        return agent, {"max_turns": None, "stream": False}
    if kind == "pydantic_ai":
        agent = Agent(FunctionModel(stream_function=stream), tools=[fetch])
        return agent, {"usage_limits": UsageLimits(request_limit=None)}
    window = {"max_input_tokens": 10**9}  # deepagents would otherwise ask for summaries.
    model = Model(messages=map(respond, ids), disable_streaming=True, profile=window)
    graph = (create_deep_agent if kind == "deepagents" else create_agent)(model, [fetch])
    return chain(inner=graph).compile() if kind == "subgraph" else graph, {}


def charged_bytes(stage: Stage) -> int:
    """Returns what the calls count against the quota: requests, output, steps and state."""
    [path] = (stage.world.gateway.directory / "data").glob("*.db")
    with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as database:
        database.create_function("octet_length", 1, len)  # SQLite has it since version 3.43.
        query = "select sum(bytes) from call_usage where workspace = ?"
        return database.execute(query, [stage.world.name]).fetchone()[0]


@pytest.mark.timeout(900)
@pytest.mark.parametrize(("kind", "turns", "rounds", "size"), JOBS)
async def test_bytes_grow_with_the_content(
    stage: Stage, kind: str, turns: int, rounds: int, size: int
) -> None:
    proxy = await stage.world.proxy()
    stage.connection = {"addr": proxy.addr}
    agent, options = build(kind, turns, rounds, size)
    address, user = await stage.serve(agent, **options), await stage.world.user()
    for _ in range(turns):
        assert await (await user.call(address, "Fetch.", context_id="chat")).text() == "Done."
    content, stored = turns * rounds * size, charged_bytes(stage)
    print(f"{kind} {turns}x{rounds}: {content=} {stored=} transferred={proxy.copied}")
    assert content < stored < BOUND * content
    assert content < proxy.copied < BOUND * content


async def test_later_turn_of_a_graph_needs_no_more_work(
    stage: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    requests: list[str] = []
    coded: list[str] = []
    ask = Link.ask

    async def recorded_ask(link: Link, frame: pb.UpstreamMessage) -> Any:
        # A worker that has stalled confirms its turn with an empty append.
        if not frame.HasField("append_task_events") or frame.append_task_events.events:
            requests.append(frame.WhichOneof("payload"))
        response = await ask(link, frame)
        if frame.HasField("task_op") and frame.task_op.op == frame.task_op.OP_TYPE_CLAIM:
            requests.append("claimed")
        return response

    def counted(method: Any) -> Any:
        def run(values: Values, value: object) -> object:
            coded.append(method.__name__)
            return method(values, value)

        return run

    monkeypatch.setattr(Link, "ask", recorded_ask)
    monkeypatch.setattr(Values, "decode", counted(Values.decode))
    monkeypatch.setattr(Values, "serialize", counted(Values.serialize))
    # On a slow machine, a node would not wait for its checkpoint.
    monkeypatch.setattr("aether.langgraph._nodesaver._CHECKPOINT_WAIT", 600)
    agent, _ = build("create_agent", turns=5, rounds=1, size=1000)
    address, user = await stage.serve(agent), await stage.world.user()
    work = []
    for _ in range(5):
        requests.clear()
        coded.clear()
        await (await user.call(address, "Fetch.", context_id="chat")).text()
        work.append(len(coded))
        wanted = ("call_state_op", "claimed", "write_journal", "append_task_events")
        sent = [request for request in requests if request in wanted]
        # The request, the tool call and the result precede the text.
        assert sent[:5] == ["call_state_op", "claimed", *["write_journal"] * 3]
        assert sent[5:] in (["write_journal"], ["append_task_events", "write_journal"])
    require_newest("a create_agent that does not send the whole state to each tool")
    assert work[4] == work[2]
