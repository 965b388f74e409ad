// What the conformance suite cannot show of results and waits: times, signals and the values of JavaScript.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { AssignedTask, Session, TaskInfo } from "../src/index.js";
import { taskResult, TaskStatus } from "../src/index.js";
import { ProgressKind } from "../src/gen/aether/v1/progress_pb.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

/** Connects to a gateway that has one running task, which any operation completes. */
async function withTask(b: Bench = bench()): Promise<{ b: Bench; s: Session; complete: () => void }> {
  const s: Session = await b.connect();
  const task = { taskId: "t", attempt: 1, status: TaskStatus.RUNNING, result: new Uint8Array() };
  b.gateway.answer = (f) => {
    if (f.case === "taskOp") Object.assign(task, { status: TaskStatus.COMPLETED, result: f.value.result });
    return f.case === "taskOp" || f.case === "taskQuery" ? [{ case: f.case, value: { requestId: f.value.requestId, success: true, task: { ...task } } }] : undefined;
  };
  return { b, s, complete: (): void => void Object.assign(task, { status: TaskStatus.COMPLETED, result: new TextEncoder().encode("7") }) };
}

test("a wait ends with the notice, and otherwise with a poll", async () => {
  for (const noticed of [true, false]) {
    const { b, s, complete } = await withTask();
    let ended: TaskInfo | undefined;
    const waiting: Promise<unknown> = s.waitTask("t").then((task: TaskInfo): TaskInfo => (ended = task));
    await b.clock.advance(7000);
    complete();
    const notice = { taskId: "t", state: "completed", kind: ProgressKind.TASK, recipient: s.address, metadata: { attempt: "1" } };
    if (noticed) b.gateway.stream.push({ case: "progressUpdate", value: notice });
    await b.clock.advance(10);
    assert.equal(ended !== undefined, noticed);
    await b.clock.advance(5000);
    await waiting;
    assert.equal(ended && taskResult(ended), 7);
    await s.close();
  }
});

test("a signal or a close ends a wait", async () => {
  const { b, s } = await withTask();
  const stop: AbortController = new AbortController();
  const aborted: Promise<void> = assert.rejects(s.waitTasks(["t", "t"], { signal: stop.signal }), { message: "enough" });
  const closed: Promise<void> = assert.rejects(s.waitTask("t"), { code: "CLIENT_CLOSED" });
  await b.clock.advance(10);
  stop.abort(new Error("enough"));
  await aborted;
  await s.close();
  await closed;
});

test("a value that JSON would change is no result", async () => {
  const { s } = await withTask();
  const cycle: unknown[] = [];
  cycle.push(cycle);
  for (const result of [Number.NaN, 1n, { a: new Map() }, new Uint8Array(1), { a: Buffer.from("a") }, [new Date(Number.NaN)], Symbol("a"), new Error("x"), (): void => {}, cycle]) {
    await assert.rejects(s.completeTask("t", { result }), { code: "ERR_INVALID_ARGUMENT" });
  }
  await s.close();
});

test("a result is read as it was given, and only undefined is none", async () => {
  const { s } = await withTask();
  const resultsAfter = async (value: unknown): Promise<unknown[]> => {
    await s.completeTask("t", { result: value });
    return (await s.waitTasks(["t", "t"])).map(taskResult);
  };
  for (const value of [null, 0, false, "", undefined, "\ud800"]) assert.deepEqual(await resultsAfter(value), [value, value]);
  assert.equal((await resultsAfter(new Date(0)))[0], "1970-01-01T00:00:00.000Z");
  await s.close();
});

test("an assigned task parses its payload, and can still be cloned", async () => {
  const { b, s } = await withTask();
  const assigned: Promise<AssignedTask> = new Promise((resolve) => s.on("task", resolve));
  b.gateway.stream.push({ case: "taskAssignment", value: { taskId: "t", attempt: 1, status: TaskStatus.QUEUED, payload: new TextEncoder().encode("[7]") } });
  await b.clock.advance(10);
  assert.deepEqual((await assigned).json(), [7]);
  assert.equal(structuredClone(await assigned).id, "t");
  await s.close();
});

test("a gateway without results is an error, and no empty result", async () => {
  const old: Bench = bench();
  old.gateway.lacks = ["urn:aether:results"];
  const { s, complete } = await withTask(old);
  complete();
  await assert.rejects(s.completeTask("t", { result: 1 }), { code: "ERR_NOT_IMPLEMENTED" });
  await assert.rejects(s.waitTask("t").then(taskResult), { code: "ERR_NOT_IMPLEMENTED" });
  await s.close();
});
