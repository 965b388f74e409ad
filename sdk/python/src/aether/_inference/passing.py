"""Notes where a task or a thread is while it handles an exception."""

import sys
import traceback
import types
from typing import NamedTuple

Place = tuple[types.FrameType, int]
"""A frame and its line."""


class Passing(NamedTuple):
    """An exception that an `except` clause, a `finally` clause or a context's exit is handling."""

    error: BaseException
    raised: Place
    """Where it has reached the frame that handles it."""
    stack: list[Place]
    """The innermost frame first."""

    def depth(self) -> int | None:
        """Returns the index in the stack of the frame that handles the exception."""
        depths = (at for at, (frame, _) in enumerate(self.stack) if frame is self.raised[0])
        return next(depths, None)


def capture() -> Passing | None:
    """Returns None if the caller handles no exception."""
    error = sys.exception()
    if error is None or (at := error.__traceback__) is None:
        return None
    return Passing(error, (at.tb_frame, at.tb_lineno), list(traceback.walk_stack(sys._getframe(1))))
