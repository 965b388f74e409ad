r"""A LangGraph agent that streams its answer, and turns an interrupt into a question.

It runs on LangChain's fake chat model, so it needs no API key. Pass another model to `main`.

    pip install langgraph
    export AETHER_TOKEN=$(bin/gateway token create --kind agent \
        --workspace demo --impl billing --spec 1)
    python examples/python/langgraph_agent.py
"""

import asyncio
import itertools

from langchain_core.language_models import BaseChatModel, GenericFakeChatModel
from langchain_core.messages import AIMessage, AIMessageChunk, HumanMessage
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.types import Command, interrupt

import aether

BALANCES = {"savings": 12, "current": 30}


def build_graph(model: BaseChatModel):
    def look_up(state: MessagesState):
        account = interrupt("Which account?")
        balance = BALANCES.get(account.strip().lower(), "unknown")
        return {"messages": [HumanMessage(f"The balance of {account} is {balance}.")]}

    async def respond(state: MessagesState):
        return {"messages": [await model.ainvoke(state["messages"])]}

    graph = StateGraph(MessagesState).add_sequence([look_up, respond]).add_edge(START, "look_up")
    # A reply may reach another process. Use a persistent checkpointer in production.
    return graph.compile(checkpointer=InMemorySaver())


async def main(model: BaseChatModel):
    graph = build_graph(model)
    async with aether.connect(agent="demo/billing/1") as client:

        @client.serve(concurrency=8)
        async def bill(call: aether.Call):
            if call.resumed:
                step = Command(resume=call.text)
            else:
                history = [
                    HumanMessage(m.text) if m.role == "caller" else AIMessage(m.text)
                    for m in await call.history()
                ]
                step = {"messages": [*history, HumanMessage(call.text)]}
            # Callers choose context ids, so only the call's id is safe as a thread id.
            config = {"configurable": {"thread_id": call.id}}
            async for message, _ in graph.astream(step, config, stream_mode="messages"):
                if isinstance(message, AIMessageChunk):
                    await call.write(message.text)
            if interrupts := (await graph.aget_state(config)).interrupts:
                raise call.needs_input(interrupts[0].value)
            await graph.checkpointer.adelete_thread(call.id)

        await client.run()


if __name__ == "__main__":
    asyncio.run(main(GenericFakeChatModel(messages=itertools.repeat("Your bill is on its way."))))
