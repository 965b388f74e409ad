"""A user's permissions and budget, as the handlers below the user's call meet them."""

import asyncio
import contextlib
import threading
from collections.abc import Awaitable, Callable

import pytest

import aether
from world import World, asked, forever


async def test_an_unlisted_child_gets_files_and_replies(
    own_world: Callable[..., Awaitable[World]],
) -> None:
    world = await own_world(AETHER_AUTH_USER_AGENTS="*::bot")
    user, manager = await world.user(), await world.user("maria")

    async def refund(call: aether.Call) -> str:
        reason = await call.ask("Why?")
        decision = await call.ask("Refund?", approvers=[f"maria-{world.name}"])
        return f"{(await call.files[0].read()).decode()}, {reason.text}, {decision.text}"

    async def assist(call: aether.Call) -> str:
        return await (await call.call(refunds.address, "", files=call.files)).text()

    refunds = await world.serving(refund, "refunds")
    assistant = await world.serving(assist)
    with pytest.raises(aether.PermissionDenied, match=r"auth\.user_agents"):
        await user.call(refunds.address, "")
    answer = await user.call(assistant.address, "", files=[aether.File(b"receipt")])
    await asked(answer)
    await answer.reply("broken")
    await asked(answer)
    async for question in manager.questions():
        await question.reply("yes")
    assert await (await user.attach(answer.id)).text() == "receipt, broken, yes"


async def test_a_call_rule_holds_for_a_handler_that_outlives_stop(world: World) -> None:
    billing, started = f"tb::{world.name}::billing", asyncio.Event()
    outcomes: asyncio.Queue[object] = asyncio.Queue()
    person = f"sv::{world.name}#ann"
    await world.command(
        "rule", "add", "deny", "--action", "call", "--principal", person, "--address", billing
    )

    async def assist(_: aether.Call) -> None:
        try:
            started.set()
            await forever()
        finally:
            (outcome,) = await asyncio.gather(agent.call(billing, ""), return_exceptions=True)
            outcomes.put_nowait(outcome)

    agent, web = await world.serving(assist, resumable=False), await world.service()
    answer = await web.call(agent.address, "", end_user="ann")
    await started.wait()
    await answer.cancel()
    assert isinstance(await outcomes.get(), aether.PermissionDenied)


async def test_a_retry_under_a_higher_budget_pays_for_no_step_again(world: World) -> None:
    user, pool, raised = await world.user(), f"tb::{world.name}::bot", asyncio.Event()
    paid: list[str] = []
    archived = asyncio.Event()

    async def write(call: aether.Call) -> str:
        async def model() -> str:
            paid.append(call.text)
            await call.usage("large", 70, 30)
            return call.text

        if call.text == "archive":
            await raised.wait()
            archived.set()
            return ""
        if call.text != "book":
            return await call.step("model", model)
        await call.call(pool, "archive", detached=True)
        return "".join([await (await call.call(pool, page)).text() for page in "abcd"])

    await world.serving(write)
    await world.command("agents", "limit", pool, "--tokens-per-call", "150")
    answer = await user.call(pool, "book")
    with pytest.raises(aether.CallFailed, match="ERR_BUDGET_EXCEEDED"):
        await answer.text()
    assert paid == ["a", "b"]

    await world.command("agents", "limit", pool, "--tokens-per-call", "400")
    raised.set()
    await world.command("calls", "retry", answer.id)
    assert await (await user.attach(answer.id)).text() == "abcd"
    assert paid == list("abcd")
    await archived.wait()
    usage = await world.command(
        "usage", "--by", "model", "--workspace", world.name, "--output", "csv"
    )
    assert usage.splitlines()[1:] == ["large,4,0,280,120"]


async def test_a_retry_counts_each_report_once(world: World) -> None:
    user, pool = await world.user(), f"tb::{world.name}::bot"
    ended, runs = threading.Event(), []

    def write(call: aether.blocking.Call) -> str:
        def outlast() -> None:
            runs.append("outlast")
            call.usage("inside", 100, 0)
            ended.wait(60)
            with contextlib.suppress(aether.TurnEnded):
                call.usage("inside", 100, 0)

        call.step("outlast", outlast)
        for page in range(call.attempt):
            call.step(f"page {page}", lambda: None)
            call.usage("outside", 1000, 0)
        if call.attempt == 2:
            raise aether.Drop("out of paper")
        return "done"

    await world.serving(write)
    await world.command("agents", "limit", pool, "--tokens-per-call", "50")
    answer = await user.call(pool, "")
    with pytest.raises(aether.CallFailed, match="ERR_BUDGET_EXCEEDED"):
        await answer.text()
    ended.set()
    await world.command("agents", "limit", pool, "--tokens-per-call", "0")
    for _ in range(2):
        await world.command("calls", "retry", answer.id)
        with contextlib.suppress(aether.CallFailed):
            await (await user.attach(answer.id)).text()
    usage = await world.command(
        "usage", "--by", "model", "--workspace", world.name, "--output", "csv"
    )
    assert runs == ["outlast"]
    assert usage.splitlines()[1:] == ["inside,1,0,200,0", "outside,1,0,3000,0"]
