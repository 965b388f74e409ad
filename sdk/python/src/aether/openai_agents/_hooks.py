"""Runs the lifecycle hooks as steps, so that a replay skips them."""

from typing import Any

from agents import AgentHooks, RunHooks

from .._adapter.hints import hint
from .._adapter.proxy import Proxy
from ._steps import Run, durable


def durable_hooks(run: Run, hooks: Any) -> Any:
    """A call of version 0 has no steps for its hooks, and so runs them in each replay."""
    if hooks is None or run.journal.call.version == 0 or isinstance(hooks, Proxy):
        return hooks
    base, owner = (AgentHooks(), "agent") if hasattr(hooks, "on_start") else (RunHooks(), "run")
    methods = {}
    for name, default in vars(type(base)).items():
        hook = getattr(hooks, name, None)
        # A hook that the author has not defined takes none of the call's steps.
        if name.startswith("on_") and hook and getattr(hook, "__func__", None) is not default:
            methods[name] = _durable(f"{owner} hook {name}", hook)
    return Proxy(hooks, **methods)


def _durable(label: str, hook: Any) -> Any:
    async def as_step(run: Run, *args: Any, **kwargs: Any) -> None:
        async def perform() -> None:
            before = [(agent, dict(vars(agent))) for _, agent in run.copies.values()]
            await hook(*args, **kwargs)
            if any(vars(a).get(k) is not v for a, fields in before for k, v in fields.items()):
                hint(
                    run.journal.call,
                    f"the {label} has changed an agent, which a replay does not repeat; "
                    "keep the change in `context`",
                )

        tool_id = getattr(args[0], "tool_call_id", "") if args else ""
        await run.journal.step(run.next_name(run.key(label, tool_id)), perform)

    return durable(hook, as_step)
