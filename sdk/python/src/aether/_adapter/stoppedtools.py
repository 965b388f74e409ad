"""Finds out what became of the joined tools that an ended call has left without a result."""

import json

from .. import proto as pb
from .._worker.call import Call
from . import host
from .chat import Format
from .opentools import FINISHED, STOPPED, UNKNOWN
from .records import SHARED
from .toolserver import for_model


async def real_outcomes(
    call: Call, author: str, turn: dict[str, bytes], form: Format, *, show_results: bool
) -> dict[str, bytes]:
    """Returns the messages of `author`'s turn that change, by key."""
    if not any(UNKNOWN.encode() in data for data in turn.values()):
        return {}
    messages = {key: form.decode(data) for key, data in turn.items()}
    uses: dict[str, list[tuple[str, object]]] = {}  # Some models use their ids again.
    for key, message in messages.items():
        for tool_id, content in form.results(message):
            uses.setdefault(tool_id, []).append((key, content))
    changed = {}
    for tool_id, results in uses.items():
        key, content = results[-1]
        if [c for _, c in results].count(UNKNOWN) != 1 or content != UNKNOWN:
            continue
        query = pb.StoppedToolQuery(call_id=author, tool_call_id=tool_id, uses=len(results))
        get = pb.CallStateOperation.OP_TYPE_GET
        request = pb.CallStateOperation(op=get, key=SHARED, stopped_tool=query)
        response = await host.read_state(call, request)
        if response.HasField("stopped_tool"):
            form.set_result(messages[key], tool_id, *_outcome(response.stopped_tool, show_results))
            changed[key] = form.encode(messages[key])
    return changed


def _outcome(tool: pb.StoppedTool, show_result: bool) -> tuple[str, bool]:
    if not tool.finished:
        return STOPPED, True
    text, failed = for_model(json.loads(tool.result)) if tool.result else (FINISHED, False)
    return (text if show_result else UNKNOWN if failed else FINISHED), failed
