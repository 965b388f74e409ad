"""`gateway run` with real processes."""

import asyncio
import contextlib
import json
import os
import signal
import sys
import urllib.request

import pytest

import aether
from gateway import ROOT, clean_environment
from world import until

AGENT = """
import asyncio, json, os, sys, aether

async def main():
    async with aether.connect() as client:

        @client.serve(resumable=True, concurrency=1)
        async def handle(call):
            first = await call.step("first", os.getpid)
            given = {k: v for k, v in os.environ.items() if k.startswith("AETHER_")}
            print(json.dumps({"call": call.id, "pid": os.getpid(), "env": given}), flush=True)
            while not os.path.exists(sys.argv[1]):
                await asyncio.sleep(0.05)
            await call.write(str(first))

        await client.run()

asyncio.run(main())
"""


@contextlib.asynccontextmanager
async def launcher(world, address, *args):
    process = await asyncio.create_subprocess_exec(
        *(world.gateway.program, "run", "--as", address, "--timeout", "60s"),
        *("--stop-timeout", "5s"),
        *("--data-dir", world.gateway.directory / "data", *args),
        env=clean_environment(PYTHONPATH=str(ROOT / "sdk/python/src"), AETHER_USER_TOKEN="mine"),
        stdout=asyncio.subprocess.PIPE,
    )
    try:
        assert (await process.stdout.readline()).startswith(f"running {address} ".encode())
        yield process.stdout
    finally:
        process.terminate()
        await process.communicate()
    assert process.returncode == 0


async def demand(url):
    def get():
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as response:
            return json.load(response)

    return await asyncio.to_thread(get)


async def test_replicas_follow_the_queue_and_survive_a_kill(own_world, tmp_path):
    world = await own_world(AETHER_TASKS_GRACE_WINDOW="1h")
    user, finish = await world.user(), tmp_path / "finish"
    flags = ["--replicas", "0..3", "--idle", "1s", "--", sys.executable, "-c", AGENT, finish]
    async with launcher(world, world.pool, *flags) as output:
        answers = [await user.call(world.pool, "work") for _ in range(4)]
        turns = [json.loads(await output.readline()) for _ in range(3)]
        victim = turns[0]
        assert len({turn["env"]["AETHER_TASK_TOKEN"] for turn in turns}) == 3
        assert "AETHER_USER_TOKEN" not in victim["env"]
        url = f"{victim['env']['AETHER_URL']}/demand/{world.name}/pool"
        assert (await demand(url))["demand"] == 4
        row = (await world.command("pools", "list")).splitlines()[1].split()
        assert row == [world.pool, "no", "3", "0", "0", "0", "1", "3", "0", "0"]

        os.kill(victim["pid"], signal.SIGKILL)
        assert json.loads(await output.readline())["call"] == victim["call"]
        with pytest.raises(aether.Unauthenticated):
            await world.connect(identity=world.pool, task_token=victim["env"]["AETHER_TASK_TOKEN"])
        finish.touch()
        texts = {answer.id: await answer.text() for answer in answers}
        assert texts[victim["call"]] == str(victim["pid"])

        async def at_zero():
            await asyncio.sleep(0.1)
            return not any((await demand(url)).values())

        await until(at_zero)


CONVERTER = """
import asyncio, signal, aether

SCRIPT = "echo began; read -r _; echo converted"

async def main():
    async with aether.connect() as client:
        stopping = asyncio.Event()

        async def convert(task):
            child = await asyncio.create_subprocess_shell(SCRIPT, stdin=asyncio.subprocess.PIPE)
            await stopping.wait()
            await child.communicate(b"\\n")
            assert child.returncode == 0

        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopping.set)
        client.serve_tasks(convert)
        await stopping.wait()

asyncio.run(main())
"""


async def test_a_stop_lets_the_subprocess_of_a_handler_behind_a_script_finish(world):
    user = await world.user()
    command = ["sh", "-c", 'trap : TERM; "$0" -c "$1"; :', sys.executable, CONVERTER]
    async with launcher(world, world.pool, "--stop-timeout", "60s", "--", *command) as output:
        task_id = await user.tasks.create(pool="pool")
        assert await output.readline() == b"began\n"
    assert (await user.tasks.get(task_id)).status == "completed"


async def test_only_operators_see_the_output_of_a_failed_command(world):
    user, address = await world.user(), world.agent_address()
    script = 'echo "no module named model; $AETHER_TASK_TOKEN" >&2; exit 3'
    async with launcher(world, address, "--", "sh", "-c", script):
        answer = await user.call(address, "work")

        async def reason():
            text = (await answer.info()).queue_reason
            return "failed" in text and text

        assert (await until(reason)).endswith("the command ended (exit status 3)")
        listed = await world.command("calls", "list", "--to", address)
        assert "no module named model; (hidden)" in listed
    assert "no module named" not in (world.gateway.directory / "log").read_text()


async def test_a_message_to_a_pool_that_takes_only_calls_gets_a_warning(world, caplog):
    async def handle(call):
        await call.write("ok")

    user, worker = await world.user(), await world.worker()
    worker.serve(handle)
    await (await user.call(world.pool, "work")).text()
    assert (await user.send(world.pool, "job")).calls_only
    assert "take only calls" in caplog.text
    await worker.receive()
    assert not (await user.send(world.pool, "job")).calls_only
