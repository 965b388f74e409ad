"""What a step changes in its arguments and its closure, and a replay of version 0 must repeat."""

import argparse
import asyncio
import collections
import contextlib
import decimal
import enum
import threading
import types

import pydantic
import pytest

import aether
from aether._inference.mutations import Mutations
from programs import race
from test_step_values import complete
from world import crash, forever

pytestmark = pytest.mark.usefixtures("version_0")


class Status(enum.StrEnum):
    PAID = "paid"


class Bill(pydantic.BaseModel):
    total: decimal.Decimal = decimal.Decimal(100)


class Cart:
    def __init__(self):
        self.lines, self.tags, self.bill = [{"price": 9}, {"price": 1}, {}], {"new"}, Bill()
        self.coupons = {7: "spring"}

    def settle(self):
        self.lines.pop()
        self.lines[0]["price"] = 8
        self.lines.reverse()
        self.tags ^= {"new", (1, b"\xff")}
        self.bill.total -= 20
        self.status, self.copies = Status.PAID, [Bill()]
        del self.coupons[7]


@pytest.mark.parametrize("plain", [False, True], ids=["async", "plain"])
async def test_replay_repeats_what_a_step_has_changed_in_its_arguments(world, plain):
    runs, control = [], Cart()
    control.settle()

    async def handle(call):
        cart = Cart()
        await call.step("settle", cart.settle)
        runs.append(repr(vars(cart)))
        await call.sleep(0)

    def handle_plain(call):
        cart = Cart()
        call.step("settle", Cart.settle, cart)
        runs.append(repr(vars(cart)))
        call.sleep(0)

    await complete(world, handle_plain if plain else handle)
    assert runs == [repr(vars(control))] * 2


@pytest.mark.parametrize("nested", [False, True], ids=["argument", "attribute"])
@pytest.mark.parametrize(
    ("make", "change"),
    [
        (collections.UserDict, lambda data: data.update(paid=True)),
        (collections.UserList, lambda data: data.append("paid")),
        (lambda: collections.ChainMap({}, {"paid": False}), lambda data: data.update(paid=True)),
        (argparse.Namespace, lambda data: setattr(data, "paid", True)),
        (types.SimpleNamespace, lambda data: setattr(data, "paid", True)),
    ],
    ids=["UserDict", "UserList", "ChainMap", "Namespace", "SimpleNamespace"],
)
async def test_replay_repeats_changes_to_standard_holders_of_data(world, make, change, nested):
    runs, control = [], make()
    change(control)

    async def handle(call):
        cart = Cart()
        cart.data = make()
        if nested:
            await call.step("pay", lambda cart: change(cart.data), cart)
        else:
            await call.step("pay", change, cart.data)
        runs.append(repr(cart.data))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [repr(control)] * 2


async def test_changes_of_concurrent_steps_and_of_the_handler_each_count_once(world):
    runs = []

    def charge():
        if len(runs) == 1:
            raise aether.RetryAfter(0.001)

    async def handle(call):
        order, noted = {"total": 100, "notes": []}, asyncio.Event()

        async def discount(order, amount):
            await noted.wait()
            order["total"] -= amount
            order["notes"].append(amount)

        async def note():
            await call.step("first", str)
            order["notes"].append("handler")
            noted.set()

        await asyncio.gather(*(call.step(str(n), discount, order, n) for n in (20, 5)), note())
        runs.append(repr(order))
        await call.step("charge", charge)

    await complete(world, handle)
    assert runs == [repr({"total": 75, "notes": ["handler", 20, 5]})] * 2


@pytest.mark.parametrize("plain", [False, True], ids=["async", "plain"])
async def test_replay_repeats_what_a_step_has_changed_through_its_closure(world, plain):
    runs = []

    def prepare():
        items, notes, cart, total = [], {}, Cart(), 0
        receipt: str

        def add(item):
            nonlocal total, receipt
            items.append(item)
            total, receipt = total + 1, item

        def report():
            runs.append((items, notes, cart.status, total, receipt))

        return report, {
            "direct": lambda: items.append("a"),
            "helper": lambda: add("b"),
            "default": lambda notes=notes: notes.update(seen=True),
            "object": lambda: cart.settle(),
        }

    async def handle(call):
        report, steps = prepare()
        for name, function in steps.items():
            await call.step(name, function)
        report()
        await call.sleep(0)

    def handle_plain(call):
        report, steps = prepare()
        for name, function in steps.items():
            call.step(name, function)
        report()
        call.sleep(0)

    await complete(world, handle_plain if plain else handle)
    assert runs == [(["a", "b"], {"seen": True}, Status.PAID, 1, "b")] * 2


async def test_replayed_changes_keep_the_identity_of_objects(world):
    runs = []

    async def handle(call):
        first, second, client = {"rank": 2}, {"rank": 1}, object()
        queue, twins, log, current = [first, second], [{}, {}], [], None
        left = twins[0]

        def prepare():
            nonlocal current
            queue.sort(key=lambda order: order["rank"])
            twins.reverse()
            current = {"text": "", "for": [first, client]}
            log.append(current)

        await call.step("prepare", prepare)
        kept = queue[0] is second, twins[1] is left, log[0] is current, current["for"][0] is first
        runs.append((*kept, current["for"][1] is client))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [(True,) * 5] * 2


@pytest.mark.parametrize("seen", ["by a branch", "while its thread runs", "by its own branch"])
async def test_change_of_an_unfinished_step_is_noted_if_it_is_seen(world, monkeypatch, seen):
    exposed, note_exposed = set(), Mutations.note_exposed

    def noting(mutations):
        note_exposed(mutations)
        exposed.update(mutations.exposed.values())

    async def handle(call):
        budget, begun, quoted = 100, asyncio.Event(), asyncio.Event()

        async def buy():
            nonlocal budget
            budget -= 80
            begun.set()
            await quoted.wait()

        async def quote():
            await call.step("quote", begun.wait)
            quoted.set()

        async def check():
            await call.step("check", begun.wait)
            quoted.set()
            return budget

        def buy_in_thread():
            nonlocal budget
            budget -= 80
            loop.call_soon_threadsafe(begun.set)
            timed_out.wait()

        loop, timed_out = asyncio.get_running_loop(), threading.Event()
        if seen == "while its thread runs":
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(None) as limit:
                    expiry = asyncio.ensure_future(begun.wait())
                    expiry.add_done_callback(lambda _: limit.reschedule(0))
                    await call.step("buy", buy_in_thread)
            timed_out.set()
        else:
            await asyncio.gather(call.step("buy", buy), (check if "a branch" in seen else quote)())

    monkeypatch.setattr(Mutations, "note_exposed", noting)
    await complete(world, handle)
    assert exposed == (set() if seen == "by its own branch" else {"budget"})


@pytest.mark.parametrize("ending", ["a lost race", "a time limit", "a time limit and a deploy"])
async def test_replay_repeats_what_a_cancelled_step_has_changed(world, ending):
    mails, runs = [], []

    async def handle(call):
        sent, stuck = [], asyncio.Event()

        async def send_all():
            mails.append("ann")
            sent.append("ann")
            stuck.set()
            await forever()

        if runs and "deploy" in ending:
            await call.step("inserted", list)
        if "a time limit" in ending:
            with contextlib.suppress(TimeoutError):
                async with call.timeout(0.3):
                    await call.step("all", send_all)
        else:
            await race(call.step("all", send_all), call.step("watch", stuck.wait))
        for name in "ann", "bob":
            if name not in sent:
                await call.step(name, mails.append, name)
        runs.append(sent)
        await call.sleep(0)
        await call.sleep(0)

    await complete(world, handle)
    assert (mails, runs) == (["ann", "bob"], [runs[0]] * 3)


async def test_new_attempt_forgets_what_a_cancelled_step_has_changed(world):
    runs = []

    async def handle(call):
        notes, begun = [], asyncio.Event()

        async def work(attempt):
            if attempt == 1:
                notes.append("first attempt")
            begun.set()
            await forever()

        async def watch(attempt):
            await begun.wait()
            if attempt == 1:
                raise ValueError

        try:
            await race(call.step("work", work, call.attempt), call.step("x", watch, call.attempt))
        except aether.StepFailed as failure:
            raise aether.RetryAfter(0.001) from failure
        runs.append(notes)
        await call.sleep(0)

    agent = await world.serving(handle, attempts=2)
    await (await (await world.user()).call(agent.address, "")).text()
    assert runs == [[], []]


async def test_replay_that_lacks_an_early_change_fails_before_a_further_payment(world):
    bought = []

    async def handle(call):
        budget, begun, checked = 100, asyncio.Event(), asyncio.Event()

        async def buy(item):
            nonlocal budget
            budget -= 80
            begun.set()
            await checked.wait()
            bought.append(item)

        async def second():
            await call.step("quote", begun.wait)
            checked.set()
            if budget >= 80:
                await call.step("second", buy, "second")

        await asyncio.gather(call.step("first", buy, "first"), second())
        await call.sleep(0)

    with pytest.raises(aether.CallFailed, match=r"'second'.*'first'.*budget"):
        await complete(world, handle)
    assert bought == ["first"]


OUTBOX: dict[str, list[str]] = {"mails": []}


async def test_replay_leaves_objects_alone_that_outlive_a_run(world):
    queue, sent = [], []

    async def handle(call):
        await call.step("global", list.append, OUTBOX["mails"], "mail")
        await call.step("enclosed", queue.append, "job")
        mails = OUTBOX["mails"]
        await call.step("closure", lambda: (mails.append("mail 2"), queue.append("job 2")))
        for pending in OUTBOX["mails"], queue:
            sent.extend(pending)
            pending.clear()
        await call.sleep(0)

    await complete(world, handle)
    assert sent == ["mail", "mail 2", "job", "job 2"]


UNSTORABLE = {
    "an object": lambda data: data["pool"].append(object()),
    "a subclass": lambda data: data["pool"].append(collections.defaultdict(list)),
    "an order": lambda data: data["recent"].move_to_end("a"),
    "bytes": lambda data: data["buffer"].extend(b"x"),
    "a long list": lambda data: data["long"].append(0),
    "many rows": lambda data: data["rows"][-1].update(sent=True),
}


@pytest.mark.parametrize("change", UNSTORABLE)
async def test_change_that_cannot_be_stored_costs_no_other(world, change):
    runs = []

    async def handle(call):
        data = {"pool": [], "recent": collections.OrderedDict(a=1, b=2), "buffer": bytearray()}
        data |= {"long": [0] * 6000, "rows": [{"id": n, "sent": False} for n in range(2000)]}
        await call.step("discount", dict.update, data, total=80)
        await call.step("pay", lambda: data.update(paid=True) or UNSTORABLE[change](data))
        runs.append((data["total"], data["paid"]))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [(80, True)] * 2


async def test_step_that_runs_again_sees_the_changes_of_stored_steps(world):
    first_run, stored = [], asyncio.Event()

    async def handle(call):
        paid = []

        async def pay(who):
            if who == "ann" and not first_run:
                first_run.append(who)
                await forever()
            paid.append(who)

        async def branch(who):
            await call.step(who, pay, who)
            stored.set()

        await asyncio.gather(branch("ann"), branch("bob"))
        return " ".join(paid)

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await stored.wait()
    await crash(agent)
    await world.serving(handle)
    assert await answer.text() == "bob ann"


async def test_next_worker_continues_from_what_a_failed_try_has_changed(world):
    paid, failed, runs = [], asyncio.Event(), []

    async def pay_all(todo):
        while todo:
            if todo[0] == "bob" and not failed.is_set():
                failed.set()
                await closing.wait()
                raise ConnectionError
            paid.append(todo.pop(0))

    async def handle(call):
        todo = ["ann", "bob", "cy"]
        await call.step(aether.StepOptions("pay", attempts=2), pay_all, todo)
        runs.append(todo)
        await call.sleep(0)

    closing, agent = asyncio.Event(), await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await failed.wait()
    closed = asyncio.create_task(agent.close(60))
    closing.set()
    await closed
    await world.serving(handle)
    await answer.text()
    assert (paid, runs) == (["ann", "bob", "cy"], [[], []])


class Slots:
    __slots__ = ("count", "unset")


class Assistant(pydantic.BaseModel, extra="allow"):
    _messages: list[str] = pydantic.PrivateAttr(default_factory=list)
    _turns: int = 0


async def test_replay_repeats_changes_of_slots_and_of_private_and_extra_fields(world):
    runs = []

    def change(slots, assistant):
        slots.count += 1
        assistant._messages.append("hello")
        assistant._turns, assistant.mood = 1, "calm"

    async def handle(call):
        slots, assistant = Slots(), Assistant()
        slots.count = 0
        await call.step("change", change, slots, assistant)
        runs.append((slots.count, assistant._messages, assistant._turns, assistant.model_extra))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [(1, ["hello"], 1, {"mood": "calm"})] * 2


@pytest.mark.parametrize("first", ["tea", "milk"])
async def test_finished_step_keeps_no_claim_of_one_that_runs_again(world, first):
    shipped, stored, crashed, runs = [], asyncio.Event(), [], []

    async def handle(call):
        cart, status = [], {"tea": "new", "milk": "new"}

        async def ship(item):
            if status[item] == "new":
                status[item] = "shipping"
                cart.append(item)
                await (forever() if item == "milk" and not crashed else asyncio.sleep(0.01))
                shipped.append(item)
                status[item] = "shipped"

        async def branch(step):
            await step
            stored.set()

        items = sorted(status, key=first.__ne__)
        await asyncio.gather(*(branch(call.step(item, ship, item)) for item in items))
        runs.append((cart, status))
        await call.sleep(0)

    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await stored.wait()
    crashed.append(await crash(agent))
    await world.serving(handle)
    await answer.text()
    assert shipped == ["tea", "milk"]
    assert runs == [(["tea", "milk"], {"tea": "shipped", "milk": "shipped"})] * 2


async def test_changes_find_their_objects_after_a_deploy(world):
    runs = []

    def check(invoices, notes):
        for invoice in invoices:
            invoice["checks"]["passed"] = invoice["id"] == "B"
        notes += ["checked", "checked"]

    def new_check(rules, notes, invoices):
        pytest.fail("the step has run again")

    async def handle(call):
        invoices, notes, rules = [{"id": name, "checks": {}} for name in "BA"], [], []
        if runs:
            invoices.sort(key=lambda invoice: invoice["id"])
            notes.append("sorted")
            await call.step("check", new_check, rules, notes, invoices=invoices)
        else:
            await call.step("check", check, invoices, notes)
        runs.append(([i["id"] for i in invoices if i["checks"]["passed"]], notes, rules))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [(["B"], ["checked"] * 2, []), (["B"], ["sorted", "checked", "checked"], [])]
