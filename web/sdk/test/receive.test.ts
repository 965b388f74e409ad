import assert from "node:assert/strict";
import { test } from "node:test";
import type { Gap, Message } from "../src/index.js";
import { settled } from "./clock.js";
import { bench, from } from "./gateway.js";

test("messages are handled one after the other, in order, and acknowledged together", async () => {
  const b = bench();
  const s = await b.connect();
  const seen: string[] = [];
  let running = 0;
  s.on("message", async (m) => {
    assert.equal(++running, 1);
    await Promise.resolve();
    seen.push(m.text());
    running--;
  });
  for (let i = 1; i <= 5; i++) b.gateway.stream.message(`m${i}`);
  await b.clock.advance(100);
  assert.deepEqual(seen, ["m1", "m2", "m3", "m4", "m5"]);
  assert.deepEqual(b.gateway.stream.acks, { upTo: 5n, ids: [], nacks: [] });
  assert.equal(b.gateway.stream.frames.length, 1);
  await s.close();
});

test("messages wait until there is a handler", async () => {
  const b = bench();
  const s = await b.connect();
  b.gateway.stream.message("m1");
  await b.clock.advance(1000);
  assert.equal(b.gateway.stream.acks.upTo, 0n);
  const seen: string[] = [];
  s.on("message", (m) => void seen.push(m.id));
  await b.clock.advance(1000);
  assert.deepEqual(seen, ["m1"]);
  assert.equal(b.gateway.stream.acks.upTo, 1n);
  await s.close();
});

test("a handler that throws gets the message again; an acknowledgement never passes over a failure that was not told", async () => {
  const b = bench();
  const s = await b.connect();
  const seen: string[] = [];
  s.on("message", (m) => {
    seen.push(m.redelivered ? `${m.id} again` : m.id);
    if (m.id === "m2" && !m.redelivered) throw new Error("not now");
  });
  for (let i = 1; i <= 3; i++) b.gateway.stream.message(`m${i}`);
  await b.clock.advance(100);
  const acks = b.gateway.stream.frames.flatMap((f) => (f.case === "ack" ? [f.value] : []));
  assert.deepEqual(acks[0]?.nack.map((n) => [n.deliveryId, n.reason, n.requeue]), [[2n, "not now", true]]);
  assert.equal(acks[1]?.upTo, 3n);
  b.gateway.stream.message("m2", { redelivered: true });
  await b.clock.advance(100);
  assert.deepEqual(seen, ["m1", "m2", "m3", "m2 again"]);
  assert.equal(b.gateway.stream.acks.upTo, 4n);
  await s.close();
});

test("manual acknowledgements, also out of order, and refusals", async () => {
  const b = bench();
  const s = await b.connect({ ack: "manual" });
  const got: Message[] = [];
  s.on("message", (m) => void got.push(m));
  for (let i = 1; i <= 4; i++) b.gateway.stream.message(`m${i}`);
  await b.clock.advance(100);
  assert.equal(got.length, 4);
  assert.equal(b.gateway.stream.frames.length, 0);
  got[2]?.ack();
  got[3]?.nack({ requeue: false, reason: "never" });
  got[3]?.ack(); // too late
  await b.clock.advance(100);
  assert.deepEqual(b.gateway.stream.acks, { upTo: 0n, ids: [3n], nacks: [4n] });
  got[0]?.ack();
  got[1]?.ack();
  await b.clock.advance(100);
  assert.equal(b.gateway.stream.acks.upTo, 4n);
  await s.close();
});

test("what was not acknowledged comes again after a break, and is handled once", async () => {
  const b = bench();
  const s = await b.connect();
  const seen: string[] = [];
  let release: () => void = () => undefined;
  s.on("message", (m) => {
    seen.push(m.id);
    return m.id === "m2" ? new Promise<void>((resolve) => (release = resolve)) : undefined;
  });
  b.gateway.stream.message("m1");
  b.gateway.stream.message("m2");
  b.gateway.stream.message("m3");
  await settled();
  b.gateway.stream.cut(); // before the acknowledgement of m1 has left
  await b.clock.advance(5000);
  assert.equal(b.gateway.streams.length, 2);
  // All come again: m1 is done, m2 is being handled, m3 waits.
  for (const id of ["m1", "m2", "m3"]) b.gateway.stream.message(id, { redelivered: true });
  b.gateway.stream.message("m4");
  await b.clock.advance(100);
  assert.equal(b.gateway.stream.acks.upTo, 1n);
  release();
  await b.clock.advance(100);
  assert.deepEqual(seen, ["m1", "m2", "m3", "m4"]);
  assert.equal(b.gateway.stream.acks.upTo, 4n);
  await s.close();
});

test("messages of two senders under one id are two messages", async () => {
  const b = bench();
  const s = await b.connect();
  const seen: string[] = [];
  s.on("message", (m) => void seen.push(m.source));
  b.gateway.stream.message("m1", { sourceTopic: "ag::demo::a::1" });
  b.gateway.stream.message("m1", { sourceTopic: "ag::demo::b::1" });
  await b.clock.advance(100);
  assert.deepEqual(seen, ["ag::demo::a::1", "ag::demo::b::1"]);
  await s.close();
});

test("broadcasts are not acknowledged; those that come too fast are dropped, with a notice", async () => {
  const b = bench();
  const s = await b.connect({ sharedBuffer: 2 });
  const gaps: Gap[] = [];
  s.on("gap", (g) => gaps.push(g));
  for (let i = 1; i <= 5; i++) b.gateway.stream.push({ case: "msg", value: { ...from(`b${i}`), topic: "gu::demo" } });
  await settled();
  const seen: string[] = [];
  s.on("message", (m) => void seen.push(m.id));
  await b.clock.advance(100);
  assert.deepEqual(seen, ["b4", "b5"]);
  assert.equal(gaps.length, 3);
  assert.equal(gaps[0]?.reason, "lagged");
  assert.equal(gaps[0]?.topic, "gu::demo");
  assert.equal(b.gateway.stream.frames.length, 0);
  await s.close();
});

test("with fair, senders take turns at the handler, and a flood loses its own", async () => {
  const b = bench();
  const s = await b.connect({ sharedBuffer: 6, filters: [{ prefix: "gu", fair: true }] });
  const gaps: Gap[] = [];
  s.on("gap", (g) => gaps.push(g));
  for (const id of "b1 b2 a1 a2 a3 a4 a5 a6 a7".split(" ")) {
    b.gateway.stream.push({ case: "msg", value: { ...from(id), sourceTopic: id.charAt(0), topic: "gu::demo" } });
  }
  await settled();
  const seen: string[] = [];
  s.on("message", (m) => void seen.push(m.id));
  await b.clock.advance(100);
  assert.equal(seen.join(" "), "b1 a1 b2 a5 a6 a7");
  assert.equal(gaps.length, 3);
  await s.close();
});

test("progress, gaps and signals are told", async () => {
  const b = bench();
  const s = await b.connect();
  const told: unknown[] = [];
  s.on("progress", (p) => told.push([p.taskId, p.completion, p.kind, p.step?.name]));
  s.on("gap", (g) => told.push([g.topic, g.reason, g.firstMissing]));
  s.on("frame", (f) => told.push(f.payload.case));
  s.on("workspace", (w) => told.push(w));
  const off = s.on("signal", () => assert.fail("it was taken away"));
  off();
  b.gateway.stream.push({ case: "progressUpdate", value: { taskId: "t", completion: 0.5, kind: 3, step: { name: "half" } } });
  b.gateway.stream.push({ case: "gap", value: { topic: "us::alice::w", reason: 1, firstMissing: 0n } });
  b.gateway.stream.push({ case: "heartbeat", value: {} });
  b.gateway.stream.push({ case: "config", value: {} });
  b.gateway.stream.push({ case: "workspaceSwitched", value: { workspace: "other" } });
  b.gateway.stream.push({ case: "signal", value: { type: 1, reconnectAfterMs: 3n } });
  await settled();
  assert.deepEqual(told, [["t", 0.5, "task", "half"], ["us::alice::w", "retention", 0n], "config", { workspace: "other" }]);
  assert.equal(s.workspace, "other");
  await s.close();
});

test("a listener that throws harms nobody else", async () => {
  const failures: unknown[] = [];
  const b = bench();
  const s = await b.connect({ onListenerError: (e) => failures.push(e) });
  let told = 0;
  s.on("progress", () => {
    throw new Error("mine");
  });
  s.on("progress", async () => Promise.reject(new Error("later")));
  s.on("progress", () => told++);
  b.gateway.stream.push({ case: "progressUpdate", value: {} });
  await settled();
  assert.equal(told, 1);
  assert.deepEqual(failures.map(String), ["Error: mine", "Error: later"]);
  await s.close();
});

test("a page that goes tells what it has processed at once", async () => {
  const b = bench();
  const s = await b.connect();
  s.on("message", () => undefined);
  b.gateway.stream.message("m1");
  await settled();
  assert.equal(b.gateway.stream.acks.upTo, 0n);
  b.env.leave();
  await settled();
  assert.equal(b.gateway.stream.acks.upTo, 1n);
  await s.close();
});

test("many are acknowledged without waiting for a timer, which is late in a hidden tab", async () => {
  const b = bench();
  const s = await b.connect();
  s.on("message", () => undefined);
  for (let i = 1; i <= 40; i++) b.gateway.stream.message(`m${i}`);
  await settled();
  await settled();
  assert.ok(b.gateway.stream.acks.upTo >= 32n, String(b.gateway.stream.acks.upTo));
  await b.clock.advance(100);
  assert.equal(b.gateway.stream.acks.upTo, 40n);
  await s.close();
});

test("a page that goes does not wait for an acknowledgement that is under way", async () => {
  const b = bench();
  const s = await b.connect();
  s.on("message", () => undefined);
  let calls = 0;
  b.gateway.intercept = () => (calls++ === 0 ? new Promise<void>(() => undefined) : undefined);
  b.gateway.stream.message("m1");
  await b.clock.advance(100);
  b.gateway.stream.message("m2");
  await settled();
  b.env.leave();
  await settled();
  assert.equal(calls, 2);
  const closing = s.close({ timeoutMs: 1 });
  await b.clock.advance(10);
  await closing;
});

test("an answer goes to whom the question names", async () => {
  const b = bench();
  const s = await b.connect();
  s.on("message", async (m) => void (await m.reply("fine")));
  b.gateway.stream.message("q", { metadata: { "correlation-id": "c", "reply-to": "us::bob::x" } });
  b.gateway.stream.message("r");
  await b.clock.advance(100);
  assert.deepEqual(
    b.gateway.stored.map((m) => [m.targetTopic, m.metadata["correlation-id"]]),
    [
      ["us::bob::x", "c"],
      ["ag::demo::greeter::1", "r"],
    ],
  );
  await s.close();
});

test("an id keeps its leading byte order mark, and so is no duplicate", async () => {
  const b = bench();
  const s = await b.connect();
  const ids: string[] = ["7", "\ufeff7"];
  const seen: string[] = [];
  s.on("message", (m) => void seen.push(m.id));
  for (const id of ids) b.gateway.stream.message(id);
  await b.clock.advance(100);
  assert.deepEqual(seen, ids);
  await s.close();
});

test("a reply waits out an outage of the log, for up to a minute", async () => {
  const b = bench();
  const s = await b.connect();
  const ids = new Set<string>();
  const outcomes: string[] = [];
  let down: boolean = true;
  b.gateway.answer = (frame) => {
    if (frame.case !== "send") return undefined;
    ids.add(frame.value.messageId);
    return down ? [{ case: "error", value: { requestId: frame.value.requestId, code: "ERR_UNAVAILABLE", retryable: true } }] : undefined;
  };
  s.on("message", async (m) => void outcomes.push((await m.reply("fine").catch(() => ({ status: "failed" }))).status));
  b.gateway.stream.message("q");
  await b.clock.advance(10_000);
  down = false;
  await b.clock.advance(2000);
  assert.deepEqual([outcomes, ids.size], [["stored"], 1]);
  down = true;
  b.gateway.stream.message("r");
  await b.clock.advance(62_000);
  assert.deepEqual(outcomes, ["stored", "failed"]);
});

test("a gap in stored messages is logged unless it has a listener", async (t) => {
  const warn = t.mock.method(console, "warn", () => undefined);
  const b = bench();
  const s = await b.connect();
  for (const reason of [0, 1, 2, 3, 4]) b.gateway.stream.push({ case: "gap", value: { topic: "us::alice::w", reason } });
  await settled();
  s.on("gap", () => undefined);
  b.gateway.stream.push({ case: "gap", value: { topic: "us::alice::w", reason: 1 } });
  await settled();
  await s.close();
  const reasons = warn.mock.calls.map((call) => /us::alice::w may have been lost \((\w+)\)/.exec(String(call.arguments[0]))?.[1]);
  assert.deepEqual(reasons, ["unknown", "retention", "recreated", "damaged"]);
});
