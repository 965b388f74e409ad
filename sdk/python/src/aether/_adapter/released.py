"""Reads the state that the adapters of release 0.3.0 have stored."""

from . import host
from .records import Records

_RECORD, _INLINE = "record/", b"="
_TAKEN = "took old records"

_BARRIER = b"@this-conversation-needs-SDK-0.4.0"
"""A record whose chunk is missing. A released adapter fails at it, with that name."""


def take_old_records(records: Records, first: str) -> dict[str, bytes]:
    """Returns the old records by name, if the call has no new ones. Its next write deletes them.

    Args:
        first: The record that the released adapter reads before it runs its agent.
    """
    entries = {key: value for key, value in records.old_entries.items() if value != _BARRIER}
    is_new = not records.names("")
    if not is_new and not records.get(_TAKEN):
        return {}
    # A released gateway could give the call to a released adapter, which would repeat its tools.
    protected = host.has_journal(records.call)
    records.replace_old_entries({} if protected else {_RECORD + first: _BARRIER})
    if not is_new or not entries:  # A crash may have interrupted the deletion.
        return {}
    records.put(_TAKEN, True)
    found = {}
    for key, value in entries.items():
        if not key.startswith(_RECORD):
            continue
        if value.startswith(_INLINE):
            found[key.removeprefix(_RECORD)] = value[1:]
        elif entries.keys() >= set(chunks := value[1:].decode().split()):
            found[key.removeprefix(_RECORD)] = b"".join(entries[chunk] for chunk in chunks)
    return found
