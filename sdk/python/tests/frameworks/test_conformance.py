"""The frameworks' own conformance suites, against a gateway."""

import itertools

import pytest
from langgraph.checkpoint.conformance import checkpointer_test, validate
from pydantic_ai.durable_exec.conformance import DurableEngineSuite, EngineRun

from aether import proto as pb
from aether._adapter.deps import DepsGuard
from aether._adapter.memory import Memory
from aether._adapter.records import Records
from aether._adapter.segments import Cache
from aether.langgraph._saver import Saver
from aether.pydantic_ai._durability import Durability, Journal, running
from aether.pydantic_ai._history import History
from aether.pydantic_ai._previews import Previews
from world import asked


async def test_langgraph_checkpointer(world):
    reports = []

    async def handler(call):
        class Reloading(Saver):
            """Reads from the gateway, as another replica does."""

            async def aget_tuple(self, config):
                await self._records.flush()
                self._records = await Records(call, Cache(self._records._prefix)).load()
                return await super().aget_tuple(config)

        prefixes = itertools.count()

        @checkpointer_test(name="aether")
        async def saver():
            yield Reloading(Records(call, Cache(f"{next(prefixes)}/")))

        reports.append(await validate(saver))

    agent, user = await world.serving(handler), await world.user()
    agent._server.shared.ordered = False  # As in the adapter.
    await (await user.call(agent.address, "go")).text()
    results = reports[0].results
    assert [failure for result in results.values() for failure in result.failures] == []
    assert [name for name, result in results.items() if not result.passed] == []
    assert sum(result.tests_passed for result in results.values()) == 81


class Engine:
    """Recovers a run in a new call, after it has stored the kept steps there."""

    name = "Aether Gateway"
    durability = Durability

    def __init__(self, worker, user):
        self._worker, self._user = worker, user
        worker.serve(self._handle, resumable=True)
        worker._server.shared.ordered = False  # As in the adapter.

    async def run(self, agent, prompt):
        self._agent, self._prompt, self._first_id = agent, prompt, None
        run = await self._call([])
        self._first_steps = self._steps
        return run

    async def recover(self, run, *, after=None):
        return await self._call(self._first_steps[:after])

    async def _call(self, kept):
        self._kept = kept
        answer = await self._user.call(self._worker.address, self._prompt)
        await asked(answer)
        await answer.reply("run")
        await answer.text()
        units = [step.name for step in self._steps if not step.failed]
        failed = [step.name for step in self._steps if step.failed]
        return EngineRun(answer.id, self._output, units, failed=failed)

    async def _handle(self, call):
        while self._kept:
            await call._turn.request(
                pb.UpstreamMessage(save_step=pb.SaveStep(step=self._kept.pop(0)))
            )
        await call.ask("The next turn reads the steps.")
        self._first_id = self._first_id or call.id
        order, step = [], call.step
        call.step = lambda name, body: order.append(name) or step(name, body)
        records = Records(call, Cache("unused/"))
        previews = Previews(call, text=False, reasoning=False)
        running.set(
            Journal(History(Memory(records), call.id), previews, DepsGuard(records, None, "deps"))
        )
        try:
            self._output = (await self._agent.run(call.text, run_id=self._first_id)).output
        except Exception as error:
            self._output = error
        journal = await call._turn.request(pb.UpstreamMessage(read_journal=pb.ReadJournal()))
        self._steps = sorted(journal.steps, key=lambda stored: order.index(stored.name))


@pytest.mark.asyncio
class TestPydanticAI(DurableEngineSuite):
    @pytest.fixture
    async def engine(self, world):
        return Engine(await world.agent(), await world.user())
