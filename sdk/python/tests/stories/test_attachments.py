"""Files reach the model as people have saved them."""

import pytest
from chats import bank
from langchain.agents import create_agent
from pydantic_ai import Agent
from stage import Stage

import aether
from aether._adapter.content import Attachment, interpret

ROW = "Müller;12,50 €"
PNG = b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR" + bytes(17)
ZIP = b"PK\x03\x04" + bytes(60)


@pytest.mark.parametrize(
    ("text", "encoding", "media_type"),
    [
        *((ROW, encoding, "text/csv") for encoding in ("utf-8", "utf-8-sig", "utf-16")),
        (ROW, "utf-16-le", "text/csv; charset=UTF-16LE"),
        (ROW, "utf-8-sig", "text/csv; charset=windows-1252"),
        (ROW, "utf-8", "text/csv; charset=utf8mb4"),
        (ROW, "cp1252", "text/csv; charset=ISO-8859-1"),
        ("髙橋①", "cp932", "text/plain; charset=Shift_JIS"),
        ("日本", "iso2022_jp", "text/plain; charset=ISO-2022-JP"),
        ("20 €", "cp1254", "text/plain; charset=ISO-8859-9"),
        ("Да", "koi8-r", 'text/plain; charset="KOI8-R"'),
        ("let a = 1;", "ascii", "video/mp2t"),
        (f"name;sum\n{ROW}\0\n{ROW}\n", "utf-8", "text/csv"),
        ("BMW;3\n", "ascii", ""),
        ("\x1b[31merror\x1b[0m\n", "ascii", "application/octet-stream"),
        ("", "ascii", "application/sql"),
    ],
)
def test_text_is_decoded(text: str, encoding: str, media_type: str) -> None:
    assert interpret("file", media_type, text.encode(encoding)) == text


@pytest.mark.parametrize(
    ("data", "media_type"),
    [
        *((ROW.encode(encoding), "text/csv") for encoding in ("cp1252", "utf-16-le", "utf-32")),
        ("name;sum\r\nAnn;3\r\n".encode("utf-16-be"), "text/csv"),
        (ROW.encode("cp1252"), "application/vnd.ms-excel"),
        (ROW.encode("cp1252"), "video/mp2t"),
        (ROW.encode("cp1252"), "text/csv; charset=utf-8"),
        (ROW.encode("cp1252"), "text/csv; charset=base64"),
        ("Müller".encode("cp850"), "text/csv; charset=windows-1252"),
        ("Hélène;Besançon\n".encode("cp1252"), ""),
        ("名前,住所\n".encode("cp932"), ""),
        (ROW.encode()[:-1], ""),
        (ROW.encode("utf-16")[:-1], "text/csv"),
    ],
)
def test_encoding_is_not_guessed(data: bytes, media_type: str) -> None:
    content = interpret("file", media_type, data)
    assert isinstance(content, Attachment)
    assert not content.readable
    assert "not plain text in UTF-8" in content.notice


def test_binary_file_without_a_signature_is_no_text() -> None:
    content = interpret("file", "", bytes(range(256)))
    assert isinstance(content, Attachment)
    assert content.notice.endswith("you cannot read its format.")


async def test_string_is_utf8_under_any_charset(stage: Stage) -> None:
    stage.model.play(["Read."])
    address, user = await stage.serve(stage.openai_agent()), await stage.world.user()
    await (await user.call(address, ROW, media_type="text/csv; charset=ISO-8859-1")).text()
    assert stage.model.prompts() == [[("user", ROW)]]


@pytest.mark.parametrize(
    "build",
    [
        lambda s: create_agent(s.langchain_model()),
        lambda s: Agent(s.pydantic_model()),
        Stage.openai_agent,
    ],
)
async def test_model_gets_text_images_and_the_names_of_other_files(stage: Stage, build) -> None:
    stage.model.play(["Read."])
    long_name = "表" * 90 + ".csv"
    files = [
        aether.File(ROW.encode("utf-16"), long_name),
        aether.File(ROW.encode("cp1252"), "sums.csv"),
        aether.File(b"# Shop", "README"),
        aether.File(ZIP, "a.zip"),
        aether.File(PNG, "photo.jpg"),
    ]
    address, user = await stage.serve(build(stage)), await stage.world.user()
    await (await user.call(address, "Read.", files=files)).text()
    [[(_, parts)]] = stage.model.prompts()
    assert [part["text"] for part in parts[1:5]] == [
        f"The file '{long_name}':\n{ROW}",
        "The file 'sums.csv' (text/csv, 14 bytes) is attached, but you cannot read it, "
        "because it is not plain text in UTF-8. Ask for it in UTF-8.",
        "The file 'README':\n# Shop",
        "The file 'a.zip' (application/zip, 64 bytes) is attached, but you cannot read its format.",
    ]
    assert parts[-1]["image_url"]["url"].startswith("data:image/png;base64,iVBOR")


@pytest.mark.parametrize("framework", ["langgraph", "pydantic_ai", "openai_agents"])
async def test_input_cannot_drop_files_unnoticed(stage: Stage, framework: str) -> None:
    def mapped(call: aether.Call) -> object:
        text = f"{len(call.files)} files" if call.text == "Count." else call.text
        return {"messages": [("user", text)]} if framework == "langgraph" else text

    stage.model.play(["Hi.", "One."])
    address = await stage.serve(bank(stage, framework), input=mapped)
    user, files = await stage.world.user(), [aether.File(b"12 EUR", "bill.txt")]
    assert await (await user.call(address, "Hi.")).text() == "Hi."
    with pytest.raises(aether.CallFailed, match="does not accept files"):
        await (await user.call(address, "Read.", files=files)).text()
    assert await (await user.call(address, "Count.", files=files)).text() == "One."
