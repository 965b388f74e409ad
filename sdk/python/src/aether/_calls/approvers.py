"""The option `approvers` of the framework adapters."""

import enum
from collections.abc import Sequence
from typing import Final


class Caller(enum.Enum):
    CALLER = "caller"


CALLER: Final = Caller.CALLER
"""In place of a list of approvers, lets the caller reply."""

Approvers = Sequence[str] | Caller
