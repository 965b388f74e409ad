import assert from "node:assert/strict";
import { test } from "node:test";
import type { Session } from "../src/index.js";
import { TaskStatus } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

test("a follower learns the present state once after a reconnect", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const statuses: unknown[] = [];
  s.on("taskChanged", ({ status }) => void statuses.push(status));
  function setState(toStatus: TaskStatus, emittedAtUnixMs: bigint): void {
    b.gateway.answer = (frame, stream) => {
      if (frame.case !== "taskSubscriptionOp") return undefined;
      const { taskId, subscriptionId, clientRequestId, startTimestampUnixMs: start } = frame.value;
      if (start > 0n && emittedAtUnixMs >= start) {
        stream.push({ case: "taskEvent", value: { taskId, subscriptionId, emittedAtUnixMs, event: { case: "statusChanged", value: { toStatus } } } });
      }
      return [{ case: "taskSubscriptionResponse", value: { success: true, clientRequestId } }];
    };
  }
  async function reconnect(status: TaskStatus, atMs: bigint): Promise<void> {
    setState(status, atMs);
    b.gateway.stream.cut();
    await b.clock.advance(10_000);
  }
  setState(TaskStatus.QUEUED, 500n);
  await s.followTask("t");
  await reconnect(TaskStatus.RUNNING, 1000n);
  await reconnect(TaskStatus.FAILED, 1000n);
  await reconnect(TaskStatus.FAILED, 900n); // a retry has failed on a gateway whose clock is behind
  await reconnect(TaskStatus.FAILED, 900n);
  assert.equal(b.gateway.streams.length, 5);
  assert.deepEqual(statuses, [TaskStatus.RUNNING, TaskStatus.FAILED, TaskStatus.FAILED]);
  await s.close();
});
