// The order of tasks' creations. test/conformance shows it too, but only if its driver is faster than the gateway.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CreateTaskRequest } from "../src/gen/aether/v1/task_pb.js";
import type { Session } from "../src/index.js";
import type { Bench, Down } from "./gateway.js";
import { bench } from "./gateway.js";

/** A session whose creations get no response until the test gives them one. */
interface Creator extends Bench {
  /** Returns the creations that the gateway has got since the last call. */
  arrivals(): Promise<CreateTaskRequest[]>;
  /** Lets some creations succeed, and closes the session once all have. */
  finish(requests: CreateTaskRequest[]): Promise<void>;
}

const keysOf = (requests: CreateTaskRequest[]): string => requests.map((r: CreateTaskRequest): string => r.idempotencyKey).join(" ");
const success = (r: CreateTaskRequest): Down => ({ case: "createTask", value: { requestId: r.requestId, success: true, taskId: r.idempotencyKey } });

/** Begins creations in the order of their keys, from 0, and waits for none. */
async function createNumbered(count: number, size: number): Promise<Creator> {
  const b: Bench = bench();
  const arrived: CreateTaskRequest[] = [];
  b.gateway.answer = (frame): Down[] | undefined => {
    if (frame.case !== "createTask") return undefined;
    arrived.push(frame.value);
    return [];
  };
  const session: Session = await b.connect();
  const create = (_: unknown, i: number): Promise<string> => session.createTask({ pool: "p", key: `${i}`, payload: new Uint8Array(size) });
  const created: Promise<string[]> = Promise.all(Array.from({ length: count }, create));
  return {
    ...b,
    async arrivals(): Promise<CreateTaskRequest[]> {
      await b.clock.advance(2000);
      return arrived.splice(0);
    },
    async finish(requests: CreateTaskRequest[]): Promise<void> {
      for (const r of requests) b.gateway.stream.push(success(r));
      await created;
      await session.close();
    },
  };
}

test("large creations stay below the gateway's bound", async (): Promise<void> => {
  const c: Creator = await createNumbered(7, 500_000);
  const first: CreateTaskRequest[] = await c.arrivals();
  assert.equal(keysOf(first), "0 1 2 3 4 5");
  for (const r of first) c.gateway.stream.push(success(r));
  const rest: CreateTaskRequest[] = await c.arrivals();
  assert.equal(keysOf(rest), "6");
  await c.finish(rest);
});

test("throttled creations are retried in order, and each names the one before it", async (): Promise<void> => {
  const c: Creator = await createNumbered(4, 0);
  const first: CreateTaskRequest[] = await c.arrivals();
  assert.deepEqual(first.map((r: CreateTaskRequest): string => r.followsKey), ["", "0", "1", "2"]);
  for (const { requestId, idempotencyKey } of first) {
    const retryAfterMs: bigint = idempotencyKey === "0" ? 500n : 0n; // the others could overtake it
    c.gateway.stream.push({ case: "error", value: { requestId, code: "ERR_RATE_LIMITED", retryable: true, retryAfterMs } });
  }
  const retries: CreateTaskRequest[] = await c.arrivals();
  assert.equal(keysOf(retries), "0 1 2 3");
  await c.finish(retries);
});
