"""An ADK agent that counts the messages of its session. Usage: adk_server.py PORT."""

import sys
from collections.abc import AsyncIterator

import uvicorn
from google.adk.a2a.utils.agent_to_a2a import to_a2a
from google.adk.agents import BaseAgent, InvocationContext
from google.adk.events import Event
from google.genai.types import ModelContent


class Visits(BaseAgent):
    async def _run_async_impl(self, ctx: InvocationContext) -> AsyncIterator[Event]:
        visits = sum(event.author == "user" for event in ctx.session.events)
        yield Event(author=self.name, content=ModelContent(str(visits)))


port = int(sys.argv[1])
uvicorn.run(to_a2a(Visits(name="visits"), host="127.0.0.1", port=port), port=port, access_log=False)
