"""Tests a handler or a framework's agent on a real gateway, with scripted replies and children.

With `pytest_plugins = ["aether.testing"]`, a test can take the fixture `agent_tester`. It starts
the program that AETHER_TEST_GATEWAY names, or else that of `aether-gateway[server]`, or else
`gateway` from the PATH.
"""

from collections.abc import Iterator

import pytest

from ._gateway import DevGateway
from ._sent import Sent
from ._tester import STOP, AgentTester, ArgumentChanged, CallHeld, Outcome, RunsDiffer, Script

__all__ = [
    "STOP",
    "AgentTester",
    "ArgumentChanged",
    "CallHeld",
    "DevGateway",
    "Outcome",
    "RunsDiffer",
    "Script",
    "Sent",
    "agent_tester",
]


@pytest.fixture(scope="session")
def agent_tester(tmp_path_factory: pytest.TempPathFactory) -> Iterator[AgentTester]:
    """Calls handlers on one gateway, which ends with the tests."""
    with DevGateway(tmp_path_factory.mktemp("aether")) as gateway:
        yield AgentTester(gateway)
