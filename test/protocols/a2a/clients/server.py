"""A server on the official A2A SDK, which knows nothing of the gateway. Usage: server.py PORT."""

import sys

import uvicorn
from a2a.helpers import new_task_from_user_message, new_text_part
from a2a.server.agent_execution import AgentExecutor, RequestContext
from a2a.server.events import EventQueue
from a2a.server.request_handlers import DefaultRequestHandler
from a2a.server.routes import create_agent_card_routes, create_jsonrpc_routes
from a2a.server.tasks import InMemoryTaskStore, TaskUpdater
from a2a.types import AgentCapabilities, AgentCard, AgentInterface
from script import count
from starlette.applications import Starlette


class Counter(AgentExecutor):
    async def execute(self, context: RequestContext, event_queue: EventQueue) -> None:
        if context.current_task is None:
            await event_queue.enqueue_event(new_task_from_user_message(context.message))
        task = TaskUpdater(event_queue, context.task_id, context.context_id)
        await task.start_work()
        written = False

        async def write(text: str) -> None:
            nonlocal written
            await task.add_artifact([new_text_part(text)], artifact_id="answer", append=written)
            written = True

        text = context.get_user_input()
        if text == "ask":
            await task.requires_input(task.new_agent_message([new_text_part("Which account?")]))
            return
        if text.startswith("/"):
            await count(text, write)
        else:
            await write(f"{text} owes nothing.")
        await task.complete()

    async def cancel(self, context: RequestContext, event_queue: EventQueue) -> None:
        await TaskUpdater(event_queue, context.task_id, context.context_id).cancel()


port = int(sys.argv[1])
url = f"http://127.0.0.1:{port}/"
card = AgentCard(
    name="Counter",
    description="Counts.",
    version="1",
    capabilities=AgentCapabilities(streaming=True),
    supported_interfaces=[
        AgentInterface(url=url, protocol_binding="JSONRPC", protocol_version="1.0")
    ],
)
handler = DefaultRequestHandler(Counter(), InMemoryTaskStore(), card)
routes = create_agent_card_routes(card) + create_jsonrpc_routes(handler, "/")
uvicorn.run(Starlette(routes=routes), host="127.0.0.1", port=port, log_level="warning")
