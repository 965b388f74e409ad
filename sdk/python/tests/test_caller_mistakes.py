"""Mistakes of a caller that the SDK points out."""

import asyncio
import io

import pytest

import aether


async def test_empty_end_user_finds_no_other_users_data(world, caplog):
    backend = await world.service()
    anns = await backend.call(world.pool, "hello", end_user="ann")
    upload = await backend.upload(aether.File(b"x", name="a"), workspace=world.name, end_user="ann")
    for empty in ("", None):
        with pytest.raises(aether.InvalidArgument, match="end_user"):
            await backend.attach(anns.id, end_user=empty)
        with pytest.raises(aether.InvalidArgument, match="end_user"):
            await backend.file(upload.id, end_user=empty)

    await backend.attach(anns.id)
    assert [question async for question in backend.questions()] == []
    user = await world.user()
    await user.attach((await user.call(world.pool, "hello", end_user="")).id, end_user="")
    assert "end_user is empty" not in caplog.text

    for _ in range(2):
        await backend.call(world.pool, "hello", end_user="")
        assert [question async for question in backend.questions(end_user="")] == []
    warned = [text.split(":")[0] for text in caplog.messages if "end_user is empty" in text]
    assert warned == ["call", "questions"]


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
