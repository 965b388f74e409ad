"""Text in the charset of its media type."""

import codecs
import contextlib
import email.message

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


def decode(media_type: str, data: bytes) -> str:
    """Reads data as UTF-8 if the charset is missing or unknown."""
    headers = email.message.Message()
    headers["Content-Type"] = media_type
    with contextlib.suppress(LookupError, ValueError):
        charset = headers.get_content_charset("utf-8")
        codec = codecs.lookup(_CODECS.get(charset, charset)).name
        if codec != "punycode":  # It is no charset, and takes quadratic time.
            return data.decode(codec, "replace")
    return data.decode(errors="replace")
