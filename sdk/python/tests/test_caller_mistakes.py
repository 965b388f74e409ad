"""Mistakes of a caller that the SDK points out."""

import asyncio
import io

import pytest

import aether


@pytest.mark.parametrize("empty", ["", None])
async def test_an_empty_end_user_is_an_error_for_a_service(world, empty):
    backend, named = await world.service(), {"workspace": world.name, "end_user": empty}
    anns = await backend.call(world.pool, "hello", end_user="ann")
    for use in (
        lambda: backend.call(world.pool, "hello", context_id="chat", end_user=empty),
        lambda: backend.attach(anns.id, end_user=empty),
        lambda: backend.upload(aether.File(b"x", name="a"), **named),
        lambda: backend.file("id", end_user=empty),
        lambda: anext(backend.questions(**named), None),
        lambda: anext(backend.conversation("chat", **named), None),
        lambda: anext(backend.conversations(**named), None),
        lambda: backend.rename_conversation("chat", "Trip", **named),
        lambda: backend.delete_conversation("chat", **named),
    ):
        with pytest.raises(aether.InvalidArgument, match="end_user"):
            await use()

    user = await world.user()
    await user.attach((await user.call(world.pool, "hello", end_user="")).id, end_user="")


async def test_a_service_reads_an_end_users_call_only_in_her_name(world):
    backend = await world.service()
    upload = await backend.upload(aether.File(b"x", name="a"), workspace=world.name, end_user="ann")
    anns = await backend.call(world.pool, "hello", files=[upload], end_user="ann")
    with pytest.raises(aether.NotFound, match="end_user"):
        await backend.attach(anns.id)
    with pytest.raises(aether.NotFound, match="end_user"):
        await backend.file(upload.id, call_id=anns.id)
    assert await (await backend.file(upload.id, call_id=anns.id, end_user="ann")).read() == b"x"

    await backend.attach((await backend.call(world.pool, "its own")).id)
    await backend.tasks.cancel(anns.id)
    assert (await backend.tasks.get(anns.id)).status == "cancelled"


async def test_an_agent_attaches_to_the_call_that_it_has_made_for_an_end_user(world):
    async def handle(call):
        if call.text == "inner":
            return call.end_user
        return await (await agent.attach((await agent.call(agent.address, "inner")).id)).text()

    agent, backend = await world.serving(handle, resumable=False), await world.service()
    assert await (await backend.call(agent.address, "outer", end_user="ann")).text() == "ann"


async def test_stream_at_its_end_is_logged(world, caplog):
    user, stream = await world.user(), io.BytesIO()
    await user.call(world.pool, "empty", files=[aether.File(stream)])
    stream.write(b"chart")
    stream.seek(1)
    await user.call(world.pool, "the rest", files=[aether.File(stream)])
    assert "seek(0)" not in caplog.text
    stream.read()
    await user.call(world.pool, "nothing", files=[aether.File(stream)])
    assert "seek(0)" in caplog.text


async def test_call_to_an_unknown_address_is_logged_once(world, caplog):
    user = await world.user()
    answers = [await user.call(world.pool, "hello") for _ in range(2)]
    texts = asyncio.gather(*(answer.text() for answer in answers))
    while not all(answer.queue_reason for answer in answers):  # noqa: ASYNC110
        await asyncio.sleep(0.05)
    unknown = f"{world.pool} is unknown"
    assert answers[0].queue_reason.startswith(unknown)
    assert caplog.text.count(unknown) == 1
    assert unknown in await world.command("tasks", "show", answers[0].id)

    (await world.replica()).serve(lambda _: "late")
    assert await texts == ["late", "late"]
    assert answers[0].queue_reason == ""
