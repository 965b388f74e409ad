// The times of the option inOrder. test/conformance has its other rules.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import type { Message, Session } from "../src/index.js";
import { retryAfter } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

/** Connects a session whose handler records its tries as "id attempt time". */
async function ordered(t: TestContext, handle: (m: Message, s: Session) => void | Promise<void>): Promise<{ b: Bench; s: Session; tries: string[] }> {
  t.mock.method(console, "warn", (): void => undefined);
  const b: Bench = bench();
  b.gateway.ack.heartbeatIntervalMs = 10_000_000n;
  const s: Session = await b.connect({ inOrder: true });
  const tries: string[] = [];
  s.on("message", (m: Message) => {
    tries.push(`${m.id} ${m.attempt} ${Math.round(b.clock.now())}`);
    return handle(m, s);
  });
  return { b, s, tries };
}

test("the backoff doubles from 200 ms to 30 s, and the only nack is the dead letter", async (t) => {
  const { b, s, tries } = await ordered(t, (m) => {
    if (m.id === "created") throw new Error("busy");
  });
  b.gateway.stream.message("created");
  b.gateway.stream.message("paid");
  await b.clock.advance(400_000);
  // The clock's jitter takes a tenth off each delay.
  const delays: number[] = [0, 180, 360, 720, 1440, 2880, 5760, 11_520, 23_040, ...Array<number>(11).fill(27_000)];
  let at: number = 0;
  const wanted: string[] = delays.map((delay, i) => {
    at += delay;
    return `created ${i + 1} ${at}`;
  });
  assert.deepEqual(tries, [...wanted, `paid 1 ${at}`]);
  const nacks = b.gateway.stream.frames.flatMap((f) => (f.case === "ack" ? f.value.nack : []));
  assert.deepEqual(nacks.map((n) => [n.deliveryId, n.deadLetter, n.reason]), [[1n, true, "busy"]]);
  await s.close();
});

test("tries during an outage do not count, and are at most 5 s apart", async (t) => {
  const { b, s, tries } = await ordered(t, (_, session) => session.keys().put("key", "value"));
  b.gateway.answer = (frame) => (frame.case === "kvOp" ? [{ case: "error", value: { code: "KV_ERROR", details: { code: "ERR_UNAVAILABLE" } } }] : undefined);
  b.gateway.stream.message("m");
  await b.clock.advance(120_000);
  assert.equal(tries.length, 31);
  assert.deepEqual(tries.slice(-2), ["m 1 113580", "m 1 118080"]);
  await s.close();
});

test("a reconnect keeps the delay, and each try gets the message as it was sent", async (t) => {
  const seen: string[] = [];
  let first: Message | undefined;
  const { b, s, tries } = await ordered(t, (m) => {
    seen.push(`${m.text()} ${m.redelivered}`);
    first?.deadLetter("its try has ended");
    first = m;
    m.payload.fill(0);
    if (m.attempt < 3) throw retryAfter("busy", 60_000);
  });
  b.gateway.stream.message("m");
  await b.clock.advance(70_000);
  b.gateway.stream.cut();
  await b.clock.advance(10_000);
  b.gateway.stream.message("m");
  await b.clock.advance(60_000);
  assert.deepEqual(tries, ["m 1 0", "m 2 60000", "m 3 120000"]);
  assert.deepEqual(seen, ["m false", "m true", "m true"]);
  assert.deepEqual(b.gateway.stream.acks, { upTo: 1n, ids: [], nacks: [] });
  await s.close();
});

test("a thawed session starts no try before it has learnt of its end", async (t) => {
  const { b, s, tries } = await ordered(t, () => {
    throw retryAfter("busy", 500);
  });
  b.gateway.stream.message("m");
  await b.clock.advance(1);
  b.gateway.intercept = (): void => {
    throw new ConnectError("no such session", Code.NotFound);
  };
  b.clock.freeze(60_000);
  await b.clock.advance(10_000);
  assert.deepEqual(tries, ["m 1 0"]);
  await s.close();
});

test("a close leaves no timer of a backoff", async (t) => {
  const { b, s } = await ordered(t, () => {
    throw retryAfter("busy", 3_600_000);
  });
  b.gateway.stream.message("m");
  await b.clock.advance(1);
  await s.close();
  assert.equal(b.clock.waiting, 0);
});
