"""An agent of Pydantic AI uses the tools of MCP servers."""

import sys
from pathlib import Path

import pytest
from chats import Served, compare
from pydantic_ai import Agent
from scripted_model import use
from stage import Decide, Stage

SERVER = str(Path(__file__).with_name("mcp_server.py"))


async def test_servers_need_no_id_and_may_change_places(stage: Stage, tmp_path: Path) -> None:
    transports = pytest.importorskip("fastmcp.client.transports")
    mcp = pytest.importorskip("pydantic_ai.mcp")

    def build(*names: str) -> Agent:
        options = {"keep_alive": False, "log_file": tmp_path / "log"}
        servers = [transports.StdioTransport(sys.executable, [SERVER, n], **options) for n in names]
        toolsets = [mcp.MCPToolset(server).approval_required() for server in servers]
        return Agent(stage.pydantic_model(), toolsets=toolsets)

    async def story(chat: Served) -> None:
        await chat.say("Wire.", use("wire"))
        await chat.deploy(build("wire", "pay"))
        await chat.reply(Decide("approve", True), "Done.")

    await compare(stage, build("pay", "wire"), story)
    assert stage.model.prompts()[-1][-1] == ("tool", "served by wire")
