"""Runs a scenario on a gateway of its own. Usage: scenarios.py SCENARIO GATEWAY DIR ADDR."""

import asyncio
import os
import subprocess
import sys
import time
from collections.abc import Awaitable
from typing import Any

import scitrera_aether_client as sdk
from scitrera_aether_client.proto import aether_pb2 as pb

scenario, program, directory, addr = sys.argv[1:]
HANG_GUARD = 90
env = {name: value for name, value in os.environ.items() if not name.startswith("AETHER_")} | {
    "AETHER_GRPC_ADDR": addr,
    "AETHER_HTTP_ADDR": "127.0.0.1:0",
    "AETHER_OPS_ADDR": "off",
    "AETHER_TASKS_GRACE_WINDOW": "1s",
}
if scenario == "shared_keys":
    env["AETHER_KV_SHARED_SCOPES"] = "true"


def gateway(arguments: str) -> str:
    command = [program, *arguments.split()]
    return subprocess.check_output(command, cwd=directory, env=env, text=True).strip()


def credentials(kind: str, implementation: str, workspace: str = "shop") -> sdk.Credentials:
    claims = f"--kind {kind} --impl {implementation} --spec 1 --workspace {workspace}"
    return sdk.Credentials.bearer_token(gateway("token create " + claims))


async def connect(client: Any) -> Any:
    """Connects a client, and collects the arguments of its callbacks in the queues `got`."""
    client.got = {k: asyncio.Queue() for k in ("message", "config", "error", "task_assignment")}
    for name, queue in client.got.items():
        setattr(client, "on_" + name, queue.put)
    await client.connect(addr)
    return client


async def agent(name: str, workspace: str = "shop", launch: Any = None) -> Any:
    if launch:
        token = sdk.Credentials.task_token(launch.launch_params["auth_token"])
    else:
        token = credentials("agent", name, workspace)
    return await connect(sdk.AsyncAgentClient(workspace, name, "1", token, auto_reconnect=False))


async def launches() -> asyncio.Queue[Any]:
    gateway("impl register --impl lazy --profile p")
    client = sdk.AsyncOrchestratorClient("local", ["p"], "1", credentials("orchestrator", "local"))
    return (await connect(client)).got["task_assignment"]


async def expect_rejection(request: Awaitable[Any], field: str) -> None:
    try:
        outcome = await request
    except sdk.AetherError as error:
        outcome = error
    assert f"{field} (field" in str(outcome), outcome


async def rejected_fields() -> None:
    a = await agent("a")

    def create(**fields: object) -> Awaitable[Any]:
        return a.create_task_sync("t", "shop", "ag::shop::off::1", timeout=HANG_GUARD, **fields)

    control = await create(target_offline_policy=sdk.TARGET_OFFLINE_ORCHESTRATE)
    assert control.success, control
    await expect_rejection(create(parent_task_id=control.task_id), "parent_task_id")
    for policy in (sdk.TARGET_OFFLINE_REJECT, sdk.TARGET_OFFLINE_QUEUE):
        await expect_rejection(create(target_offline_policy=policy), "target_offline_policy")
    access = pb.ResourceAccessRequest(resource_type="t", resource_id="1")
    await expect_rejection(a.check_access(access, timeout=HANG_GUARD), "access_check")
    await expect_rejection(a.batch_check_access([access], timeout=HANG_GUARD), "access_check")
    assert len((await a.query_tasks("shop")).tasks) == 1


async def lock_holders(scope: object) -> int:
    """Counts how many of three implementations, one in another workspace, get the same lock."""
    holders = 0
    for name, workspace in (("a", "shop"), ("b", "shop"), ("c", "other")):
        client = await agent(f"{name}-{scope}", workspace)
        holders += (await client.kv_increment(f"lock-{scope}", scope=scope)).counter_value == 1
    return holders


async def separate_keys() -> None:
    assert [await lock_holders(scope) for scope in ("global", "workspace", 101)] == [3, 3, 3]


async def shared_keys() -> None:
    scopes = ("global", "workspace", 101, "workspace-exclusive")
    assert [await lock_holders(scope) for scope in scopes] == [1, 2, 2, 3]


async def snapshot() -> None:
    a = await agent("a")
    for scope in ("workspace", "workspace-exclusive"):
        await a.kv_put(scope, b"v", scope=scope)
    await a.close()
    while "ag::shop::a::1" in gateway("sessions list"):
        pass
    config = await (await agent("a")).got["config"].get()
    assert list(config.kv) == list(config.workspace_exclusive_kv) == ["workspace"], config


async def service_sends() -> None:
    a = await agent("a")
    service = await connect(sdk.AsyncServiceClient("s", "1", credentials("service", "s")))
    await service.send_message_to_agent("shop", "a", "1", b"hi")
    await a.got["message"].get()
    await service.send_message_to_user_session("ann", "tab", b"hi")
    assert "PERMISSION_DENIED" in str(await service.got["error"].get())


async def launch_and_answer(idles: bool = False) -> None:
    assigned, boss = await launches(), await agent("boss")
    for n in range(3):
        await boss.send_message_to_agent("shop", "lazy", "1", b"%d" % n)
        launch = await assigned.get()
        lazy = await agent("lazy", launch=launch)
        assert (await lazy.got["message"].get()).payload == b"%d" % n, f"a duplicate in round {n}"
        if idles:
            await asyncio.sleep(4)  # The gateway redelivers a message that came just before.
        else:
            await lazy.send_message_to_agent("shop", "boss", "1", b"done")
            await boss.got["message"].get()
        await lazy.close()
        while launch.task_id not in gateway("tasks list --status completed -o json"):
            assert assigned.empty(), f"a second launch in round {n}"
            await asyncio.sleep(0.1)


async def launch_and_idle() -> None:
    await launch_and_answer(idles=True)


async def launch_and_leave() -> None:
    """A message that comes during the grace window gets a launch of its own."""
    assigned, boss = await launches(), await agent("boss")
    seen = set()
    for text in (b"1", b"2", b"3", b"4"):
        await boss.send_message_to_agent("shop", "lazy", "1", text)
        launch = await assigned.get()
        seen.add(launch.task_id)
        lazy = await agent("lazy", launch=launch)
        assert (await lazy.got["message"].get()).payload == text
        await lazy.send_message_to_agent("shop", "boss", "1", b"done")
        await boss.got["message"].get()
        await lazy.close()
    assert len(seen) == 4


async def hibernate(worker: Any, task_id: str, key: str, wake_ms: int = 0) -> None:
    await worker.claim_task(task_id)
    await worker.checkpoint_save(b"state", key)
    response = await worker.hibernate_until(task_id, key, wake_ms, resume_session_id="s")
    assert response.success, response


async def hibernation() -> None:
    boss, worker = await agent("boss"), await agent("worker")
    await boss.create_task_sync("t", "shop", "ag::shop::worker::1")
    task = await worker.got["task_assignment"].get()
    assert not task.checkpoint_key
    for key in ("first", "second"):
        await hibernate(worker, task.task_id, key, int(time.time() * 1000) + 500)
        task = await worker.got["task_assignment"].get()
        assert (task.checkpoint_key, task.resume_session_id) == (key, "s"), task


async def hibernation_of_a_launch() -> None:
    assigned, boss = await launches(), await agent("boss")
    task = await boss.create_task_sync("t", "shop", "ag::shop::lazy::1")
    lazy = await agent("lazy", launch=await assigned.get())
    await hibernate(lazy, task.task_id, "key", int(time.time() * 1000) + 3_600_000)
    await lazy.close()
    while "ag::shop::lazy::1" in gateway("sessions list"):
        pass
    await boss.resume_task(task.task_id)
    launch = await assigned.get()
    woken = await (await agent("lazy", launch=launch)).got["task_assignment"].get()
    assert launch.checkpoint_key == woken.checkpoint_key == "key", woken


with subprocess.Popen([program, "dev"], cwd=directory, env=env, stdout=subprocess.PIPE) as server:
    try:
        next(line for line in server.stdout if addr.encode() in line)
        asyncio.run(asyncio.wait_for(globals()[scenario](), HANG_GUARD))
    finally:
        server.kill()
