import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import { AckLog } from "../src/acks.js";
import { textOf } from "../src/calls/content.js";
import { Backoff, systemClock, sleep } from "../src/clock.js";
import { messageKey, Remembered } from "../src/dedupe.js";
import { clampMs, statusError } from "../src/errors.js";
import { FakeClock } from "./clock.js";

test("acknowledgements: for any order of what is settled, all is told once and nothing else", () => {
  // A small generator, so that a failure can be repeated.
  let seed = 7;
  const random = (n: number) => (seed = (seed * 1103515245 + 12345) % 2147483648) % n;
  for (let round = 0; round < 300; round++) {
    const log = new AckLog();
    const open: bigint[] = [];
    const settled = new Map<bigint, "acked" | "nacked">();
    const told = new Set<bigint>();
    let next = 0n;
    const flush = () => {
      for (const f of log.flush()) {
        for (const n of f.nack ?? []) {
          assert.equal(settled.get(n.deliveryId ?? 0n), "nacked");
          told.add(n.deliveryId ?? 0n);
        }
        for (const id of f.ids ?? []) {
          assert.equal(settled.get(id), "acked");
          told.add(id);
        }
        for (let id = 1n; id <= (f.upTo ?? 0n); id++) {
          assert.ok(settled.has(id), `${id} is passed over and open`);
          if (settled.get(id) === "nacked") assert.ok(told.has(id), `${id} is passed over and its failure was not told`);
          told.add(id);
        }
      }
    };
    for (let step = 0; step < 60; step++) {
      switch (random(3)) {
        case 0:
          assert.ok(log.received(++next));
          open.push(next);
          break;
        case 1: {
          const [id] = open.splice(random(open.length || 1), 1);
          if (id === undefined) break;
          const ok = random(4) > 0;
          settled.set(id, ok ? "acked" : "nacked");
          assert.ok(log.settle(id, ok ? "acked" : "requeued"));
          assert.ok(!log.settle(id, "acked"));
          break;
        }
        default:
          flush();
      }
    }
    flush();
    assert.deepEqual([...told].sort(), [...settled.keys()].sort());
    assert.equal(log.due, false);
  }
  const log = new AckLog();
  assert.ok(log.received(5n));
  assert.ok(!log.received(5n));
  assert.ok(!log.received(3n));
});

test("what is remembered is bounded, and the oldest goes first", () => {
  const r = new Remembered(3);
  for (const key of ["a", "b", "c", "a", "d"]) r.add(key);
  assert.deepEqual([r.has("a"), r.has("b"), r.has("c"), r.has("d"), r.size], [true, false, true, true, 3]);
  assert.equal(new Remembered(0).has("a"), false);
  assert.notEqual(messageKey("a", "b", "c"), messageKey("a", "bc", ""));
});

test("pauses grow, are random, and respect hints", () => {
  const clock = new FakeClock();
  const b = new Backoff(clock, 100, 1000);
  assert.deepEqual([b.next(), b.next(), b.next(), b.next(), b.next(), b.next()], [50, 100, 200, 400, 500, 500]);
  const hinted = b.next(9000);
  assert.ok(hinted >= 9000 && hinted <= 9900);
  b.reset();
  assert.equal(b.next(), 50);
});

test("the system's clock rises and its timers can be taken back", async () => {
  const clock = systemClock();
  const before = clock.now();
  clock.after(0, () => assert.fail("it was taken back"))();
  await sleep(clock, 5);
  assert.ok(clock.now() - before >= 4);
  const given = new AbortController();
  const sleeping = sleep(clock, 1e12, given.signal);
  given.abort();
  await sleeping;
});

test("statuses of the gateway, and hints in them", () => {
  // google.rpc.RetryInfo{retry_delay: 1.5 s}
  const value = new Uint8Array([0x0a, 0x08, 0x08, 0x01, 0x10, 0x80, 0xca, 0xb5, 0xee, 0x01]);
  const e = new ConnectError("slow down", Code.ResourceExhausted);
  e.details.push({ type: "google.rpc.RetryInfo", value });
  const s = statusError(e);
  assert.deepEqual([s.code, s.retryable, s.terminal, s.retryAfterMs], ["ERR_RATE_LIMITED", true, false, 1500]);
  // Whatever stands there: no hint is a hint, too.
  for (let i = 0; i < 2000; i++) {
    const broken = new ConnectError("x", Code.Unavailable);
    const bytes = Uint8Array.from({ length: i % 23 }, (_, j) => (i * 2654435761 + j * 40503) % 256);
    broken.details.push({ type: "google.rpc.RetryInfo", value: bytes });
    const ms = statusError(broken).retryAfterMs;
    assert.ok(ms >= 0 && ms <= 3_600_000);
  }
  assert.equal(statusError(new TypeError("Failed to fetch")).code, "CLIENT_CONNECTION");
  assert.equal(statusError("nonsense").terminal, false);
  assert.deepEqual([clampMs(-1n), clampMs(Number.NaN), clampMs(1e300)], [0, 0, 3_600_000]);
});

test("origins are spoken of only where the page is of another one", () => {
  const before = Object.getOwnPropertyDescriptor(globalThis, "location");
  Object.defineProperty(globalThis, "location", { value: { origin: "http://here:8080" }, configurable: true });
  try {
    const failed = new TypeError("Failed to fetch");
    assert.doesNotMatch(statusError(failed, "http://here:8080").message, /origins/);
    assert.match(statusError(failed, "http://here:8080/").message, /is the gateway running.*not its gRPC port/);
    assert.match(statusError(failed, "http://there:8080").message, /http:\/\/here:8080 in its http\.cors\.origins/);
  } finally {
    if (before) Object.defineProperty(globalThis, "location", before);
    else Reflect.deleteProperty(globalThis, "location");
  }
});

test("the media type of text has any letter case", (): void => {
  assert.equal(textOf("Text/Plain; charset=UTF-8", new TextEncoder().encode("no")), "no");
});

test("text follows its byte order mark or its charset, unless it is UTF-8", () => {
  assert.equal(textOf("text/plain; charset=iso-8859-1", Buffer.from("Müller", "latin1")), "Müller");
  assert.equal(textOf("text/plain; charset=iso-8859-1", Buffer.from("Müller")), "Müller");
  assert.equal(textOf("text/plain; charset=iso-8859-1", Buffer.from("\ufeffMüller", "utf16le")), "Müller");
  assert.equal(textOf("text/plain; charset=ISO-8859-1", Buffer.from("32302080", "hex")), "20 €");
  assert.equal(textOf("text/plain; charset=Shift_JIS", Buffer.from("fbfc8bb48740", "hex")), "髙橋①");
  assert.equal(textOf("text/plain; charset=UTF-16LE", Buffer.from("no", "utf16le")), "no");
  assert.equal(textOf("text/plain; charset=unknown", Buffer.from("ü", "latin1")), "\ufffd");
});
