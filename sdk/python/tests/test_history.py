"""Which changes of the store's history count. test/conformance shows a real restore."""

from typing import Any

import pytest

from aether import notices
from aether._connection.link import Link
from world import World, notice, reconnected


@pytest.mark.parametrize(
    ("earlier", "last", "repeats"),
    [(["a"], "", False), ([""], "a", False), (["a", ""], "a", False), (["a", ""], "b", True)],
)
async def test_only_another_history_repeats_a_finished_message(
    world: World,
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
    earlier: list[str],
    last: str,
    repeats: bool,
) -> None:
    user, proxy = await world.user(), await world.proxy()
    history, begin = earlier[0], Link.__init__

    def begin_in_history(link: Link, *args: Any) -> None:
        begin(link, *args)
        link.history = history

    monkeypatch.setattr(Link, "__init__", begin_in_history)
    agent = await world.agent(addr=proxy.addr)
    for following in earlier[1:]:
        history = following
        proxy.cut()
        await reconnected(agent)
    await user.send(agent.address, "first")
    message = await agent.receive()
    proxy.go_offline()
    await notice(agent, notices.Disconnected)
    message.ack()
    await user.send(agent.address, "second")
    history, proxy.online = last, True
    assert (await agent.receive()).text == ("first" if repeats else "second")
    await agent.close()
    assert "unsent acks" not in caplog.text
