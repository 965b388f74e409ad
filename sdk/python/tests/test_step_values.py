"""What a step's result and arguments could lose in a replay."""

import asyncio
import datetime
import decimal
import enum
import zoneinfo

import pydantic
import pytest

import aether


class Stay(pydantic.BaseModel, frozen=True):
    nights: tuple[datetime.datetime, ...]
    breakfast: bool = False


class Login(pydantic.BaseModel):
    password: pydantic.SecretStr


async def complete(world, handle):
    agent = await world.serving(handle)
    await (await (await world.user()).call(agent.address, "")).text()


async def test_result_keeps_its_time_zones_and_unset_fields(world):
    oslo, seen = zoneinfo.ZoneInfo("Europe/Oslo"), []

    def find() -> list[Stay]:
        return [Stay(nights=[datetime.datetime(2027, 3, 27, 12, tzinfo=oslo)])]

    async def handle(call):
        (stay,) = await call.step("find", find)
        seen.append((stay.nights[0].tzinfo, stay.nights[0].hour, stay.model_fields_set))
        await call.sleep(0)

    await complete(world, handle)
    assert seen == [(oslo, 12, {"nights"})] * 2


async def test_secret_is_not_replaced_by_its_mask(world):
    with pytest.raises(aether.CallFailed, match="has a secret"):
        await complete(world, lambda call: str(call.step("login", Login, password="pw")))


async def test_declared_type_keeps_integer_keys(world):
    runs = []

    async def handle(call):
        runs.append(await call.step(aether.StepOptions("n", type=dict[int, str]), dict, {1: "a"}))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [{1: "a"}] * 2


async def test_result_keeps_the_classes_that_its_annotation_does_not_name(world):
    class Suite(Stay, frozen=True):
        rooms: int

    def vague() -> dict:
        return {"amount": decimal.Decimal("1.10")}

    def subclass() -> Stay:
        return Suite(nights=(), rooms=3)

    functions = vague, subclass, lambda: [Suite(nights=(), rooms=2), {"on": datetime.date.min}]
    runs = []

    async def handle(call):
        runs.append([await call.step(function.__name__, function) for function in functions])
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [[function() for function in functions]] * 2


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


async def test_change_that_cannot_be_stored_gets_a_warning(world, caplog):
    async def handle(call):
        await call.step("discount", dict.update, {"total": 100}, total=80)
        assert "changes its argument" not in caplog.text
        await call.step("connect", dict.update, {}, client=object())

    await complete(world, handle)
    assert "changes its argument" in caplog.text
