"""What a step's result and arguments could lose in a replay."""

import datetime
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


async def test_step_that_changes_its_argument_gets_a_warning(world, caplog):
    async def handle(call):
        await call.step("read", len, {"total": 100})
        assert "changes its argument" not in caplog.text
        await call.step("discount", dict.update, {"total": 100}, total=80)

    await complete(world, handle)
    assert "changes its argument" in caplog.text
