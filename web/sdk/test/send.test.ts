import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import { AetherError } from "../src/index.js";
import { settled } from "./clock.js";
import { bench } from "./gateway.js";

const to = "ag::demo::greeter::1";

async function refusalOf(p: Promise<unknown>): Promise<AetherError> {
  const e = await p.then(
    () => assert.fail("it was not refused"),
    (reason: unknown) => reason,
  );
  assert.ok(e instanceof AetherError, String(e));
  return e;
}

test("a send gets its receipt", async () => {
  const b = bench();
  const s = await b.connect();
  const r = await s.send(to, "Hello", { subject: "greeting", metadata: { a: "b" }, messageId: "m1", ttlMs: 5 });
  assert.deepEqual(r, { messageId: "m1", status: "stored", reason: "", duplicate: false, acked: 0, eligible: 0 });
  const [m] = b.gateway.stored;
  assert.equal(m?.targetTopic, to);
  assert.equal(new TextDecoder().decode(m?.payload), "Hello");
  assert.equal(m?.subject, "greeting");
  assert.deepEqual(m?.metadata, { a: "b" });
  assert.equal(m?.ttlMs, 5n);
  await s.close();
});

test("sends are stored in the order of the calls, however the calls arrive", async () => {
  const b = bench();
  const held: (() => void)[] = [];
  // Each third call is late.
  b.gateway.intercept = (call) => (call.sequence % 3n === 1n ? new Promise<void>((resolve) => held.push(resolve)) : undefined);
  const s = await b.connect();
  const receipts = Array.from({ length: 20 }, (_, i) => s.send(to, `${i}`, { messageId: `m${i}` }));
  for (let i = 0; i < 20; i++) {
    await settled();
    held.splice(0).forEach((go) => go());
  }
  await Promise.all(receipts);
  assert.deepEqual(
    b.gateway.stored.map((m) => m.messageId),
    Array.from({ length: 20 }, (_, i) => `m${i}`),
  );
  await s.close();
});

test("a refused send says why, and the next one is stored", async () => {
  const b = bench();
  b.gateway.answer = (f) =>
    f.case === "send" && f.value.targetTopic === "event::demo"
      ? [
          {
            case: "error",
            value: {
              code: "ERR_RATE_LIMITED",
              message: "slow down",
              retryable: true,
              retryAfterMs: 40n,
              requestId: f.value.requestId,
              details: { limit: "10" },
            },
          },
        ]
      : undefined;
  const s = await b.connect();
  const e = await refusalOf(s.send("event::demo", "x", { messageId: "m9" }));
  assert.equal(e.code, "ERR_RATE_LIMITED");
  assert.equal(e.message, "slow down");
  assert.equal(e.retryable, true);
  assert.equal(e.retryAfterMs, 40);
  assert.deepEqual(e.details, { limit: "10" });
  assert.equal(e.messageId, "m9");
  assert.equal(e.terminal, false);
  await s.send(to, "y");
  assert.equal(s.state, "connected");
  await s.close();
});

test("bad arguments are refused before anything is sent", async () => {
  const b = bench();
  b.gateway.ack.maxPayloadBytes = 1000n;
  const s = await b.connect();
  for (const p of [
    s.send("", "x"),
    s.send(to, 7 as unknown as string),
    s.send(to, "x", { type: "letter" as "chat" }),
    s.send(to, "x", { messageId: "\ud800".repeat(65) }),
    s.send(to, "x", { messageId: "" }),
    s.send(to, "x", { ttlMs: -1 }),
    s.send(to, "x", { timeoutMs: Number.NaN }),
    s.send(to, "x", { wait: "some" as "all" }),
    s.call({ case: "progress", value: { kind: 1.5 as number } }),
    s.reauthenticate(""),
    s.call({ case: "init", value: {} }),
    s.switchWorkspace(""),
    s.setFilters([{ prefix: "ag" as "ga" }]),
  ]) {
    assert.equal((await refusalOf(p)).code, "ERR_INVALID_ARGUMENT");
  }
  const e = await refusalOf(s.send(to, new Uint8Array(1001)));
  assert.equal(e.code, "ERR_PAYLOAD_TOO_LARGE");
  assert.deepEqual(e.details, { limit: "1000", size: "1001" });
  const huge = { a: "x".repeat(4 << 20) };
  assert.equal((await refusalOf(s.send(to, "x", { metadata: huge }))).code, "ERR_PAYLOAD_TOO_LARGE");
  assert.equal((await refusalOf(s.call({ case: "createTask", value: { metadata: huge } }))).code, "ERR_PAYLOAD_TOO_LARGE");
  assert.equal(b.gateway.stored.length, 0);
  // None of them has taken a number: what follows does not wait for it.
  await s.send(to, "y");
  await s.close();
});

test("an answer that was lost is fetched under the same number: stored once", async () => {
  const b = bench();
  const s = await b.connect();
  let calls = 0;
  b.gateway.answer = (f) => {
    if (f.case === "send") b.gateway.stored.push(f.value);
    return undefined;
  };
  b.gateway.intercept = () => {
    calls++;
    if (calls === 1) throw new ConnectError("Failed to fetch", Code.Unknown);
  };
  const sent = s.send(to, "x");
  await b.clock.advance(5000);
  await sent;
  assert.equal(calls, 2);
  assert.equal(b.gateway.stream.frames.length, 1);
  await s.close();
});

test("what is not answered when the session breaks is sent again under its id, in order", async () => {
  const b = bench();
  const s = await b.connect();
  const first = b.gateway.stream;
  b.gateway.intercept = () => {
    throw new ConnectError("Failed to fetch", Code.Unknown);
  };
  const receipts = [1, 2, 3].map((i) => s.send(to, `${i}`, { messageId: `m${i}` }));
  await settled();
  b.gateway.intercept = undefined;
  first.cut();
  await b.clock.advance(5000);
  await Promise.all(receipts);
  assert.equal(b.gateway.streams.length, 2);
  assert.equal(b.gateway.stream.init.resumeSessionId, first.id);
  assert.deepEqual(
    b.gateway.stored.map((m) => m.messageId),
    ["m1", "m2", "m3"],
  );
  await s.close();
});

test("a session that the gateway does not know any more is resumed, and the send with it", async () => {
  const b = bench();
  const s = await b.connect();
  let gone = true;
  b.gateway.intercept = () => {
    if (!gone) return;
    gone = false;
    throw new ConnectError("no such session", Code.NotFound);
  };
  const sent = s.send(to, "x");
  await b.clock.advance(1000);
  await sent;
  assert.equal(b.gateway.streams.length, 2);
  await s.close();
});

test("a send ends with its time: not sent, or with an unknown outcome", async () => {
  const b = bench();
  const s = await b.connect();
  b.gateway.refuse = () => {
    throw new ConnectError("away", Code.Unavailable);
  };
  b.gateway.intercept = () => {
    throw new ConnectError("Failed to fetch", Code.Unknown);
  };
  const tried = refusalOf(s.send(to, "x", { timeoutMs: 3000, messageId: "m1" }));
  await settled();
  b.gateway.stream.cut();
  await settled();
  const waiting = refusalOf(s.send(to, "y", { timeoutMs: 1000 }));
  const given = new AbortController();
  const aborted = refusalOf(s.send(to, "z", { signal: given.signal }));
  given.abort();
  assert.deepEqual([(await aborted).code, (await aborted).details], ["CLIENT_ABORTED", { outcome: "not_sent" }]);
  await b.clock.advance(1000);
  assert.equal((await waiting).code, "CLIENT_NOT_SENT");
  await b.clock.advance(2000);
  const e = await tried;
  assert.equal(e.code, "CLIENT_UNKNOWN_OUTCOME");
  assert.equal(e.messageId, "m1");
  assert.equal(e.retryable, true);
  await s.close({ timeoutMs: 1 });
});

test("what waits for answers is bounded", async () => {
  const b = bench();
  b.gateway.intercept = () => new Promise(() => undefined);
  const s = await b.connect({ maxPending: 2, pendingBytes: 500, failFast: true });
  const waiting = [refusalOf(s.send(to, "a")), refusalOf(s.send(to, "b"))];
  assert.equal((await refusalOf(s.send(to, "c"))).code, "CLIENT_TOO_MANY_PENDING");
  const closing = s.close({ timeoutMs: 10 });
  await b.clock.advance(10);
  await closing;
  for (const w of waiting) assert.equal((await w).code, "CLIENT_UNKNOWN_OUTCOME");
  assert.equal((await refusalOf(s.send(to, "d"))).code, "CLIENT_CLOSED");

  const c = bench();
  c.gateway.intercept = () => new Promise(() => undefined);
  const t = await c.connect({ pendingBytes: 500, failFast: true });
  const big = refusalOf(t.send(to, new Uint8Array(390)));
  assert.equal((await refusalOf(t.send(to, new Uint8Array(100)))).code, "CLIENT_TOO_MANY_PENDING");
  const over = t.close({ timeoutMs: 10 });
  await c.clock.advance(10);
  await over;
  assert.equal((await big).code, "CLIENT_UNKNOWN_OUTCOME");
});

test("a receipt that waits for receivers may come on the stream", async () => {
  const b = bench();
  b.gateway.answer = (f) => (f.case === "send" ? [] : undefined);
  const s = await b.connect();
  const sent = s.send(to, "x", { wait: "all", waitMs: 1000, messageId: "m1" });
  await settled();
  const frame = b.gateway.stream.frames[0];
  assert.ok(frame?.case === "send");
  assert.equal(frame.value.tracking?.timeoutMs, 1000n);
  b.gateway.stream.push({
    case: "receipt",
    value: { requestId: frame.value.requestId, messageId: "m1", status: 2, acked: 3, eligible: 3 },
  });
  assert.deepEqual(await sent, { messageId: "m1", status: "acked", reason: "", duplicate: false, acked: 3, eligible: 3 });
  await s.close();
});

test("an answer that the gateway has forgotten is asked for again under the message's id", async () => {
  const b = bench();
  let forgotten = true;
  b.gateway.answer = (f) => {
    if (f.case !== "send" || !forgotten) return undefined;
    forgotten = false;
    b.gateway.stored.push(f.value);
    return [{ case: "error", value: { code: "ERR_INVALID_ARGUMENT", details: { frame: "sequence" } } }];
  };
  const s = await b.connect();
  const r = await s.send(to, "x", { messageId: "m1" });
  assert.equal(r.duplicate, true);
  assert.equal(b.gateway.stored.length, 1);
  await s.close();
});

test("a call that can never arrive does not hold up those behind it", async () => {
  const b = bench();
  let refuse = true;
  b.gateway.intercept = (call) => {
    if (call.frame?.payload.case === "send" && refuse) {
      refuse = false;
      throw new ConnectError("what a frame", Code.InvalidArgument);
    }
  };
  const s = await b.connect();
  const bad = refusalOf(s.send(to, "x"));
  const good = s.send(to, "y");
  assert.equal((await bad).code, "ERR_INVALID_ARGUMENT");
  await good;
  assert.equal(s.state, "connected");
  await s.close();
});

test("a page over HTTP/1.1 keeps connections free", async () => {
  for (const [url, page, want] of [
    ["http://gateway.test", true, 4],
    ["https://gateway.test", true, 32],
    ["http://gateway.test", false, 32],
  ] as const) {
    const b = bench();
    b.env.page = page;
    let calls = 0;
    b.gateway.intercept = () => {
      calls++;
      return new Promise(() => undefined);
    };
    const s = await b.connect({ url });
    for (let i = 0; i < 50; i++) s.send(to, "x").catch(() => undefined);
    await settled();
    assert.equal(calls, want);
    const closing = s.close({ timeoutMs: 1 });
    await b.clock.advance(10);
    await closing;
  }
});

test("a request finds its answer, beside the handlers", async () => {
  const b = bench();
  const s = await b.connect();
  const seen: string[] = [];
  s.on("message", (m) => void seen.push(m.id));
  const asked = s.request(to, "how much?");
  await settled();
  const [m] = b.gateway.stored;
  assert.equal(m?.metadata["reply-to"], "us::alice::w");
  b.gateway.stream.message("other");
  b.gateway.stream.message("answer", { metadata: { "correlation-id": m?.metadata["correlation-id"] ?? "" } });
  assert.equal((await asked).text(), "answer");
  // A late one of the same request is no message of its own.
  b.gateway.stream.message("late", { metadata: { "correlation-id": m?.metadata["correlation-id"] ?? "" } });
  await b.clock.advance(100);
  assert.deepEqual(seen, ["other"]);
  assert.equal(b.gateway.stream.acks.upTo, 3n);
  const never = refusalOf(s.request(to, "well?", { timeoutMs: 500 }));
  await b.clock.advance(500);
  assert.equal((await never).code, "CLIENT_NO_REPLY");
  await s.close();
});

test("a long message id is hashed as in the other SDKs", async () => {
  const b = bench();
  const s = await b.connect();
  for (const length of [32, 33]) await s.send("a", "x", { messageId: "é".repeat(length) });
  assert.deepEqual(b.gateway.stored.map((m) => m.messageId), ["é".repeat(32), "f696c24ae52af2f9f6d5feaed130d4d13b3cf173ebe41887cfb73d210f77ae87"]);
  await s.close();
});

test("an unanswered request of a handler warns of a cycle after 30 s, once", async (t) => {
  const warn = t.mock.method(console, "warn", (): void => undefined);
  const b = bench();
  const s = await b.connect();
  s.request("outside", "x").catch((): void => undefined);
  s.on("message", async (): Promise<void> => {
    await Promise.allSettled([s.request("cycle", "x"), s.request("again", "x")]);
  });
  b.gateway.stream.message("start");
  await b.clock.advance(29_000);
  assert.equal(warn.mock.callCount(), 0);
  await b.clock.advance(2000);
  assert.equal(warn.mock.callCount(), 1);
  assert.match(String(warn.mock.calls[0]?.arguments[0]), /a request to cycle has no reply/);
  await b.clock.advance(30_000);
  await s.close();
});
