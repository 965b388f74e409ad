"""A stand-in for a model, with the streaming form of OpenAI's chat completions API.

After each user message it calls every offered tool once, and then repeats the results.
The model "mock-shop" calls only a tool that the message names, with the message's number.
It prints its base URL, and then one line of JSON for each finished response.
"""

import argparse
import base64
import contextlib
import json
import re
import time
import uuid
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

Json = dict[str, Any]


def parts_of(message: Json) -> list[Json]:
    content = message["content"]
    return [{"text": content}] if isinstance(content, str) else content


def text_of(message: Json) -> str:
    return " ".join(part["text"] for part in parts_of(message) if "text" in part)


def describe_files(message: Json) -> Iterator[str]:
    for part in parts_of(message):
        if file := part.get("file"):
            size = len(base64.b64decode(file["file_data"].partition(",")[2]))
            yield f"I have read {file.get('filename')} ({size} bytes)."


def serve_customer(prompt: str, tools: list[Json], messages: list[Json]) -> Json:
    """Like a real model, it repeats a tool call unless it reads that the first is pending."""
    tool = next((tool for tool in tools if tool["name"] in prompt.lower()), None)
    order = re.search(r"\d+", prompt)
    if not tool or not order:
        return {"text": "I can refund an order, or help you pay for one. What is its number?"}
    arguments = dict.fromkeys(tool["parameters"]["required"], order[0])
    call = {"name": tool["name"], "arguments": json.dumps(arguments)}
    earlier = {use["id"]: use["function"] for m in messages for use in m.get("tool_calls", ())}
    results = [text_of(m) for m in messages if earlier.get(m.get("tool_call_id")) == call]
    if any("pending" in result for result in results):
        return {"text": f"Your request for order {order[0]} is still pending."}
    return {"text": "", "call": call}


def respond(request: Json) -> Json:
    """Returns the next text and tool call."""
    messages = request["messages"]
    last = max(i for i, message in enumerate(messages) if message["role"] == "user")
    prompt = text_of(messages[last])
    results = [text_of(message) for message in messages[last:] if message["role"] == "tool"]
    tools = [tool["function"] for tool in request.get("tools", ())]
    response = {"prompt": prompt, "tools": [tool["name"] for tool in tools], "step": len(results)}
    if request["model"] == "mock-shop":
        if results:
            was_relayed = messages[-2]["tool_calls"][0]["function"]["name"] == "pay"
            return response | {"text": "Anything else?" if was_relayed else results[-1]}
        return response | serve_customer(prompt, tools, messages)
    if len(results) >= len(tools):
        return response | {"text": " ".join([*describe_files(messages[last]), *results]) or prompt}
    tool = tools[len(results)]
    arguments = dict.fromkeys(tool["parameters"].get("required", ()), [prompt, *results][-1])
    call = {"name": tool["name"], "arguments": json.dumps(arguments)}
    return response | {
        "text": f"I will use {tool['name']}." if len(tools) > 1 else "",
        "call": call,
    }


def chunks(request: Json, response: Json) -> Iterator[Json]:
    words = re.findall(r"\S+\s*", response["text"])
    deltas: list[Json] = [{"role": "assistant"}, *({"content": word} for word in words)]
    if call := response.get("call"):
        use = {"index": 0, "id": f"call_{uuid.uuid4().hex}", "type": "function", "function": call}
        deltas.append({"tool_calls": [use]})
    for delta in deltas:
        yield {"choices": [{"index": 0, "delta": delta}]}
    end = {"index": 0, "delta": {}, "finish_reason": "tool_calls" if call else "stop"}
    counts = {"prompt_tokens": len(request["messages"]), "completion_tokens": len(deltas)}
    yield {"choices": [end], "usage": counts | {"total_tokens": sum(counts.values())}}


class Handler(BaseHTTPRequestHandler):
    delay = 0.0

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path != "/v1/chat/completions" or not request.get("stream"):
            self.send_error(400, "The mock serves only streamed chat completions")
            return
        response = respond(request)
        header = {
            "id": uuid.uuid4().hex,
            "object": "chat.completion.chunk",
            "created": int(time.time()),
            "model": request["model"],
        }
        with contextlib.suppress(ConnectionError):
            self.send_response(200)
            self.send_header("Content-Type", "text/event-stream")
            self.end_headers()
            for chunk in chunks(request, response):
                time.sleep(self.delay)
                self.wfile.write(f"data: {json.dumps(header | chunk)}\n\n".encode())
            print(json.dumps(response) + "\n", end="", flush=True)
            self.wfile.write(b"data: [DONE]\n\n")

    def log_request(self, *_: object) -> None:
        pass


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=8100, help="0 chooses a free port")
    parser.add_argument("--delay", type=float, default=0.1, help="the seconds between two words")
    options = parser.parse_args()
    Handler.delay = options.delay
    with ThreadingHTTPServer(("127.0.0.1", options.port), Handler) as server:
        print(f"http://127.0.0.1:{server.server_port}/v1", flush=True)
        server.serve_forever()
