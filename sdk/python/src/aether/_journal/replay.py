"""What a resumable call adds to its turns."""

from .. import proto as pb
from .._calls.hold import Hold
from .steps import Steps
from .waits import Waits


class Replay:
    """The steps and the waits of one turn."""

    def __init__(self, hold: Hold) -> None:
        self.steps = Steps(hold)
        self.waits = Waits(hold, self.steps)
        self._hold = hold

    async def restore(self) -> dict[str, int]:
        """Reads what the earlier turns have stored. Returns how far each child was relayed."""
        journal, token = pb.CallJournal(), ""
        while True:
            frame = pb.UpstreamMessage(read_journal=pb.ReadJournal(page_token=token))
            page: pb.CallJournal = await self._hold.request(frame)
            journal.MergeFrom(page)
            if not (token := page.next_page_token):
                break
        self.steps.restore(journal.steps)
        self.waits.restore(journal.waits)
        self._hold.output.restore(journal.written)
        return dict(journal.relayed)

    async def close(self, *, completing: bool) -> None:
        """Ends the work that the handler has left, so that a new attempt repeats no step."""
        self.steps.admitting.clear()
        await self.waits.close()
        if not self._hold.lost:
            await self.steps.close(completing=completing)
