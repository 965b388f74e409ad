"""A model is unavailable after an approval. The tester's clock skips the waits."""

import asyncio
import email.utils
import time
from typing import Any

import httpx
import openai
import pytest
from chats import approval, bank
from langchain.agents import create_agent
from langchain.agents.middleware import ModelFallbackMiddleware
from langgraph.types import interrupt
from pydantic_ai import Agent, ModelAPIError, ModelRetry, Tool
from pydantic_ai.capabilities import ModelFallback
from pydantic_ai.models.fallback import FallbackModel
from scripted_model import Response, use
from stage import Stage
from test_memory import every

from aether._adapter.modelerrors import retry_after
from aether._journal.run import Run
from aether.testing import AgentTester, CallHeld, Outcome, agent_tester
from test_langgraph import chain
from versions import reviewing
from world import asked, until

__all__ = ["agent_tester"]

WIRE = use("wire", amount=500)
DOWN, SILENT = Response(status=503), Response(status=0)


def busy(seconds: int) -> Response:
    return Response(status=429, headers={"Retry-After": str(seconds)})


@pytest.fixture(autouse=True)
def _without_retries(stage: Stage) -> None:
    stage._openai.max_retries = 0


async def approve(tester: AgentTester, agent: Any) -> Outcome:
    return await tester.acall(agent, "Pay.", replies=["approve"])


@every
async def test_call_waits_for_its_model(
    stage: Stage, agent_tester: AgentTester, framework: str
) -> None:
    agent = bank(stage, framework)
    # Each of the two requests has its own hour.
    script = [WIRE, SILENT, DOWN, busy(2000), use("pay", amount=1), busy(2000), DOWN, "Done."]
    with pytest.raises((openai.APIError, ModelAPIError)):
        await stage.play_alone(agent, script, "Pay.", approval(framework))
    control, stage.paid = stage.model.prompts()[-1], []
    stage.model.play(script)
    outcome = await approve(agent_tester, agent)
    assert (outcome.text, stage.paid) == ("Done.", [500, 1])
    assert stage.model.prompts()[1:5] == [control] * 4
    assert 4049 < outcome.skipped < 4100


@every
async def test_call_is_held_after_an_hour(
    stage: Stage, agent_tester: AgentTester, framework: str
) -> None:
    stage.model.play([WIRE, *[busy(1500)] * 3])
    with pytest.raises(CallHeld, match="429"):
        await approve(agent_tester, bank(stage, framework))
    assert (len(stage.model.requests), stage.paid) == (4, [500])


@every
async def test_outage_of_a_tool_is_not_waited_out(
    stage: Stage, agent_tester: AgentTester, framework: str
) -> None:
    def book() -> str:
        """Books the payment."""
        stage.pay(1)
        raise ConnectionRefusedError("ledger")

    stage.model.play([WIRE, DOWN, use("book")])
    with pytest.raises(CallHeld, match="ledger"):
        await approve(agent_tester, bank(stage, framework, book))
    assert stage.paid == [500, 1]


def paying_node(stage: Stage, model: Any, *, blocking: bool = False) -> Any:
    def plain(state: dict) -> dict:
        interrupt("Pay?")
        stage.pay(500)
        return {"messages": [model.invoke(state["messages"])]}

    async def awaited(state: dict) -> dict:
        interrupt("Pay?")
        stage.pay(500)
        return {"messages": [await model.ainvoke(state["messages"])]}

    return chain(model=plain if blocking else awaited).compile()


@pytest.mark.parametrize("blocking", [False, True])
async def test_node_waits_with_its_worker(
    stage: Stage, agent_tester: AgentTester, blocking: bool
) -> None:
    graph = paying_node(stage, stage.langchain_model(), blocking=blocking)
    stage.model.play([DOWN, busy(200), "Done.", busy(200), busy(200)])
    assert ((await approve(agent_tester, graph)).text, stage.paid) == ("Done.", [500])
    with pytest.raises(CallHeld, match="429"):
        await approve(agent_tester, graph)
    assert (len(stage.model.requests), stage.paid) == (5, [500, 500])


def with_spare(stage: Stage, kind: str) -> Any:
    if kind in ("FallbackModel", "ModelFallback"):
        main, spare = stage.pydantic_model(), stage.pydantic_model("spare")
        tools = [Tool(stage.pay, requires_approval=True)]
        if kind == "FallbackModel":
            return Agent(FallbackModel(main, spare), tools=tools)
        return Agent(main, tools=tools, capabilities=[ModelFallback(spare)])
    main, spare = stage.langchain_model(), stage.langchain_model("spare")
    if kind == "with_fallbacks":
        return paying_node(stage, main.with_fallbacks([spare]))
    middleware = [reviewing({"pay": True}), ModelFallbackMiddleware(spare)]
    agent = create_agent(main, [stage.pay], middleware=middleware)
    return chain(agent=agent).compile() if kind == "subgraph" else agent


@pytest.mark.parametrize(
    "kind", ["FallbackModel", "ModelFallback", "with_fallbacks", "middleware", "subgraph"]
)
async def test_fallback_precedes_the_wait(
    stage: Stage, agent_tester: AgentTester, kind: str
) -> None:
    script: list[Any] = [use("pay", amount=500), DOWN, DOWN, DOWN, "Done."]
    models = ["main", "main", "spare", "main", "spare"]
    if kind == "with_fallbacks":
        script, models = [DOWN, DOWN, "Done."], ["main", "spare", "spare"]
    stage.model.play(script)
    outcome = await approve(agent_tester, with_spare(stage, kind))
    assert (outcome.text, stage.paid) == ("Done.", [500])
    assert [request["model"] for request in stage.model.requests] == models


async def test_replay_reaches_the_fallback(stage: Stage) -> None:
    agent = with_spare(stage, "ModelFallback")

    @agent.output_validator
    def check(text: str) -> str:
        if text != "Done.":
            raise ModelRetry("Again.")
        return text

    script = [use("pay", amount=500), DOWN, "Hm.", DOWN, DOWN, "Done."]
    played = await stage.serve_and_play(agent, script, "Pay.", approval("pydantic_ai"))
    assert (played.text, stage.paid) == ("Done.", [500])
    assert ("assistant", "Hm.") in stage.model.prompts()[-1]


@pytest.mark.parametrize("blocking", [False, True])
async def test_stop_ends_the_wait_of_a_node(
    stage: Stage, blocking: bool, caplog: pytest.LogCaptureFixture
) -> None:
    async def waits() -> bool:
        return "waits 250 s" in caplog.text

    graph = paying_node(stage, stage.langchain_model(), blocking=blocking)
    address, user = await stage.serve(graph, concurrency=1), await stage.world.user()
    stage.model.play([busy(250)])
    answer = await user.call(address, "Pay.")
    await asked(answer)
    await answer.reply("approve")
    await until(waits)
    await answer.cancel()
    assert (await asked(await user.call(address, "Pay."))).message == "Pay?"
    assert len(stage.model.requests) == 1


@every
async def test_attempts_honour_retry_after(
    stage: Stage, framework: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    delays, end_turn = asyncio.Queue(), Run.end_turn

    async def record(run: Run, operation: Any) -> None:
        await end_turn(run, operation)
        delays.put_nowait((operation.retry_after_ms, "429" in operation.reason))

    monkeypatch.setattr(Run, "end_turn", record)
    stage.model.play([busy(900)])
    address = await stage.serve(bank(stage, framework), attempts=2)
    await (await stage.world.user()).call(address, "Hi.")
    assert await delays.get() == (900_000, True)


def test_forms_of_retry_after() -> None:
    def read(value: str, name: str = "Retry-After") -> float:
        request, response = httpx.Request("POST", "/"), httpx.Response(429, headers={name: value})
        return retry_after(httpx.HTTPStatusError("busy", request=request, response=response))

    assert read("1.5") == read("1500", "Retry-After-Ms") == 1.5
    assert 840 < read(email.utils.formatdate(time.time() + 900, usegmt=True)) <= 900
    assert [read(value) for value in ("", "soon", "-1", "nan")] == [0] * 4
