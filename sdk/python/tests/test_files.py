"""Attachments, and content above the payload limit."""

import asyncio
import io
import os

import pytest

import aether
from aether._adapter.request import Attachment, read_request
from world import asked, until

LARGE = os.urandom(1_100_000)


def stored(world):
    return {path.name for path in (world.gateway.directory / "data/files").iterdir()}


async def test_large_content_needs_no_change_of_the_program(world):
    user, seen, steps = await world.user(), [], []
    text, before = "é" * 600_000, stored(world)

    def extract():
        steps.append(1)
        return {"text": text}

    async def echo(call):
        steps.append(2)
        return call.data

    async def handle(call):
        result = await call.step("extract", extract)
        await call.write_data(LARGE, media_type="image/png")
        await (await call.call(child.address, LARGE, relay=True)).text()
        reply = await call.ask("More?")
        seen.append((call.text, call.media_type, call.files, result, reply.data))

    child = await world.serving(echo, "child")
    answer = await user.call((await world.serving(handle)).address, text, context_id="c")
    await asked(answer)
    await answer.reply(LARGE)
    parts = [(e.media_type, e.data) async for e in await user.attach(answer.id) if e.kind == "data"]
    assert parts == [("image/png", LARGE), ("application/octet-stream", LARGE)]
    assert seen == [(text, "", [], {"text": text}, LARGE)]
    assert steps == [1, 2]
    assert (await anext(user.conversation("c"))).messages[0].text == text
    assert len(stored(world) - before) == 6  # Neither the replay nor the relay has left a copy.


async def test_files_pass_through_a_tree_and_to_a_later_replica(world, tmp_path):
    (path := tmp_path / "report.pdf").write_bytes(LARGE)
    user, before = await world.user(), stored(world)

    def measure(call):
        call.write_file(str(len(call.files[0].read())).encode(), name="../size.txt")
        call.write_file(call.files[0])

    async def plan(call):
        await call.call(child.address, "", files=call.files, relay=True)

    def recall(call):
        first, empty = call.history()[0].files
        return f"{call.file(first.id).read() == LARGE} {empty.read()}"

    child, planner = await world.serving(measure, "child"), await world.serving(plan)
    files = [aether.File(path), aether.File(b"")]
    answer = await user.call(planner.address, "go", files=files, context_id="c", key="k")
    await answer.text()
    size, report = answer.files
    assert (size.name, await size.read()) == ("size.txt", b"1100000")
    assert (report.name, report.media_type) == ("report.pdf", "application/pdf")
    await report.save(tmp_path / "copy")
    assert (tmp_path / "copy").read_bytes() == LARGE
    again = await user.call(planner.address, "go", files=files, context_id="c", key="k")
    assert again.id == answer.id
    with pytest.raises(aether.AetherError, match="ERR_KEY_REUSED"):
        await user.call(planner.address, "go", files=files[1:], context_id="c", key="k")
    assert len(stored(world) - before) == 3
    other = await world.serving(recall, "other")
    assert await (await user.call(other.address, "", context_id="c")).text() == "True b''"


async def test_reply_with_a_file_reaches_the_child_that_asked(world):
    async def ask(call):
        return (await (await call.ask("Receipt?")).files[0].read()).decode()

    async def plan(call):
        await call.call(child.address, "", relay=True)

    child = await world.serving(ask, "child")
    answer = await (await world.user()).call((await world.serving(plan)).address, "")
    await asked(answer)
    await answer.reply("", files=[aether.File(b"paid")])
    assert await answer.text() == "paid"


async def test_model_gets_a_file_of_an_a2a_request_once(world):
    user, seen, files = await world.user(), [], [aether.File(b"png", name="a.png")]

    async def handle(call):
        seen.append(await read_request(call))

    to = (await world.serving(handle)).address
    message = {"message": {"parts": [{"text": "look"}, {"raw": "cG5n"}]}}
    for content, media_type in [(message, "application/a2a+json"), (b"png", "image/png")]:
        await (await user.call(to, content, media_type=media_type, files=files)).text()
    photo = Attachment("a.png", "image/png", b"png")
    assert seen == [["look", photo], [photo]]


async def test_rejected_files_leave_nothing(world):
    alice, bob, to = await world.user(), await world.user("bob"), world.agent_address()
    secret = await alice.upload(aether.File(b"secret"))
    call = await alice.call(to, "", files=[secret])
    before, good = stored(world), aether.File(b"good")
    with pytest.raises(aether.NotFound):
        await bob.file(secret.id, call_id=call.id)
    for error, bad in [
        (aether.PermissionDenied, secret),
        (aether.TooLarge, aether.File(bytes((8 << 20) + 1))),
        (FileNotFoundError, aether.File("missing.pdf")),
        (aether.InvalidArgument, "report.pdf"),
    ]:
        with pytest.raises(error):
            await bob.call(to, "", files=[good, bad])
    assert stored(world) == before


async def test_transfers_survive_a_lost_connection(world):
    proxy, loop, before = await world.proxy(), asyncio.get_running_loop(), stored(world)
    user, data = await world.user(addr=proxy.addr), LARGE * 7

    class Breaking(io.BytesIO):
        reads = 0

        def read(self, size):
            self.reads += 1
            if self.reads == 3:
                loop.call_soon_threadsafe(proxy.cut)
            return super().read(size)

    file, received = await user.upload(aether.File(Breaking(data))), bytearray()
    async for chunk in file:
        if not received:
            proxy.cut()
        received += chunk
    assert received == data
    await until(lambda: asyncio.to_thread(lambda: stored(world) - before == {file.id}))


async def test_save_keeps_a_private_file_private(world, tmp_path):
    async def handle(call):
        await call.write_file(b"new", name="a")

    answer = await (await world.user()).call((await world.serving(handle)).address, "")
    await answer.text()
    private, link, pipe = tmp_path / "private", tmp_path / "link", tmp_path / "pipe"
    private.touch(0o600)
    link.symlink_to(private)
    await answer.files[0].save(link)
    assert (private.read_bytes(), private.stat().st_mode & 0o777) == (b"new", 0o600)
    os.mkfifo(pipe)
    with pytest.raises(aether.InvalidArgument, match="not a regular file"):
        await answer.files[0].save(pipe)
