import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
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

test("by default, a token request may hang for ten seconds", async () => {
  const { clock, requests, session } = await reconnecting({});
  await clock.advance(9999);
  assert.deepEqual(requests.map(({ signal }) => signal?.aborted), [false]);
  await clock.advance(1001);
  assert.deepEqual(requests.map(({ signal }) => signal?.aborted), [true, false]);
  requests[1]?.answer("second");
  await clock.advance(0);
  assert.equal(session.state, "connected");
});

test("a wrong tokenTimeoutMs or recover is rejected", async () => {
  await assert.rejects(bench().connect({ tokenTimeoutMs: 0 }), /tokenTimeoutMs is 0/);
  await assert.rejects(bench().connect({ recover: "no" as never }), /recover must be/);
});

function offline(): never {
  throw new ConnectError("offline", Code.Unavailable);
}

function accepting(valid: string) {
  return (_: unknown, token: string): void => {
    if (token !== valid) throw new ConnectError("expired", Code.Unauthenticated);
  };
}

for (const [offered, valid, offlineMs] of [["new", "new", 1000], ["new", "new", 60_000], ["wrong", "token", 60_000], ["a\nb", "token", 60_000]] as const) {
  test(`after reauthenticate(${JSON.stringify(offered)}) and ${offlineMs} ms offline, the session connects with the valid token`, async () => {
    const { clock, gateway, connect } = bench();
    const session = await connect();
    gateway.refuse = offline;
    gateway.stream.cut();
    session.reauthenticate(offered).catch(() => undefined);
    await clock.advance(offlineMs);
    gateway.refuse = accepting(valid);
    await clock.advance(10_000);
    assert.deepEqual([session.state, gateway.stream.token], ["connected", valid]);
  });
}

test("reauthenticate counts during a handshake with the old token, and while the provider hangs", async () => {
  const { clock, gateway, connect } = bench();
  const session = await connect();
  gateway.refuse = (init, token) => {
    if (token === "token") session.reauthenticate("new").catch(() => undefined);
    accepting("new")(init, token);
  };
  gateway.stream.cut();
  await clock.advance(1000);
  assert.equal(gateway.stream.token, "new");

  const hung = await reconnecting({});
  await hung.clock.advance(1000);
  await hung.session.reauthenticate("new");
  assert.equal(hung.gateway.stream.token, "new");
});

for (const [staleMs, state] of [[29_000, "connected"], [40_000, "closed"]] as const) {
  test(`a provider that returns an expired token for ${staleMs} ms after an outage leaves the session ${state}`, async () => {
    const { clock, gateway, connect } = bench();
    const session = await connect({ tokenProvider: () => (clock.now() < 60_000 + staleMs ? "old" : "new") });
    gateway.refuse = offline;
    gateway.stream.fail(Code.Unauthenticated, "expired");
    await clock.advance(60_000);
    gateway.refuse = accepting("new");
    await clock.advance(50_000);
    assert.equal(session.state, state);
  });
}
