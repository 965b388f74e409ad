"""One turn of a call: it runs the agent up to its end, or to a question without a reply."""

from typing import Any

import agents
from agents import Agent, Runner

from .._adapter import host
from .._adapter.answer import conclude, has_concluded, stored_answer
from .._adapter.memory import Memory
from .._adapter.modelerrors import is_refusal
from .._adapter.questions import Questions
from .._adapter.records import Records, digest
from .._adapter.request import map_request
from .._adapter.segments import Cache, conversation_of
from .._adapter.serving import resolve
from .._adapter.unstored import Intake, read_prompt
from .._messages.message import Drop
from .._worker.call import Call
from ._agents import durable_agent, durable_config
from ._approvals import decide
from ._compat import interruptions_of
from ._context import Context, copy_of
from ._history import History, Item, content_of
from ._hooks import durable_hooks
from ._models import end_round
from ._options import Options, reachable
from ._reporter import Reporter
from ._steps import Journal, Run, entering

_PASSED = ("hooks", "max_turns", "error_handlers")
_AGENT = "agent"
"""The record with the name of the call's first agent, and the value with that of its last."""


async def answer(agent: Agent[Any], options: Options, cache: Cache, call: Call) -> object:
    records = await Records(call, cache).load()
    if has_concluded(records):
        return stored_answer(records)
    memory = await Memory(records).load()
    if options.get("keep_agent"):
        agent = _kept_agent(agent, memory)
    config = durable_config(await resolve(options["run_config"], call))
    # The framework derives the key of OpenAI's prompt cache from the group.
    group = digest(conversation_of(host.assignment_of(call))) if call.context_id else call.id
    config.group_id = config.group_id or group
    guards = len(agent.input_guardrails) + len(config.input_guardrails or ())
    history = await History.open(memory)
    await history.add_unstored(
        Intake(mapped="input" in options, guarded=guards > 0, history=options.get("history"))
    )
    limit = getattr(getattr(config, "session_settings", None), "limit", None)
    start = history.begin(await _request(records, options), limit)
    context = await _context(memory, options)
    speaks = "output" not in options and not config.output_guardrails
    reporter = Reporter(history, speaks=speaks, streams=options.get("stream", True), guards=guards)
    journal = Journal(history, context)
    run = Run(journal, path="", agent=None, reporter=reporter)
    passed = {k: await resolve(v, call) for k, v in options.items() if k in _PASSED}
    passed["hooks"] = durable_hooks(run, passed.get("hooks"))
    questions = Questions(records, options, history.flush)
    with run.journal.cleanup as cleanup:
        cleanup.callback(reporter.close)
        result = await _advance(
            run, agent, start, context=context.value, run_config=config, **passed
        )
        while interruptions_of(result):
            state = await decide(run.journal, questions, result)
            result = await _advance(run, agent, state, run_config=config, **passed)
    items = _new_items(result, config)
    await end_round(run, items)
    output = result.final_output
    if "output" in options:
        output = await resolve(options["output"], output)
    context.finish()
    if options.get("keep_agent"):
        memory.set_value(_AGENT, result.last_agent.name)
    history.end(items)
    rest = await conclude(records, reporter.previews.shown, reporter.remarks, output)
    await memory.finish()
    return rest


async def _advance(run: Run, agent: Agent[Any], start: Any, **options: Any) -> Any:
    journal = run.journal
    try:
        with entering(run):
            result = await Runner.run(durable_agent(run, agent), start, **options)
    except (
        agents.InputGuardrailTripwireTriggered,
        agents.OutputGuardrailTripwireTriggered,
    ) as trip:
        name = trip.guardrail_result.guardrail.get_name()
        journal.failure = Drop(f"the guardrail {name!r} has stopped the agent")
    except Exception as error:
        journal.failure = journal.failure or error
        if is_refusal(error) and not run.round:
            await journal.history.forget_request()
    if journal.failure:
        raise journal.failure
    return result


async def _request(records: Records, options: Options) -> str | list[Item]:
    if "input" not in options:
        content = content_of(await read_prompt(records))
        return content if isinstance(content, str) else [{"role": "user", "content": content}]
    request = await map_request(options["input"], records.call)
    if not isinstance(request, str | list):
        raise Drop(f"`input` must return a str or a list of items, not a {type(request).__name__}")
    return request


async def _context(memory: Memory, options: Options) -> Context:
    given = options.get("context")
    value = await resolve(given, memory.records.call) if callable(given) else copy_of(given)
    return Context(value, memory, keep=options.get("keep_context", not callable(given)))


def _kept_agent(first: Agent[Any], memory: Memory) -> Agent[Any]:
    """Returns `first` if a deploy has removed the agent that answered last."""
    name = memory.records.get(_AGENT) or memory.value(_AGENT) or first.name
    memory.records.put(_AGENT, name)
    return next((agent for agent in reachable(first) if agent.name == name), first)


def _new_items(result: Any, config: object) -> list[Item]:
    """Returns what the framework would add to a `Session`."""
    items = [item.to_input_item() for item in result.new_items if item.type != "tool_approval_item"]
    if getattr(config, "reasoning_item_id_policy", None) == "omit":
        for item in items:
            if item.get("type") == "reasoning":
                item.pop("id", None)
    return items
