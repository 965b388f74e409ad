"""Loads the package `_inference`, which a program with only strict calls never needs."""

from .._journal.rules import Rules
from .._journal.run import Run


def prepare(handler: object) -> None:
    """Follows `serve` of a resumable handler without `strict`."""
    from .._inference import rules, source  # noqa: F401 - a deploy may replace the files later

    source.keep_program(handler)


def inferred_rules(run: Run) -> Rules:
    from .._inference.rules import InferredRules

    return InferredRules(run)
