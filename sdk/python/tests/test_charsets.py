"""Text in other charsets than UTF-8."""

import pytest

import aether
from aether._calls.event import text_of

LATIN = "text/plain; charset=ISO-8859-1"


@pytest.mark.parametrize(
    ("label", "data", "text"),
    [
        ("ISO-8859-1", b"20 \x80", "20 €"),
        ("ISO-8859-1", "20 €".encode(), "20 €"),
        ("latin1", b"\x80\x81", "€\ufffd"),
        ("us-ascii", b"\x93\xfc\x94", "“ü”"),
        ("iso88599", b"\x80\xf0", "€ğ"),
        ("x-cp1251", b"\xc4\xe0", "Да"),
        ("TIS-620", b"\xe4\x85", "ไ…"),
        ("Shift_JIS", b"\xfb\xfc\x8b\xb4\x87\x40", "髙橋①"),
        ("Shift_JIS", b"\x87\x40\x8b", "①\ufffd"),
        ("EUC-JP", b"\xb6\xb6", "橋"),
        ("ISO-2022-JP", b"\x1b$B66\x1b(B", "橋"),
        ("GB2312", b"\xe9\x46", "镕"),
        ("EUC-KR", b"\x8c\x63", "똠"),
        ("Big5", b"\x9d\xef", "嘅"),
        ("UTF-16BE", b"\xff\xfe\xfc\x00", "ü"),
    ],
)
def test_text_is_read_as_in_a_browser(label, data, text):
    assert text_of(f"text/plain; charset={label}", data) == text


@pytest.mark.parametrize("label", ["cp850", "base64", "ü"])
def test_charset_that_browsers_lack_counts_as_utf8(label: str) -> None:
    assert text_of(f"text/plain; charset={label}", b"M\x81ller") == "M\ufffdller"


@pytest.mark.parametrize("resumable", [False, True])
async def test_request_and_history_follow_their_charset(world, resumable):
    async def handle(call):
        history = await call.history()
        return history[0].text if history else call.text

    agent, user = await world.serving(handle, resumable=resumable), await world.user()
    for content in (b"20 \x80", b"What did I say?"):
        answer = await user.call(agent.address, content, media_type=LATIN, context_id="chat")
        assert await answer.text() == "20 €"


async def test_reply_and_callback_follow_their_charset(world):
    async def handle(call):
        return (await call.ask("How much?")).text

    agent, user = await world.serving(handle), await world.user()
    answer = await user.call(agent.address, "Pay.")
    with pytest.raises(aether.InputRequired):
        await answer.text()
    await answer.reply(b"20 \x80", media_type=LATIN)
    assert await answer.text() == aether.CallbackBody(b"20 \x80", LATIN, None).text == "20 €"
