"""A server on the official SDK, 0.3 or 1.x. Usage: server.py PORT PUBLIC_URL [POSTGRES]."""

import asyncio
import sys
from collections import Counter
from importlib.metadata import version
from pathlib import Path

import uvicorn
from a2a import types
from a2a.server.agent_execution import AgentExecutor, RequestContext
from a2a.server.events import EventQueue
from a2a.server.request_handlers import DefaultRequestHandler
from a2a.server.tasks import InMemoryTaskStore, TaskUpdater
from starlette.applications import Starlette

LEGACY = version("a2a-sdk").startswith("0.")
if LEGACY:
    from a2a.server.apps import A2AStarletteApplication
    from a2a.utils import new_task
else:
    from a2a.helpers import new_task_from_user_message as new_task
    from a2a.server import routes
    from a2a.server.tasks import DatabaseTaskStore
    from sqlalchemy.ext.asyncio import create_async_engine

visits: Counter[str] = Counter()


def parts(text: str) -> list[types.Part]:
    return [types.Part(types.TextPart(text=text)) if LEGACY else types.Part(text=text)]


class Executor(AgentExecutor):
    async def execute(self, context: RequestContext, event_queue: EventQueue) -> None:
        if context.current_task is None:
            await event_queue.enqueue_event(new_task(context.message))
        task = TaskUpdater(event_queue, context.task_id, context.context_id)
        await task.start_work()
        answer, _, gate = context.get_user_input().partition(" ")
        if answer == "ask":
            state = "input-required" if LEGACY else "TASK_STATE_INPUT_REQUIRED"
            await task.update_status(state, **({"final": True} if LEGACY else {}))
            return
        if answer == "sign-in":
            await task.requires_auth(task.new_agent_message(parts("Sign in.")))
        while True:
            if not gate or await asyncio.to_thread(Path(gate).exists):
                break
            await asyncio.sleep(0.02)
        if answer == "raise":
            raise RuntimeError("the model is down")
        if answer == "visit":
            visits[context.context_id] += 1
            answer = str(visits[context.context_id])
        if answer == "extensions":
            answer = " ".join(sorted(context.requested_extensions))
        await task.add_artifact(parts(answer))
        await task.complete()

    async def cancel(self, context: RequestContext, event_queue: EventQueue) -> None:
        await TaskUpdater(event_queue, context.task_id, context.context_id).cancel()


def application(url: str, postgres: str = "") -> Starlette:
    members = {
        "name": "Stock",
        "description": "Follows its script.",
        "version": "1",
        "capabilities": types.AgentCapabilities(streaming=True),
        "default_input_modes": ["text/plain"],
        "default_output_modes": ["text/plain"],
        "skills": [],
    }
    store = InMemoryTaskStore()
    if LEGACY:
        handler = DefaultRequestHandler(Executor(), store)
        return A2AStarletteApplication(types.AgentCard(url=url, **members), handler).build()
    if postgres:
        store = DatabaseTaskStore(create_async_engine(postgres))
    card = types.AgentCard(**members)
    for binding in ("JSONRPC", "HTTP+JSON"):
        card.supported_interfaces.add(url=url, protocol_binding=binding, protocol_version="1.0")
    handler = DefaultRequestHandler(Executor(), store, card)
    return Starlette(
        routes=routes.create_agent_card_routes(card)
        + routes.create_jsonrpc_routes(handler, "/")
        + routes.create_rest_routes(handler)
    )


uvicorn.run(application(*sys.argv[2:]), port=int(sys.argv[1]), access_log=False)
