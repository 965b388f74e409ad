"""Runs each model request as a step."""

import dataclasses
import functools
from collections.abc import AsyncGenerator, AsyncIterator
from typing import Any

from agents import FunctionTool, Model, ModelResponse, ModelSettings, Usage
from openai.types.responses import Response, ResponseCompletedEvent

from .._adapter import outages
from .._adapter.hints import hint_if_uncounted
from .._adapter.proxy import Proxy
from .._adapter.serving import jsonable
from .._adapter.streams import Stream, UnendedStream
from .._adapter.toolfit import require_fit
from ._approvals import tool_key
from ._compat import decisions_of, url_of, watched_stream_response
from ._history import describe, is_malformed, said, tool_calls, without_thinking
from ._steps import Run, durable

_PARAMETERS = (
    "system_instructions",
    "input",
    "model_settings",
    "tools",
    "output_schema",
    "handoffs",
)


def durable_model(model: Any) -> Any:
    """Leaves the name of a model to `durable_provider`."""
    if not isinstance(model, Model) or isinstance(model, Proxy):
        return model

    async def get(run: Run, *args: Any, **kwargs: Any) -> ModelResponse:
        request = _Request(run, model, args, kwargs)
        stored = await request.step(streams=bool(run.reporter and run.reporter.streams))
        return request.response or _convert(_decode(stored), stored["decisions"])

    async def stream(run: Run, *args: Any, **kwargs: Any) -> AsyncIterator[Any]:
        """Serves `as_tool(on_stream=...)`. The agent must not act before the step is stored."""
        request = _Request(run, model, args, kwargs)
        stored = await request.step(streams=True)
        end = ResponseCompletedEvent.construct(type="response.completed", response=_decode(stored))
        if stored["decisions"]:
            end = model.with_turn_decision(end, **stored["decisions"])
        for event in request.events or [end]:
            yield event

    return Proxy(
        model,
        get_response=durable(model.get_response, get),
        stream_response=durable(model.stream_response, stream),
    )


def durable_provider(provider: Any) -> Any:
    return Proxy(provider, get_model=lambda name: durable_model(provider.get_model(name)))


async def end_round(run: Run, items: Any) -> None:
    """Reports the results that no tool's step has reported."""
    if run.reporter and run.reporter.unreported:
        write = functools.partial(
            run.reporter.write_other_results, [] if isinstance(items, str) else items
        )
        await run.journal.step(run.key("results"), write)
        run.reporter.unreported = {}


class _Request:
    def __init__(self, run: Run, model: Model, args: Any, kwargs: dict[str, Any]) -> None:
        self.response: ModelResponse | None = None
        self.events: list[Any] = []
        self._run = run
        self._model = model
        self._args, self._kwargs = args, kwargs
        self._named = dict(zip(_PARAMETERS, args, strict=False)) | kwargs
        schema = self._named["output_schema"]
        self._structured = schema is not None and not schema.is_plain_text()

    async def step(self, *, streams: bool) -> Any:
        run, reporter, name = self._run, self._run.reporter, self._name()
        await end_round(run, self._named["input"])
        if reporter:
            await reporter.admit(wait=False)
            reporter.previews.begin(name)
        stored = await run.journal.step(name, functools.partial(self._perform, streams))
        run.round += 1
        run.tool_calls = tool_calls(stored["output"])
        self._require_tools(name)
        if reporter and name in run.journal.history.outdated:
            stored["output"] = [without_thinking(item) for item in stored["output"]]
        if reporter:
            reporter.previews.add(name, stored["preview"])
            handoffs = self._named["handoffs"]
            reporter.begin_round(stored["output"], handoffs, structured=self._structured)
        return stored

    def _schemas(self, name: str) -> list[dict[str, Any]]:
        """Returns the parameters of the tools and handoffs with a name."""
        tools = (tool for tool in self._named["tools"] if isinstance(tool, FunctionTool))
        handoffs = [h.input_json_schema for h in self._named["handoffs"] if h.tool_name == name]
        return [tool.params_json_schema for tool in tools if tool.name == name] + handoffs

    def _require_tools(self, step: str) -> None:
        run = self._run
        for use in run.tool_calls:
            schemas = self._schemas(use["name"])
            if run.has_finished(tool_key(run, use["name"], use["call_id"], use["arguments"])):
                schemas = [{} for _ in schemas]  # Its replay needs only the name.
            with run.journal.failing_turn():
                require_fit(run.journal.records, step, describe(use), schemas)

    def _name(self) -> str:
        """The framework may retry a request. A replay skips the tries that have failed."""
        run, key = self._run, self._run.key("model")
        name = next((name for name in run.journal.finished if name.startswith(key)), "")
        while not name or name in run.journal.failed:
            name = run.next_name(key)
        return name

    async def _perform(self, streams: bool) -> dict[str, Any]:
        call, reporter = self._run.journal.call, self._run.reporter
        with outages.own_step(call, self._run.key("model")):
            send, given = functools.partial(self._send, streams), self._named["input"]
            given = [{"role": "user", "content": given}] if isinstance(given, str) else given
            response = await self._run.journal.history.shortener.request(send, given)
        self.response, usage = response, response.usage
        counts = usage.input_tokens or 0, usage.output_tokens or 0
        hint_if_uncounted(call, sum(counts), "its server and ModelSettings.include_usage")
        name = getattr(self._model, "model", None)
        label = name if name and isinstance(name, str) else "unknown"
        await call.usage(label, *counts)
        items, decisions = jsonable(response.to_input_items()), decisions_of(response)
        if reporter:
            await reporter.write_response(items)
        return {
            "id": response.response_id,
            "output": items,
            "usage": jsonable(_counts(usage)),
            "decisions": decisions,
            "preview": reporter.previews.written() if reporter else "",
        }

    async def _send(self, streams: bool, items: list[Any]) -> ModelResponse:
        items = [item | {"arguments": "{}"} if is_malformed(item) else item for item in items]
        if "input" in self._kwargs:
            self._kwargs["input"] = items
        else:
            self._args = (self._args[0], items, *self._args[2:])
        if streams:
            return await self._stream_or_repeat()
        return await self._model.get_response(*self._args, **self._kwargs)

    async def _stream_or_repeat(self) -> ModelResponse:
        name = getattr(self._model, "model", None)
        stream = Stream(self._run.journal.call, name, url_of(self._model))
        if stream.is_wanted:
            with stream.suppressing_faults():
                return await self._stream(stream)
        self.events, reporter = [], self._run.reporter
        if reporter:
            await reporter.previews.withdraw()
        if any(stream.tokens):
            await self._run.journal.call.usage(stream.model_name, *stream.tokens)
        response = await self._model.get_response(*self._args, **self._kwargs)
        stream.note_plain_success()
        if reporter:
            text = "".join(map(said, jsonable(response.to_input_items())))
            await reporter.write_text(text, structured=self._structured)
        return response

    async def _stream(self, stream: Stream) -> ModelResponse:
        args = [_with_usage(value) for value in self._args]
        kwargs = {name: _with_usage(value) for name, value in self._kwargs.items()}
        events = watched_stream_response(self._model, stream)(*args, **kwargs)
        end = None
        try:
            async for event in events:
                self.events.append(event)
                stream.has_begun = True
                if event.type == "response.completed":
                    end = event
                elif event.type == "response.incomplete":
                    end, stream.finish_reason = event, "incomplete"
                if self._run.reporter:
                    await self._run.reporter.write_event(event, structured=self._structured)
        finally:
            if isinstance(events, AsyncGenerator):
                await events.aclose()
        if end is None:
            raise UnendedStream("the stream has stopped before its end event")
        if usage := end.response.usage:
            stream.tokens = usage.input_tokens or 0, usage.output_tokens or 0
        done = [event.item for event in self.events if event.type == "response.output_item.done"]
        end.response.output = end.response.output or done
        uses = [use for use in end.response.output if use.type == "function_call"]
        stream.require_whole(((u.call_id, self._arguments(u)) for u in uses), must_end=False)
        return _convert(end.response, decisions_of(end))

    def _arguments(self, use: Any) -> str:
        has_parameters = any(schema.get("properties") for schema in self._schemas(use.name))
        return use.arguments or ("" if has_parameters else "{}")


def _with_usage(argument: Any) -> Any:
    """A whole response has token counts, but a stream of Chat Completions only on request."""
    if isinstance(argument, ModelSettings) and argument.include_usage is None:
        return dataclasses.replace(argument, include_usage=True)
    return argument


def _counts(usage: object) -> dict[str, Any]:
    values = {field.name: getattr(usage, field.name, None) for field in dataclasses.fields(Usage)}
    return {name: value for name, value in values.items() if "tokens" in name and value is not None}


def _decode(stored: dict[str, Any]) -> Response:
    """Like OpenAI's client, it does not validate, so it keeps the fields of other providers."""
    return Response.construct(id=stored["id"], output=stored["output"], usage=stored["usage"])


def _convert(response: Response, decisions: dict[str, Any]) -> ModelResponse:
    usage = Usage(requests=1, **_counts(response.usage))
    return ModelResponse(response.output, usage, response.id, **decisions)
