"""Reads a charset as browsers do, for whom most labels name the larger charset of Windows."""

import codecs
import contextlib
import re

_LABELS = {
    "cp1252": "ascii iso8859-1",
    "cp1254": "iso8859-9",
    "cp874": "iso8859-11 tis-620 dos-874 windows-874",
    "cp932": "shift_jis windows-31j",
    "cp949": "euc_kr cseuckr csksc56011987 iso-ir-149 ks_c_5601-1989 ksc_5601 windows-949",
    "gb18030": "gb2312 gbk csgb2312 gb_2312 gb_2312-80",
    "big5hkscs": "big5 cn-big5",
    "euc_jp": "cseucpkdfmtjapanese",
    "iso2022_jp_ext": "iso2022_jp",
    "iso8859-8": "logical visual",
    "iso8859-7": "sun_eu_greek",
    "iso8859-15": "csisolatin9",
    "koi8-r": "koi koi8",
    "koi8-u": "koi8-ru",
    "mac-roman": "csmacintosh mac",
    "mac-cyrillic": "mac-ukrainian",
    "utf-16-le": "utf-16 csunicode iso-10646-ucs-2 ucs-2 unicode unicodefeff",
    "utf-16-be": "unicodefffe",
    "utf-8": "punycode",  # It is no charset, and takes quadratic time.
}
"""Each codec, with the codecs that it replaces and the labels that Python does not know."""
_CODECS = {label: codec for codec, labels in _LABELS.items() for label in labels.split()}

_JIS = ("euc_jp", "iso2022_jp_ext")
_JIS_SIGNS = str.maketrans("\u301c\u2016\u2212\xa2\xa3\xac", "\uff5e\u2225\uff0d\uffe0\uffe1\uffe2")
_BIG5_SIGNS = str.maketrans(
    "\u2022\uff64\u203e\u223c\u2641\u2609\xa5\xa2\xa3",
    "\u2027\ufe51\xaf\uff5e\u2295\u2299\uffe5\uffe0\uffe1",
)
_SIGNS = {**dict.fromkeys(_JIS, _JIS_SIGNS), "big5hkscs": _BIG5_SIGNS}
"""The signs, such as the tilde and the pound, that Windows and Python map differently."""

# The mark of UTF-32 begins with that of UTF-16.
_MARKS = (
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
    (codecs.BOM_UTF8, "utf-8-sig"),
)


def marked_codec(data: bytes) -> str:
    """Returns the codec that a byte order mark names, or ""."""
    return next((codec for mark, codec in _MARKS if data.startswith(mark)), "")


def decode(label: str, data: bytes) -> str:
    """Replaces invalid bytes. Raises LookupError or ValueError for an unknown label."""
    label = re.sub(r"^(?:x-)+", "", label.strip())
    label = re.sub(r"^(?:cs)?iso-?8859-?(\d+)-?[ei]?$", r"iso8859-\1", label)
    name = marked_codec(data) or _CODECS.get(label) or _larger(codecs.lookup(label).name)
    is_extended = name in (*_JIS, "big5hkscs", "gb18030", "cp874") or name.startswith("cp125")
    text = data.decode(name, "aether.extensions" if is_extended else "replace")
    return text.translate(_SIGNS[name]) if name in _SIGNS else text


def _larger(codec: str) -> str:
    return _CODECS.get(codec, codec)


def _read_extension(error: UnicodeError) -> tuple[str, int]:
    """Supplies the characters of Windows that Python's codec lacks, such as € and ①."""
    assert isinstance(error, UnicodeDecodeError)
    start = error.start
    pair = error.object[start : start + 2]
    with contextlib.suppress(ValueError):
        if error.encoding == "charmap" and pair[0] < 0xA0:  # An unassigned control code.
            return chr(pair[0]), start + 1
        if error.encoding == "gb18030" and pair[0] == 0x80:
            return "€", start + 1
        if error.encoding == "big5hkscs":
            return pair.decode("cp950"), start + 2
        if error.encoding in _JIS:
            row, cell = (byte - (0xA1 if error.encoding == "euc_jp" else 0x21) for byte in pair)
            if 0 <= row < 94 and 0 <= cell < 94:
                return _shift_jis(row * 94 + cell).decode("cp932"), start + 2
    return "\ufffd", error.end


def _shift_jis(position: int) -> bytes:
    """Returns the bytes for a position in the table that the Japanese charsets share."""
    lead, trail = divmod(position, 188)
    return bytes([lead + (0x81 if lead < 0x1F else 0xC1), trail + (0x40 if trail < 0x3F else 0x41)])


codecs.register_error("aether.extensions", _read_extension)
