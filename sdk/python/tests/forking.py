"""Programs that fork, for test_fork.py. The first argument selects one."""

import asyncio
import concurrent.futures
import multiprocessing
import os
import signal
import subprocess
import sys
import time

import aether

AGENT = os.environ["AGENT"]
FORK = multiprocessing.get_context("fork")


def use_children(call):
    for _ in range(5):
        with concurrent.futures.ProcessPoolExecutor(2, FORK) as pool:
            assert list(pool.map(abs, [-1, -2])) == [1, 2]
        child = FORK.Process(target=time.sleep, args=(3600,))
        child.start()
        child.terminate()
        child.join()
        assert child.exitcode == -signal.SIGTERM
    assert "GRPC_ENABLE_FORK_SUPPORT" not in subprocess.check_output(["env"], text=True)
    return "done"


def children():
    with aether.blocking.connect(agent=AGENT) as client:
        client.serve(use_children)
        client.run()


async def async_children():
    async with aether.connect(agent=AGENT) as client:

        @client.serve
        async def handle(call):
            return use_children(call)

        await client.run()


def fork(child):
    """Runs a function in a child that then exits normally, through all `with` blocks."""
    if (pid := os.fork()) == 0:
        child()
        sys.exit(7)
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == 7


def expect_forked(*operations):
    for operation in operations:
        try:
            operation()
        except aether.Forked:
            continue
        raise AssertionError(f"{operation} did not raise")


def blocking_parent():
    with aether.blocking.connect(agent=AGENT) as client:
        session = client.session.id
        fork(
            lambda: expect_forked(
                lambda: client.send(client.address, "child"),
                client.receive,
                client.run,
                lambda: aether.blocking.connect(agent=AGENT),
            )
        )
        client.send(client.address, "parent")
        assert (client.receive().text, client.session.id) == ("parent", session)


async def connect():
    return await aether.connect(agent=AGENT)


def async_parent():
    with asyncio.Runner() as runner:
        client = runner.run(connect())
        session = client.session.id

        def child():
            for run in (asyncio.run, runner.run):
                expect_forked(
                    lambda run=run: run(client.send(client.address, "child")),
                    lambda run=run: run(client.tasks.get("id")),
                    lambda run=run: run(client.receive()),
                    lambda run=run: run(client.run()),
                    lambda run=run: run(connect()),
                )
            runner.run(client.close())

        async def round_trips():
            for _ in range(50):
                await client.send(client.address, "parent")
                message = await client.receive()
                message.ack()
                assert (message.text, client.session.id) == ("parent", session)

        loop = runner.get_loop()
        if (looping := os.fork()) == 0:  # It must not take the events of the parent's loop.
            signal.alarm(180)
            loop.run_forever()
        try:
            runner.run(round_trips())
        finally:
            os.kill(looping, signal.SIGKILL)
        fork(child)
        runner.run(round_trips())
        runner.run(client.close())


def closed_parent():
    with aether.blocking.connect(agent=AGENT) as client:
        client.send(client.address, "parent")

    def child():
        with aether.blocking.connect(agent=AGENT, wait_for_identity=60) as own:
            assert own.receive().text == "parent"

    fork(child)


if asyncio.iscoroutine(result := globals()[sys.argv[1]]()):
    asyncio.run(result)
