"""What a step's result could lose in a replay."""

import dataclasses
import datetime
import decimal
import string
import sys
import zoneinfo

import pydantic
import pytest

import aether
from world import asked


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


class Score(pydantic.BaseModel):
    best: float
    note: str | None = None


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (float, float("inf")),
        (float | None, float("nan")),
        (list[float], [1.5, float("-inf")]),
        (Score, Score(best=float("inf"))),
    ],
)
async def test_typed_result_keeps_numbers_that_json_lacks(world, kind, value):
    runs = []

    async def handle(call):
        runs.append(repr(await call.step(aether.StepOptions("score", type=kind), lambda: value)))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [repr(value)] * 2


async def test_declared_type_keeps_integer_keys(world):
    runs = []

    async def handle(call):
        runs.append(await call.step(aether.StepOptions("n", type=dict[int, str]), dict, {1: "a"}))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [{1: "a"}] * 2


async def test_annotation_keeps_integer_keys(world):
    def prices() -> list[dict[int, float]]:
        return [{7: 1.5}]

    def texts() -> dict[str, int]:
        return {"7": 1}

    async def handle(call):
        runs.append([await call.step("prices", prices), await call.step("texts", texts)])
        await call.sleep(0)

    runs = []
    await complete(world, handle)
    assert runs == [[prices(), texts()]] * 2


async def test_integer_keys_without_a_type_do_not_become_strings(world):
    with pytest.raises(aether.CallFailed, match="a key that is not a string; annotate"):
        await complete(world, lambda call: str(call.step("prices", lambda: {7: 1.5})))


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


class Price(pydantic.BaseModel):
    cents: int
    tax: decimal.Decimal
    blocked: bool = pydantic.Field(False, exclude=True)
    reasons: list[Stay] = pydantic.Field([], exclude=True)
    offer: "Offer | None" = pydantic.Field(None, exclude=True)
    _source: str

    @pydantic.field_validator("cents", "tax")
    @classmethod
    def from_euros(cls, euros):
        return euros * 100


@dataclasses.dataclass
class Offer:
    prices: list[Price]
    nights: int
    paid: bool = dataclasses.field(init=False, default=False)

    def __post_init__(self):
        self.nights *= 7


async def test_result_keeps_what_validators_change_and_what_its_json_omits(world):
    runs = []

    def find() -> Offer:
        price = Price(cents=40, tax="0.5", blocked=True, reasons=[Stay(nights=())])
        offer = price.offer = Offer([price], nights=2)
        offer.paid, price._source = True, "list"
        return offer

    def outline(offer):
        (price,) = offer.prices
        hidden = price.blocked, price.reasons, price._source
        return offer.nights, offer.paid, price.cents, price.tax, *hidden

    async def handle(call):
        runs.append(outline(await call.step("find", find)))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [outline(find())] * 2


async def test_sets_in_a_result_have_an_order_that_no_hash_seed_changes(world):
    names, runs = [f"user {letter}" for letter in string.ascii_lowercase], []

    def find() -> tuple[set[str], dict[str, frozenset[str]]]:
        return set(names), {"all": frozenset(names)}

    async def handle(call):
        users, groups = result = await call.step("find", find)
        runs.append((list(users), list(groups["all"]), result == find(), repr(users)))
        await call.sleep(0)

    await complete(world, handle)
    assert runs == [(names, names, True, "{" + repr(names)[1:-1] + "}")] * 2


class Stream:
    """Pydantic has no schema for it."""


async def test_annotation_that_also_names_a_stream_gives_the_result_by_its_class(world):
    seen = []

    def create(stream) -> Score | Stream:
        return Stream() if stream else Score(best=1)

    async def handle(call):
        seen.append(await call.step("whole", create, stream=False))
        with pytest.raises(aether.StepFailed, match="Stream"):
            await call.step("streamed", create, stream=True)
        await call.sleep(0)

    await complete(world, handle)
    assert seen == [Score(best=1)] * 2


async def test_annotation_of_the_result_counts_although_a_parameters_type_is_unknown(world):
    names, seen = {"Decimal": decimal.Decimal}, []
    unknown = "Unknown" if sys.version_info >= (3, 14) else "'Unknown'"
    exec(f"def prices(shop: {unknown}) -> set[Decimal]: return {{Decimal(2)}}", names)

    async def handle(call):
        seen.append(await call.step("prices", names["prices"], None))
        await call.sleep(0)

    await complete(world, handle)
    assert seen == [{decimal.Decimal(2)}] * 2


class Offered(pydantic.BaseModel):
    discount: int


class Renamed(pydantic.BaseModel):
    rebate: int = 0


class Migrated(pydantic.BaseModel):
    rebate: int = pydantic.Field(0, validation_alias=pydantic.AliasChoices("rebate", "discount"))


@pytest.mark.parametrize(
    ("new", "discount", "is_held"), [(Renamed, 5, True), (Renamed, 0, False), (Migrated, 5, False)]
)
async def test_renamed_field_holds_the_call_if_its_value_is_lost(world, new, discount, is_held):
    async def handle(call):
        options = aether.StepOptions("offers", type=list[kind])
        (offer,) = await call.step(options, lambda: [Offered(discount=discount)])
        await call.ask("Go on?")
        return str(offer.rebate)

    kind = Offered
    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await asked(answer)
    kind = new
    await answer.reply("yes")
    if is_held:
        assert await anext((True async for e in answer if "waits for a fix" in e.reason), False)
    else:
        assert await answer.text() == str(discount)


async def test_stored_field_that_the_type_has_lost_is_named_once(world, caplog):
    class Slim(pydantic.BaseModel):
        best: float

    async def handle(call):
        options = aether.StepOptions("scores", type=dict[str, list[kind]])
        await call.step(options, lambda: {"bob": [Score(best=1, note="private")]})
        await call.sleep(0)
        await call.ask("Go on?")
        await call.sleep(0)

    kind = Score
    agent = await world.serving(handle)
    answer = await (await world.user()).call(agent.address, "")
    await asked(answer)
    assert not caplog.messages
    kind = Slim
    await answer.reply("yes")
    await answer.text()
    (warning,) = caplog.messages
    assert "has stored 'note' in the result of the step 'scores'" in warning
