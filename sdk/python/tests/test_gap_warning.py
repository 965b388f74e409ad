"""A program that reads no notices still learns of lost messages."""

import pytest

from aether import notices
from aether._connection.notifier import Notifier


@pytest.mark.parametrize("observed", [False, True])
def test_a_gap_in_stored_messages_is_logged_unless_notices_are_read(observed, caplog):
    stored = ["retention", "recreated", "damaged", "unknown"]
    notifier = Notifier()
    notifier.observed = observed
    for reason in [*stored, "lagged", "local"]:
        notifier.put(notices.Gap("ag::w::a::1", reason, 0))
    warned = [record.args for record in caplog.records if record.levelname == "WARNING"]
    assert warned == ([] if observed else [("ag::w::a::1", reason) for reason in stored])
