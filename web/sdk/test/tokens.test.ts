import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConnectOptions } from "../src/index.js";
import { bench } from "./gateway.js";

/** Connects, and breaks the connection. The test answers the provider's later requests. */
async function reconnecting(options: Partial<ConnectOptions>) {
  const b = bench();
  const requests: { answer(token: string): void; signal: AbortSignal | undefined }[] = [];
  const session = await b.connect({
    ...options,
    tokenProvider: ({ signal }) => (b.gateway.streams.length === 0 ? "first" : new Promise((answer) => requests.push({ answer, signal }))),
  });
  b.gateway.stream.cut();
  return { ...b, session, requests };
}

test("a token request that hangs is aborted and repeated", async () => {
  const { clock, gateway, requests, session } = await reconnecting({ tokenTimeoutMs: 2000 });
  await clock.advance(3000);
  assert.deepEqual(requests.map(({ signal }) => signal?.aborted), [true, false]);
  requests[1]?.answer("second");
  requests[0]?.answer("obsolete");
  await clock.advance(0);
  gateway.stream.cut();
  await clock.advance(1000);
  assert.equal(gateway.stream.token, "second");
  await session.close();
  assert.deepEqual([requests[2]?.signal?.aborted, clock.waiting], [true, 0]);
});

test("a late token counts, during the backoff and during the next request", async () => {
  for (const lateMs of [2200, 3000]) {
    const { clock, gateway, requests } = await reconnecting({ tokenTimeoutMs: 2000 });
    await clock.advance(lateMs);
    assert.equal(requests[0]?.signal?.aborted, true);
    requests[0]?.answer("late");
    await clock.advance(200);
    assert.equal(gateway.stream.token, "late");
  }
});

test("without tokenTimeoutMs, requests stay serial and the SDK warns", async (t) => {
  const warn = t.mock.method(console, "warn", () => undefined);
  const { clock, requests } = await reconnecting({});
  await clock.advance(600_000);
  assert.deepEqual([requests.length, warn.mock.callCount()], [1, 1]);
});

test("a wrong tokenTimeoutMs or recover is rejected", async () => {
  await assert.rejects(bench().connect({ tokenTimeoutMs: 0 }), /tokenTimeoutMs is 0/);
  await assert.rejects(bench().connect({ recover: "no" as never }), /recover must be/);
});
