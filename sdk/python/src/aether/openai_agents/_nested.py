"""Sees the runs that start inside a call. `as_tool` offers no other way to replace its agent."""

import asyncio
from typing import Any

from agents import RunConfig

from .._adapter import host
from .._adapter.proxy import Proxy
from .._messages.message import Drop
from ._agents import durable_agent, durable_config
from ._compat import wrap_runner
from ._hooks import durable_hooks
from ._steps import Run, entering, running


def intercept_runs() -> None:
    """Wraps the process's runner. That changes nothing for a run outside a call."""
    wrap_runner(_Runner)


class _Runner(Proxy):
    async def run(self, starting_agent: Any, input: Any, **options: Any) -> Any:
        run = running.get()
        if run and _starts(run, starting_agent):
            agent, options = _prepare(run, starting_agent, options)
            run.result = await self._original.run(agent, input, **options)
            return run.result
        step = host.current_step(run.journal.call) if run else None
        # The run of a hook is no part of the agent's, even if it uses the agent's model.
        is_part = run and (step or id(starting_agent) in run.copies)
        with entering(run if is_part else None):
            result = await self._original.run(starting_agent, input, **options)
        # A tool may also start a run in another thread, or leave one behind.
        if run and step and step.source.open and run.journal.loop is asyncio.get_running_loop():
            for usage in (response.usage for response in result.raw_responses):
                await run.journal.call.usage("delegate", usage.input_tokens, usage.output_tokens)
        return result

    def run_streamed(self, starting_agent: Any, input: Any, **options: Any) -> Any:
        run = running.get()
        if run and _starts(run, starting_agent):
            agent, options = _prepare(run, starting_agent, options)
            run.result = self._original.run_streamed(agent, input, **options)
            return run.result
        with entering(None):
            return self._original.run_streamed(starting_agent, input, **options)


def _starts(run: Run, agent: object) -> bool:
    return agent is run.agent and not host.current_step(run.journal.call)


def _prepare(run: Run, agent: Any, options: dict[str, Any]) -> tuple[Any, dict[str, Any]]:
    with run.journal.failing_turn():
        if options.get("session") is not None:
            raise Drop(
                f"a replay would add to the session of {agent.name!r} again; "
                "run that agent inside a function tool"
            )
        config = durable_config(options.get("run_config") or RunConfig())
        hooks = durable_hooks(run, options.get("hooks"))
        return durable_agent(run, agent), options | {"run_config": config, "hooks": hooks}
