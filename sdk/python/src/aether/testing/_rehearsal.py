"""Forces the replays and the deploy of a call under test, and collects what its runs do."""

import weakref

from .. import proto as pb
from .._base.threads import Function
from .._journal.arguments import Arguments
from .._journal.monitor import AwaitedChildren, Monitor
from .._journal.operation import InputWait, Operation
from .._journal.runstate import RunState
from .._messages.outgoing import SendOptions, build_send
from ._callbacks import Senders
from ._deploy import Deploy


class Rehearsal(Monitor):
    """Watches the tested handler, whose call has no parent, and its scripted children."""

    checks_timeouts = True

    def __init__(self, senders: Senders, deploy: Deploy | None, *, replay: bool) -> None:
        self.leaves_at_outcomes = replay
        self.called: set[str] = set()
        """The addresses of the children."""
        self.detached: set[str] = set()
        self.arguments: dict[tuple[str, int, str], Arguments] = {}
        """Of the steps that have run, by call, attempt and id."""
        self.sent: dict[str, pb.SendMessage] = {}
        """The messages of `call.send`, by id."""
        self.holds: dict[str, str] = {}
        """The cause for each held call."""
        self.differences: list[str] = []
        self._senders = senders
        self._deploy = deploy
        self._replays_end = replay
        self._awaited: set[str] = set()
        """The ids of the children that the tested handler has waited for."""
        self._running = weakref.WeakKeyDictionary[Operation, Arguments]()
        self._unfinished: dict[tuple[str, str], str] = {}
        """The names of the steps without a result, by call and id."""
        self._last_finished = "none"

    def describe_steps(self) -> str:
        """Says how far the handler and its children have come."""
        unfinished = ", ".join(self._unfinished.values()) or "none"
        return f"Unfinished steps: {unfinished}. Last finished step: {self._last_finished}."

    def leaves_at_end(self, run: RunState) -> bool:
        if run.has_parent or not self._replays_end:
            return False
        self._replays_end = False
        return True

    def leaves_at_wait(self, run: RunState, wait_id: str) -> bool:
        return self._deploy is not None and not run.has_parent and self._deploy.note_wait(wait_id)

    def leaves_at_children(self, run: RunState, children: AwaitedChildren) -> bool:
        """Names the wait by counts, which do not depend on the order in which children end."""
        if run.has_parent or not (awaited := children()):
            return False
        self._awaited.update(awaited)
        return self.leaves_at_wait(run, f"{len(awaited)} of {len(self._awaited)} children")

    def leaves_before(self, run: RunState, ended: Operation, children: AwaitedChildren) -> bool:
        """A fast child answers before the handler is quiet, which must still count as a wait."""
        is_last = ended.result is not None and ended.result.last
        # This includes the work whose result the handler has not got yet.
        is_working = any(o.task and o.keeps_worker for o in run.open.values())
        is_wait = bool(ended.child_id) and (is_last or not is_working)
        return is_wait and self.leaves_at_children(run, children)

    async def supply_input(self, run: RunState, wait: InputWait, url: str) -> bool:
        if run.has_parent and not wait.callback:  # A child's messages come from its parent.
            return False
        await self._senders.post(f"{run.turn.call_id} {wait.id}", wait.callback, url)
        return True

    def intercept_send(self, to: str, payload: bytes, options: SendOptions) -> bool:
        """A test has neither the receivers nor the workspace of the agent."""
        send = build_send(to, payload, options, len(payload)).send
        self.sent.setdefault(send.message_id, send)
        return True

    def note_step(self, run: RunState, step: Operation, name: str, function: Function) -> None:
        """Compares the arguments with those of the run that has stored the result."""
        place = run.turn.call_id, run.order.attempt, step.id
        if step.id not in run.order.results:
            self.arguments[place] = self._running[step] = Arguments(function.arguments)
            self._unfinished[run.turn.call_id, step.id] = repr(name)
        elif place in self.arguments:
            how = self.arguments[place].difference(name, function.arguments)
            if how:
                self.differences.append(how)

    def note_step_end(self, run: RunState, step: Operation) -> None:
        self._last_finished = self._unfinished.pop((run.turn.call_id, step.id), self._last_finished)
        if run.ordered and step in self._running:
            self._running[step].note_end()

    def note_child(self, to: str) -> None:
        self.called.add(to)

    def note_detached(self, child_id: str) -> None:
        self.detached.add(child_id)

    def note_held(self, run: RunState, cause: str) -> None:
        self.holds[run.turn.call_id] = cause

    def note_difference(self, how: str) -> None:
        self.differences.append(how)
