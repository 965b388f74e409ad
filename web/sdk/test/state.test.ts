import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { AssignedTask, Progress, Scope } from "../src/index.js";
import { TaskStatus } from "../src/index.js";
import { hangGuardMs } from "./server.js";
import { Log, Site } from "./sessions.js";

const text = (bytes: Uint8Array | undefined): string | undefined => bytes && new TextDecoder().decode(bytes);

describe("tasks, keys and checkpoints", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  test("a user needs a scope of one user", async () => {
    const agent = await site.agent("forgetful");
    for (const scope of ["user", "userWorkspace", "userShared", "userWorkspaceShared"] as const) agent.keys({ scope, user: "ann" });
    for (const shared of [{}, { scope: "global" }, { scope: "workspaceShared" }, { scope: "exclusive" }] as const) {
      for (const user of ["ann", ""]) assert.throws(() => agent.keys({ ...shared, user }), { code: "ERR_INVALID_ARGUMENT", message: /"userWorkspace"/ });
    }
  });

  test("a task waits for a listener, is retried after a failure, and reports progress", async () => {
    const [boss, worker] = [await site.agent("boss"), await site.agent("hand")];
    const [assigned, frames, reports, ends] = [new Log<AssignedTask>(), new Log<unknown>(), new Log<Progress>(), new Log<string>()];
    boss.on("progress", (p) => (p.kind === "app" ? reports.add(p) : p.state === "completed" && ends.add(p.taskId)));
    worker.on("frame", (f) => f.payload.case === "taskAssignment" && frames.add(f));
    const spec = { to: worker.address, type: "sum", payload: "1+1", metadata: { k: "v" }, key: "once", attempts: 2, backoffMs: 1 };
    const id = await boss.createTask(spec);
    assert.equal(await boss.createTask(spec), id);
    await frames.first(1);
    worker.on("task", assigned.add);
    const [first] = await assigned.first(1);
    assert.deepEqual([first?.id, first?.type, text(first?.payload), first?.metadata["k"], first?.attempt], [id, "sum", "1+1", "v", 1]);
    assert.equal((await worker.claimTask(id)).status, TaskStatus.RUNNING);
    await worker.failTask(id, `${"x".repeat(20_000)}\uD800`);
    assert.equal((await assigned.first(2))[1]?.attempt, 2);
    await worker.claimTask(id);
    await worker.report({ taskId: id, completion: 0.5, step: { name: "add", total: 2 }, recipient: boss.address, kind: "app" });
    const [report] = await reports.first(1);
    assert.deepEqual([report?.taskId, report?.completion, report?.step?.name, report?.step?.total], [id, 0.5, "add", 2]);
    assert.equal((await worker.completeTask(id)).status, TaskStatus.COMPLETED);
    assert.deepEqual(await ends.first(1), [id]);
  });

  test("a pool task is paused, resumed, cancelled, retried and rejected", async () => {
    const [boss, worker] = [await site.agent("chief"), await site.worker("crew")];
    const assigned = new Log<AssignedTask>();
    worker.on("task", assigned.add);
    const id = await boss.createTask({ pool: "crew" });
    await assigned.first(1);
    await worker.claimTask(id);
    assert.equal((await worker.pauseTask(id)).status, TaskStatus.WAITING_INPUT);
    assert.equal((await worker.resumeTask(id)).status, TaskStatus.RUNNING);
    assert.equal((await boss.cancelTask(id, "enough")).error, "enough");
    assert.equal((await boss.retryTask(id)).attempt, 2);
    await assigned.first(2);
    assert.equal((await worker.rejectTask(id)).status, TaskStatus.QUEUED);
    await assert.rejects((await site.agent("stranger")).cancelTask(id), { code: "ERR_NOT_FOUND" });
  });

  test("keys hold values, counters and sets", async () => {
    const agent = await site.agent("store");
    const keys = agent.keys();
    assert.equal(await keys.get("a"), undefined);
    assert.deepEqual([await keys.putIfAbsent("a", "1"), await keys.putIfAbsent("a", "2")], [true, false]);
    const lost = await keys.compareAndSwap("a", "0", "3");
    assert.deepEqual([lost.applied, text(lost.current), (await keys.compareAndSwap("a", "1", "3")).applied], [false, "1", true]);
    assert.deepEqual([await keys.increment("a"), await keys.increment("a", -6n)], [4n, -2n]);
    assert.deepEqual([await keys.incrementWithin("a", 3, 0), await keys.incrementWithin("a", -1, -3)], [{ applied: false, value: -2n }, { applied: true, value: -3n }]);
    assert.equal(await agent.keys({ scope: "exclusive" }).get("a"), undefined);
    await agent.keys({ scope: "workspaceShared" }).put("shared", "v");
    assert.equal(text(await (await site.agent("neighbour")).keys({ scope: "workspaceShared" }).get("shared")), "v");
    assert.equal((await keys.compareAndDelete("a", "-3")).applied, true);
    assert.deepEqual([await keys.addMember("s", "x"), await keys.addMember("s", "x"), await keys.countMembers("s")], [{ added: true, count: 1 }, { added: false, count: 1 }, 1]);
    await keys.delete("s");
    assert.equal(await keys.countMembers("s"), 0);

    // Large values spread the list over several pages.
    const names = ["big/0", "big/1", "big/2", "big/3", "big/4"];
    for (const name of names) await keys.put(name, new Uint8Array(900_000), { ttlMs: 600_000 });
    const listed: [string, number][] = [];
    for await (const { key, value } of keys.list("big/")) listed.push([key, value.length]);
    assert.deepEqual(listed, names.map((name) => [name, 900_000]));
  });

  test("a checkpoint outlives its session", async () => {
    const old = await site.agent("saver");
    await old.checkpoints.save("step/1", "state");
    await old.checkpoints.save("step/2", "", { ttlMs: 0 });
    await old.close();
    const { checkpoints } = await site.agent("saver");
    assert.deepEqual([text((await checkpoints.load("step/1"))?.data), text((await checkpoints.load("step/2"))?.data)], ["state", ""]);
    await checkpoints.delete("step/1");
    assert.deepEqual([await checkpoints.load("step/1"), await checkpoints.list("step/")], [undefined, ["step/2"]]);
  });

  test("bad arguments get typed errors, and the session continues", async () => {
    const [agent, user] = [await site.agent("careless"), await site.user("ann")];
    const [keys, session] = [agent.keys(), agent.sessionId];
    await keys.put("word", "text");
    const cases: Record<string, (() => Promise<unknown>)[]> = {
      ERR_INVALID_ARGUMENT: [
        () => keys.put("half \uD83D", ""),
        () => keys.put("k", "half \uD83D"),
        () => keys.put("", "v"),
        () => keys.put("k", "v", { ttlMs: -1 }),
        () => keys.increment("k", 0),
        () => keys.increment("k", 0.5),
        () => keys.increment("word"),
        async () => agent.keys({ scope: "toString" as Scope }),
        () => agent.createTask({ to: agent.address, pool: "p" }),
        () => agent.createTask({ attempts: 101 }),
        () => agent.createTask({ key: "half \uD83D" }),
        () => agent.report({ completion: Number.NaN }),
      ],
      ERR_PAYLOAD_TOO_LARGE: [
        () => keys.get("k".repeat(513)),
        () => agent.checkpoints.save("k", new Uint8Array(5 << 20)),
        () => agent.createTask({ payload: new Uint8Array(5 << 20) }),
      ],
      ERR_INVALID_PRINCIPAL: [() => user.keys().get("k"), () => user.checkpoints.load("k")],
      ERR_PERMISSION_DENIED: [() => user.report({})],
    };
    for (const [code, calls] of Object.entries(cases)) for (const call of calls) await assert.rejects(call, { code, retryable: false }, String(call));
    assert.equal(agent.sessionId, session);
  });
});
