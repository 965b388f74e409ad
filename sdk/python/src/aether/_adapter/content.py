"""Decides by a file's bytes how a model gets it. Names and media types are often wrong."""

import contextlib
import dataclasses
import email.message
import itertools
import re

import charset_normalizer
import filetype

from .._base import webcharsets

_VISUAL = ("application/pdf", "image/png", "image/jpeg", "image/gif", "image/webp")
"""The binary types that models accept, beside audio and video."""
_ALIASES = {"audio/x-wav": "audio/wav", "audio/x-flac": "audio/flac", "image/apng": "image/png"}

_CONTROL = re.compile(r"[\x00-\x06\x0e-\x19]")
"""Characters that text does not have. Logs have bells, backspaces and escapes."""
_MISREAD = re.compile(r"[\x81\x8d\x8f\x90\x9d\ufffd]")
"""What becomes of the bytes that a charset does not assign."""

_WESTERN = "cp1252"
_DETECTED = (
    *(_WESTERN, "cp1250", "cp1251", "cp1253", "cp1254", "cp1255", "cp1256", "cp1257", "cp874"),
    *("cp932", "gb18030", "cp949", "big5", "euc_jp", "koi8_r"),
)
"""The encodings in which people save files. Rare ones would win on short texts by chance."""

_ALPHABETS = (
    "äöüßé",
    "àâçéèêëîïôœùûü",
    "áéíñóúüºª",
    "áàâãçéêíóôõúºª",
    "àçèéìíòóùú",
    "åæøé",
    "åäöé",
)
"""The accented letters of German, French, Spanish, Portuguese, Italian and the Nordic languages."""
_WORD = re.compile(r"(?:[^\W\d_²³½¼¾µ]|[£-¦¯±-³¹¼-¾](?=[^\W\d_]))+")
"""Includes the symbols that are letters in other encodings, if a letter follows."""


@dataclasses.dataclass(frozen=True, slots=True)
class Attachment:
    """A binary file."""

    name: str
    media_type: str
    data: bytes

    @property
    def readable(self) -> bool:
        return self.media_type in _VISUAL or self.media_type.startswith(("audio/", "video/"))

    @property
    def notice(self) -> str:
        """What a model gets in place of a file that it cannot read."""
        facts = f"{self.media_type}, {len(self.data)} bytes"
        return f"The file {self.name!r} ({facts}) is attached, but you cannot read its format."


def interpret(name: str, media_type: str, data: bytes) -> str | Attachment:
    """Returns the text of a file, or else the file with its real media type."""
    header = email.message.Message()
    header["Content-Type"] = media_type or "application/octet-stream"
    if signed := _signed_type(data):
        return Attachment(name, signed, data)
    # No text gets one of these types by its name, whereas TypeScript's .ts is also a video's.
    if header.get_content_type() in _VISUAL:
        return Attachment(name, header.get_content_type(), data)
    text = _decode(data, header.get_content_charset(""))
    return Attachment(name, header.get_content_type(), data) if text is None else text


def _signed_type(data: bytes) -> str:
    signed: str = filetype.guess_mime(data) or ""
    # Some signatures are letters, with which a text such as "BMW;3" can begin too.
    if signed == "application/pdf" or _CONTROL.search(data[:4096].decode("latin-1")):
        return _ALIASES.get(signed, signed)
    return ""


def _decode(data: bytes, declared: str) -> str | None:
    if codec := webcharsets.marked_codec(data):
        return data.decode(codec, errors="replace")
    # ISO 2022 is also valid UTF-8, and only its escapes show it.
    if not ("2022" in declared and data.isascii() and b"\x1b" in data):
        with contextlib.suppress(ValueError):
            if _is_text(text := data.decode()):
                return text
    # Many programs declare ASCII by default, so detection does better with such a file.
    if declared not in ("", "ascii", "us-ascii"):
        with contextlib.suppress(ValueError, LookupError):
            text = webcharsets.decode(declared, data)
            if not _MISREAD.search(text) and _is_text(text):
                return text
    return _damaged_utf8(data) or _detect(data)


def _is_text(text: str) -> bool:
    """Tolerates the stray NULs of database exports."""
    sample = text[:65536]
    return len(_CONTROL.findall(sample)) * 30 <= len(sample)


def _damaged_utf8(data: bytes) -> str | None:
    """Returns UTF-8 with few invalid bytes, such as a log that was cut inside a character."""
    text = data.decode(errors="replace")
    non_ascii = len(text) - len(text.encode("ascii", errors="ignore"))
    return text if text.count("\ufffd") * 5 < non_ascii and _is_text(text) else None


def _detect(data: bytes) -> str | None:
    wide = b"\0" in data[:4096]
    if not wide:
        with contextlib.suppress(UnicodeError):
            text = data.decode(_WESTERN)
            if _is_text(text) and _is_western(text):
                return text
    candidates = ["utf_16_le", "utf_16_be"] if wide else _narrow_encodings(data)
    best = charset_normalizer.from_bytes(data, cp_isolation=candidates).best()
    return str(best) if best is not None and _is_text(str(best)) else None


def _narrow_encodings(data: bytes) -> list[str]:
    """Spreadsheets also save as Mac or DOS text, whose letters are where Windows has symbols."""
    high = data.translate(None, delete=bytes(range(0x80)))[:4096]
    mostly_symbols = sum(byte < 0xA6 for byte in high) * 2 > len(high)
    return [*_DETECTED, "mac_roman", "cp850"] if mostly_symbols else list(_DETECTED)


def _is_western(text: str) -> bool:
    """Whether most words have a Western spelling.

    The library needs prose. In a table of names, it takes "Hélène" for the Czech "Hélčne".
    """
    lines = (line for line in text.splitlines() if not line.isascii())
    sample = " ".join(itertools.islice(lines, 1000))[:1_000_000]
    words = {word.lower() for word in _WORD.findall(sample) if not word.isascii()}
    return sum(map(_is_foreign, words)) * 4 <= len(words)


def _is_foreign(word: str) -> bool:
    accented = [letter for letter in word if not letter.isascii()]
    if len(accented) == len(word) > 1:
        return True
    return not any(set(accented) <= set(alphabet) for alphabet in _ALPHABETS)
