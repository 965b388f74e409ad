"""Scenarios with version 0.3 of the official client. The arguments are those of client.py."""

import asyncio
import sys

import httpx
from a2a.client import ClientConfig, ClientFactory, create_text_message_object

scenario, url, token, _ = sys.argv[1:]
http = httpx.AsyncClient(headers={"Authorization": f"Bearer {token}"}, timeout=None)


async def extensions() -> None:
    client = await ClientFactory.connect(url, ClientConfig(httpx_client=http))
    for first in ("", "ask"):
        message = create_text_message_object(content="extensions")
        if first:
            async for task, _ in client.send_message(create_text_message_object(content=first)):
                message.task_id, message.context_id = task.id, task.context_id
        events = [e async for e in client.send_message(message, extensions=["urn:a", "urn:b"])]
        assert events[-1][0].artifacts[0].parts[0].root.text == "urn:a urn:b", events[-1]


async def adk_conversation() -> None:
    from google.adk.agents.remote_a2a_agent import RemoteA2aAgent
    from google.adk.runners import InMemoryRunner

    card = url + ".well-known/agent-card.json"
    runner = InMemoryRunner(RemoteA2aAgent("remote", card, httpx_client=http))
    for visit in "123":
        events = await runner.run_debug("visit", quiet=True)
        assert [e for e in events if e.content][-1].content.parts[0].text == visit, events


asyncio.run(globals()[scenario]())
