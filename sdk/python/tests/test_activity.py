"""Tool and usage events."""

import pytest

import aether


async def test_events_reach_the_reader_and_stay_out_of_the_text_and_the_history(world):
    def handler(call):
        if call.text == "history":
            return f"{[m.role for m in call.history()]} {call.history(finished=True)}"
        with pytest.raises(aether.InvalidArgument, match="id"):
            call.tool_call("", "add")
        with pytest.raises(aether.InvalidArgument, match="JSON"):
            call.tool_result("1", object())
        with pytest.raises(aether.InvalidArgument, match="input_tokens"):
            call.usage("m", -1, 0)
        call.tool_call("1", "add", {"a": 1})
        call.tool_result("1", 2)
        call.tool_result("2", error=ValueError("broken"))
        return call.usage("m", 3, 4)

    agent, user = await world.serving(handler), await world.user()
    answer = await user.call(agent.address, "work", context_id="chat")
    assert [(e.media_type, e.json()) async for e in answer if e.kind == "data"] == [
        (aether.TOOL_CALL, {"id": "1", "name": "add", "arguments": {"a": 1}}),
        (aether.TOOL_RESULT, {"id": "1", "result": 2}),
        (aether.TOOL_RESULT, {"id": "2", "error": "broken"}),
        (aether.USAGE, {"model": "m", "input_tokens": 3, "output_tokens": 4}),
    ]
    assert await answer.text() == ""
    later = await user.call(agent.address, "history", context_id="chat")
    assert await later.text() == "['caller'] []"
