"""Takes a call's answer from the output of its graph."""

import collections
import logging
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from langchain_core.messages import BaseMessage

from .._adapter.answer import settle
from .._adapter.hints import hint
from .._adapter.records import digest
from .._adapter.serving import as_output, jsonable, resolve
from .._messages.message import Drop
from .._worker.call import Call
from ._forgotten import Forgotten
from ._messages import answer_texts, chat_of, is_spoken, last_request
from ._options import Options
from ._speech import Said

log = logging.getLogger("aether")


def mark_earlier(messages: Sequence[BaseMessage]) -> list[str]:
    """Returns the marks by which `write_result` tells these messages from new ones."""
    return [_mark(m) for m in messages if is_spoken(m) or m is messages[-1]]


async def write_result(
    call: Call,
    output: Any,
    earlier: list[str] | None,
    forgotten: Forgotten,
    said: list[Said],
    options: Options,
) -> object:
    """Corrects the main text, and returns the rest of the answer."""
    chat = chat_of(output)
    new = _new_messages(chat or [], call.id, earlier, said)
    structured = output.get("structured_response") if isinstance(output, dict) else None
    if options.keys() & {"nodes", "output", "output_key"}:
        has_text = await _settle_chosen(call, said, new, output)
        if "output_key" in options:
            return as_output(_value_of(output, options["output_key"]))
        if "output" in options:
            return as_output(await resolve(options["output"], output))
        return as_output(output if chat is None and not has_text else structured)
    previews = [s.preview for s in said if s.shown]
    if chat is None:
        result = as_output(output)
        if isinstance(result, str):
            await settle(call, previews, [result])
            return None
        await settle(call, previews, _among_values(said, output))
        return result
    texts = answer_texts(new, structured=structured is not None)
    texts = texts or _among_values(said, output) or _among_messages(said, chat)
    if not texts and forgotten.cleared and options.get("stream", True):
        texts = forgotten.cleared
    elif not texts and forgotten.cleared:
        # A guard may have deleted text that no reader has seen. The adapter cannot know.
        log.warning("call %s has no answer: the graph deleted its messages; set `nodes`", call.id)
    elif not texts and structured is None and not forgotten.shortened:
        hint(call, "the graph has added no assistant message; set `output` or --output-key")
    kept = {message.id for message in chat if message.id}
    shortened = [text for message_id, text in forgotten.shortened if message_id not in kept]
    await settle(call, previews, shortened + texts)
    return as_output(structured)


def _value_of(output: object, key: str) -> object:
    if not isinstance(output, dict) or key not in output:
        raise missing_output(key)
    return output[key]


def missing_output(key: str) -> Drop:
    return Drop(f"the graph has ended without writing a value for its output key {key!r}")


def _new_messages(
    chat: list[BaseMessage], request_id: str, earlier: list[str] | None, said: list[Said]
) -> list[BaseMessage]:
    """`earlier` is None for a call that began with unsegmented records."""
    requests = [i for i, message in enumerate(chat) if message.id == request_id]
    if not requests and earlier is None:
        requests = [i for i, message in enumerate(chat) if message.type == "human"]
    old = collections.Counter(earlier)
    if requests:
        return [m for m in chat[requests[-1] + 1 :] if not m.id or _mark(m) not in old]
    new, copies = [], _copies(chat, said)
    for index, message in enumerate(chat):
        # A reducer gives an id to a message of the input that had none.
        mark = _mark(message) if _mark(message) in old else _text_mark(message)
        if old[mark]:
            old[mark] -= 1
        elif index not in copies:
            new.append(message)
    return new


def _copies(chat: list[BaseMessage], said: list[Said]) -> set[int]:
    """Finds earlier turns with new ids: they precede the last request, and no node said them."""
    own_texts = collections.Counter(s.text_digest for s in said)
    own_ids = {s.message_id for s in said}
    request, copies = last_request(chat), set()
    for index, message in reversed(list(enumerate(chat))):
        text = digest(str(message.text))
        if is_spoken(message) and own_texts[text]:
            own_texts[text] -= 1
        elif index < request and message.id not in own_ids:
            copies.add(index)
    return copies


def _among_messages(said: list[Said], chat: list[BaseMessage]) -> list[str]:
    """Returns the nodes' texts in a chat. One with a reused id stands before its request."""
    return _among_values(said, [str(message.text) for message in chat if is_spoken(message)])


def _mark(message: BaseMessage) -> str:
    return digest(message.id)[:12] if message.id else _text_mark(message)


def _text_mark(message: BaseMessage) -> str:
    return digest(message.type, str(message.text))[:12]


async def _settle_chosen(call: Call, said: list[Said], new: list[BaseMessage], output: Any) -> bool:
    """Gives the chosen nodes' texts their last form. Returns whether the answer has text."""
    by_id = {message.id: index for index, message in enumerate(new) if message.id}
    by_text = {digest(str(message.text)): index for index, message in enumerate(new)}
    places = {s: by_id.get(s.message_id, by_text.get(s.text_digest)) for s in said}
    # The author has chosen these texts, although the graph does not keep them as messages.
    staying = {s.step for s in said if s.shown and places[s] is None}
    others = [s for s in said if not (s.shown and s.step in staying)]
    chosen = {places[s] for s in others}
    texts = [str(message.text) for index, message in enumerate(new) if index in chosen]
    texts = texts or _among_values(others, output)
    await settle(call, [s.preview for s in others if s.shown], texts, follows_text=bool(staying))
    return bool(texts or staying)


def _among_values(said: Iterable[Said], output: Any) -> list[str]:
    """Returns the texts of the nodes that are values of the output, beside its messages."""
    if isinstance(output, dict):
        output = {key: value for key, value in output.items() if key != "messages"}
    values = {digest(text.strip()): text for text in _strings(jsonable(output))}
    digests = dict.fromkeys(s.trimmed_digest for s in said)
    return [values[key] for key in digests if key in values]


def _strings(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _strings(item)
