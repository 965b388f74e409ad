"""Compares a run's output with the stored output, and repairs that if they differ."""

import contextlib
import dataclasses
import hashlib
import zlib
from collections.abc import Callable, Iterator

from .. import proto as pb
from .._calls.output import Output, Piece
from .._calls.stepcopy import inside_character
from . import identity


def same_output(a: pb.OutputMark, b: pb.OutputMark) -> bool:
    """Whether two runs have written the same. Concurrent writers may interleave differently."""
    return a.size == b.size and (a.digest == b.digest or 0 != a.pieces == b.pieces)


def _content(piece: Piece) -> bytes | bytearray:
    """Returns what the digests cover. A replay need not have a file, so they omit its bytes."""
    if piece.files or piece.upload:
        return b"file "
    if piece.media_type:
        return b"%s %d %s" % (piece.media_type.encode(), len(piece.data), piece.data)
    return piece.data


class _Stored:
    """The stored output of one name, as far as this run has not repeated it."""

    def __init__(self, own: pb.OwnOutput) -> None:
        self.text_bytes: int = own.written.text_bytes
        self.parts: int = own.written.parts
        self._digests = own.text_sha256, own.parts_sha256
        self._text, self._parts = hashlib.sha256(), hashlib.sha256()

    @property
    def repeated(self) -> bool:
        return self._digests == (self._text.digest(), self._parts.digest())

    def skip(self, piece: Piece) -> Piece | None:
        """Returns what a piece adds to the stored output."""
        if piece.media_type:
            if not self.parts:
                return piece
            self.parts -= 1
            self._parts.update(_content(piece))
            return None
        count = min(self.text_bytes, len(piece.data))
        self.text_bytes -= count
        self._text.update(piece.data[:count])
        while inside_character(piece.data, count):
            count += 1
        rest = piece.data[count:]
        return dataclasses.replace(piece, data=rest) if rest else None


class Transcript:
    """Stands between the writers of a resumable call and its output.

    It skips what earlier runs have stored. Before anything new follows, `settle` checks that this
    run accounts for all of that. A call without an order is not checked.
    """

    def __init__(
        self, output: Output, on_activity: Callable[[], None], on_repair: Callable[[], None]
    ) -> None:
        self.size = 0
        self.writers = 0
        """The branches that are inside a write, outside steps."""
        self.diverged = False
        self.written: dict[str, list[int]] = {}
        """The bytes of text and the parts outside steps, by the name of their output."""
        self._output = output
        self._on_activity = on_activity
        self._on_repair = on_repair
        self._digest = hashlib.sha256()
        self._name = ""
        self._pieces = 0
        self._first_writer: object = None
        self._several_writers = False
        self._own: dict[str, _Stored] = {}
        self._unreached: dict[tuple[str, str], pb.OutputSource] = {}
        self._moved = False
        self._skipped: list[Piece | pb.OutputSource] | None = None
        """What a repair would write again; None if there is nothing to check."""

    def restore(self, page: pb.JournalPage) -> None:
        self._own = {own.written.name: _Stored(own) for own in page.own}
        self._unreached = {(source.step, source.child_id): source for source in page.sources}
        self._output.relayed |= {s.child_id: s.child_seq for s in page.sources if s.child_id}
        self._skipped = []

    def restore_unordered(self, journal: pb.CallJournal) -> None:
        self._own = {own.name: _Stored(pb.OwnOutput(written=own)) for own in journal.written}
        self._output.relayed |= journal.relayed

    def skip_to(self, written: dict[str, list[int]]) -> None:
        """Continues after an earlier run's `written`, in a call without an order."""
        for name, (text_bytes, parts) in written.items():
            own_bytes, own_parts = self.written.get(name, (0, 0))
            if stored := self._own.get(name):
                stored.text_bytes = max(stored.text_bytes - text_bytes + own_bytes, 0)
                stored.parts = max(stored.parts - parts + own_parts, 0)
        self.written |= written

    def mark(self) -> pb.OutputMark:
        pieces = self._pieces % (1 << 32) if self._several_writers else 0
        return pb.OutputMark(size=self.size, digest=self._digest.digest()[:16], pieces=pieces)

    @contextlib.contextmanager
    def writing(self) -> Iterator[None]:
        self.writers += 1
        try:
            yield
        finally:
            self.writers -= 1
            self._on_activity()

    def skips_part(self, name: str) -> bool:
        return name in self._own and self._own[name].parts > 0

    def add(self, piece: Piece) -> None:
        if piece.step or piece.child_id:
            self.settle()
            self._output.add(piece)
            return
        self._note(piece)
        stored = self._own.get(piece.name)
        new = stored.skip(piece) if stored else piece
        if self._skipped is not None:
            self._skipped.append(dataclasses.replace(piece, data=piece.data.copy()))
        if new is None:
            return
        # A repair writes the whole piece.
        intact = self._only_lacks_others(piece.name) or self.settle()
        if intact:
            self._output.add(new)

    def _only_lacks_others(self, name: str) -> bool:
        """Whether the check can wait, because only outputs of other names are not yet repeated."""
        if self._skipped is None or self._unreached:
            return False
        lacking = {other for other, stored in self._own.items() if not stored.repeated}
        return bool(lacking) and name not in lacking

    def reach_step(self, name: str) -> None:
        """Accounts for the output of a stored step, which returns if a repair has voided it."""
        if (name, "") in self._unreached:
            self._reach((name, ""))
        else:
            self.settle()
            self._repair(pb.OutputSource(step=name))

    def reach_child(self, child_id: str) -> None:
        if ("", child_id) in self._unreached:
            self._reach(("", child_id))

    def forget_child(self, child_id: str) -> None:
        """Keeps a repair from restoring the output that a child has voided."""
        self._unreached.pop(("", child_id), None)
        if self._skipped:
            self._skipped = [item for item in self._skipped if item.child_id != child_id]

    def settle(self) -> bool:
        """Makes the stored output that of this run. Returns whether it was that already."""
        skipped, self._skipped = self._skipped, None
        if skipped is None:
            return True
        repeated = all(stored.repeated for stored in self._own.values())
        self._own = {}
        if repeated and not self._unreached and not (self._moved and self.diverged):
            return True
        self._on_repair()
        self._repair(None)
        for source in self._unreached.values():
            self._output.relayed.pop(source.child_id, None)
        self._unreached = {}
        for item in skipped:
            if isinstance(item, Piece):
                self._output.add(item)
            else:
                self._repair(item)
        return False

    def _reach(self, key: tuple[str, str]) -> None:
        assert self._skipped is not None
        is_next = key == next(iter(self._unreached))
        source = self._unreached.pop(key)
        self._moved |= not is_next or source.own_before != self.size
        self._skipped.append(source)

    def _repair(self, restore: pb.OutputSource | None) -> None:
        self._output.enqueue(pb.UpstreamMessage(repair_output=pb.RepairOutput(restore=restore)))

    def _note(self, piece: Piece) -> None:
        content = _content(piece)
        if piece.name != self._name:
            self._name = piece.name
            self._digest.update(b"\xff%s\xff" % piece.name.encode())
        self._digest.update(content)
        self._pieces += zlib.crc32(content, zlib.crc32(piece.name.encode()))
        size = 1 if piece.media_type else len(content)
        self.size += size
        self.written.setdefault(piece.name, [0, 0])[1 if piece.media_type else 0] += size
        writer = identity.branch_owner()
        self._first_writer = self._first_writer or writer
        self._several_writers |= writer is not self._first_writer
        identity.note_write(content)
