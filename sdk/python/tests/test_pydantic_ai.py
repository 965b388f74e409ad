"""The Pydantic AI adapter."""

import asyncio

import pytest
from pydantic import BaseModel
from pydantic_ai import Agent, CallDeferred, ModelRetry, RunContext, Tool
from pydantic_ai.capabilities import ModelFallback
from pydantic_ai.exceptions import ModelHTTPError
from pydantic_ai.models.function import DeltaThinkingPart, DeltaToolCall, FunctionModel
from pydantic_ai.usage import UsageLimits

import aether
import aether.pydantic_ai
from aether.pydantic_ai._history import History
from world import asked, crash, forever, kinds, outline, read_until


def contents(messages, *part_kinds):
    return " ".join(str(p.content) for m in messages for p in m.parts if p.part_kind in part_kinds)


def using(*uses):
    """Returns a model that makes tool calls at once, and then repeats the prompts and results."""

    async def stream(messages, _):
        if len(messages) == 1:
            yield {i: DeltaToolCall(*use, tool_call_id=str(i)) for i, use in enumerate(uses)}
        else:
            yield contents(messages, "user-prompt", "tool-return")

    return FunctionModel(stream_function=stream)


async def serving(world, agent, **options):
    client = await world.agent(wait_for_identity=60)
    aether.pydantic_ai.serve(client, agent, **options)
    return client


async def start(world, agent, **options):
    client, user = await serving(world, agent, **options), await world.user()
    return client, user, await user.call(client.address, "go", context_id="chat")


def pay() -> str:
    return "paid"


async def test_crash_repeats_no_finished_request_or_tool(world):
    runs = []

    async def stream(messages, _):
        runs.append("model")
        if len(messages) == 1:
            yield {0: DeltaThinkingPart(content="Hm.")}
            yield "Wait."
            yield {1: DeltaToolCall("double", '{"n":2}', tool_call_id="1")}
        else:
            yield f"Run {len(runs)}"
            if len(runs) == 3:
                await forever()

    def double(n: int) -> int:
        runs.append("tool")
        return 2 * n

    agent = Agent(FunctionModel(stream_function=stream, model_name="m"), tools=[double])
    client, user, answer = await start(world, agent)
    await read_until(answer, "Run 3")
    await crash(client)
    await serving(world, agent)
    events = [event async for event in answer]
    valid = events[[event.kind for event in events].index("reset") :]
    assert [e.data for e in valid if e.name == "reasoning"] == [b"Hm."]
    assert [e.json()["model"] for e in valid if e.media_type == aether.USAGE] == ["m", "m"]
    assert await outline(user, answer) == [
        "Wait.",
        {"id": "1", "name": "double", "arguments": {"n": 2}},
        {"id": "1", "result": 4},
        "\n\nRun 4",
    ]
    assert runs == ["model", "tool", "model", "model"]


async def test_approvals_and_external_tools_are_questions(world):
    def locate() -> str:
        raise CallDeferred

    model = using(("pay", "{}"), ("pay", "{}"), ("locate", "{}"))
    _, user, answer = await start(
        world, Agent(model, tools=[Tool(pay, requires_approval=True), locate])
    )
    for index, reply in enumerate(("approve", "deny", "Rome")):
        assert (await asked(answer)).data["tool_call"]["id"] == str(index)
        await answer.reply(reply)
    assert await answer.text() == "go paid The tool call was denied. Rome"
    assert sorted((await outline(user, answer))[3:-1], key=lambda item: item["id"]) == [
        {"id": "0", "result": "paid"},
        {"id": "1", "error": "The tool call was denied."},
        {"id": "2", "result": "Rome"},
    ]
    assert "reset" not in await kinds(user, answer)


async def test_only_an_approver_approves(world):
    bob = await world.user("bob")
    agent = Agent(using(("pay", "{}")), tools=[Tool(pay, requires_approval=True)])
    _, _, answer = await start(world, agent, approvers=[f"bob-{world.name}"])
    await asked(answer)
    with pytest.raises(aether.PermissionDenied):
        await answer.reply("approve")
    async for question in bob.questions():
        await question.reply("approve")
    assert await answer.text() == "go paid"


async def test_children_ask_the_caller_and_fail_as_tools(world):
    async def child(call):
        assert call.text == "good"
        return {"reply": (await call.ask("Which?")).text}

    tool = aether.pydantic_ai.tool((await world.serving(child, "child")).address)
    model = using(("child", '{"request":"good"}'), ("child", '{"request":"bad"}'))
    _, _, answer = await start(world, Agent(model, tools=[tool]))
    await asked(answer)
    await answer.reply("this")
    assert (await answer.text()).startswith('go {"reply":"this"} the child ')


async def test_history_has_the_tools_of_one_caller_once(world, monkeypatch):
    saved, save = asyncio.Event(), History.finish

    async def save_and_hang(*args):
        await save(*args)
        saved.set()
        await forever()

    def whoami(context: RunContext[str]) -> str:
        return context.deps.partition("-")[0]

    monkeypatch.setattr(History, "finish", save_and_hang)
    agent = Agent(using(("whoami", "{}")), tools=[whoami])
    options = {"deps": lambda call: call.user, "usage_limits": UsageLimits(request_limit=2)}
    client, alice, answer = await start(world, agent, **options)
    await saved.wait()
    await crash(client)
    monkeypatch.undo()
    await serving(world, agent, **options)
    assert await answer.text() == "go alice"
    for user, expected in ((await world.user("bob"), "more bob"), (alice, "go alice more")):
        assert await (await user.call(client.address, "more", context_id="chat")).text() == expected


async def test_binary_request_stays_in_the_history(world):
    image = bytes(range(256)) * 3500

    async def stream(messages, _):
        yield str(messages[0].parts[0].content[0].data == image)

    client = await serving(world, Agent(FunctionModel(stream_function=stream)))
    user = await world.user()
    for content, media_type in ((image, "image/png"), ("again", "")):
        answer = await user.call(client.address, content, media_type=media_type, context_id="chat")
        assert await answer.text() == "True"


async def test_files_reach_the_model_and_a_child(world):
    async def child(call):
        return " ".join(file.name for file in call.files)

    tool = aether.pydantic_ai.tool((await world.serving(child, "child")).address, files=True)
    client = await serving(world, Agent(using(("child", '{"request":"read"}')), tools=[tool]))
    files = [
        aether.File(b"a,b", name="a.csv", media_type="text/csv"),
        aether.File(b"%PDF", name="b.pdf", media_type="application/pdf"),
    ]
    text = await (await (await world.user()).call(client.address, "", files=files)).text()
    assert text.startswith("""["The file 'a.csv':\\na,b", "The file 'b.pdf':", Binary""")
    assert "BinaryContent(data=b'%PDF'" in text
    assert text.endswith("a.csv b.pdf")


async def test_parts_of_an_a2a_message_become_text(world):
    async def stream(messages, info):
        yield "|".join(messages[-1].parts[-1].content)

    client = await serving(world, Agent(FunctionModel(stream_function=stream)))
    request = {"message": {"parts": [{"text": "a"}, {"url": "https://example.com"}, {"data": [1]}]}}
    user = await world.user()
    answer = await user.call(client.address, request, media_type="application/a2a+json")
    assert await answer.text() == "a|https://example.com|[1]"


async def test_malformed_arguments_are_the_tools_error(world):
    _, user, answer = await start(world, Agent(using(("pay", "{broken")), tools=[pay]))
    assert "error" in (await outline(user, answer))[1]


async def test_fallback_is_replayed(world):
    failures, spare = [], using(("pay", "{}"))

    async def broken(messages, _):
        failures.append(len(messages))
        raise ModelHTTPError(503, "broken")
        yield

    agent = Agent(
        FunctionModel(stream_function=broken),
        tools=[Tool(pay, requires_approval=True)],
        capabilities=[ModelFallback(spare)],
    )
    _, _, answer = await start(world, agent, models={"spare": spare})
    await asked(answer)
    await answer.reply("approve")
    assert (await answer.text(), failures) == ("go paid", [1, 3])


async def test_structured_output_is_data(world):
    class City(BaseModel):
        name: str

    _, user, answer = await start(
        world, Agent(using(("final_result", '{"name":"Rome"}')), output_type=City)
    )
    assert await outline(user, answer) == [{"name": "Rome"}]


async def test_rejected_text_does_not_reach_the_caller(world):
    async def stream(messages, _):
        yield "secret" if len(messages) == 1 else "fine"

    agent = Agent(FunctionModel(stream_function=stream))

    @agent.output_validator
    def validate(text: str) -> str:
        if text == "secret":
            raise ModelRetry("no")
        return text

    _, _, answer = await start(world, agent)
    assert "".join([event.text async for event in answer]) == "fine"
