"""A scripted model behind OpenAI's Chat Completions and Responses APIs."""

import contextlib
import dataclasses
import json
import re
import threading
import uuid
from collections.abc import Callable, Iterator, Sequence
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
    breaks: bool = False
    """The request fails; a stream does so after its text."""
    status: int = 200
    stalls: bool = False
    """The response never ends; a stream stops after its text."""


def use(tool: str, text: str = "", /, **arguments: object) -> Response:
    return Response(text, [(tool, arguments)])


class ScriptedModel(ThreadingHTTPServer):
    """Like a provider, it rejects a history with an unanswered tool call."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/v1"
        self.on_stall: Callable[[], object] = lambda: None
        self.admits_request: Callable[[], bool] = lambda: True
        self.streams_usage = True
        """False makes a stream report its usage only on request, as at OpenAI."""
        self.play([])
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()

    def play(self, script: Sequence[Response | str] | Callable[[Json], Response | str]) -> None:
        """Starts over, with a list of responses or a function of the request."""
        self.requests: list[Json] = []
        self.respond = script if callable(script) else lambda _: script[len(self.requests) - 1]

    def prompts(self) -> list[list[tuple[str, Any]]]:
        """Returns the roles and the contents of each request."""
        return [[(m["role"], m.get("content") or "") for m in r["messages"]] for r in self.requests]


class _Handler(BaseHTTPRequestHandler):
    server: ScriptedModel

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if not self.server.admits_request():
            return
        if self.path.endswith("/responses"):
            request["messages"] = list(_messages(request))
        self.server.requests.append(request)
        with contextlib.suppress(ConnectionError):
            self._answer(request)

    def _answer(self, request: Json) -> None:
        messages = request["messages"]
        asked = {call["id"] for message in messages for call in message.get("tool_calls") or ()}
        if asked - {message.get("tool_call_id") for message in messages}:
            self._send(400, {"error": {"message": "a tool call has no result"}})
            return
        response = self.server.respond(request)
        response = Response(response) if isinstance(response, str) else response
        calls = [
            {
                "index": index,
                "id": f"call_{len(self.server.requests)}_{index}",
                "type": "function",
                "function": {"name": name, "arguments": json.dumps(arguments)},
            }
            for index, (name, arguments) in enumerate(response.tools)
        ]
        head = {"id": uuid.uuid4().hex, "created": 1, "model": request["model"]}
        end = {"index": 0, "finish_reason": "tool_calls" if calls else "stop"}
        if response.status != 200:
            self._send(response.status, _ERROR)
        elif "input" in request:
            self._answer_with_items(request, response, calls)
        elif request.get("stream"):
            self._begin(200, "text/event-stream")
            for chunk in _chunks(response, calls, end):
                if not self.server.streams_usage and "stream_options" not in request:
                    chunk.pop("usage", None)
                event = json.dumps(head | chunk | {"object": "chat.completion.chunk"})
                self.wfile.write(f"data: {event}\n\n".encode())
            if not response.stalls:
                self.wfile.write(b"data: [DONE]\n\n")
        elif response.breaks:
            self._send(500, _ERROR)
        elif not response.stalls:
            message = {"role": "assistant", "content": response.text or None, "tool_calls": calls}
            choices = [end | {"message": message}]
            self._send(
                200, head | {"object": "chat.completion", "choices": choices, "usage": _USAGE}
            )
        if response.stalls:
            self.server.on_stall()
            self.rfile.read()  # Until the client leaves.

    def _answer_with_items(self, request: Json, response: Response, calls: list[Json]) -> None:
        part = {"type": "output_text", "text": response.text, "annotations": []}
        message = {"type": "message", "role": "assistant", "status": "completed", "content": [part]}
        items = [message | {"id": f"msg_{len(self.server.requests)}"}] if response.text else []
        items += [{"type": "function_call", "call_id": c["id"], **c["function"]} for c in calls]
        whole = {"id": uuid.uuid4().hex, "status": "completed", "output": items, "usage": _TOKENS}
        if request.get("stream"):
            self._begin(200, "text/event-stream")
            events = [{"type": "response.output_text.delta", "delta": response.text}]
            if not response.stalls and not response.breaks:
                events.append({"type": "response.completed", "response": whole})
            self.wfile.write("".join(f"data: {json.dumps(e)}\n\n" for e in events).encode())
        elif not response.stalls:
            self._send(200, whole)

    def _begin(self, status: int, media_type: str) -> None:
        self.send_response(status)
        self.send_header("Content-Type", media_type)
        self.send_header("X-Should-Retry", "false")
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
            yield item


def _chunks(response: Response, calls: list[Json], end: Json) -> Iterator[Json]:
    words = ({"content": word} for word in re.findall(r"\s*\S+\s*", response.text))
    for delta in ({"role": "assistant"}, *words, *({"tool_calls": [call]} for call in calls)):
        yield {"choices": [{"index": 0, "delta": delta}]}
    if not response.stalls:
        yield _ERROR if response.breaks else {"choices": [end | {"delta": {}}], "usage": _USAGE}
