"""Text in the charset of its media type."""

import email.message

import webencodings


def decode(media_type: str, data: bytes, errors: str = "replace") -> str:
    """Reads data as browsers do: by its byte order mark, by its charset, or else as UTF-8."""
    headers = email.message.Message()
    headers["Content-Type"] = media_type
    charset = webencodings.lookup(headers.get_content_charset("")) or webencodings.UTF8
    text: str = webencodings.decode(data, charset, errors)[0]
    return text
