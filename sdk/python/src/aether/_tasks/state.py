"""The states of tasks, as the gateway's notices and responses give them."""

from typing import NamedTuple, Self

from .. import proto as pb
from .._calls.taskinfo import TERMINAL, status_of
from .._connection.link import Link
from .._connection.query import ask

PAGE = 200
"""The number of tasks that one query covers."""


class State(NamedTuple):
    """A task's status in one of its attempts."""

    status: str
    attempt: int

    @classmethod
    def of(cls, task: pb.TaskInfo | pb.TaskAssignment) -> Self:
        return cls(status_of(task.status), task.attempt)

    @classmethod
    def noticed(cls, update: pb.ProgressUpdate) -> Self | None:
        """Returns the state in the gateway's notice about a task, or None for a worker's report."""
        number = update.metadata.get("attempt", "")
        if update.kind != pb.PROGRESS_KIND_TASK or not update.recipient or not number.isdecimal():
            return None
        return cls(update.state, int(number))

    @property
    def last_ended(self) -> int:
        """The last attempt that has ended, or 0."""
        return self.attempt if self.status in TERMINAL else self.attempt - 1


def is_launch(assignment: pb.TaskAssignment) -> bool:
    """Whether a task has launched this process, so that a clean close would complete it."""
    return not assignment.inherited and assignment.status != pb.TASK_STATUS_QUEUED


async def read_tasks(link: Link, ids: list[str]) -> dict[str, pb.TaskInfo]:
    """Returns those of at most `PAGE` tasks that the client can see."""
    found: dict[str, pb.TaskInfo] = {}
    listing = pb.TaskQuery(
        op=pb.TaskQuery.OP_TYPE_LIST, filter=pb.TaskFilter(task_ids=ids, limit=PAGE)
    )
    while True:
        page: pb.TaskQueryResponse = await ask(link, pb.UpstreamMessage(task_query=listing))
        found.update((info.task_id, info) for info in page.tasks)
        if not page.next_page_token:
            return found
        listing.filter.page_token = page.next_page_token
