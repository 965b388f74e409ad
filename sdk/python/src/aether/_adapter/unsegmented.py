"""Reads an adapter's state in the stored form that has no segments.

Each record is an entry `record/NAME`. Its value is `=` and the data, or else `@` and the keys of
the entries that hold the data's chunks.
"""

from .records import Records

_RECORD, _INLINE = "record/", b"="
_TAKEN = "took old records"

_BARRIER = b"@this-conversation-needs-SDK-0.4.0"
"""A stored value that stands for no record."""


def take_old_records(records: Records) -> dict[str, bytes]:
    """Returns the old records by name, if the call has no new ones. Its next write deletes them."""
    entries = {key: value for key, value in records.old_entries.items() if value != _BARRIER}
    is_new = not records.names("")
    if not is_new and not records.get(_TAKEN):
        return {}
    records.delete_old_entries()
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
