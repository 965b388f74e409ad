"""Infers what the handler of a call of version 0 has meant.

No handler begins such a call, but those that release 1.0.0 has begun finish by its rules. See
docs/internals/journal-specification.md#calls-of-version-0.

The package is frozen: it keeps the documented behaviour, and gets no new cases. The engine knows
it only as `_journal.rules.Rules`, and a strict call never runs it.
"""
