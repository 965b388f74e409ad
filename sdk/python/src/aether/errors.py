"""The exceptions of the SDK."""

from collections.abc import Mapping, Sequence
from typing import Any, ClassVar, Self


class AetherError(Exception):
    """The base of all errors that the SDK raises.

    Attributes:
        code: Begins with `ERR_` for a rejection by the gateway or by the SDK's validation,
            and with `CLIENT_` for a condition in the client.
        retryable: The same call may succeed later.
        retry_after: The seconds that the gateway suggests to wait before a retry, or 0.
        details: Machine-readable values, such as `limit` and `size`.
        to: The address of a failed send.
        message_id: The id of a failed send. Retry with it, so that the message is stored once.
        not_stored: The message of a failed send is certainly not stored.
    """

    codes: ClassVar[tuple[str, ...]] = ("ERR_INTERNAL",)
    """The codes that are raised as this class. The first is the default."""

    def __init__(
        self,
        message: str,
        *,
        code: str = "",
        retryable: bool = False,
        retry_after: float = 0,
        details: Mapping[str, str] | None = None,
    ) -> None:
        super().__init__(message)
        self.message = message
        self.code = code or self.codes[0]
        self.retryable = retryable
        self.retry_after = retry_after
        self.details = dict(details or {})
        self.to = ""
        self.message_id = ""
        self.not_stored = False
        self._deduplicated = False  # The gateway still remembers message_id.

    @property
    def safe_to_retry(self) -> bool:
        """Whether a prompt retry of the send with `message_id` may succeed, without a duplicate."""
        return self.retryable and (self.not_stored or self._deduplicated)

    def __str__(self) -> str:
        subject = f"send to {self.to[:256]!r}: " if self.to else ""
        return f"{subject}{self.code}: {self.message}"

    def _copy(self) -> Self:
        """Returns an equal error without a traceback, so that each caller raises its own."""
        twin = type(self)(self.message)
        vars(twin).update(vars(self))
        twin.__cause__ = self.__cause__
        return twin


class InvalidArgument(AetherError, ValueError):
    """An argument is invalid, or this kind of principal cannot make the request."""

    codes: ClassVar[tuple[str, ...]] = (
        "ERR_INVALID_ARGUMENT",
        "ERR_INVALID_TOPIC",
        "ERR_INVALID_FILTER",
        "ERR_INVALID_PRINCIPAL",
        "ERR_METRIC_INVALID",
        "ERR_METRIC_EMPTY",
        "ERR_METRIC_INVALID_ENTRY",
        "ERR_OUT_OF_RANGE",
        "ERR_KEY_REUSED",
    )


class TooLarge(AetherError, ValueError):
    """A payload, or the output of a call, exceeds its limit."""

    codes = ("ERR_PAYLOAD_TOO_LARGE", "ERR_OUTPUT_TOO_LARGE")


class Unauthenticated(AetherError):
    """The credential is missing, invalid or expired, or the token source failed."""

    codes = ("ERR_UNAUTHENTICATED", "CLIENT_TOKEN_SOURCE")


class PermissionDenied(AetherError):
    """The principal, or its grant, lacks the permission."""

    codes = ("ERR_PERMISSION_DENIED", "ERR_GRANT_INVALID")


class NotFound(AetherError):
    """The resource does not exist or belongs to another principal."""

    codes = ("ERR_NOT_FOUND",)


class Throttled(AetherError):
    """A rate limit rejected the request."""

    codes = ("ERR_RATE_LIMITED", "ERR_WORKSPACE_RATE_LIMITED")


class QuotaExceeded(AetherError):
    """The workspace has reached a quota."""

    codes = ("ERR_QUOTA_EXCEEDED",)


class Unavailable(AetherError):
    """The connection broke, or the gateway or one of its dependencies is unavailable."""

    codes = ("CLIENT_CONNECTION", "ERR_UNAVAILABLE", "ERR_WORKSPACE_SWITCH_FAILED")


class Unsupported(AetherError):
    """The gateway does not support the request."""

    codes = ("ERR_NOT_IMPLEMENTED",)


class DuplicateIdentity(AetherError):
    """Another session holds the identity."""

    codes = ("CLIENT_DUPLICATE_IDENTITY",)


class Closed(AetherError):
    """The program closed the client, or an operator or a later session ended it."""

    codes = ("CLIENT_CLOSED", "CLIENT_DISCONNECTED")


class Forked(AetherError):
    """The process was forked while its parent had a connected client, so it cannot use the SDK.

    If another library uses gRPC before you connect, set `GRPC_ENABLE_FORK_SUPPORT=0`, because
    gRPC's own fork handlers can abort child processes.
    """

    codes = ("CLIENT_FORKED",)


class NotSent(AetherError):
    """A send ended before the client wrote it."""

    codes = ("CLIENT_NOT_SENT",)


class UnknownOutcome(AetherError):
    """The request may or may not have taken effect."""

    codes = ("CLIENT_UNKNOWN_OUTCOME", "ERR_PUBLISH_FAILED")


class NoReply(AetherError):
    """A request ended before its reply. The receiver may have processed it."""

    codes = ("CLIENT_NO_REPLY",)


class TurnEnded(AetherError):
    """The worker no longer owns the handler's turn."""

    codes = ("ERR_TURN_ENDED",)


class CallFailed(AetherError):
    """A call failed or was rejected. `message` is the reason."""

    codes = ("CLIENT_CALL_FAILED",)


class CallCancelled(CallFailed):
    """A call was cancelled. `message` is the reason."""

    codes = ("CLIENT_CALL_CANCELLED",)


class ConversationBusy(AetherError):
    """An earlier call of the conversation is queued or running, and `when_busy` is `reject`."""

    codes = ("ERR_CONVERSATION_BUSY",)


class CallLimit(AetherError):
    """A call has reached the limit of its steps or state, or a tree that of its depth or size."""

    codes = ("ERR_CALL_LIMIT",)


class BudgetExceeded(AetherError):
    """A call or its caller has used up a budget of model tokens. The message names the budget."""

    codes = ("ERR_BUDGET_EXCEEDED",)


class StepFailed(AetherError):
    """A step's function raised an exception, in this turn or an earlier one.

    Attributes:
        step: The step's name.
        reason: The exception's type and text.
        type: The name of the exception's class. Decide by this or by `reason`: in a replay,
            `__cause__` is only a stand-in with the class name and the text of `reason`.
    """

    codes = ("CLIENT_STEP_FAILED",)
    step: str = ""
    reason: str = ""
    type: str = ""


class Diverged(AetherError):
    """A handler differs from its earlier runs, and cannot safely continue. It fails the call."""

    codes = ("CLIENT_DIVERGED",)


class QuestionExpired(AetherError):
    """A question of `Call.ask` got no reply within its timeout."""

    codes = ("CLIENT_QUESTION_EXPIRED",)


class HTTPFailed(AetherError):
    """An HTTP call timed out, its server was unreachable, or its response broke off.

    `details["kind"]` is TIMEOUT, DIAL_FAILED or UPSTREAM_RESET.
    """

    codes = ("CLIENT_HTTP_FAILED",)


class InputRequired(AetherError):
    """A call waits for `Answer.reply`. `message` is the agent's question.

    Attributes:
        id: The question's id; 0 if the call is only paused.
        token: A random text that only this question has, whereas another question can get its id
            after the database has lost commits. Keep both to reply later.
        data: What the agent passed as `data`, or None.
        choices: The only valid replies; empty if any is valid.
        approvers: The only users who may reply; empty if the caller replies.
    """

    codes = ("CLIENT_NEEDS_INPUT",)
    id: int = 0
    token: str = ""
    data: Any = None
    choices: Sequence[str] = ()
    approvers: Sequence[str] = ()


class StaleQuestion(InvalidArgument):
    """A reply names a closed question, and the call waits at another one. Read the call again."""

    codes = ("ERR_STALE_QUESTION",)
