"""Stores the changes of a run's context with each step, and repeats them in a replay.

A field that the run never changes is not stored, so it may hold a secret or a connection.

If calls overlap, the next call gets the context that was changed last. If a kept field no longer
fits its class after a deploy, it gets its initial value, and the worker logs a warning.
"""

import copy
import dataclasses
import logging
from typing import Any

from .._adapter.deps import plain_data
from .._adapter.hints import hint
from .._adapter.holds import Misfit
from .._adapter.memory import Memory
from .._adapter.serving import resolve
from .._adapter.typed import decode_typed, encode_exactly
from .._messages.message import Drop
from .._worker.call import Call, CallFields

log = logging.getLogger("aether")

_KEPT, _START, _AFTER = "context", "context at the start", "context after "
_WHOLE = ""
"""The only field of a list or a set, and of a dict whose keys are not all names."""
_SHARED = (
    "`context` has changed while several tools ran; change it only at the end of a tool, after "
    "its last `await`, or a crash can make the change twice"
)

Changes = dict[str, list[str] | None]
"""Each changed field, encoded: empty if it was deleted, None if it is not plain data."""


class Context:
    def __init__(self, value: Any, memory: Memory, *, keep: bool) -> None:
        self.value = value
        self._memory = memory
        self._records = records = memory.records
        self._keep = keep
        self._initial = self._fingerprints()
        self._last: Changes = {}
        self._version = 0
        versions = {records.get(name)[0]: name for name in records.names(_AFTER)}
        self._last_step = versions[max(versions)].removeprefix(_AFTER) if versions else ""
        if keep and value is not None:
            if records.get(_START) is None:
                records.put(_START, self._inherit())
            self._apply(records.get(_START))

    def save(self, step: str, *, alone: bool = True) -> None:
        """Unless the step is `alone`, a change may be that of another one, which still runs."""
        now, fields = self._fingerprints(), _fields_of(self.value)
        changed = self._last.keys() | {name for name, _ in now.items() ^ self._initial.items()}
        if not changed:
            return
        changes = {n: encode_exactly(fields[n]) if n in fields else [] for n in sorted(changed)}
        if not alone and changes != self._last:
            hint(self._records.call, _SHARED)
        self._version += 1
        self._records.put(_AFTER + step, [self._version, changes])
        if self._keep and None not in changes.values() and changes != self._last:
            self._memory.set_value(_KEPT, changes)
        self._last = changes

    def restore(self, step: str) -> None:
        """Follows each step. Concurrent steps replay in any order, so the newest version wins."""
        version, changes = self._records.get(_AFTER + step) or (0, {})
        for name, stored in changes.items():
            if stored is None:
                raise Drop(
                    f"the agent has changed the field {name!r} of `context`, which cannot be "
                    "stored; use plain data, with classes at the top level of a module"
                )
        if version > self._version:
            self._version = version
            self._apply(changes)

    def catch_up(self) -> None:
        """Precedes new work, whose changes the replay of a concurrent step must not overwrite."""
        self.restore(self._last_step)

    def finish(self) -> None:
        """Takes the changes of the last hooks."""
        self.save("the end")
        self.restore("the end")

    def _inherit(self) -> Changes:
        """A deploy that changes a class must not end the conversation."""
        kept = dict(self._memory.value(_KEPT) or {})
        for name in [name for name in kept if kept[name]]:
            try:
                decode_typed(kept[name])
            except LookupError:
                del kept[name]
                hint(
                    self._records.call, "a field of `context` was reset, because its class changed"
                )
        return kept

    def _fingerprints(self) -> dict[str, str]:
        fields = _fields_of(self.value).items()
        return {name: repr((type(value), plain_data(value))) for name, value in fields}

    def _apply(self, changes: Changes) -> None:
        self._last = changes
        for name, stored in changes.items():
            if not stored:
                getattr(self.value, "__dict__", self.value).pop(name, None)
                continue
            try:
                _set_field(self.value, name, decode_typed(stored))
            except LookupError:
                raise Misfit(
                    f"the stored field {name!r} of `context` no longer fits its class"
                ) from None


def describe_objects(context: Any) -> str:
    """Names the fields that are not plain data. Returns "" if there are none."""
    fields = _fields_of(context).items()
    names = [repr(n) if n else "its items" for n, value in fields if not encode_exactly(value)]
    return f"`context` has more than plain data in {', '.join(names)}" if names else ""


def with_warning(option: Any) -> Any:
    """Warns of the objects in the first context that a function returns."""
    checked = False

    async def build(call: Call) -> Any:
        nonlocal checked
        context = await resolve(option, call)
        if not checked and (objects := describe_objects(context)):
            log.warning(
                "%s, whose changes are lost at a question or a crash; "
                "that suits a client, but data needs a dataclass or a Pydantic model",
                objects,
            )
        checked = True
        return context

    return build if callable(option) else option


def copy_of(context: Any) -> Any:
    """Copies the plain data of a context. The copy shares clients and other objects."""
    fields = _fields_of(context)
    copied = copy.copy(context)
    for name, value in fields.items():
        if encode_exactly(value):
            _set_field(copied, name, copy.deepcopy(value))
        elif isinstance(value, list | set | dict):
            _set_field(copied, name, copy.copy(value))
    return copied


def _fields_of(context: Any) -> dict[str, Any]:
    if isinstance(context, dict) and all(isinstance(key, str) and key for key in context):
        return dict(context)
    if isinstance(context, list | set | dict):
        return {_WHOLE: context}
    if isinstance(context, CallFields):
        return {}
    declared = dataclasses.fields(context) if dataclasses.is_dataclass(context) else ()
    fields = {field.name: getattr(context, field.name, None) for field in declared}
    for holder in ("__dict__", "__pydantic_extra__", "__pydantic_private__"):
        fields |= getattr(context, holder, None) or {}
    return fields


def _set_field(context: Any, name: str, value: Any) -> None:
    if isinstance(context, list):
        context[:] = value
    elif name == _WHOLE:
        context.clear()
        context.update(value)
    elif isinstance(context, dict):
        context[name] = value
    elif dataclasses.is_dataclass(context) or name in vars(context):
        object.__setattr__(context, name, value)  # A frozen record may have a list that changes.
    else:
        setattr(context, name, value)
