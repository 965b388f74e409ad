"""Decides by a file's bytes how a model gets it. Names and media types are often wrong."""

import contextlib
import dataclasses
import email.message
import re

import filetype

from .._base import charsets

_VISUAL = ("application/pdf", "image/png", "image/jpeg", "image/gif", "image/webp")
"""The binary types that models accept, beside audio and video."""
_ALIASES = {"audio/x-wav": "audio/wav", "audio/x-flac": "audio/flac", "image/apng": "image/png"}

_CONTROL = re.compile(r"[\x00-\x06\x0e-\x19]")
"""Characters that text does not have. Logs have bells, backspaces and escapes."""

_WRONG_ENCODING = "you cannot read it, because it is not plain text in UTF-8. Ask for it in UTF-8."


@dataclasses.dataclass(frozen=True, slots=True)
class Attachment:
    """A file that a model does not get as text."""

    name: str
    media_type: str
    data: bytes
    wrong_encoding: bool = False
    """The file is text, but neither UTF-8 nor in the charset that it declares."""

    @property
    def readable(self) -> bool:
        if self.wrong_encoding:
            return False
        return self.media_type in _VISUAL or self.media_type.startswith(("audio/", "video/"))

    @property
    def notice(self) -> str:
        """What a model gets in place of a file that it cannot read."""
        facts = f"{self.media_type}, {len(self.data)} bytes"
        problem = _WRONG_ENCODING if self.wrong_encoding else "you cannot read its format."
        return f"The file {self.name!r} ({facts}) is attached, but {problem}"


def interpret(name: str, media_type: str, data: bytes) -> str | Attachment:
    """Returns the text of a file, or else the file with its real media type."""
    header = email.message.Message()
    header["Content-Type"] = media_type or "application/octet-stream"
    if signed := _signed_type(data):
        return Attachment(name, signed, data)
    # No text gets one of these types by its name, whereas TypeScript's .ts is also a video's.
    if header.get_content_type() in _VISUAL:
        return Attachment(name, header.get_content_type(), data)
    with contextlib.suppress(UnicodeError):
        if _is_text(text := charsets.decode(media_type, data, "strict")):
            return text
    is_text = header.get_content_maintype() == "text" or _is_text(data.decode("latin-1"))
    return Attachment(name, header.get_content_type(), data, wrong_encoding=is_text)


def _signed_type(data: bytes) -> str:
    signed: str = filetype.guess_mime(data) or ""
    # Some signatures are letters, with which a text such as "BMW;3" can begin too.
    if signed == "application/pdf" or _CONTROL.search(data[:4096].decode("latin-1")):
        return _ALIASES.get(signed, signed)
    return ""


def _is_text(text: str) -> bool:
    """Tolerates the stray NULs of database exports."""
    sample = text[:65536]
    return len(_CONTROL.findall(sample)) * 30 <= len(sample)
