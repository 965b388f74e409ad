"""Notices that a deploy has changed a tool after the model has called it."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .holds import Misfit
from .records import Records, digest

_TYPES: dict[type, set[str]] = {
    type(None): {"null"},
    bool: {"boolean"},
    int: {"integer", "number"},
    float: {"number"},
    str: {"string"},
    list: {"array"},
    dict: {"object"},
}


def require_fit(
    records: Records, occasion: object, tool_call: Mapping[str, Any], schemas: Sequence[Any]
) -> None:
    """Raises Misfit if a tool call fits its tool worse than when it was first checked.

    The faults of that first check are the model's own, which the framework reports to the model.
    It also reports all faults in a call of version 0.

    Args:
        schemas: The JSON Schema of each tool that has the called name.
    """
    if records.call.version == 0:
        return
    name, arguments = tool_call["name"], tool_call["arguments"]
    faults = [fault for schema in schemas for fault in _faults(arguments, schema, schema, "")]
    if not schemas:
        faults = ["no longer exists"]
    record = f"faults of {digest(occasion, tool_call['id'], name)}"
    if records.get(record) is None:
        records.put(record, faults)
    if new := [fault for fault in faults if fault not in records.get(record)]:
        raise Misfit(f"the model has called the tool {name!r}, which {' and '.join(new)}")


def _faults(value: Any, schema: Any, root: Any, path: str) -> Iterator[str]:
    """Unlike a validator, it reports an unknown argument, which most frameworks would drop."""
    if not isinstance(schema, dict):
        return
    if "$ref" in schema:
        schema = root.get("$defs", {}).get(schema["$ref"].rpartition("/")[2], {})
    if options := schema.get("anyOf") or schema.get("oneOf"):
        yield from min((list(_faults(value, option, root, path)) for option in options), key=len)
    elif not _admits(schema, value):
        yield f"does not take the value of {path!r}"
    elif isinstance(value, list):
        for item in value:
            yield from _faults(item, schema.get("items"), root, path)
    elif isinstance(value, dict) and "properties" in schema:
        known, prefix = schema["properties"], path and f"{path}."
        for name, item in value.items():
            if name not in known and not schema.get("additionalProperties"):
                yield f"has no argument {prefix + name!r}"
            yield from _faults(item, known.get(name), root, prefix + name)
        for name in schema.get("required", ()):
            if name not in value and not _has_default(known.get(name)):
                yield f"requires the argument {prefix + name!r}"


def _admits(schema: dict[str, Any], value: object) -> bool:
    declared = schema.get("type") or []
    types = {declared} if isinstance(declared, str) else set(declared)
    has_type = not types or bool(types & _TYPES[type(value)])
    return has_type and value in schema.get("enum", [schema.get("const", value)])


def _has_default(schema: object) -> bool:
    """OpenAI's strict schemas require every argument, and omit a default of None."""
    if not isinstance(schema, dict):
        return False
    return "default" in schema or {"type": "null"} in schema.get("anyOf", ())
