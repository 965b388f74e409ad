"""Scenarios with version 1.x of the official client. Usage: client.py SCENARIO URL TOKEN GATE."""

import asyncio
import sys
from collections.abc import AsyncIterator
from contextlib import aclosing
from pathlib import Path

import httpx
from a2a import types
from a2a.client import Client, ClientConfig, create_client
from a2a.helpers import get_artifact_text, new_text_message
from a2a.utils.errors import A2AError, TaskNotFoundError

State = types.TaskState
scenario, url, token, gate = sys.argv[1:]
http = httpx.AsyncClient(headers={"Authorization": f"Bearer {token}"}, timeout=None)
VERSION = {"A2A-Version": "1.0"}


def send(client: Client, text: str, **ids: str) -> AsyncIterator[types.StreamResponse]:
    message = new_text_message(text, role=types.Role.ROLE_USER, **ids)
    return client.send_message(types.SendMessageRequest(message=message))


def state_of(event: types.StreamResponse) -> int:
    return event.task.status.state or event.status_update.status.state


async def call(client: Client, text: str, **ids: str) -> types.Task:
    """Returns a message's task once it has ended or waits."""
    async with aclosing(send(client, text, **ids)) as events:
        async for event in events:
            task_id = event.task.id or event.status_update.task_id
            if state_of(event) == State.TASK_STATE_AUTH_REQUIRED:
                break
    return await client.get_task(types.GetTaskRequest(id=task_id))


def expect(task: types.Task, text: str) -> None:
    assert task.status.state == State.TASK_STATE_COMPLETED, task
    assert get_artifact_text(task.artifacts[-1]) == text, task


async def conversation(client: Client) -> None:
    for ids in ({}, {"context_id": "chosen"}):
        for visit in "123":
            task = await call(client, "visit", **ids)
            expect(task, visit)
            ids["context_id"] = task.context_id


async def crash(client: Client) -> None:
    state = None
    try:
        async for event in send(client, f"raise {gate}"):
            if (state := state_of(event)) == State.TASK_STATE_WORKING:
                # The gateway's task works before the server's does.
                asyncio.get_running_loop().call_later(1, Path(gate).touch)
    except A2AError:
        assert state is not None
    else:
        assert state == State.TASK_STATE_FAILED, state


async def sign_in(client: Client) -> None:
    task = await call(client, f"sign-in {gate}")
    assert task.status.state == State.TASK_STATE_AUTH_REQUIRED, task
    await asyncio.to_thread(Path(gate).touch)
    while task.status.state in (State.TASK_STATE_AUTH_REQUIRED, State.TASK_STATE_WORKING):
        await asyncio.sleep(0.05)
        task = await client.get_task(types.GetTaskRequest(id=task.id))
    expect(task, "sign-in")


async def subscribe(client: Client) -> None:
    task, replies = await call(client, "ask"), ["done", "ask"]
    async for event in client.subscribe(types.SubscribeToTaskRequest(id=task.id)):
        if state_of(event) == State.TASK_STATE_INPUT_REQUIRED:
            await call(client, replies.pop(), task_id=task.id, context_id=task.context_id)
    assert (state_of(event), replies) == (State.TASK_STATE_COMPLETED, []), event


async def early_error(client: Client) -> None:
    headers = VERSION | {"Accept": "text/event-stream"}
    ended = await call(client, "hi")
    for task_id, status in (("unknown", 404), (ended.id, 400)):
        response = await http.post(f"{url}tasks/{task_id}:subscribe", headers=headers)
        assert response.status_code == status, response.text
    try:
        await anext(client.subscribe(types.SubscribeToTaskRequest(id="unknown")))
    except TaskNotFoundError:
        return
    raise AssertionError("an unknown task has a stream")


async def listing(client: Client) -> None:
    task = await call(client, "hi")
    request = {"jsonrpc": "2.0", "id": 1, "method": "ListTasks"}
    response = await http.post(url, json=request, headers=VERSION)
    assert task.id in response.text, response.text
    if "/a2a/" not in url:
        return  # The stock server ignores an unknown status, which A2A does not allow.
    response = await http.post(url, json=request | {"params": {"status": "done"}}, headers=VERSION)
    assert response.json().get("error", {}).get("code") == -32602, response.text[:200]
    response = await http.get(f"{url}tasks?status=done", headers=VERSION)
    assert response.status_code == 400, response.text[:200]


async def main() -> None:
    async with http:
        await globals()[scenario](await create_client(url, ClientConfig(httpx_client=http)))


asyncio.run(asyncio.wait_for(main(), 90))  # a guard against hangs
