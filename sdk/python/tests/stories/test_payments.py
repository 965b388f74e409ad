"""A model's tool shows a payment link, and the customer chats on before paying."""

import asyncio
from typing import Any

import agents
import pytest
from langchain.agents import create_agent
from langchain_core.tools import tool
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.prebuilt import ToolNode, tools_condition
from pydantic_ai import Agent
from scripted_model import Response
from stage import Stage

import aether
from aether._adapter.opentools import UNFINISHED
from aether._worker.turn import Turn
from aether.testing._callbacks import _post
from world import until

ORDER = [("pay", {"amount": 5}), ("checkout", {"request": "teapot"})]


def graph_with(stage: Stage, tools: Any) -> Any:
    async def model(state: MessagesState) -> Any:
        return {"messages": [await stage.langchain_model().ainvoke(state["messages"])]}

    graph = StateGraph(MessagesState).add_node(model).add_node("tools", tools)
    graph.add_edge(START, "model").add_edge("tools", "model")
    return graph.add_conditional_edges("model", tools_condition).compile()


def shop(stage: Stage, kind: str, address: str) -> Any:
    if kind == "pydantic_ai":
        tools = [stage.pay, aether.pydantic_ai.tool(address, relay=True)]
        return Agent(stage.pydantic_model(), tools=tools)
    if kind == "openai_agents":
        tools = [agents.function_tool(stage.pay), aether.openai_agents.tool(address, relay=True)]
        return stage.openai_agent(tools=tools)
    tools = [stage.pay, aether.langgraph.tool(address, relay=True)]
    if kind == "create_agent":
        return create_agent(stage.langchain_model(), tools)
    return graph_with(stage, ToolNode(tools))


async def serve_checkout(stage: Stage, urls: list[str]) -> str:
    async def checkout(call: aether.Call) -> str:
        payment = await call.callback("payment")
        await call.step("create", urls.append, payment.url)
        await call.write("Pay at /p1")
        while (await payment.wait()).text != "paid":
            await call.write("Try /p2")
        return "Paid."

    return (await stage.world.serving(checkout, "checkout")).address


async def shown(answer: aether.Answer, text: str) -> None:
    async for event in answer:
        if text in event.text:
            return
    pytest.fail(f"the answer lacks {text}")


@pytest.mark.parametrize(
    ("kind", "remark"),
    [("pydantic_ai", "OK."), ("openai_agents", "OK."), ("create_agent", "OK."), ("tool_node", "")],
)
async def test_customer_gets_a_link_chats_on_and_pays(stage: Stage, kind: str, remark: str) -> None:
    urls: list[str] = []
    address = await stage.serve(shop(stage, kind, await serve_checkout(stage, urls)))
    stage.model.play([Response(remark, ORDER), "On Monday.", "Thanks."])
    user = await stage.world.user()
    order = await user.call(address, "A teapot", context_id="chat")
    await shown(order, "/p1")

    question = await user.call(address, "When does it ship?", context_id="chat")
    assert await question.text() == "On Monday."
    assert {text for role, text in stage.model.prompts()[1] if role == "tool"} == {
        "paid 5",
        UNFINISHED,
    }

    await asyncio.to_thread(_post, urls[0], "declined")
    await shown(order, "/p2")
    await asyncio.to_thread(_post, urls[0], "paid")
    assert await order.text() == f"{remark}\n\nPay at /p1\n\nTry /p2\n\nPaid.\n\nThanks.".lstrip()
    assert (stage.paid, len(urls)) == ([5], 1)
    assert {("tool", "paid 5"), ("assistant", "On Monday.")} <= set(stage.model.prompts()[2])


async def test_node_that_would_repeat_a_tool_keeps_its_worker(
    stage: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    urls, requests, yield_slot = [], [], Turn.yield_slot
    checkout = aether.langgraph.tool(await serve_checkout(stage, urls), relay=True)
    tools = {"pay": tool(stage.pay), "checkout": checkout}

    def observe(turn: Turn, **options: bool) -> None:
        yield_slot(turn, **options)
        requests.append(turn)

    async def has_declined() -> bool:
        return len(requests) > 1

    async def run_tools(state: MessagesState) -> Any:
        uses = state["messages"][-1].tool_calls
        return {"messages": [await tools[use["name"]].ainvoke(use) for use in uses]}

    monkeypatch.setattr(Turn, "yield_slot", observe)
    address = await stage.serve(graph_with(stage, run_tools))
    stage.model.play([Response("", ORDER), "Thanks."])
    order = await (await stage.world.user()).call(address, "A teapot", context_id="chat")
    await until(has_declined)
    await asyncio.to_thread(_post, urls[0], "paid")
    await order.text()
    assert stage.paid == [5]


async def test_equal_tool_calls_keep_their_own_payments(
    stage: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    creating, create = asyncio.Lock(), aether.Call.call

    async def in_order(*arguments: Any, **options: Any) -> aether.Answer:
        async with creating:
            return await create(*arguments, **options)

    monkeypatch.setattr(aether.Call, "call", in_order)
    urls: list[str] = []
    address = await stage.serve(shop(stage, "tool_node", await serve_checkout(stage, urls)))
    stage.model.play([Response("", [ORDER[1], ORDER[1]]), "Thanks."])
    order = await (await stage.world.user()).call(address, "Two teapots", context_id="chat")

    async def parked() -> None:
        async for event in order:
            if event.status == "waiting_dependency":
                return

    await parked()
    first, second = sorted(urls)  # A URL begins with the time of its call.
    await asyncio.to_thread(_post, first, "paid")
    await parked()
    for body in "declined", "paid":
        await asyncio.to_thread(_post, second, body)
    await order.text()
    results = {text for role, text in stage.model.prompts()[1] if role == "tool"}
    assert results == {"Pay at /p1Paid.", "Pay at /p1Try /p2Paid."}
