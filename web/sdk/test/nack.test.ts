import assert from "node:assert/strict";
import { test } from "node:test";
import { AckLog } from "../src/acks.js";
import { byteLength, diagnostic, maxDiagnostic } from "../src/base/text.js";
import type { Nack } from "../src/gen/aether/v1/messaging_pb.js";
import type { Message, Session } from "../src/index.js";
import { retryAfter } from "../src/index.js";
import { connectIn } from "../src/session.js";
import type { Bench, FakeStream } from "./gateway.js";
import { bench } from "./gateway.js";

function nacks(stream: FakeStream): [string, bigint][] {
  return stream.frames.flatMap((f) => (f.case === "ack" ? f.value.nack : [])).map((n: Nack) => [n.reason, n.retryAfterMs]);
}

test("diagnostic text is repaired, and truncated between two characters", () => {
  assert.equal(diagnostic("a\ud83db\0😀", 20), "a\uFFFDb\uFFFD😀");
  assert.equal(diagnostic("x".repeat(20), 20), "x".repeat(20));
  assert.equal(diagnostic("x".repeat(21), 20), "xxxxxxxx [truncated]");
  assert.equal(diagnostic(`x${"😀".repeat(20)}`, 20), "x😀 [truncated]");
});

test("a window of long nack reasons is split into frames that the gateway takes", () => {
  const log: AckLog = new AckLog();
  for (let id: bigint = 1n; id <= 300n; id++) {
    log.received(id);
    log.settle(id, "requeued", "x".repeat(20_000));
  }
  const sizes: number[] = log.flush().map((f) => byteLength((f.nack ?? []).map((n) => n.reason).join("")));
  assert.ok(Math.max(...sizes) < 1 << 20);
  assert.equal(sizes.reduce((a: number, b: number): number => a + b), 300 * maxDiagnostic);
});

test("a handler names the retry delay, and may throw anything", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const thrown: unknown[] = [
    retryAfter(new Error("429"), 0.5),
    new Error("wrapped", { cause: retryAfter("busy", Infinity) }),
    retryAfter("no delay", Number.NaN),
    Object.create(null),
  ];
  s.on("message", (m: Message): void => {
    throw thrown[Number(m.id)];
  });
  for (const i of thrown.keys()) b.gateway.stream.message(String(i));
  await b.clock.advance(100);
  assert.deepEqual(nacks(b.gateway.stream), [["429", 1n], ["wrapped", 3_600_000n], ["no delay", 0n], ["the thrown value has no text", 0n]]);
  await s.close();
});

test("an agent announces its close, also when it interrupts a handler", async () => {
  const b: Bench = bench();
  const agent = { workspace: "demo", implementation: "slow", specifier: "1" };
  const s: Session = await connectIn(b.env, { url: "http://gateway.test", token: "token", agent, transport: () => b.gateway.transport, onListenerError: (): void => undefined });
  s.on("message", (): Promise<void> => new Promise((): void => undefined));
  b.gateway.stream.message("m");
  await b.clock.advance(1);
  const closed: Promise<void> = s.close();
  await b.clock.advance(30_000);
  await closed;
  assert.deepEqual(b.gateway.stream.frames.filter((f) => f.case !== "heartbeat" && f.case !== "drainTasks").map((f) => f.case === "ack" && f.value.closing), [true]);
});

test("a nack that the connection lost is repeated without running the handler", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const attempts: number[] = [];
  s.on("message", (m: Message): void => {
    attempts.push(m.attempt);
    if (m.attempt > 1) return;
    b.gateway.stream.cut();
    m.nack({ reason: "429", retryAfterMs: 5000 });
  });
  b.gateway.stream.message("m");
  await b.clock.advance(1000);
  b.gateway.stream.message("m");
  await b.clock.advance(100);
  assert.deepEqual(nacks(b.gateway.stream), [["429", 4000n]]);
  b.gateway.stream.message("m", { failedAttempts: 1 });
  await b.clock.advance(100);
  assert.deepEqual(attempts, [1, 2]);
  await s.close();
});
