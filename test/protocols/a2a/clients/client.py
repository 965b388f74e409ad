"""The scenarios with the official Python client. Usage: client.py BINDING URL_A URL_B TOKEN DIR."""

import asyncio
import sys
from collections.abc import AsyncIterator, Callable
from contextlib import aclosing
from pathlib import Path

import httpx
from a2a import types
from a2a.client import Client, ClientConfig, create_client
from a2a.helpers import get_artifact_text, get_message_text, new_text_message
from script import HALF, WHOLE, appears

State = types.TaskState
binding, url_a, url_b, token, directory = sys.argv[1:]


def text_of(task: types.Task) -> str:
    return "".join(get_artifact_text(artifact, "") for artifact in task.artifacts)


def send(client: Client, text: str, task_id: str = "") -> AsyncIterator[types.StreamResponse]:
    message = new_text_message(text, task_id=task_id or None, role=types.Role.ROLE_USER)
    return client.send_message(types.SendMessageRequest(message=message))


async def read(
    events: AsyncIterator[types.StreamResponse], stop: Callable[[str], object] = lambda _: False
) -> tuple[types.Task, str]:
    """Reads a stream to its end, or cuts it when `stop` is true for the text so far."""
    task, text = types.Task(), ""
    async with aclosing(events):
        async for event in events:
            if event.HasField("task"):
                task, text = event.task, text_of(event.task)
            elif event.HasField("status_update"):
                task.status.CopyFrom(event.status_update.status)
            else:
                text += get_artifact_text(event.artifact_update.artifact, "")
            if stop(text):
                break
    return task, text


async def connect(url: str) -> Client:
    http = httpx.AsyncClient(headers={"Authorization": f"Bearer {token}"}, timeout=None)
    config = ClientConfig(httpx_client=http, supported_protocol_bindings=[binding])
    return await create_client(url, config)


async def main() -> None:
    a, b = await connect(url_a), await connect(url_b)

    whole, text = await read(send(a, directory))
    assert (whole.status.state, text) == (State.TASK_STATE_COMPLETED, WHOLE), (whole, text)
    print("stream")

    gate = Path(directory, "gate")
    cut, _ = await read(send(a, str(gate)), lambda text: text == HALF)
    again = b.subscribe(types.SubscribeToTaskRequest(id=cut.id))
    resumed, text = await read(again, lambda _: gate.touch())
    assert (resumed.status.state, text) == (State.TASK_STATE_COMPLETED, WHOLE), (resumed, text)
    assert text_of(await a.get_task(types.GetTaskRequest(id=cut.id))) == WHOLE
    print("resubscribe")

    running, _ = await read(send(a, f"{directory}/never"), lambda text: text == HALF)
    cancelled = await b.cancel_task(types.CancelTaskRequest(id=running.id))
    assert (cancelled.status.state, text_of(cancelled)) == (State.TASK_STATE_CANCELED, HALF)
    await appears(f"{directory}/never.cancelled")
    print("cancel")

    asking, _ = await read(send(a, "ask"))
    assert asking.status.state == State.TASK_STATE_INPUT_REQUIRED, asking
    assert get_message_text(asking.status.message) == "Which account?"
    answered, text = await read(send(b, "Savings", asking.id))
    assert (answered.status.state, text) == (State.TASK_STATE_COMPLETED, "Savings owes nothing.")
    print("input")

    page = await b.list_tasks(types.ListTasksRequest(page_size=3))
    rest = await a.list_tasks(types.ListTasksRequest(page_token=page.next_page_token))
    listed = [task.id for task in [*page.tasks, *rest.tasks]]
    assert listed == [asking.id, running.id, cut.id, whole.id], listed
    print("list")


asyncio.run(main())
