"""Infers what a handler without `strict` has meant.

See docs/internals/journal-specification.md#handlers-without-strict.

The package is frozen: it keeps the documented behaviour, and gets no new cases. The engine knows
it only as `_journal.rules.Rules`, and a strict call never runs it.
"""
