"""Callbacks and messages. test/conformance has what the three SDKs share."""

import asyncio
import contextlib
import urllib.error
import urllib.request

import pytest

import aether
from aether._journal.log import Log
from aether._journal.run import Run
from world import asked, forever, read_until, until

DAY = 86400


async def post(url, body):
    def send():
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            response = opener.open(url, body.encode())
        except urllib.error.HTTPError as rejection:
            response = rejection
        with response:
            return response.status

    return await asyncio.to_thread(send)


async def hibernated(answer):
    async def sleeps():
        return (await answer.info()).status == "hibernated"

    await until(sleeps)


class Shop:
    """Serves a handler that gets a callback, and calls it."""

    def __init__(self, world):
        self.world = world
        self.urls = asyncio.Queue()

    async def serve(self, handler, **options):
        async def handle(call):
            callback = await call.callback("payment")
            self.urls.put_nowait(callback.url)
            return await handler(call, callback)

        self.agent = await self.world.serving(handle, **options)

    async def start(self, handler, **options):
        await self.serve(handler, **options)
        answer = await (await self.world.user()).call(self.world.agent_address(), "buy")
        return answer, await self.urls.get()


@pytest.fixture
def shop(world):
    return Shop(world)


async def test_branches_that_wait_at_once_get_different_bodies(shop):
    async def handle(call, callback):
        again = await call.callback("payment")
        bodies = await asyncio.gather(callback.wait(), again.wait(DAY))
        await call.sleep(0.001)
        return " ".join(sorted(body.text[:1] for body in bodies))

    answer, url = await shop.start(handle)
    for body in ("a" * 1_000_000, "b"):
        await hibernated(answer)
        assert await post(url, body) == 200
    assert await answer.text() == "a b"


@pytest.mark.parametrize("other", ["question", "step", "child"])
async def test_body_ends_a_race_with_another_branch(shop, world, other):
    began = asyncio.Event()

    async def work(*_):
        began.set()
        await forever()

    async def branch(call):
        if other == "question":
            await call.ask("Give up?")
        elif other == "step":
            await call.step("work", work)
        else:
            await (await call.call(world.agent_address("child"), "work")).text()

    async def handle(call, callback):
        async with asyncio.TaskGroup() as group:
            loser = group.create_task(branch(call))
            body = await callback.wait()
            loser.cancel()
        return body.text

    await world.serving(work, "child")
    answer, url = await shop.start(handle)
    await (asked(answer) if other == "question" else began.wait())
    await post(url, "paid")

    async def text():
        with contextlib.suppress(aether.InputRequired):  # Its wait may begin after the POST.
            return await answer.text()

    assert await until(text) == "paid"


@pytest.mark.parametrize(("in_time", "expected"), [(True, "paid"), (False, "late paid")])
async def test_wait_without_time_gets_a_stored_body_and_loses_no_later_one(shop, in_time, expected):
    posted = asyncio.Event()

    async def handle(call, callback):
        await call.step("checkout", posted.wait)
        try:
            return (await callback.wait(timeout=0)).text
        except TimeoutError:
            return "late " + (await callback.wait()).text

    answer, url = await shop.start(handle)
    if not in_time:
        posted.set()
        await hibernated(answer)
    await post(url, "paid")
    posted.set()
    assert await answer.text() == expected


async def test_bodies_that_came_in_time_count_although_the_worker_is_late(shop, monkeypatch):
    async def handle(call, callback):
        async with call.timeout(DAY):
            while (await callback.wait()).text != "paid":
                pass
        return await call.step("ship", str, "shipped")

    answer, url = await shop.start(handle)
    await hibernated(answer)
    await shop.agent.close()
    for body in ("pending", "paid"):
        await post(url, body)
    now_ms = Run.now_ms
    monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 2 * DAY * 1000)
    await shop.serve(handle)
    assert await answer.text() == "shipped"


async def test_body_that_loses_against_its_timeout_is_logged(shop, monkeypatch, caplog):
    async def handle(call, callback):
        with contextlib.suppress(TimeoutError):
            return (await callback.wait(DAY)).text
        return "expired"

    now_ms = Run.now_ms
    with monkeypatch.context() as earlier:
        earlier.setattr(Run, "now_ms", lambda run: now_ms(run) - 2 * DAY * 1000)
        answer, url = await shop.start(handle)
        await hibernated(answer)
        await shop.agent.close()
    await post(url, "paid")
    await shop.serve(handle)
    assert await answer.text() == "expired"
    assert caplog.text.count("although a body has come") == 1


async def test_wait_after_a_time_limit_returns_the_unread_body(shop, monkeypatch):
    async def handle(call, callback):
        with contextlib.suppress(TimeoutError):
            async with call.timeout(DAY):
                await call.step("note", str, (await callback.wait()).text)
        return (await callback.wait(timeout=1)).text

    answer, url = await shop.start(handle)
    await hibernated(answer)
    await shop.agent.close()
    for body in ("pending", "paid"):
        await post(url, body)
    now_ms = Run.now_ms
    monkeypatch.setattr(Run, "now_ms", lambda run: now_ms(run) + 2 * DAY * 1000)
    await shop.serve(handle)
    assert await answer.text() == "paid"


async def test_new_attempt_keeps_the_url_and_the_body_and_does_not_pay_twice(shop):
    cards = []

    def card():
        cards.append(1)
        raise ValueError("declined")

    async def handle(call, callback):
        with contextlib.suppress(aether.StepFailed):
            await call.step("card", card)
        body = await callback.wait()
        if call.attempt == 1:
            raise aether.RetryAfter(0.001)
        return f"{body.json()['by']} {callback.url}"

    await shop.serve(handle)
    answer = await (await shop.world.user()).call(shop.world.agent_address(), "buy", attempts=2)
    url = await shop.urls.get()
    await post(url, '{"by": "transfer"}')
    assert (await answer.text(), cards) == (f"transfer {url}", [1])


@pytest.mark.usefixtures("version_0")
async def test_deploy_loses_no_body_and_no_message(shop):
    async def old(call, callback):
        await call.step("dropped", int)
        return await new(call, callback)

    async def new(call, callback):
        seen = []
        for _ in range(2):
            seen += [await callback.wait(DAY), *await call.messages()]
            await call.ask("More?", key=str(len(seen)))
        return " ".join(item.text for item in seen)

    answer, url = await shop.start(old, messages=True)
    await answer.send("m1")
    await post(url, "b1")
    await asked(answer)
    await shop.agent.close()
    await answer.send("m2")
    await post(url, "b2")
    await shop.serve(new, messages=True)
    await answer.reply("yes")
    await asked(answer)
    await answer.reply("yes")
    assert await answer.text() == "b1 m1 b2 m2"


async def test_history_marks_unread_messages_and_does_not_change_in_a_replay(world):
    histories = []

    async def handle(call):
        if call.text == "later":
            histories.append([(m.text, m.unread) for m in await call.history()])
            await call.ask("Sure?")
            return None
        if call.text == "last":
            return [m.text for m in await call.history(finished=True)]
        await call.ask("Where?")
        await call.messages()
        await call.ask("When?")
        return "booked"

    await world.serving(handle, messages=True)
    user, address = await world.user(), world.agent_address()
    first = await user.call(address, "trip", context_id="c")
    await asked(first)
    await first.send("by train")
    await first.reply("Oslo")
    await asked(first)
    later = await user.call(address, "later", context_id="c")
    await asked(later)
    await first.send("with a dog")
    await first.reply("May")
    await first.text()
    await later.reply("yes")
    await later.text()

    before = [(text, False) for text in ("trip", "by train", "Where?", "Oslo", "When?")]
    assert histories == [before, before]
    records = [record async for record in user.conversation("c")]
    assert [m.text for m in records[-1].messages if m.unread] == ["with a dog"]
    last = await user.call(address, "last", context_id="c")
    assert await last.json() == ["trip\n\nby train", "Where?", "Oslo", "When?", "May", "booked"]


async def test_parent_sends_each_message_once_with_its_files(world):
    async def child(call):
        await call.ask("Ready?")
        messages = await call.messages()
        await call.sleep(0.001)
        return [[len(m.text), *[(await f.read()).decode() for f in m.files]] for m in messages]

    def parent(call):
        answer = call.call(world.agent_address("child"), "work")
        answer.send("a")
        answer.send("a")
        answer.send("b" * 1_500_000, files=[aether.File(b"notes", "notes.txt")])
        return answer.json()

    await world.serving(child, "child", messages=True)
    await world.serving(parent)
    answer = await (await world.user()).call(world.agent_address(), "go")
    await asked(answer)
    await answer.reply("yes")
    assert await answer.json() == [[1], [1], [1_500_000, "notes"]]


async def test_mistakes_name_their_cause(shop):
    async def handle(call, callback):
        with pytest.raises(aether.InvalidArgument, match="messages=True"):
            await call.messages()
        with pytest.raises(aether.InvalidArgument, match="name"):
            await call.callback("")
        with pytest.raises(aether.StepFailed, match="inside"):
            await call.step("wait", callback.wait)
        return repr(callback)

    answer, _ = await shop.start(handle)
    assert await answer.text() == "<Callback 'payment'>"


@pytest.mark.parametrize(("declared", "used"), [("ISO-8859-1", "latin-1"), ("unknown", "utf-8")])
def test_body_follows_its_charset(declared, used):
    body = aether.CallbackBody('"Müller"'.encode(used), f"text/plain; charset={declared}", None)
    assert (body.text, body.json()) == ('"Müller"', "Müller")


@pytest.mark.parametrize(
    ("declared", "used", "text"),
    [("Windows-31J", "cp932", "日本"), ("windows-874", "cp874", "ไทย")],
)
def test_body_with_a_charset_that_python_names_differently(declared, used, text):
    body = aether.CallbackBody(text.encode(used), f"text/plain; charset={declared}", None)
    assert body.text == text


@pytest.mark.parametrize("version_0", [False, True])
async def test_wait_for_a_message_frees_the_worker(world, version_0):
    def handle(call):
        (first,) = call.messages(wait=True)
        call.write(f"{first.text} ")
        (second,) = call.messages(wait=True)
        return (first.files[0].read() + second.data).decode()

    agent = await world.serving(handle, messages=True, version_0=version_0)
    answer = await (await world.user()).call(agent.address, "")
    await hibernated(answer)
    await answer.send("a", files=[aether.File(b"b", "b.txt")])
    await read_until(answer, "a ")
    await hibernated(answer)
    await answer.send("c")
    assert await answer.text() == "a bc"


async def test_message_reaches_one_waiting_branch_while_a_step_runs(world):
    running, got, finish = asyncio.Event(), asyncio.Queue(), asyncio.Event()

    async def work():
        running.set()
        await finish.wait()

    async def handle(call):
        async def listen():
            got.put_nowait([message.text for message in await call.messages(wait=True)])

        await asyncio.gather(listen(), listen(), call.step("work", work))

    agent = await world.serving(handle, messages=True)
    answer = await (await world.user()).call(agent.address, "")
    await running.wait()
    for text in "ab":
        await answer.send(text)
        assert await got.get() == [text]
    finish.set()
    await answer.text()


async def test_rejected_wait_for_a_message_fails_alike_in_a_replay(world, monkeypatch):
    release, rejections = Log.release, ["the schema is not final"]

    async def reject_once(log: Log, operation: aether.proto.TaskOperation) -> None:
        if rejections:
            raise aether.Unsupported(rejections.pop())
        await release(log, operation)

    async def handle(call):
        with pytest.raises(aether.Unsupported, match="the schema is not final"):
            await call.messages(wait=True)
        return (await call.ask("What else?")).text

    monkeypatch.setattr(Log, "release", reject_once)
    agent = await world.serving(handle, messages=True)
    answer = await (await world.user()).call(agent.address, "")
    await asked(answer)
    await answer.reply("tea")
    assert await answer.text() == "tea"
