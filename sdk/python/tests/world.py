"""A workspace for one test, with its clients, proxies and programs."""

import asyncio
import contextlib
import sys
import uuid

import pytest

import aether
from aether.testing._schedules import OwnedSchedules
from gateway import ROOT, clean_environment
from proxy import Proxy
from version0 import begin_version_0


class World:
    def __init__(self, gateway):
        self.gateway = gateway
        self.name = f"w{uuid.uuid4().hex[:12]}"
        self.version_0 = False
        """The default of that option of `serving`."""
        self._clients = []
        self._cleanup = contextlib.AsyncExitStack()

    def agent_address(self, impl="bot"):
        return f"ag::{self.name}::{impl}::1"

    @property
    def pool(self):
        return f"tb::{self.name}::pool"

    def agent_options(self, impl="bot", age=0):
        token = self.gateway.token(
            age=age, kind="agent", workspaces=[self.name], impl=impl, spec="1"
        )
        return {"agent": f"{self.name}/{impl}/1", "token": token, "addr": self.gateway.addr}

    def user_options(self, name="alice", also=()):
        user = f"{name}-{self.name}"
        token = self.gateway.token(kind="user", workspaces=[self.name, *also], user=user)
        return {"user": user, "workspace": self.name, "token": token, "addr": self.gateway.addr}

    async def connect(self, **options):
        defaults = {"addr": self.gateway.addr, "min_backoff": 0.01, "max_backoff": 0.1}
        client = await aether.connect(**defaults | {"connect_timeout": 60} | options)
        self._clients.append(client)
        return client

    async def agent(self, impl="bot", **options):
        return await self.connect(**self.agent_options(impl) | options)

    async def user(self, name="alice", **options):
        return await self.connect(**self.user_options(name) | options)

    def schedules_of(self, user: aether.Client) -> OwnedSchedules:
        name = user.address.split("::")[1]
        token = self.gateway.token(kind="user", workspaces=[self.name], user=name)
        return OwnedSchedules(f"http://{self.gateway.http_addr}/v1/ws/{self.name}", token, "")

    async def worker(self, **options):
        token = self.gateway.token(kind="task", workspaces=[self.name], impl="pool")
        return await self.connect(worker=f"{self.name}/pool", token=token, **options)

    async def replica(self, impl="pool", **options):
        """Connects a member of a pool, with a credential for every specifier of the agent."""
        token = self.gateway.token(kind="agent", workspaces=[self.name], impl=impl, spec="*")
        return await self.connect(agent=f"{self.name}/{impl}", token=token, **options)

    async def service(self):
        """Connects a replica of this workspace's web backend."""
        token = self.gateway.token(kind="service", workspaces=[self.name], impl=self.name, spec="*")
        return await self.connect(service=self.name, token=token)

    async def serving(self, handler, impl="bot", version_0=None, **options):
        """Connects an agent that serves a resumable handler, once its predecessor has left.

        With `version_0`, its new calls follow the rules of that version.
        """
        agent = await self.agent(impl, wait_for_identity=60)
        agent.serve(handler, **{"resumable": True} | options)
        if (self.version_0 if version_0 is None else version_0) and options.get("resumable", True):
            begin_version_0(agent)
        return agent

    async def orchestrator(self, impl):
        """Registers an implementation, and connects the orchestrator that launches it."""
        register = ["--impl", impl, "--workspace", self.name, "--profile", self.name]
        await self.command("impl", "register", *register, "--param", "size=small")
        token = self.gateway.token(kind="orchestrator", workspaces=["*"], impl="local", spec="*")
        return await self.connect(
            orchestrator=f"local/{self.name}", profiles=[self.name], token=token
        )

    async def command(self, *args):
        return await asyncio.to_thread(self.gateway.command, *args)

    async def proxy(self):
        proxy = await Proxy(self.gateway).start()
        self._cleanup.push_async_callback(proxy.close)
        return proxy

    async def python(self, *args, path=ROOT / "sdk/python/src", python=sys.executable, **env):
        """Starts a Python program, which the end of the test kills."""
        process = await asyncio.create_subprocess_exec(
            python,
            *args,
            env=clean_environment(AETHER_ADDR=self.gateway.addr, PYTHONPATH=str(path), **env),
            stdout=asyncio.subprocess.PIPE,
            cwd=self.gateway.directory,
        )

        async def stop():
            if process.returncode is None:
                process.kill()
            await process.communicate()

        self._cleanup.push_async_callback(stop)
        return process

    async def close(self):
        await asyncio.gather(*(client.close(0) for client in self._clients))
        await self._cleanup.aclose()


async def notice(client, kind, matches=lambda _: True):
    """Skips notices up to the next matching one, and returns it."""
    async for found in client.notices():
        if isinstance(found, kind) and matches(found):
            return found
    raise AssertionError(f"the client ended without a {kind.__name__}")


async def task_state(client, task_id, state):
    """Waits for the notice that a task has a state."""
    found = await notice(
        client,
        aether.notices.Progressed,
        lambda n: (n.progress.task_id, n.progress.state) == (task_id, state),
    )
    return found.progress


async def reconnected(client):
    await notice(client, aether.notices.Disconnected)
    return (await notice(client, aether.notices.Connected)).session


async def take(queue, count):
    return [await queue.get() for _ in range(count)]


async def texts(client, count):
    """Receives and acknowledges messages, and returns their texts."""
    received = []
    for _ in range(count):
        message = await client.receive()
        message.ack()
        received.append(message.text)
    return received


async def crash(client):
    """Ends a client without a word to the gateway."""
    client._connection.abort()
    await client._connection.done.wait()


async def asked(answer):
    """Reads an answer up to its next question, and returns that."""
    with pytest.raises(aether.InputRequired) as raised:
        await answer.text()
    return raised.value


async def read_until(answer, text):
    """Reads an answer until its valid output ends with a text."""
    async for _ in answer:
        if answer.partial_text.endswith(text):
            return
    raise AssertionError(f"the answer {answer.partial_text!r} never ended with {text!r}")


async def kinds(client, answer):
    """Returns the kinds of all events of a completed call."""
    return [event.kind async for event in await client.attach(answer.id)]


async def outline(client, answer):
    """Returns the valid text and data of a completed call, in order, without the usage."""
    items = []
    async for event in await client.attach(answer.id):
        if event.kind == "reset":
            items.clear()
        elif event.text and items and isinstance(items[-1], str):
            items[-1] += event.text
        elif event.text or (event.kind == "data" and event.media_type != aether.USAGE):
            items.append(event.text or event.json())
    return items


async def until(condition):
    """Polls an async function until it returns a true value, and returns that."""
    while not (value := await condition()):  # noqa: ASYNC110 - no event reports the change
        await asyncio.sleep(0.01)
    return value


async def forever():
    await asyncio.Event().wait()
