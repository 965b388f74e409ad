"""Limits the wait of a send while the gateway's log is unavailable.

The gateway throttles a send that its log has failed. The sender retries it as it does any throttled
send.
"""

from .. import proto as pb
from .._connection import status
from ..errors import AetherError
from .outgoing import Outgoing

LIMIT = 120.0
"""How long a send that waits for the log does so, unless it has a timeout."""
BRIEF_LIMIT = 5.5
"""Ends any other send, counted from its call. The gateway answers in 5 s; the promise is 6 s."""
_TRACKED_LIMIT = 0.8
"""Replaces that for a tracked send, and leaves the gateway its five seconds."""
_REASON = "log_unavailable"


def is_outage(error: AetherError) -> bool:
    return error.details.get("reason") == _REASON


def delays(send: Outgoing) -> bool:
    """Whether an outage delays a send. A written, tracked send may be waiting for its receivers."""
    return not send.fail_fast and not (send.in_flight and _is_tracked(send))


def is_overdue(send: Outgoing, now: float) -> bool:
    """Whether a send has used up its time for an outage."""
    if not send.waits_for_log:
        return now - send.called >= (_TRACKED_LIMIT if _is_tracked(send) else BRIEF_LIMIT)
    if send.writes and not send.deduplicated:
        return True
    return not send.timer and now - (send.outage_since or now) >= LIMIT


def error_of(send: Outgoing) -> AetherError:
    """Returns the error of a send that stops waiting for the log."""
    code, message = "ERR_UNAVAILABLE", "the log is unavailable; the message is not stored"
    if send.writes:
        code = "ERR_PUBLISH_FAILED"
        message = "the log did not confirm the message in time; retry with the same message_id"
    details = {"reason": _REASON, "topic": send.to, "message_id": send.message_id}
    response = pb.ErrorResponse(code=code, message=message, retryable=True, details=details)
    return send.label(status.from_response(response), not_stored=not send.writes)


def _is_tracked(send: Outgoing) -> bool:
    return send.frame.send.HasField("tracking")
