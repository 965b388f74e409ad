import assert from "node:assert/strict";
import { test } from "node:test";
import type { SendMessage } from "../src/gen/aether/v1/messaging_pb.js";
import type { Receipt, Session } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

/** Makes the gateway throttle the address "a" until the returned function is called. */
function throttle(b: Bench): () => void {
  let from: bigint | undefined;
  let open: boolean = false;
  b.gateway.answer = (frame) => {
    if (frame.case !== "send" || frame.value.targetTopic !== "a") return undefined;
    const { requestId, sequence, resumesFrom } = frame.value;
    if (resumesFrom === from) from = undefined;
    if (open && from === undefined) return undefined;
    from ??= sequence;
    return [{ case: "error", value: { requestId, code: "ERR_RATE_LIMITED", retryable: true, retryAfterMs: 700n, details: { throttled_from: String(from) } } }];
  };
  return (): void => {
    open = true;
  };
}

function stored(b: Bench): string[] {
  return b.gateway.stored.map((s: SendMessage): string => new TextDecoder().decode(s.payload));
}

test("a throttled send ends at its timeout, or after 30 s without one", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const open: () => void = throttle(b);
  const failed: string[] = [];
  const note = (name: string) => (e: { code: string }): void => void failed.push(`${name} ${e.code}`);
  s.send("a", "hasty", { timeoutMs: 1000 }).catch(note("hasty"));
  s.send("a", "plain").catch(note("plain"));
  const patient: Promise<Receipt> = s.send("a", "patient", { timeoutMs: 100_000 });
  await s.send("b", "other address");
  await b.clock.advance(29_000);
  assert.deepEqual(failed, ["hasty ERR_RATE_LIMITED"]);
  await b.clock.advance(2000);
  assert.deepEqual(failed, ["hasty ERR_RATE_LIMITED", "plain ERR_RATE_LIMITED"]);
  open();
  await b.clock.advance(1000);
  await patient;
  assert.deepEqual(stored(b), ["other address", "patient"]);
  await s.close();
  assert.equal(b.clock.waiting, 0);
});

test("throttled sends keep their order across a reconnect", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect({ maxPending: 2 });
  throttle(b);
  const sent: Promise<Receipt>[] = ["1", "2", "3"].map((text: string) => s.send("a", text));
  await assert.rejects(s.send("a", "no room", { failFast: true }), { code: "CLIENT_TOO_MANY_PENDING" });
  await b.clock.advance(100);
  b.gateway.answer = undefined;
  b.gateway.stream.cut();
  await b.clock.advance(500);
  await Promise.all(sent);
  assert.deepEqual(stored(b), ["1", "2", "3"]);
  assert.equal(b.gateway.stream.init.clientInstance, b.gateway.streams[0]?.init.clientInstance);
  assert.notEqual(b.gateway.stream.init.clientInstance, "");
  await s.close();
});

test("requests that end without a reply are cancelled at the gateway", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const requests = Array.from({ length: 64 }, () => assert.rejects(s.request("a", "?", { timeoutMs: 1000 }), { code: "CLIENT_NO_REPLY" }));
  await b.clock.advance(1000);
  await Promise.all(requests);
  const cancelled: string[] = b.gateway.stream.frames.flatMap((f) => (f.case === "awaitReplies" ? f.value.cancel : []));
  assert.deepEqual(cancelled, b.gateway.stored.map((m: SendMessage) => m.metadata["correlation-id"]));
  assert.equal(cancelled.length, 64);
  await s.close();
});
