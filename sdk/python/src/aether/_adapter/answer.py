"""Makes the main output equal to an agent's result. Until then, the streamed text is a preview."""

import dataclasses
import itertools
import json
from collections.abc import Collection, Sequence

from .._worker.call import Call
from . import host
from .bookmark import bookmark, skip_to
from .records import Records, digest
from .serving import as_output

SEPARATOR = "\n\n"
"""Stands between the texts of two model responses in the main output."""
_ANSWER = "answer"
"""The record of a run that has ended, with the rest of its answer as JSON or bytes."""


@dataclasses.dataclass(frozen=True, slots=True)
class Preview:
    """A text that a step has written to the main output."""

    step: str
    text_digest: str
    """Empty if the text is unknown, because its step was stored without a digest."""
    separated: bool
    """A separator precedes the text."""


async def conclude(
    records: Records, previews: Sequence[Preview], remarks: Sequence[str], output: object
) -> object:
    """Writes the texts of a run that has ended. Returns an output that is no text."""
    texts, answer = list(remarks), as_output(output)
    if isinstance(answer, str):
        texts.append(answer)
        answer = None
    await settle(records.call, previews, texts)
    rest = {"bytes": answer} if isinstance(answer, bytes) else {"json": json.dumps(answer)}
    records.put(_ANSWER, {"bookmark": bookmark(records.call), **rest})
    return answer


def has_concluded(records: Records) -> bool:
    return records.get(_ANSWER) is not None


def stored_answer(records: Records) -> object:
    """Returns what `conclude` has returned to a worker that could not complete the call."""
    ended = records.get(_ANSWER)
    skip_to(records.call, ended["bookmark"])
    return ended["bytes"] if "bytes" in ended else json.loads(ended["json"])


async def settle(
    call: Call, previews: Sequence[Preview], texts: Sequence[str], *, follows_text: bool = False
) -> None:
    """Keeps the previews with which `texts` begin, withdraws the others, and writes the rest.

    Args:
        follows_text: The output has further text, which stays.
    """
    texts = [text for text in texts if text]
    stray_separator = bool(previews) and previews[0].separated and not follows_text
    kept = 0 if stray_separator else _count_correct(previews, texts)
    await withdraw_text(call, {preview.step for preview in previews[kept:]})
    if missing := texts[kept:]:
        separator = SEPARATOR if kept or follows_text else ""
        await call.write(separator + SEPARATOR.join(missing))


async def withdraw_text(call: Call, steps: Collection[str]) -> None:
    """Withdraws the main text of steps."""
    if steps:
        await host.flush_output(call)
        await host.withdraw_main_text(call, steps)


def _count_correct(previews: Sequence[Preview], texts: Sequence[str]) -> int:
    matches = (p.text_digest == digest(text) for p, text in zip(previews, texts, strict=False))
    count = sum(itertools.takewhile(bool, matches))
    # The gateway withdraws all text of a step, which may include a correct preview.
    while {p.step for p in previews[:count]} & {p.step for p in previews[count:]}:
        count -= 1
    return count
