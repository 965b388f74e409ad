"""Generated handlers keep the journal's contract through releases, crashes and new attempts.

A strict call is then never held. Nor does it repeat an effect after a deploy and its rollback.
An exception after any wait holds it, and it ends as usual after the rollback and a retry.

AETHER_TEST_PROGRAMS sets the programs per test, and AETHER_TEST_FIRST_SEED the first of them.
AETHER_TEST_LANES sets how many run at once.
AETHER_TEST_SHRINK=1 prints the smallest form of the first program that fails.
"""

import asyncio
import collections
import contextlib
import dataclasses
import itertools
import json
import os
import random
import zlib
from collections.abc import Awaitable, Callable
from typing import Any

import pytest

import aether
from aether import proto as pb
from aether._journal.waits import Waits
from programs import (
    CHANGES,
    FAILURES,
    FAMILIES,
    Block,
    Interpreter,
    blocks_of,
    change,
    generate,
    mutate,
    race,
)
from world import World, crash

COUNT = int(os.environ.get("AETHER_TEST_PROGRAMS", "8"))
FIRST_SEED = int(os.environ.get("AETHER_TEST_FIRST_SEED", "0"))
LANES = int(os.environ.get("AETHER_TEST_LANES", "8"))
UNCHANGED = [family for family in FAMILIES if family not in ("mutated", "repeatable")]
FAULTS = 4
"""A fifth loss without a new step would fail the call."""

names = itertools.count()
trials: dict[str, "Trial"] = {}
"""The running ones, by the id of their call."""


@pytest.fixture(autouse=True)
def report_holds(monkeypatch: pytest.MonkeyPatch) -> None:
    hold_call = Waits.hold_call

    def reporting(waits: Waits, report: pb.HoldReport) -> None:
        if waits.report is None:
            trials[waits._run.turn.call_id].on_hold(report)
        hold_call(waits, report)

    monkeypatch.setattr(Waits, "hold_call", reporting)


def place_of(label: str) -> str:
    return label.split()[0]


@dataclasses.dataclass
class Effect:
    label: str
    run: Interpreter
    succeeded: bool = False


class Trial:
    """One call of a program, with its user, its children and its faults."""

    def __init__(self, world: World, family: str, seed: int, program: Block, strict: bool) -> None:
        self.world = world
        self.options: dict[str, Any] = {"version_0": not strict}
        self.attempts = 3
        self.wrongly_held = asyncio.Future[str]()
        self.name = f"p{next(names)}"
        self.child_address = world.agent_address(f"{self.name}-child")
        self.rng = random.Random(f"faults {seed}")
        self.changes = family == "mutated"
        self.program = program
        self.deployed = mutate(self.rng, program) if self.changes else program
        self.runs_before_deploy = self.rng.randint(1, 4)
        self.fault_points = set(self.rng.sample(range(30), FAULTS))
        self.points = itertools.count()
        self.faults = asyncio.Queue[str]()
        self.runs: list[Interpreter] = []
        self.effects: list[Effect] = []
        self.children: dict[str, str] = {}
        self.replies: list[str] = []

    def on_hold(self, report: pb.HoldReport) -> None:
        if not self.wrongly_held.done():
            self.wrongly_held.set_result(f"held: {report.description} {report.missing}")

    async def pause(self) -> None:
        if next(self.points) in self.fault_points:
            self.faults.put_nowait(self.rng.choice(["crash", "crash", "drain"]))
        await asyncio.sleep(self.rng.choice([0, 0, 0.005, 0.005, 0.02, 0.05]))

    async def result(self, label: str) -> str:
        await self.pause()
        if self.rng.random() < 0.1:
            raise ValueError(label)
        return f"{label}={self.rng.randrange(1000)}"

    async def effect(self, run: Interpreter, label: str) -> str:
        effect = Effect(label, run)
        self.effects.append(effect)
        result = await self.result(label)
        effect.succeeded = True
        return result

    async def child(self, call: aether.Call) -> str:
        self.children[call.id] = call.metadata["label"]
        return await self.result(call.metadata["label"])

    async def handle(self, call: aether.Call) -> None:
        trials[call.id] = self
        run = Interpreter(call, self)
        self.runs.append(run)
        deployed = len(self.runs) > self.runs_before_deploy
        try:
            await run.block(self.deployed if deployed else self.program)
        except FAILURES as failure:
            raise aether.RetryAfter(0.001, "planned") from failure

    async def serve(self) -> None:
        fault = "none"
        while fault != "end":
            client = await self.world.serving(self.handle, self.name, **self.options)
            fault = await self.faults.get()
            await asyncio.sleep(self.rng.choice([0, 0.002, 0.01, 0.03]))
            if fault == "drain":
                await client.close(60)
            else:
                await crash(client)
                self.runs[-1].crashed |= fault == "crash"

    async def converse(self, answer: aether.Answer) -> str:
        """Replies with the label of each question. Returns the call's error, if it has one."""
        while True:
            runs = len(self.runs)
            try:
                await answer.text()
                return ""
            except aether.CallFailed as failure:
                return failure.message
            except aether.InputRequired:
                if runs != len(self.runs):  # Only otherwise has the last run asked it for certain.
                    continue
            asking = self.runs[-1].asking
            reply = "|".join(asking) if self.changes else asking[0]
            await self.pause()
            with contextlib.suppress(aether.InvalidArgument, aether.StaleQuestion):
                await answer.reply(f"{reply}={len(self.replies)}")
                self.replies.append(reply)

    async def watch(self, conversation: asyncio.Task[str]) -> str:
        """A call hangs if it makes no progress for two minutes. A busy machine only slows it."""
        seen = -1
        while not conversation.done():
            progress = len(self.effects) + len(self.children) + len(self.replies)
            if progress == seen:
                conversation.cancel()
                return "it hangs"
            seen = progress
            ends = [conversation, self.wrongly_held]
            await asyncio.wait(ends, timeout=120, return_when=asyncio.FIRST_COMPLETED)
            if self.wrongly_held.done():
                conversation.cancel()
                return self.wrongly_held.result()
        return conversation.result()

    async def run(self, user: aether.Client) -> str:
        """Returns the rule that the call has broken, or ""."""
        blocks, leaf = blocks_of(self.program + self.deployed), None
        if any(node[0] in ("child", "timed") for block in blocks for node in block):
            leaf = await self.world.serving(self.child, f"{self.name}-child", resumable=False)
        serving = asyncio.create_task(self.serve())
        answer = await user.call(self.world.agent_address(self.name), "", attempts=self.attempts)
        try:
            error = await self.watch(asyncio.create_task(self.converse(answer)))
        finally:
            self.faults.put_nowait("end")
            await serving
            trials.pop(answer.id, None)
            if leaf is not None:
                await leaf.close(0)
        if error and error.partition("; the step was not run again")[0] != "planned":
            named = self.changes and "CLIENT_DIVERGED" in error
            return self.check_replies() if named else f"error: {error}"
        verdict = self.check_replies() or self.check_steps() or self.check_last_run()
        return verdict or await self.check_output(await user.attach(answer.id))

    def check_replies(self) -> str:
        receivers: dict[str, str] = {}
        for label, reply in (pair for run in self.runs for pair in run.results.items()):
            if label.startswith("?"):
                place = place_of(label)
                meant = place in map(place_of, reply.split("|"))
                if not meant or receivers.setdefault(reply, place) != place:
                    return f"wrong reply: {label} got {reply}"
        if not self.changes and len(set(self.replies)) < len(self.replies):
            return f"asked twice: {self.replies}"
        return ""

    def check_steps(self) -> str:
        latest: dict[str, Effect] = {}
        for effect in self.effects:
            if earlier := latest.get(place_of(effect.label)):
                lost = earlier.run.crashed and earlier.label not in earlier.run.results
                retry = not earlier.succeeded and earlier.run.call.attempt < effect.run.call.attempt
                if not lost and not retry:
                    return f"repeated step: {effect.label}"
            latest[place_of(effect.label)] = effect
        return ""

    def check_last_run(self) -> str:
        """The last run went from the first line to the end. It alone must explain all effects."""
        if self.changes:
            return ""
        last, children = self.runs[-1], list(self.children.values())
        if len(set(map(place_of, children))) < len(children):
            return f"repeated child: {children}"
        labels = {*children, *self.replies, *(effect.label for effect in self.effects)}
        if stray := labels - last.begun:
            return f"stray effect: {stray}"
        if wrong := [pair for pair in last.results.items() if not pair[1].startswith(pair[0])]:
            return f"wrong result: {wrong}"
        return ""

    async def check_output(self, answer: aether.Answer) -> str:
        last, written = self.runs[-1], ""
        with contextlib.suppress(aether.CallFailed):
            async for event in answer:
                if event.kind == "reset":
                    written = ""
                elif event.kind == "text" and event.name == "steps":
                    written += event.data.decode()
        if answer.partial_text != last.text:
            return f"wrong text: {answer.partial_text!r}, not {last.text!r}"
        shown = written.split(";")[:-1]
        succeeded = {place_of(effect.label) for effect in self.effects if effect.succeeded}
        least, most = (succeeded & set(map(place_of, of)) for of in (last.results, last.begun))
        if len(set(shown)) < len(shown) or not least <= set(shown) <= most:
            return f"wrong output of steps: {sorted(shown)}, not {sorted(least)}"
        return ""


class DeployedInterpreter(Interpreter):
    """Its children differ in their requests, and the text of a reply decides nothing."""

    async def _child(self, content: str, label: str) -> str:
        return await super()._child(place_of(label), label)

    async def _leaf(self, kind: str, place: str, number: int, seen: int) -> Any:
        value = await super()._leaf(kind, place, number, seen)
        return None if kind == "ask" else value


class Deploy(Trial):
    """Changed code gets one run after a wait, and is rolled back. `how` is "" for no deploy.

    If that run has advanced the call, the old code may hold it. The changed code then returns.
    """

    def __init__(self, world: World, family: str, seed: int, how: str) -> None:
        generated = generate(random.Random(seed), family)
        ending = [["step", "charge", 0], ["ask", "last", 10], ["step", "ship", 0]]
        program = [["try", "all", 0, generated, []], *ending]
        super().__init__(world, family, seed, program, strict=True)
        self.attempts, self.fault_points = 1, set()
        self.fate = "undisturbed"
        self._how = how
        self._changed_run = 0

    async def result(self, label: str) -> str:
        await self.pause()
        number = zlib.crc32(label.encode()) % 1000
        if number < 100 and place_of(label) != "charge":
            raise ValueError(label)
        return f"{label}={number}"

    async def handle(self, call: aether.Call) -> None:
        trials[call.id] = self
        if self._how and self.runs and not self._changed_run:
            self._consider_deploy()
        run = DeployedInterpreter(call, self)
        self.runs.append(run)
        deployed = len(self.runs) == self._changed_run or self.fate == "needed back"
        try:
            await run.block(self.deployed if deployed else self.program)
        except (*FAILURES, NameError) as failure:
            raise aether.RetryAfter(0.001, "planned") from failure

    def _consider_deploy(self) -> None:
        reached = {place_of(label).partition("/")[0] for label in self.runs[-1].begun}
        if len(self.runs) >= self.runs_before_deploy or "?last" in reached:
            self.deployed = change(self.rng, self.program, self._how, reached)
            self.fate, self.changes, self._changed_run = "advanced", True, len(self.runs) + 1

    def on_hold(self, report: pb.HoldReport) -> None:
        if len(self.runs) == self._changed_run:
            self.fate, self.changes = "held", False  # All checks of an unchanged program apply.
        elif self.fate == "advanced" and len(self.runs) == self._changed_run + 1:
            self.fate = "needed back"
        else:
            super().on_hold(report)
        self.faults.put_nowait("drain")  # The gateway offers a held call to a new worker.

    def check_steps(self) -> str:
        places = [place_of(label) for label in self.children.values()]
        repeats_child = len(set(places)) < len(places)
        return f"repeated child: {places}" if repeats_child else super().check_steps()

    def ending(self) -> list[list[str]]:
        """The label of each effect is a digest of all that its branch has seen."""
        steps = [effect.label for effect in self.effects]
        parts = steps, self.children.values(), self.replies, self.runs[-1].text
        return [sorted(part) for part in parts]


class Typo(Exception):
    """No node of a program handles it, so it leaves the handler."""


class TypoInterpreter(DeployedInterpreter):
    """Each wait is followed by a step. At the wait `site`, a typo precedes that or is inside it."""

    site = ""
    in_step = False

    async def _leaf(self, kind: str, place: str, number: int, seen: int) -> Any:
        value = await super()._leaf(kind, place, number, seen)
        if kind not in ("ask", "sleep"):
            return value
        if place == self.site and not self.in_step:
            raise Typo
        try:
            return await super()._leaf("step", f"after-{place}", 0, seen)
        except aether.StepFailed as failure:
            raise Typo from failure

    async def _step(self, place: str, label: str) -> str:
        result = await super()._step(place, label)
        if place == f"after-{self.site}":
            raise NameError("a planned typo")
        return result

    async def _inner(self, node: Block, seen: int, path: str, locked: bool) -> Any:
        async def handled(nodes: Block) -> int | None:
            with contextlib.suppress(*FAILURES):
                return await self.block(nodes, seen, path, locked)
            return None

        match node:
            case ["finally", _, _, *blocks]:
                return [await handled(block) for block in blocks]
            case ["collect", _, number, *blocks] if number % 2:  # It cancels, as a task group does.
                return await race(*map(handled, blocks), until=asyncio.FIRST_EXCEPTION)
            case ["collect", _, _, *blocks]:
                return await asyncio.gather(*map(handled, blocks))
        return await super()._inner(node, seen, path, locked)


class TypoDeploy(Deploy):
    """The code has a typo after the wait `site`. Its hold is followed by a rollback and a retry."""

    def __init__(self, world: World, seed: int, site: str = "", in_step: bool = False) -> None:
        super().__init__(world, "repeatable", seed, "")
        self.options["on_error"] = "hold"
        self._site, self._in_step = site, in_step
        self._held = asyncio.Event()

    async def result(self, label: str) -> str:
        return f"{label}=0" if label.startswith("after-") else await super().result(label)

    async def handle(self, call: aether.Call) -> None:
        trials[call.id] = self
        run = TypoInterpreter(call, self)
        run.site, run.in_step = self._site, self._in_step
        self.runs.append(run)
        await run.block([["try", "whole", 0, self.program, []]])

    def on_hold(self, report: pb.HoldReport) -> None:
        if self.fate == "retried":
            Trial.on_hold(self, report)
        self._held.set()

    async def run(self, user: aether.Client) -> str:
        operator = asyncio.create_task(self._roll_back(user))
        try:
            return await super().run(user)
        finally:
            operator.cancel()

    async def _roll_back(self, user: aether.Client) -> None:
        await self._held.wait()
        call_id = self.runs[-1].call.id
        while not (await user.tasks.get(call_id)).held:  # noqa: ASYNC110 - `converse` reads the events
            await asyncio.sleep(0.01)
        self._site, self.fate = "", "rolled back"
        self.faults.put_nowait("drain")
        await self.world.command(
            "calls", "retry", "--to", self.world.agent_address(self.name), "--yes"
        )
        self.fate = "retried"

    def check_steps(self) -> str:
        """The retry gives one more run to a step that has not succeeded, and none to any other."""
        for effect in self.effects:
            effect.succeeded &= place_of(effect.label) != f"after-{effect.run.site}"
        return super().check_steps()

    def waits(self) -> list[str]:
        places = (place_of(effect.label) for effect in self.effects)
        return [place.removeprefix("after-") for place in places if place.startswith("after-")]

    def ending(self) -> list[list[str]]:
        steps, *others = super().ending()
        return [sorted(set(steps)), *others]


async def shrink(world: World, user: aether.Client, family: str, seed: int, strict: bool) -> Block:
    """Drops nodes, or replaces them with their blocks, while one of a few trials still fails."""
    program = generate(random.Random(seed), family)
    for block in blocks_of(program):
        if not any(block is remaining for remaining in blocks_of(program)):
            continue
        for at in reversed(range(len(block))):
            whole = list(block)
            for smaller in [], *block[at][3:]:
                block[at : at + 1] = smaller
                trials = [Trial(world, family, seed, program, strict).run(user) for _ in range(4)]
                if any(await asyncio.gather(*trials)):
                    break
                block[:] = whole
    return program


async def try_seeds(
    world: World, count: int, judge: Callable[[aether.Client, int], Awaitable[str]]
) -> dict[int, str]:
    """Returns the rule that each failing seed has broken."""
    seeds = iter(range(FIRST_SEED, FIRST_SEED + count))
    users = [await world.user(f"user{number}") for number in range(min(LANES, count))]
    broken: dict[int, str] = {}

    async def work(user: aether.Client) -> None:
        for seed in seeds:
            verdict = await judge(user, seed)
            if verdict:
                broken[seed] = verdict
                print(f"  seed {seed}: {verdict}", flush=True)

    await asyncio.gather(*map(work, users))
    rules = collections.Counter(verdict.partition(":")[0] for verdict in broken.values())
    print(f"{len(broken)} of {count} programs fail {dict(rules)}")
    return broken


async def interrupt(world: World, families: list[str], *, strict: bool) -> None:
    async def judge(user: aether.Client, seed: int) -> str:
        family = families[seed % len(families)]
        program = generate(random.Random(seed), family)
        return await Trial(world, family, seed, program, strict).run(user)

    broken = await try_seeds(world, COUNT, judge)
    if broken and os.environ.get("AETHER_TEST_SHRINK"):
        seed, user = min(broken), await world.user()
        print(json.dumps(await shrink(world, user, families[seed % len(families)], seed, strict)))
    assert not broken


@pytest.mark.timeout(180 + 10 * COUNT)
@pytest.mark.parametrize("family", [*UNCHANGED, "mutated"])
async def test_interruptions_change_nothing(world: World, family: str) -> None:
    await interrupt(world, [family], strict=False)


@pytest.mark.timeout(180 + 10 * COUNT)
async def test_interruptions_hold_no_strict_call(world: World) -> None:
    await interrupt(world, UNCHANGED, strict=True)


@pytest.mark.timeout(180 + 10 * COUNT)
async def test_a_deploy_and_its_rollback_repeat_no_effect(world: World) -> None:
    fates = collections.Counter[str]()

    async def judge(user: aether.Client, seed: int) -> str:
        how = CHANGES[seed % len(CHANGES)]
        family = ("repeatable", "durable")[seed // len(CHANGES) % 2]
        trial = Deploy(world, family, seed, how)
        verdict = await trial.run(user)
        fates[trial.fate] += 1
        if verdict or trial.fate != "held" or family != "repeatable":
            return verdict
        twin = Deploy(world, family, seed, "")
        verdict = await twin.run(user)
        if not verdict and trial.ending() != twin.ending():
            return f"other ending: {trial.ending()}, not {twin.ending()}"
        return verdict

    broken = await try_seeds(world, COUNT, judge)
    print(dict(fates))
    assert not broken
    assert fates["held"]


@pytest.mark.timeout(180 + 30 * COUNT)
async def test_a_typo_after_any_wait_loses_no_call(world: World) -> None:
    planted = itertools.count()

    async def judge(user: aether.Client, seed: int) -> str:
        twin = TypoDeploy(world, seed)
        if verdict := await twin.run(user):
            return verdict
        for site, in_step in itertools.product(twin.waits(), (False, True)):
            next(planted)
            trial = TypoDeploy(world, seed, site, in_step)
            verdict = await trial.run(user)
            if not verdict and trial.fate == "undisturbed":
                verdict = "never held:"
            if not verdict and trial.ending() != twin.ending():
                verdict = f"other ending: {trial.ending()}, not {twin.ending()}"
            if verdict:
                return f"{verdict} ({site=}, {in_step=})"
        return ""

    broken = await try_seeds(world, max(COUNT // 4, 1), judge)
    print(f"{next(planted)} typos")
    assert not broken
