"""Chooses the idempotency key of a task."""

import contextlib
import uuid
from collections.abc import Callable, Iterator

from .. import proto as pb
from .._base import work
from .._base.work import WorkRun
from .._journal.identity import digest


@contextlib.contextmanager
def keyed(
    request: pb.CreateTaskRequest, run_of_message_in: Callable[[str], WorkRun | None]
) -> Iterator[None]:
    """Gives a request a key unless it has one, and marks its kind. The block sends the request."""
    run, key = work.current.get(), request.idempotency_key
    if key and not (run and run.is_in(key)):
        run = run_of_message_in(key)
    if key and run:
        # The gateway takes another payload for that of a later run, so only the SDK can notice
        # that one run uses the key twice.
        request.idempotency_key_of_work = True
        with run.bound(key, f"{_content(request)} {request.start_at_ms}"):
            yield
    elif key:
        yield
    elif run and run.stored_ms is not None:
        with run.numbered(_content(request)) as name:
            request.idempotency_key, request.idempotency_key_of_work = digest(name), True
            yield
    else:
        request.idempotency_key, request.idempotency_key_drawn = str(uuid.uuid4()), True
        yield


def _content(request: pb.CreateTaskRequest) -> str:
    """Returns a digest of what a task does, which omits its start time.

    A deploy must not change the automatic key of a message that waits for its redelivery, so the
    form is fixed, and the same in all SDKs.
    """
    members = {digest("watcher", name) for name in request.watchers}
    members |= {digest("metadata", *entry) for entry in request.metadata.items()}
    members |= {digest("parameter", *entry) for entry in request.launch_param_overrides.items()}
    return digest(
        request.task_type,
        request.target_agent_id,
        request.target_implementation,
        request.workspace,
        request.viewer,
        "true" if request.notify else "false",
        *sorted(members),
        request.payload,
    )
