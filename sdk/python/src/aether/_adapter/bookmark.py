"""Lets a run skip the children, questions and output of the rounds that it does not repeat."""

import json

from .._worker.call import Call
from . import host


def bookmark(call: Call) -> str:
    return json.dumps(host.position_of(call))


def skip_to(call: Call, stored: str) -> None:
    host.continue_at(call, *json.loads(stored))
