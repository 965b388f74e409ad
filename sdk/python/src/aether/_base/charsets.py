"""Text in the charset of its media type."""

import codecs
import contextlib
import contextvars
import email.message

from . import webcharsets

in_resumable_call = contextvars.ContextVar("in a resumable call", default=False)

_CODECS = {
    "iso-8859-8-i": "iso-8859-8",
    "windows-31j": "cp932",
    "windows-874": "cp874",
    "windows-949": "cp949",
    "x-euc-jp": "euc-jp",
    "x-gbk": "gbk",
    "x-sjis": "cp932",
}
"""Charsets of the web that some releases of Python know only by another name."""


def decode(media_type: str, data: bytes, *, resumable: bool = False) -> str:
    """Reads data as browsers do, and as UTF-8 if the charset is missing or unknown.

    A resumable call keeps Python's codec of that name. Its journal does not say how an earlier
    turn has decoded a text, and a child with another text would run again.
    """
    headers = email.message.Message()
    headers["Content-Type"] = media_type
    with contextlib.suppress(LookupError, ValueError):
        charset = headers.get_content_charset("utf-8")
        if not (resumable or in_resumable_call.get()):
            return webcharsets.decode(charset, data)
        codec = codecs.lookup(_CODECS.get(charset, charset)).name
        if codec != "punycode":  # It is no charset, and takes quadratic time.
            return data.decode(codec, "replace")
    return data.decode(errors="replace")
