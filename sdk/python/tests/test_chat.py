"""A chat finds each change that an agent makes to an earlier message in place."""

import pickle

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
