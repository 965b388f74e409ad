"""Servers whose streams are faulty, and whose whole responses serve the framework alone."""

import contextlib
import dataclasses
from typing import Any

import agents
import openai
import pytest
from chats import bank
from pydantic_ai import IncompleteToolCall, ModelAPIError
from scripted_model import Json, Response, use
from stage import Played, Stage
from test_memory import every

import aether
from aether._adapter import streams
from versions import LOWEST

SCRIPT = [Response(tools=[("pay", {"amount": 1250}), ("pay", {"amount": 7})]), Response("1 250")]


def fragments(events: list[Json]) -> list[Json]:
    return [f for event in events for f in event["choices"][0]["delta"].get("tool_calls", ())]


def ends_with_error(_: Json, events: list[Json]) -> None:
    del events[-2]
    events[-1]["choices"][0]["finish_reason"] = "error"


def lacks_ids(_: Json, events: list[Json]) -> None:
    for fragment in fragments(events):
        fragment.pop("id", None)


def repeats_index(_: Json, events: list[Json]) -> None:
    for fragment in fragments(events):
        fragment["index"] = 0


def repeats_usage(whole: Json, events: list[Json]) -> None:
    for event in events:
        event["usage"] = whole["usage"]


FAULTS: dict[str, Json] = {
    **{f.__name__: {"edit": f} for f in (ends_with_error, lacks_ids, repeats_index, repeats_usage)},
    "ignores_stream": {"ignores_stream": True},
    "drops_after_headers": {"cut": 0, "fault": "drop"},
}


def streamed(stage: Stage) -> list[bool]:
    return [bool(request.get("stream")) for request in stage.model.requests]


def input_tokens(played: Played) -> int:
    parts = (event.json() for event in played.events if event.kind == "data")
    return sum(part.get("input_tokens", 0) for part in parts)


@every
@pytest.mark.parametrize("fault", FAULTS)
async def test_faulty_stream(stage: Stage, framework: str, fault: str) -> None:
    def respond(request: Json) -> Response:
        response = SCRIPT[request["messages"][-1]["role"] == "tool"]
        return dataclasses.replace(response, **FAULTS[fault])

    agent = bank(stage, framework)
    text, paid = await stage.play_alone(agent, respond, "Pay.")
    played = await stage.serve_and_play(agent, respond, "Pay.")
    assert (played.text, sorted(stage.paid)) == (text, sorted(paid)) == ("1 250", [7, 1250])
    # A discarded stream counts too, if it has come as far as its usage.
    assert input_tokens(played) == (10 * len(streamed(stage)) if "edit" in FAULTS[fault] else 20)
    assert fault != "repeats_usage" or streamed(stage) == [True, True]


def as_llama_cpp(_: Json, events: list[Json]) -> None:
    """Its items lack ids and positions, and only the start of a message has the input's tokens."""
    for event in events:
        event.pop("output_index", None)
        if event.get("item", {}).get("type") == "function_call":
            event["item"] = {key: value for key, value in event["item"].items() if key != "id"}
        elif event["type"] == "message_delta":
            event["usage"] = {"output_tokens": 1}


@pytest.mark.parametrize("framework", ["langgraph", "pydantic_ai"])
@pytest.mark.parametrize("api", ["responses", "messages"])
async def test_stream_lacks_members(stage: Stage, framework: str, api: str) -> None:
    def respond(request: Json) -> Response:
        response = SCRIPT[request["messages"][-1]["role"] == "tool"]
        return dataclasses.replace(response, tools=response.tools[:1], edit=as_llama_cpp)

    stage.api = api
    agent = bank(stage, framework)
    control = await stage.play_alone(agent, respond, "Pay.")
    played = await stage.serve_and_play(agent, respond, "Pay.")
    # The discarded stream of the tool call counts. The lowest LangChain can use that stream.
    is_discarded = api == "responses" and not (LOWEST and framework == "langgraph")
    tokens = 30 if is_discarded else 20
    assert (played.text, stage.paid, input_tokens(played)) == (*control, tokens)


@every
@pytest.mark.parametrize(("member", "status"), [("stream", 400), ("stream_options", 422)])
async def test_refusal_of_streams_is_remembered(
    stage: Stage, framework: str, member: str, status: int, caplog: pytest.LogCaptureFixture
) -> None:
    def respond(request: Json) -> Response:
        return Response("Yes.", status=status if request.get(member) else 200)

    agent = bank(stage, framework)
    text, _ = await stage.play_alone(agent, respond, "One.", "Two.")
    played = await stage.serve_and_play(agent, respond, "One.", "Two.")
    assert (played.text, input_tokens(played)) == (text, 10)
    assert streamed(stage) == [True, False, False]
    assert caplog.text.count("gets no request for a stream") == 1


@every
async def test_streams_resume_with_backoff(
    stage: Stage, framework: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    address, user = await stage.serve(bank(stage, framework)), await stage.world.user()

    async def requests_at(seconds: int, status: int) -> list[bool]:
        monkeypatch.setattr(streams, "monotonic", lambda: seconds)
        stage.model.play(lambda r: Response("Yes.", status=status if r.get("stream") else 200))
        assert await (await user.call(address, "Hi.")).text() == "Yes."
        return streamed(stage)

    assert await requests_at(0, 400) == [True, False]
    assert await requests_at(59, 200) == [False]
    assert await requests_at(60, 400) == [True, False]
    assert await requests_at(179, 200) == [False]
    assert await requests_at(180, 200) == [True]
    assert await requests_at(180, 400) == [True, False]
    assert await requests_at(240, 200) == [True]


def lacks_finish_reason(_: Json, events: list[Json]) -> None:
    events[-1]["choices"][0]["finish_reason"] = None


@every
async def test_streams_without_a_finish_reason(stage: Stage, framework: str) -> None:
    def respond(request: Json) -> Response | str:
        is_whole = request["messages"][-1]["content"] == "Whole."
        return "Yes." if is_whole else Response("Yes.", edit=lacks_finish_reason)

    agent, repeated = bank(stage, framework), [True, False]
    played = await stage.serve_and_play(agent, respond, "One.")
    assert (played.text, input_tokens(played)) == ("Yes.", 20)
    await stage.serve_and_play(agent, respond, "One.", "Whole.", "One.", "Two.", "Three.")
    assert streamed(stage) == [*repeated, True, *repeated, *repeated, False]


@every
@pytest.mark.parametrize("response", [Response(status=0), Response(status=0, stalls=True)])
async def test_request_without_a_response_is_not_repeated(
    stage: Stage, framework: str, response: Response
) -> None:
    sent, http = [], stage._openai._client

    async def count(request: Any) -> None:
        sent.append(request)
        if response.stalls:
            request.extensions["timeout"] = {"read": 0.05}

    http.event_hooks, stage._openai.max_retries = {"request": [count]}, 0
    agent = bank(stage, framework)
    with pytest.raises((openai.APIConnectionError, ModelAPIError)):
        await stage.play_alone(agent, lambda _: response, "Hi.")
    with pytest.raises(aether.CallFailed):
        await stage.serve_and_play(agent, lambda _: response, "Hi.")
    assert len(sent) == 2


def reaches_limit(whole: Json, events: list[Json]) -> None:
    if "choices" in whole:
        del events[-2]
        for choice in (events[-1]["choices"][0], whole["choices"][0]):
            choice["finish_reason"] = "length"
        choice["message"]["tool_calls"][0]["function"]["arguments"] = '{"amount": 1'
    else:
        del events[-3]
        whole["output"][0]["arguments"] = '{"amount": 1'
        whole.update(status="incomplete", incomplete_details={"reason": "max_output_tokens"})
        events[-1]["type"] = "response.incomplete"


@every
@pytest.mark.parametrize("api", ["chat", "responses"])
async def test_token_limit_is_no_broken_stream(stage: Stage, framework: str, api: str) -> None:
    stage.api = api
    script = [dataclasses.replace(use("pay", amount=1250), edit=reaches_limit), "Sorry."]
    agent = bank(stage, framework)
    with contextlib.suppress(agents.AgentsException, IncompleteToolCall):
        assert (await stage.play_alone(agent, script, "Pay."))[1] == []
    with contextlib.suppress(aether.CallFailed):
        played = await stage.serve_and_play(agent, script, "Pay.")
        assert input_tokens(played) == 10 * len(stage.model.requests)
    assert (set(streamed(stage)), stage.paid) == ({True}, [])


@every
async def test_option_asks_for_no_stream(stage: Stage, framework: str) -> None:
    await stage.play(bank(stage, framework), SCRIPT, "Pay.", stream=False)
    assert streamed(stage) == [False, False]
