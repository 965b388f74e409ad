"""An agent of the OpenAI Agents SDK, with tokens, tool events, an approval and a history.

It shows how to serve a framework that has no adapter. The run up to each approval is one step, so
a crash repeats that part of the run. These commands use the mock model:

    pip install ./sdk/python openai-agents
    python examples/assistant/mock_model.py &
    export OPENAI_BASE_URL=http://127.0.0.1:8100/v1 OPENAI_API_KEY=none MODEL=mock
    bin/gateway run --as tb::demo::refunds -- python examples/python/openai_agents_agent.py
"""

import asyncio
import itertools
import json
import os
from typing import Any

import agents

import aether

MODEL = os.environ["MODEL"]

agents.set_tracing_disabled(True)  # The default exporter sends each conversation to OpenAI.
agents.set_default_openai_api("chat_completions")


@agents.function_tool(needs_approval=True)
def refund(order: str) -> str:
    """Refunds an order."""
    return f"Refunded {order}."


agent = agents.Agent(name="refunds", model=MODEL, tools=[refund])


def tool_call(item: Any) -> dict[str, Any]:
    raw = item.raw_item
    return {"id": raw.call_id, "name": raw.name, "arguments": json.loads(raw.arguments)}


def closed(item: Any, text: str) -> dict[str, Any]:
    """Returns the result of a tool call that the next call sees if this one gets no further."""
    return {"type": "function_call_output", "call_id": item.raw_item.call_id, "output": text}


async def advance(call: aether.Call, start: Any) -> dict[str, Any]:
    """Runs the agent up to its end or its next approvals."""
    run = agents.Runner.run_streamed(agent, start)
    try:
        async for event in run.stream_events():
            if event.type == "raw_response_event":
                if event.data.type == "response.output_text.delta":
                    await call.write(event.data.delta)
                elif event.data.type == "response.completed" and event.data.response.usage:
                    usage = event.data.response.usage
                    await call.usage(MODEL, usage.input_tokens, usage.output_tokens)
            elif event.type == "run_item_stream_event" and event.name == "tool_called":
                await call.tool_call(**tool_call(event.item))
            elif event.type == "run_item_stream_event" and event.name == "tool_output":
                await call.tool_result(event.item.raw_item["call_id"], event.item.output)
    except BaseException:
        run.cancel()
        raise
    history = run.to_input_list()
    return {"history": history, "state": run.to_state().to_json() if run.interruptions else None}


async def answer(call: aether.Call) -> None:
    history = json.loads(await call.state.get("history") or "[]")
    start: Any = [*history, {"role": "user", "content": call.text}]
    for index in itertools.count():
        result = await call.step(f"run {index}", advance, call, start)
        if not result["state"]:
            await call.state.put("history", result["history"])
            return
        start = await agents.RunState.from_json(agent, result["state"])
        waiting = start.get_interruptions()
        not_run = [closed(item, "Not run.") for item in waiting]
        await call.state.put("history", result["history"] + not_run)
        for item in waiting:
            data = {"tool_call": tool_call(item)}
            choices, key = ["approve", "deny"], item.raw_item.call_id
            reply = await call.ask(f"Run {item.name}?", data=data, choices=choices, key=key)
            if reply.text == "approve":
                start.approve(item)
            else:
                start.reject(item)
        unknown = [closed(item, "Outcome unknown.") for item in waiting]
        await call.state.put("history", result["history"] + unknown)


async def main() -> None:
    async with aether.connect() as client:
        # With keep_state, a new message cancels a call whose approval the user has ignored.
        client.serve(answer, resumable=True, strict=True, keep_state=True)
        await client.run()


if __name__ == "__main__":
    asyncio.run(main())
