"""A chat finds each change that an agent makes to an earlier message in place."""

import json
import pickle
import random

import pydantic
import pytest

from aether._adapter import chat
from aether._adapter.memo import Memo


class Message(pydantic.BaseModel, extra="allow"):
    content: dict


def open_chat(message):
    changes = []
    form = chat.Format(pickle.dumps, pickle.loads, lambda _: "id")
    stored = {"call:0": pickle.dumps(message)}
    return chat.Chat("messages", stored, form, "run", changes.append, Memo()), changes


def content():
    return {"empty": [], "first": [1, 2], "second": [3], "flags": {"a": 1, "b": 1}}


@pytest.mark.parametrize(
    ("extra", "edit"),
    [
        ({}, lambda m: m.content["empty"].append(None)),
        ({}, lambda m: m.content["second"].insert(0, m.content["first"].pop())),
        ({}, lambda m: m.content["flags"].update(a=True)),
        ({}, lambda m: m.content["flags"].update(a=m.content["flags"].pop("a"))),
        ({}, lambda m: setattr(m, "note", "new")),
        ({}, lambda m: object.__setattr__(m, "__dict__", {"content": {}})),
        ({"raw": bytearray(1)}, lambda m: m.raw.append(1)),
    ],
)
def test_edit_is_stored_or_undone(extra, edit):
    original = Message(content=content(), **extra)
    opened, changes = open_chat(original)
    edit(opened.earlier()[0])
    [restored] = opened.earlier()
    assert repr(restored) == repr(original)

    edit(restored)
    opened.set_turn(opened.revise([restored]))
    assert repr(pickle.loads(changes[0]["edited"]["call:0"])) == repr(restored)


@pytest.mark.parametrize("message", [content(), Message(content=content())])
def test_untouched_message_is_not_pickled_again(monkeypatch, message):
    opened, _ = open_chat(message)
    monkeypatch.delattr(chat, "_snapshot")
    assert opened.revise(opened.earlier()) == []


@pytest.mark.parametrize("seed", range(5))
def test_next_call_reads_the_list_that_the_agent_has_left(seed):
    rng, stored, memo, changes = random.Random(seed), {}, Memo(), []
    form = chat.Format(lambda m: json.dumps(m).encode(), json.loads, lambda m: m["id"])

    def new_message():
        return {"id": rng.random()}

    edits = [
        lambda messages: messages.append(new_message()),
        lambda messages: messages.insert(0, new_message()),
        lambda messages: messages.pop(),
        lambda messages: messages.reverse(),
        lambda messages: messages.append({**messages.pop(), "note": rng.random()}),
        lambda messages: rng.choice(messages).update(note=rng.random()),
    ]
    for call in map(str, range(60)):
        memo = Memo(memo)
        opened = chat.Chat("messages", stored, form, f"run {call}", changes.append, memo)
        expected = list(map(json.loads, stored.values()))
        if rng.random() < 0.2:
            expected.append(new_message())
            opened.append(expected[-1])
        messages = opened.earlier()
        assert messages == expected
        for _ in range(rng.randint(1, 3)):
            (rng.choice(edits) if messages else edits[0])(messages)
            turn = opened.revise(messages)
            opened.set_turn(turn)
            assert opened.earlier() + turn == messages
        chat.apply(stored, call, changes[-1])
        assert list(map(json.loads, stored.values())) == messages
