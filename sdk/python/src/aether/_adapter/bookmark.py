"""Lets a run skip the children, questions and output of the rounds that it does not repeat."""

import json

from .._worker.call import Call


def bookmark(call: Call) -> str:
    run = call._require_replay("an agent")
    return json.dumps([run.numbers.taken(), run.transcript.written])


def skip_to(call: Call, stored: str) -> None:
    run = call._require_replay("an agent")
    taken, written = json.loads(stored)
    run.numbers.skip(taken)
    run.transcript.skip_to(written)
