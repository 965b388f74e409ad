// What the conformance suite cannot show of tasks: signals, times and bad options.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { after, before, describe, test } from "node:test";
import type { Call, Session, TaskChange, TaskRun } from "../src/index.js";
import { run, TaskStatus } from "../src/index.js";
import { deferred } from "../src/events.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";
import { hangGuardMs } from "./server.js";
import { Log, Site } from "./sessions.js";

test("a reconnect repeats only a report that may have been lost", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  await s.report({ taskId: "stored" });
  await b.clock.advance(2000);
  await s.report({ taskId: "fresh", summary: "older" });
  await s.report({ taskId: "fresh", summary: "newer" });
  await s.report({ taskId: "ended", attempt: 1 });
  b.gateway.answer = (f) => (f.case === "taskOp" ? [{ case: "taskOp", value: { success: true, task: { taskId: "ended", attempt: 2, status: TaskStatus.QUEUED } } }] : undefined);
  await s.failTask("ended", "");
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  assert.deepEqual(b.gateway.stream.frames.flatMap((f) => (f.case === "progress" ? [[f.value.taskId, f.value.summary]] : [])), [["fresh", "newer"]]);
  await s.close();
});

test("the next attempt waits at most a minute for a hung handler", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const task = { taskId: "t", attempt: 1, status: TaskStatus.QUEUED, assignedTo: s.address };
  b.gateway.answer = (f) => {
    if (f.case === "taskOp") task.status = task.status === TaskStatus.QUEUED ? TaskStatus.RUNNING : TaskStatus.COMPLETED;
    if (f.case === "taskOp") return [{ case: "taskOp", value: { success: true, task: { ...task } } }];
    return f.case === "taskQuery" ? [{ case: "taskQuery", value: { success: true, task: { ...task }, tasks: [{ ...task }] } }] : undefined;
  };
  s.serveTasks(({ attempt }) => (attempt === 1 ? new Promise<void>(() => {}) : Promise.resolve()));
  for (const attempt of [1, 2]) {
    Object.assign(task, { attempt, status: TaskStatus.QUEUED });
    b.gateway.stream.push({ case: "taskAssignment", value: { ...task } });
    await b.clock.advance(1000);
  }
  await b.clock.advance(55_000);
  assert.equal(task.status, TaskStatus.QUEUED);
  await b.clock.advance(10_000);
  assert.equal(task.status, TaskStatus.COMPLETED);
  await s.close();
});

describe("tasks on a gateway", { concurrency: 3, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  async function endOf(session: Session, id: string): Promise<TaskStatus> {
    for (;;) {
      const { status } = await session.task(id);
      if (status !== TaskStatus.QUEUED && status !== TaskStatus.RUNNING) return status;
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  const workers: Record<string, string> = {
    handler: "(await connect(options)).serveTasks(async (task) => { await terminate(); await task.report({}); });",
    run: "await run(undefined, { connect: options, taskHandler: terminate });",
    claim: `
      const worker = await connect(options);
      worker.on("message", () => {});
      worker.on("task", async ({ id, attempt }) => {
        await worker.claimTask(id);
        await terminate();
        await worker.send(worker.address, "the result");
        await worker.completeTask(id, { attempt });
      });`,
  };
  for (const [implementation, code] of Object.entries(workers)) {
    test(`SIGTERM waits for the running task, and starts no other: ${implementation}`, async (t) => {
      const user: Session = await site.user(implementation);
      const spec = { to: `ag::demo::${implementation}::1` };
      const first: string = await user.createTask(spec);
      const options = { url: site.gateway.url, token: site.gateway.agent(implementation), agent: { workspace: "demo", implementation, specifier: "1" }, connectTimeoutMs: 50_000 };
      const program: string = `
        import { connect, run } from ${JSON.stringify(new URL("../src/index.js", import.meta.url))};
        const options = ${JSON.stringify(options)};
        async function terminate() {
          process.kill(process.pid, "SIGTERM");
          while (process.listenerCount("SIGTERM") > 0) await new Promise((resolve) => setTimeout(resolve, 5));
          console.log("closing");
          await process.stdin.toArray();
        }
        ${code}`;
      const child = spawn(process.execPath, ["--input-type=module", "--eval", program], { stdio: ["pipe", "pipe", "pipe"] });
      const logged: Promise<unknown[]> = child.stderr.toArray();
      t.after((): boolean => child.kill("SIGKILL"));
      const exited: Promise<unknown[]> = once(child, "exit");
      await Promise.race([once(child.stdout, "data"), exited]);
      const second: string = await user.createTask(spec);
      child.stdin.end();
      const log: string = (await logged).join("");
      assert.deepEqual(await exited, [0, null], log);
      assert.equal(log.includes(`(${first}); closeTimeoutMs limits the wait`), code.includes("claimTask"), log);
      assert.deepEqual([(await user.task(first)).status, (await user.task(second)).status], [TaskStatus.COMPLETED, TaskStatus.QUEUED]);
    });
  }

  test("a late handler gets the tasks that were not claimed", async () => {
    const agent: Session = await site.agent("late");
    const [offered, runs] = [new Log<unknown>(), new Log<string>()];
    agent.on("task", offered.add);
    const [byHand, own, sent] = [await agent.createTask({}), await agent.createTask({ payload: "own" }), await agent.createTask({ to: agent.address, payload: "sent" })];
    await Promise.all([agent.claimTask(byHand), offered.first(1)]);
    agent.serveTasks((task) => runs.add(new TextDecoder().decode(task.payload)));
    await Promise.all([endOf(agent, own), endOf(agent, sent)]);
    await agent.completeTask(byHand);
    assert.deepEqual(runs.items.sort(), ["own", "sent"]);
  });

  test("a rejected report does not fail its task", async () => {
    const agent: Session = await site.agent("rejected");
    agent.serveTasks(async (task) => {
      await task.report({});
      await agent.task(task.id);
      await task.report({ recipient: "no address" });
    });
    assert.equal(await endOf(agent, await agent.createTask({})), TaskStatus.COMPLETED);
  });

  test("unfollowTask ends one subscription", async () => {
    const [user, changes] = [await site.user("follower"), new Log<TaskChange>()];
    user.on("taskChanged", changes.add);
    const id: string = await user.createTask({});
    const [ended, kept] = [await user.followTask(id), await user.followTask(id)];
    await user.unfollowTask(ended);
    await user.claimTask(id);
    await changes.first(1);
    await user.cancelTask(id, "enough");
    assert.deepEqual((await changes.first(2)).map((c) => [c.subscription, c.status, c.reason]), [[kept, TaskStatus.RUNNING, ""], [kept, TaskStatus.CANCELLED, "enough"]]);
    await assert.rejects(user.unfollowTask(ended), { code: "ERR_NOT_FOUND" });
    await assert.rejects(user.followTask("unknown"), { code: "ERR_NOT_FOUND" });
  });

  test("a bad option is named", async () => {
    const agent: Session = await site.agent("bad");
    await assert.rejects(agent.createTask({ viewer: 7 as never }), /viewer/);
    await assert.rejects(agent.createTask({ notify: "no" as never }), /notify/);
    await assert.rejects(agent.tasks({ includeViewed: "yes" as never }), /includeViewed/);
    for (const attempt of [0, -1, 1.5, 2 ** 31, "1" as never]) {
      await assert.rejects(agent.completeTask("t", { attempt }), /attempt must/);
      await assert.rejects(agent.failTask("t", "", { attempt }), /attempt must/);
      await assert.rejects(agent.report({ taskId: "t", attempt }), /attempt must/);
    }
    await assert.rejects(agent.report({ attempt: 1 }), /taskId/);
    await assert.rejects(run(undefined, { taskHandler: () => undefined, concurrency: 2 }), /concurrency/);
    for (const startAt of [new Date(Number.NaN), Date.now(), "tomorrow"]) await assert.rejects(agent.createTask({ startAt: startAt as Date }), /startAt/);
    assert.throws(() => agent.serveTasks(undefined as never), /function/);
    agent.serveTasks(() => undefined);
    assert.throws(() => agent.serveTasks(() => undefined), /already/);
    assert.deepEqual(await agent.tasks(), []);
  });

  // The test runner fails at an unhandled rejection, where Node would end the process.
  test("reports that are not awaited may outlast their cancelled task or call", async () => {
    const [agent, alice] = [await site.agent("callbacks"), await site.user("callbacks")];
    const [began, called] = [deferred<TaskRun>(), deferred<Call>()];
    agent.serveTasks(async (task: TaskRun): Promise<void> => {
      began.resolve(task);
      if (task.type === "long") await once(task.signal, "abort");
    });
    await agent.serve(async (call: Call): Promise<void> => {
      called.resolve(call);
      await once(call.signal, "abort");
    });
    const id: string = await alice.createTask({ to: agent.address, type: "long" });
    const answer = await alice.call(agent.address, "");
    const [task, call] = [await began.promise, await called.promise];
    await assert.rejects(task.report({ completion: Number.NaN }), /completion/);
    await assert.rejects(call.report(Number.NaN), /completion/);
    await Promise.all([once(task.signal, "abort"), once(call.signal, "abort"), alice.cancelTask(id), answer.cancel()]);
    void task.report({ completion: 0.5 });
    void task.fail("late");
    void agent.report({ taskId: id, completion: 0.5 });
    await assert.rejects(agent.report({ taskId: id, completion: 0.5 }), { code: "ERR_NOT_FOUND" });
    void call.report(0.5);
    void call.usage("model", 1, 1);
    await assert.rejects(task.report({}), { code: "ERR_TURN_ENDED" });
    assert.equal(await endOf(alice, await alice.createTask({ to: agent.address })), TaskStatus.COMPLETED);
  });

  test("watchers that are no array are rejected, and the handler works", async () => {
    const agent: Session = await site.agent("watched");
    await assert.rejects(agent.createTask({ viewer: "alice", watchers: "bob" as unknown as string[] }), /watchers must be an array/);
    assert.deepEqual(await agent.tasks(), []);
    agent.serveTasks((task) => task.report({ completion: 1 }));
    assert.equal(await endOf(agent, await agent.createTask({})), TaskStatus.COMPLETED);
  });
});
