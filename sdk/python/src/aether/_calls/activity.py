"""The media types of the data events that describe an agent's work, and are not its answer."""

TOOL_CALL = "application/vnd.aether.tool-call+json"
"""An object with `id`, `name` and `arguments`."""

TOOL_RESULT = "application/vnd.aether.tool-result+json"
"""An object with `id`, and `result` or `error`."""

USAGE = "application/vnd.aether.usage+json"
"""An object with `model`, `input_tokens` and `output_tokens`."""

REPORT = "application/vnd.aether.report+json"
"""An object with `completion` and `summary`."""

ACTIVITY = frozenset({TOOL_CALL, TOOL_RESULT, USAGE, REPORT})

MAX_LABEL = 64 << 10
"""The bytes of an id or a name. Some model providers put a signature into a tool call's id."""

MAX_TOKENS = 2**53 - 1
"""The largest count that every JSON parser reads exactly."""
