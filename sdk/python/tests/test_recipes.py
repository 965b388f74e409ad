"""The recipes of docs/build/recipes.md, run as printed, with smaller constants."""

import asyncio
import json

import pytest
import yaml

import aether
from gateway import ROOT
from page import parse
from world import asked, take, until

PAGE = (ROOT / "docs/build/recipes.md").read_text()


def recipe(heading):
    """Returns the code blocks of a section."""
    section = PAGE.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    return [block.code for block in parse(section)]


async def serve(world, code, impl="pool", **names):
    """Runs code on a new replica, and returns its variables. `names` replace its constants."""
    variables = {"aether": aether, "client": await world.replica(impl)}
    exec(code.replace("::shop", f"::{world.name}"), variables)
    variables.update(names)
    return variables


def recorder(queue):
    """Returns a step that puts its arguments into a queue."""

    async def record(*arguments):
        queue.put_nowait(arguments)

    return record


async def asleep(answer):
    async def is_asleep():
        return (await answer.info()).status == "hibernated"

    await until(is_asleep)


async def test_one_call_at_a_time_for_each_order(world):
    [code], paid = recipe("One call at a time for each order"), []
    for _ in range(2):
        await serve(world, code, pay_back=paid.append)
    backend = await world.service()
    first = await backend.call(world.pool, "", context_id="order 7")
    await asked(first)
    second = await backend.call(world.pool, "", context_id="order 7")
    other = await backend.call(world.pool, "", context_id="order 8")
    await asked(other)
    await other.reply("no")
    assert await other.text() == "Not refunded."
    await first.reply("yes")
    assert (await first.text(), await second.text()) == ("Refunded.", "Already refunded.")
    with pytest.raises(aether.CallFailed, match="id is missing"):
        await (await backend.call(world.pool, "", context_id="")).text()
    assert paid == ["order 7"]


async def test_debounce(world):
    [code], indexed = recipe("Debounce"), []
    variables = await serve(world, code, index_document=indexed.append)
    user = await world.user()
    first = await user.call(world.pool, "draft", context_id="report")
    await asleep(first)
    variables["QUIET_SECONDS"] = 0.01
    await (await user.call(world.pool, "final", context_id="report")).text()
    with pytest.raises(aether.CallCancelled):
        await first.text()
    assert indexed == ["final"]


async def test_join(own_world):
    configuration, code = recipe("A join")
    world = await own_world(AETHER_TRIGGERS=json.dumps(yaml.safe_load(configuration)["triggers"]))
    world.name, ends = "shop", asyncio.Queue()
    record = recorder(ends)
    variables = await serve(world, code, "shipper", ship_order=record, escalate=record)
    source = await world.agent("orders")

    async def send(order, subject):
        await source.send("event::shop", json.dumps({"order": order}), subject=f"order.{subject}")

    for event in [("7", "paid"), ("8", "packed"), ("8", "paid"), ("7", "packed")]:
        await send(*event)
    assert sorted(await take(ends, 2)) == [("7",), ("8",)]
    variables["PATIENCE_SECONDS"] = 0.05
    await send("9", "paid")
    assert await ends.get() == ("9", ["order.packed"])
    await send("9", "packed")
    assert await ends.get() == ("9",)

    # A repeat with a new message id neither ships nor escalates.
    handled = asyncio.Queue()

    async def ship_and_report(call):
        await variables["ship"](call)
        handled.put_nowait(call.context_id)

    await variables["client"].close()
    (await world.replica("shipper")).serve(ship_and_report, resumable=True, messages=True)
    await send("7", "paid")
    while await handled.get() != "7":
        pass
    assert ends.empty()


async def test_rate_limit(world):
    [code], fetched = recipe("A rate limit"), []

    async def fetch_page(url):
        fetched.append(url)
        return url

    replicas = [await serve(world, code, fetch_page=fetch_page, REQUESTS=2) for _ in range(2)]
    user = await world.user()
    for url in "ab":
        assert await (await user.call(world.pool, url)).text() == url
    for variables in replicas:
        variables["WINDOW_SECONDS"] = 10  # The counter keeps its first expiry.
    third = await user.call(world.pool, "c")
    await asleep(third)
    assert fetched == ["a", "b"]
    await replicas[0]["client"].keys().delete("requests")  # As at the end of the window.
    assert await third.text() == "c"


async def test_long_poll(world):
    [code], started = recipe("A long poll"), []
    jobs = [{"state": "running"}] * 12 + [None, {"state": "done", "url": "orders.csv"}]

    async def get_export(_):
        if (job := jobs.pop(0)) is None:
            raise ConnectionError
        return job

    await serve(world, code, start_export=started.append, get_export=get_export, POLL_SECONDS=0.01)
    answer = await (await world.user()).call(world.pool, "orders")
    assert (await answer.text(), started) == ("orders.csv", ["orders"])


async def test_fan_out_to_more_customers_than_a_tree_has_calls(own_world):
    campaign, mailer = recipe("A large fan-out")
    world, mailed = await own_world(AETHER_TASKS_MAX_TREE_CALLS="4"), []
    unavailable = {12}

    def send_mail(customer):
        if customer == 0:
            raise aether.Drop("no such mailbox")
        if customer in unavailable:
            unavailable.remove(customer)
            raise ConnectionError
        mailed.append(customer)

    await serve(world, campaign, list_customers=lambda: [*range(25), 3, 10], BATCH_SIZE=10)
    await serve(world, mailer, "mailer", send_mail=send_mail)
    answer = await (await world.user()).call(world.pool, "")
    assert await answer.text() == "Mailed 24 of 25 customers."
    assert sorted(mailed) == list(range(1, 25))


async def test_loop_outlasts_the_limits_of_a_tree(own_world):
    [code] = recipe("A loop for months")
    world = await own_world(AETHER_TASKS_MAX_TREE_DEPTH="1", AETHER_TASKS_MAX_TREE_CALLS="2")
    stock, notified = [False] * 7 + [True], asyncio.Queue()
    steps = {"is_in_stock": lambda _: stock.pop(0), "notify": recorder(notified)}
    await serve(world, code, "watcher", ROUNDS=2, PAUSE_SECONDS=0.01, **steps)
    await (await world.user()).call(f"tb::{world.name}::watcher", "teapot")
    assert await notified.get() == (f"alice-{world.name}", "teapot")


async def test_loop_is_held_if_its_first_check_fails(world):
    [code] = recipe("A loop for months")

    def is_in_stock(_):
        raise ConnectionError

    await serve(world, code, is_in_stock=is_in_stock, PAUSE_SECONDS=0.01)
    answer = await (await world.user()).call(world.pool, "teapot")
    async for event in answer:
        if event.held:
            break
    assert answer.held
