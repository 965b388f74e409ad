"""Files reach the model as people have saved them."""

import pytest
from langchain.agents import create_agent
from pydantic_ai import Agent
from stage import Stage

import aether
from aether._adapter.content import interpret

ROW = "Müller;12,50 €"
PNG = b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR" + bytes(17)
ZIP = b"PK\x03\x04" + bytes(60)


@pytest.mark.parametrize(
    ("text", "encoding", "media_type"),
    [
        *((ROW, encoding, "text/csv") for encoding in ("cp1252", "utf-8-sig", "utf-16", "utf-32")),
        (ROW, "utf-16-le", "text/csv"),
        ("name;sum\r\nAnn;3\r\n", "utf-16-be", "application/vnd.ms-excel"),
        (ROW, "cp1252", "text/csv; charset=utf-8"),
        (ROW, "cp1252", "text/csv; charset=ISO-8859-1"),
        (ROW, "cp1252", "text/csv; charset=base64"),
        (ROW, "utf-8", "text/csv; charset=windows-1252"),
        ("髙橋①", "cp932", "text/plain; charset=Shift_JIS"),
        ("日本", "iso2022_jp", "text/plain; charset=ISO-2022-JP"),
        ("20 €", "cp1254", "text/plain; charset=ISO-8859-9"),
        ("Да", "koi8-r", 'text/plain; charset="KOI8-R"'),
        ("let a = 1;", "ascii", "video/mp2t"),
        (f"name;sum\n{ROW}\0\n{ROW}\n", "utf-8", "text/csv"),
        ("BMW;3\n", "ascii", ""),
        ("\x1b[31merror\x1b[0m\n", "ascii", "application/octet-stream"),
        ("", "ascii", "application/sql"),
        ("Größe;Straße\n", "cp1252", ""),
        ("José Muñoz;£5\n", "cp1252", ""),
        ("nom;ville\nHélène;Besançon\nNoël;Nîmes\n", "cp1252", ""),
        ("Søren;Århus;São João;città\n", "cp1252", ""),
        ("It\u2019s 5 °C \u2013 “cold”, 3 m²\n", "cp1252", ""),
        ("Фамилия;Город\nИванов;Москва\nПетрова;Казань\n", "cp1251", ""),  # noqa: RUF001
        ("imię;miasto\nPaweł Wiśniewski;Łódź\nMałgorzata Dąbrowska;Gdańsk\n", "cp1250", ""),
        ("jméno;město\nJiří Dvořák;Plzeň\nKateřina Černá;České Budějovice\n", "cp1250", ""),
        ("名前,住所\n山田太郎,東京都に住んでいます\n", "cp932", ""),
        ("姓名,城市\n张三,我们在北京工作\n李四,他们在上海生活\n", "gb18030", ""),
    ],
)
def test_text_is_decoded(text: str, encoding: str, media_type: str) -> None:
    assert interpret("file", media_type, text.encode(encoding)) == text


def test_text_that_was_cut_inside_a_character_stays_utf8() -> None:
    assert interpret("log", "", (ROW * 4).encode()[:-1]) == (ROW * 4)[:-1] + "\ufffd"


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
        aether.File(ROW.encode("cp1252"), long_name),
        aether.File(b"# Shop", "README"),
        aether.File(ZIP, "a.zip"),
        aether.File(PNG, "photo.jpg"),
    ]
    address, user = await stage.serve(build(stage)), await stage.world.user()
    await (await user.call(address, "Read.", files=files)).text()
    [[(_, parts)]] = stage.model.prompts()
    assert [part["text"] for part in parts[1:4]] == [
        f"The file '{long_name}':\n{ROW}",
        "The file 'README':\n# Shop",
        "The file 'a.zip' (application/zip, 64 bytes) is attached, but you cannot read its format.",
    ]
    assert parts[-1]["image_url"]["url"].startswith("data:image/png;base64,iVBOR")


async def test_input_must_pass_the_files_on(stage: Stage, caplog: pytest.LogCaptureFixture) -> None:
    stage.model.play(["Hi.", "Read."])
    address = await stage.serve(stage.openai_agent(), input=lambda call: call.text)
    user = await stage.world.user()
    for files in ([], [aether.File(b"12 EUR", "bill.txt")]):
        await (await user.call(address, "Read.", files=files)).text()
        assert ("only if `input` passes them on" in caplog.text) == bool(files)
