import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { TestContext } from "node:test";
import { KVOperation_OpType } from "../src/gen/aether/v1/kv_pb.js";
import type { TaskAssignment, TaskOperationResponse } from "../src/gen/aether/v1/task_pb.js";
import { TaskAssignmentMode, TaskOperation_OpType as Op } from "../src/gen/aether/v1/task_pb.js";
import { connect, TaskStatus } from "../src/index.js";
import type { ConnectOptions, DownstreamMessage, Frame, Progress, Session } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";
import { Condition, Gateway, hangGuardMs, Network } from "./server.js";

test("an unanswered call is repeated in the next session only if it is idempotent", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  b.gateway.stream.push({ case: "taskAssignment", value: { taskId: "t", attempt: 2, status: TaskStatus.QUEUED } });
  await b.clock.advance(1);
  const frames: Frame[] = [
    { case: "taskOp", value: { op: Op.FAIL, taskId: "t" } },
    { case: "createTask", value: { taskType: "job" } },
    { case: "kvOp", value: { op: KVOperation_OpType.GET, requestId: "read" } },
    { case: "kvOp", value: { op: KVOperation_OpType.INCREMENT, requestId: "write" } },
  ];
  const calls = Promise.allSettled(frames.map((f: Frame) => s.call(f)));
  await b.clock.advance(1);
  const first = b.gateway.stream.frames;
  b.gateway.answer = (f) => (f.case === "taskQuery" ? [{ case: "taskQuery", value: { success: true } }] : [{ case: "heartbeat", value: {} }]);
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  assert.deepEqual((await calls).map((c) => (c.status === "rejected" ? c.reason.code : "done")), ["done", "done", "done", "CLIENT_UNKNOWN_OUTCOME"]);
  assert.deepEqual(b.gateway.stream.frames.filter((f) => f.case !== "taskQuery"), first.slice(0, 3));
  const [op, create] = first;
  assert.ok(op?.case === "taskOp" && op.value.attempt === 2 && op.value.operationId !== "");
  assert.ok(create?.case === "createTask" && create.value.idempotencyKey !== "");
  await s.close();
});

test("a worker fails only the listed attempts that it does not have", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  b.gateway.answer = () => [{ case: "taskOp", value: { success: true } }];
  b.gateway.stream.push({ case: "taskAssignment", value: { taskId: "held", attempt: 1, status: TaskStatus.QUEUED } });
  b.gateway.stream.push({ case: "runningTasks", value: { turns: { held: 1n, finished: 3n } } });
  await b.clock.advance(1);
  const operations = b.gateway.stream.frames.flatMap((f) => (f.case === "taskOp" ? [[f.value.op, f.value.taskId, f.value.turn]] : []));
  assert.deepEqual(operations, [[Op.FAIL, "finished", 3n]]);
  await s.close();
});

test("a worker polls a task only while it waits, also after a reconnect", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const task = { taskId: "t", attempt: 1, status: TaskStatus.WAITING_INPUT, assignedTo: s.address };
  const states: string[] = [];
  const queries = (): number => b.gateway.stream.frames.filter((f) => f.case === "taskQuery").length;
  s.on("progress", (update: Progress): void => void states.push(update.state));
  b.gateway.answer = (f) => (f.case === "taskQuery" ? [{ case: "taskQuery", value: { success: true, tasks: [task] } }] : undefined);
  b.gateway.stream.push({ case: "taskAssignment", value: { ...task, inherited: true } });
  await b.clock.advance(5000);
  assert.equal(queries(), 2);
  b.gateway.stream.cut();
  await b.clock.advance(5000);
  task.status = TaskStatus.RUNNING;
  await b.clock.advance(2500);
  const sent: number = queries();
  await b.clock.advance(5000);
  assert.deepEqual([states, queries()], [["running"], sent]);
  await s.close();
});

test("many task operations wait out an outage of the store and throttling", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  b.gateway.answer = () => {
    if (b.clock.now() < 1000) return [{ case: "error", value: { code: "ERR_RATE_LIMITED", retryAfterMs: 1000n } }];
    return [{ case: "taskOp", value: b.clock.now() < 3000 ? { error: "ERR_UNAVAILABLE: no store" } : { success: true } }];
  };
  const calls = Promise.all(Array.from({ length: 40 }, () => s.call({ case: "taskOp", value: { op: Op.COMPLETE, taskId: "t" } })));
  await b.clock.advance(6000);
  assert.ok((await calls).every(([r]: DownstreamMessage[]): boolean => r?.payload.case === "taskOp" && r.payload.value.success));
  await s.close();
});

test("a bad report timeout is not sent", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  for (const reportTimeoutMs of [0, 999, -1, 604_800_001, Number.NaN, "5000" as unknown as number]) {
    await assert.rejects(s.createTask({ reportTimeoutMs }), { message: /reportTimeoutMs/ });
  }
  assert.deepEqual(b.gateway.stream.frames, []);
  await s.close();
});

describe("tasks on the gateway's own program", { concurrency: 8, timeout: hangGuardMs }, () => {
  let gateway: Gateway;
  before(async (): Promise<void> => {
    gateway = await Gateway.start();
  });
  after(() => gateway.close());

  /** An agent behind a network of its own, with the events that it has had. */
  interface Peer {
    session: Session;
    network: Network;
    assignments: TaskAssignment[];
    progress: Progress[];
    events: Condition;
  }

  async function peer(t: TestContext, implementation: string, options: Partial<ConnectOptions> = {}): Promise<Peer> {
    const network: Network = await Network.to(gateway);
    const agent = { workspace: "demo", implementation, specifier: "1" };
    const session: Session = await connect({ url: network.url, token: gateway.agent(implementation), agent, connectTimeoutMs: 50_000, ...options });
    t.after(() => session.close().finally(() => network.close()));
    const p: Peer = { session, network, assignments: [], progress: [], events: new Condition() };
    session.on("frame", ({ payload }: DownstreamMessage): void => {
      if (payload.case === "taskAssignment") p.assignments.push(payload.value);
      p.events.poke();
    });
    session.on("progress", (update: Progress): void => {
      p.progress.push(update);
      p.events.poke();
    });
    session.on("state", (): void => p.events.poke());
    return p;
  }

  /** Creates a task for a worker, and waits for its assignment if `assigned`. */
  async function create(creator: Peer, worker: Peer, assigned: boolean = true): Promise<string> {
    const target = { assignmentMode: TaskAssignmentMode.TARGETED, targetAgentId: worker.session.address };
    const [answer] = await creator.session.call({ case: "createTask", value: { taskType: "job", workspace: "demo", ...target } });
    assert.ok(answer?.payload.case === "createTask" && answer.payload.value.success);
    const id: string = answer.payload.value.taskId;
    if (assigned) await worker.events.until(() => worker.assignments.some((a: TaskAssignment): boolean => a.taskId === id));
    return id;
  }

  async function operate(p: Peer, op: Op, taskId: string, reason: string = ""): Promise<TaskOperationResponse> {
    const [answer] = await p.session.call({ case: "taskOp", value: { op, taskId, reason } }, { timeoutMs: 100_000 });
    assert.ok(answer?.payload.case === "taskOp");
    assert.equal(answer.payload.value.error, "");
    return answer.payload.value;
  }

  function disconnect(p: Peer): Promise<void> {
    p.network.down();
    return p.events.until(() => p.session.state === "reconnecting");
  }

  function notified(p: Peer, taskId: string, state: string): Promise<void> {
    return p.events.until(() => p.progress.some((u: Progress): boolean => u.taskId === taskId && u.state === state));
  }

  test("a worker learns that its paused task was resumed", async (t: TestContext) => {
    const [creator, worker] = await Promise.all([peer(t, "pausing"), peer(t, "paused")]);
    const id: string = await create(creator, worker);
    await operate(worker, Op.CLAIM, id);
    await operate(creator, Op.PAUSE, id);
    await notified(worker, id, "waiting_input");
    await operate(creator, Op.RESUME, id);
    await notified(worker, id, "running");
    await operate(worker, Op.COMPLETE, id);
  });

  test("a task that ends during a break is completed, and its offline creator learns of it", async (t: TestContext) => {
    const [creator, worker] = await Promise.all([peer(t, "boss"), peer(t, "finisher")]);
    const id: string = await create(creator, worker);
    await operate(worker, Op.CLAIM, id);
    await Promise.all([disconnect(creator), disconnect(worker)]);
    const completed: Promise<TaskOperationResponse> = operate(worker, Op.COMPLETE, id);
    worker.network.up();
    assert.equal((await completed).task?.status, TaskStatus.COMPLETED);
    creator.network.up();
    await notified(creator, id, "completed");
    assert.equal(worker.assignments.length, 1);
  });

  test("a worker learns of a cancellation that it missed", async (t: TestContext) => {
    const [creator, worker] = await Promise.all([peer(t, "fickle"), peer(t, "unaware")]);
    const id: string = await create(creator, worker);
    await operate(worker, Op.CLAIM, id);
    await disconnect(worker);
    await operate(creator, Op.CANCEL, id);
    worker.network.up();
    await notified(worker, id, "cancelled");
  });

  test("a silent task keeps its report, and fails", async (t: TestContext) => {
    const [creator, worker] = await Promise.all([peer(t, "waiting"), peer(t, "silent")]);
    const taskId: string = await creator.session.createTask({ to: worker.session.address, reportTimeoutMs: 1000 });
    await worker.events.until(() => worker.assignments.length > 0);
    await worker.session.report({ taskId, completion: 0.4, summary: "encoding" });
    await notified(worker, taskId, "failed");
    let task = await creator.session.task(taskId);
    while (!task.lastReport) task = await creator.session.task(taskId);
    assert.match(task.error, /report_timeout/);
    assert.deepEqual([task.lastReport.message, task.lastReport.progress, task.lastReport.ageMs >= 1000n], ["encoding", 0.4, true]);
  });

  test("long or invalid diagnostic text is repaired and truncated", async (t: TestContext) => {
    const [creator, worker] = await Promise.all([peer(t, "reader"), peer(t, "verbose")]);
    const id: string = await create(creator, worker);
    const text: string = `\ud83d\0${"x".repeat(5 << 20)}`;
    await operate(worker, Op.CLAIM, id);
    await worker.session.call({ case: "progress", value: { taskId: id, state: "working", summary: text, step: { detail: text } } });
    const { task } = await operate(worker, Op.FAIL, id, text);
    assert.equal(task?.status, TaskStatus.FAILED);
    assert.match(task.error, /^\uFFFD\uFFFDx{16000,} \[truncated\]$/);
  });

  test("a worker gets no more than maxTasks at once", async (t: TestContext) => {
    const [creator, worker] = await Promise.all([peer(t, "eager"), peer(t, "narrow", { maxTasks: 1 })]);
    const first: string = await create(creator, worker);
    const second: string = await create(creator, worker, false);
    await operate(worker, Op.CLAIM, first);
    await notified(creator, first, "running");
    assert.equal(worker.assignments.length, 1);
    await operate(worker, Op.COMPLETE, first);
    await worker.events.until(() => worker.assignments.at(-1)?.taskId === second);
  });
});
