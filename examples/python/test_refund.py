"""Tests refund.py on a gateway of its own. The tester replays the handler after each operation."""

from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from refund import refund

if TYPE_CHECKING:
    from aether.testing import AgentTester

pytest_plugins = ["aether.testing"]


@pytest.mark.parametrize(("reply", "result"), [("yes", "refunded"), ("no", "released")])
def test_each_entry_is_booked_once(
    agent_tester: "AgentTester",
    monkeypatch: pytest.MonkeyPatch,
    tmp_path: Path,
    reply: str,
    result: str,
) -> None:
    monkeypatch.chdir(tmp_path)
    outcome = agent_tester.call(refund, "40 EUR", replies=[reply])
    assert outcome.text == f"I have {result} 40 EUR."
    assert Path("ledger.log").read_text() == f"reserved 40 EUR\n{result} 40 EUR\n"
