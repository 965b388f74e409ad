"""A scripted model behind the Chat Completions, Responses and Messages APIs."""

import contextlib
import dataclasses
import hashlib
import json
import re
import threading
import uuid
from collections.abc import Callable, Iterable, Iterator, Sequence
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

Json = dict[str, Any]

_USAGE = {"prompt_tokens": 10, "completion_tokens": 1, "total_tokens": 11}
_TOKENS = {
    "input_tokens": 10,
    "output_tokens": 1,
    "total_tokens": 11,
    "input_tokens_details": {"cached_tokens": 0},
    "output_tokens_details": {"reasoning_tokens": 0},
}
_ERROR = {"error": {"message": "overloaded", "type": "server_error", "code": "server_error"}}


@dataclasses.dataclass
class Response:
    text: str = ""
    tools: Sequence[tuple[str, Json]] = ()
    items: Sequence[Json] = ()
    """Further output of the Responses API."""
    breaks: bool = False
    """The request fails; a stream does so after its text."""
    status: int = 200
    """With 0, the server sends no response."""
    headers: Json = dataclasses.field(default_factory=dict)
    edit: Callable[[Json, list[Json]], object] = lambda *_: None
    """Changes the whole response and the events of its stream."""
    ignores_stream: bool = False
    stalls: bool = False
    """The response never ends; a stream stops after its text."""
    cut: int | None = None
    """A stream has only so many events, and then its `fault`."""
    fault: str = "end"
    """A proxy's clean "end", a "drop" of the connection, or an "error" event."""


def use(tool: str, text: str = "", /, **arguments: object) -> Response:
    return Response(text, [(tool, arguments)])


class ScriptedModel(ThreadingHTTPServer):
    """Like a provider, it rejects unpaired tool calls and results, and outdated thinking.

    A model whose name has "claude" thinks before each response.
    """

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/v1"
        self.on_stall: Callable[[], object] = lambda: None
        self.admits_request: Callable[[], bool] = lambda: True
        self.has_usage = True
        """False makes a stream of Chat Completions report none."""
        self.streams_usage = True
        """False makes a stream report its usage only on request, as at OpenAI."""
        self.play([])
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()

    def play(self, script: Sequence[Response | str] | Callable[[Json], Response | str]) -> None:
        """Starts over, with a list of responses or a function of the request."""
        self.requests: list[Json] = []
        self.rejections: list[str] = []
        self.has_cut = False
        """A `cut` has shortened a stream."""
        self.respond = script if callable(script) else lambda _: script[len(self.requests) - 1]

    def prompts(self) -> list[list[tuple[str, Any]]]:
        """Returns the roles and the contents of each request, except those whose streams broke."""
        whole = (request for request in self.requests if not request.get("broke"))
        return [[(m["role"], m.get("content") or "") for m in r["messages"]] for r in whole]


class _Handler(BaseHTTPRequestHandler):
    server: ScriptedModel
    _headers: Iterable[tuple[str, str]] = ()

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if not self.server.admits_request():
            return
        if self.path.endswith("/responses"):
            request["messages"] = list(_messages(request))
        elif "/messages" in self.path:
            request["blocks"] = request["messages"]
            request["messages"] = list(_from_blocks(request))
        self.server.requests.append(request)
        with contextlib.suppress(ConnectionError):
            self._answer(request)

    def _answer(self, request: Json) -> None:
        if rejection := _unpaired(request["messages"]) or _outdated(request["messages"]):
            self.server.rejections.append(rejection)
            self._send(400, {"error": {"type": "invalid_request_error", "message": rejection}})
            return
        response = self.server.respond(request)
        response = Response(response) if isinstance(response, str) else response
        api = _message if "blocks" in request else _items if "input" in request else _completion
        whole, events, error = api(request, response, len(self.server.requests))
        response.edit(whole, events)
        self._headers = response.headers.items()
        if not response.status:
            pass
        elif response.status != 200:
            self._send(response.status, _ERROR)
        elif request.get("stream") and not response.ignores_stream:
            asked = request.get("stream_options", {}).get("include_usage")
            if not (self.server.has_usage and (self.server.streams_usage or asked)):
                events[-1].pop("usage", None)
            request.update({"broke": True} if response.breaks else {})
            self._stream(response, events, error)
        elif response.breaks:
            self._send(500, _ERROR)
        elif not response.stalls:
            self._send(200, whole)
        if response.stalls:
            self.server.on_stall()
            self.rfile.read()  # Until the client leaves.

    def _stream(self, response: Response, events: list[Json], error: Json) -> None:
        sent = events[: -1 if response.stalls or response.breaks else response.cut]
        is_cut = len(sent) < len(events)
        self.server.has_cut |= is_cut
        if response.breaks or (is_cut and response.fault == "error"):
            sent.append(error)
        self._begin(200, "text/event-stream", drops=is_cut and response.fault == "drop")
        for event in sent:
            name = f"event: {event['type']}\n" if "type" in event else ""
            self.wfile.write(f"{name}data: {json.dumps(event)}\n\n".encode())
        if not is_cut and "choices" in events[0]:
            self.wfile.write(b"data: [DONE]\n\n")

    def _begin(self, status: int, media_type: str, *, drops: bool = False) -> None:
        self.send_response(status)
        if drops:
            self.send_header("Content-Length", str(1 << 30))
        self.send_header("Content-Type", media_type)
        self.send_header("X-Should-Retry", "false")
        for header in self._headers:
            self.send_header(*header)
        self.end_headers()

    def _send(self, status: int, body: Json) -> None:
        self._begin(status, "application/json")
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_: object) -> None:
        pass


def _messages(request: Json) -> Iterator[Json]:
    """Converts a request of the Responses API."""
    if request.get("instructions"):
        yield {"role": "system", "content": request["instructions"]}
    for item in request["input"]:
        if item.get("type") == "function_call":
            yield {"role": "assistant", "tool_calls": [{"id": item["call_id"]}]}
        elif item.get("type") == "function_call_output":
            yield {"role": "tool", "tool_call_id": item["call_id"], "content": item["output"]}
        else:
            yield {"role": "assistant"} | item


def _from_blocks(request: Json) -> Iterator[Json]:
    """Converts a request of the Messages API, with one message for each block."""
    system = {"role": "system", "content": request.get("system", [])}
    for message in (system, *request["blocks"]):
        role, content = message["role"], message["content"]
        for block in [{"type": "text", "text": content}] if isinstance(content, str) else content:
            match block:
                case {"type": "thinking"}:
                    yield {"role": role, "thinking_blocks": [block]}
                case {"type": "tool_use"}:
                    yield {"role": role, "tool_calls": [block]}
                case {"type": "tool_result", "content": [{"text": text}] | text}:
                    yield {"role": "tool", "tool_call_id": block["tool_use_id"], "content": text}
                case _:
                    yield {"role": role, "content": block.get("text", [block])}


def _unpaired(messages: list[Json]) -> str:
    unanswered: list[str] = []
    for message in [*messages, {"role": "user"}]:
        if message["role"] == "tool":
            if message["tool_call_id"] not in unanswered:
                return "a result has no tool call"
            unanswered.remove(message["tool_call_id"])
        elif unanswered and (message["role"] == "user" or message.get("content")):
            return "a tool call has no result"
        unanswered += [call["id"] for call in message.get("tool_calls") or ()]
    return ""


def _outdated(messages: list[Json]) -> str:
    for index, message in enumerate(messages):
        for block in message.get("thinking_blocks", ()):
            if block["signature"] != _thinking(messages[:index])["signature"]:
                return f"the thinking block of message {index} is bound to a different conversation"
    return ""


def _thinking(prefix: list[Json]) -> Json:
    """The signature covers all earlier messages, with their own thinking."""
    signature = hashlib.sha256(json.dumps(prefix, sort_keys=True).encode()).hexdigest()
    return {"type": "thinking", "thinking": "Hm.", "signature": signature}


def _words(text: str) -> list[str]:
    return re.findall(r"\s*\S+\s*", text)


def _halves(arguments: Json) -> tuple[str, str]:
    """Splits {"amount": 1250} after its first digit."""
    text = json.dumps(arguments)
    return text[:-4], text[-4:]


# Each of the following returns the whole response, the events of its stream, and an error event.


def _completion(request: Json, response: Response, number: int) -> tuple[Json, list[Json], Json]:
    start: Json = {"role": "assistant"}
    if "claude" in request["model"]:  # The form of LiteLLM.
        start |= {"reasoning_content": "Hm.", "thinking_blocks": [_thinking(request["messages"])]}
    deltas, calls = [start, *({"content": word} for word in _words(response.text))], []
    for index, (name, arguments) in enumerate(response.tools):
        call = {"index": index, "id": f"call_{number}_{index}", "type": "function"}
        calls.append(call | {"function": {"name": name, "arguments": json.dumps(arguments)}})
        deltas.append({"tool_calls": [call | {"function": {"name": name, "arguments": ""}}]})
        for half in _halves(arguments):
            deltas.append({"tool_calls": [{"index": index, "function": {"arguments": half}}]})
    head = {"id": uuid.uuid4().hex, "created": 1, "model": request["model"]}
    end = {"index": 0, "finish_reason": "tool_calls" if calls else "stop"}
    message = start | {"content": response.text or None, "tool_calls": calls}
    whole = {"object": "chat.completion", "choices": [end | {"message": message}], "usage": _USAGE}
    chunks = [{"choices": [{"index": 0, "delta": delta}]} for delta in deltas]
    chunks.append({"choices": [end | {"delta": {}}], "usage": _USAGE})
    return head | whole, [head | c | {"object": "chat.completion.chunk"} for c in chunks], _ERROR


def _items(request: Json, response: Response, number: int) -> tuple[Json, list[Json], Json]:
    head = {"id": f"resp_{uuid.uuid4().hex}", "object": "response", "created_at": 1}
    head |= {"model": request["model"], "status": "in_progress", "output": []}
    items, events = list(response.items), [{"type": "response.created", "response": head}]

    def add(item: Json, empty: Json, kind: str, deltas: Sequence[str]) -> None:
        place = {"output_index": len(items), "item_id": item["id"], "content_index": 0}
        events.append(place | {"type": "response.output_item.added", "item": item | empty})
        events.extend(place | {"type": f"response.{kind}.delta", "delta": d} for d in deltas)
        events.append(place | {"type": "response.output_item.done", "item": item})
        items.append(item)

    if response.text:
        part = {"type": "output_text", "text": response.text, "annotations": []}
        item = {"type": "message", "role": "assistant", "status": "completed", "content": [part]}
        add(item | {"id": f"msg_{number}"}, {"content": []}, "output_text", _words(response.text))
    for index, (name, arguments) in enumerate(response.tools):
        item = {"type": "function_call", "name": name, "arguments": json.dumps(arguments)}
        item |= {"id": f"fc_{number}_{index}", "call_id": f"call_{number}_{index}"}
        add(item, {"arguments": ""}, "function_call_arguments", _halves(arguments))
    whole = head | {"status": "completed", "output": items, "usage": _TOKENS}
    events.append({"type": "response.completed", "response": whole})
    return whole, events, _ERROR["error"] | {"type": "error"}


def _message(request: Json, response: Response, number: int) -> tuple[Json, list[Json], Json]:
    usage = {"input_tokens": 10, "output_tokens": 1}
    head = {"id": f"msg_{uuid.uuid4().hex}", "type": "message", "role": "assistant"}
    head |= {"model": request["model"], "content": [], "usage": usage}
    blocks, events = [], [{"type": "message_start", "message": head}]

    def add(block: Json, empty: Json, deltas: list[Json]) -> None:
        place = {"index": len(blocks)}
        events.append(place | {"type": "content_block_start", "content_block": block | empty})
        events.extend(place | {"type": "content_block_delta", "delta": d} for d in deltas)
        events.append(place | {"type": "content_block_stop"})
        blocks.append(block)

    thinking, empty = _thinking(request["messages"]), {"thinking": "", "signature": ""}
    add(thinking, empty, [{"type": f"{key}_delta", key: thinking[key]} for key in empty])
    if response.text:
        deltas = [{"type": "text_delta", "text": word} for word in _words(response.text)]
        add({"type": "text", "text": response.text}, {"text": ""}, deltas)
    for index, (name, arguments) in enumerate(response.tools):
        block = {"type": "tool_use", "id": f"call_{number}_{index}", "name": name}
        deltas = [{"type": "input_json_delta", "partial_json": half} for half in _halves(arguments)]
        add(block | {"input": arguments}, {"input": {}}, deltas)
    end = {"stop_reason": "tool_use" if response.tools else "end_turn"}
    events += [{"type": "message_delta", "delta": end, "usage": usage}, {"type": "message_stop"}]
    error = {"type": "error", "error": {"type": "overloaded_error", "message": "overloaded"}}
    return head | end | {"content": blocks}, events, error
