"""The examples of the journal's specification, which all SDKs share."""

import json

import pytest
from google.protobuf.json_format import ParseDict

from aether._calls.question import build_question
from aether._journal.identity import digest, step_key
from aether._journal.order import TIMERS, Entry, Order, type_of
from gateway import ROOT

VECTORS = json.loads((ROOT / "testdata/journal.json").read_text())


def test_identities() -> None:
    for case in VECTORS["digests"]:
        assert digest(*case["parts"]) == case["expect"]
    for case in VECTORS["step_keys"]:
        assert step_key(case["call"], case["name"]) == case["expect"]
    for case in VECTORS["questions"]:
        spec = build_question(case["text"], case["data"], case["choices"], case["approvers"], None)
        assert spec.key == case["expect"]


@pytest.mark.parametrize("case", VECTORS["folds"], ids=lambda case: case["why"])
def test_fold(case: dict) -> None:
    order = Order()
    for entry in case["entries"]:
        order.apply(ParseDict(entry, Entry()))
    assert case["expect"] == {
        "order": len(order.entries),
        "results": sorted(order.results),
        "loose": list(order.loose),
        "stale": sorted(order.stale_children),
        "strikes": order.strikes,
        "unanswered": order.unanswered,
        "timers": {b.id: b.at_ms for b in order.begins.values() if type_of(b.id) in TIMERS},
    }


@pytest.mark.parametrize("case", VECTORS["strict_folds"], ids=lambda case: case["why"])
def test_strict_fold(case: dict) -> None:
    order = Order()
    for entry in case["entries"]:
        order.apply(ParseDict(entry, Entry()))
    assert case["expect"] == {
        "version": order.version,
        "required": list(order.required),
        "outcomes": sorted(order.outcomes()),
        "results": sorted(order.results),
        "strikes": order.strikes,
    }
