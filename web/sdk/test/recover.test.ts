import assert from "node:assert/strict";
import { test } from "node:test";
import { recoveryExtension } from "../src/connection/extensions.js";
import { HistoryGap_Reason } from "../src/gen/aether/v1/messaging_pb.js";
import type { Session } from "../src/index.js";
import { settled } from "./clock.js";
import { bench, from } from "./gateway.js";

const [all, own] = ["gu::demo", "uw::alice::demo"];

function page() {
  const b = bench();
  const items = new Map<string, string>();
  b.env.storage = { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => void items.set(key, value) };
  b.gateway.ack = { ...b.gateway.ack, workspace: "demo", recoveryTicket: Uint8Array.of(1) };
  const sent = () => {
    const cursor = b.gateway.stream.init.recovery;
    return cursor && [cursor.ticket[0], cursor.positions];
  };
  return {
    ...b,
    items,
    sent,
    broadcast: (topic: string, position: bigint) => b.gateway.stream.push({ case: "msg", value: { ...from(`m${position}`), topic, position } }),
    heartbeat: (...ticket: number[]) => b.gateway.stream.push({ case: "heartbeat", value: { recoveryTicket: Uint8Array.from(ticket) } }),
    async reconnect() {
      b.gateway.stream.cut();
      await b.clock.advance(6000);
      return sent();
    },
  };
}

function gapsOf(session: Session): string[] {
  const gaps: string[] = [];
  session.on("gap", ({ topic, reason }) => gaps.push(`${reason} ${topic}`));
  return gaps;
}
const bothGaps = [`reconnected ${all}`, `reconnected ${own}`];

test("a reconnect continues after all that has arrived", async () => {
  const p = page();
  const gaps = gapsOf(await p.connect());
  assert.equal(p.sent(), undefined);
  assert.ok(p.gateway.stream.init.extensions.some(({ uri }) => uri === recoveryExtension));
  p.broadcast(all, 0n);
  p.broadcast(own, 7n);
  p.broadcast("us::alice::w", 8n);
  p.heartbeat(2);
  p.heartbeat();
  assert.deepEqual(await p.reconnect(), [2, { [all]: 0n, [own]: 7n }]);
  assert.deepEqual(gaps, []);
  p.gateway.stream.push({ case: "gap", value: { topic: all, reason: HistoryGap_Reason.RECONNECTED } });
  p.gateway.stream.push({ case: "gap", value: { topic: own, reason: HistoryGap_Reason.LAGGED } });
  assert.deepEqual(await p.reconnect(), [1, { [own]: 7n }]);
  p.gateway.stream.push({ case: "workspaceSwitched", value: { workspace: "other", recoveryTicket: Uint8Array.of(3) } });
  assert.deepEqual(await p.reconnect(), [3, {}]);
});

test("a reload continues after what the program has received", async () => {
  const p = page();
  const session = await p.connect();
  const stop: () => void = session.on("message", () => stop());
  p.broadcast(all, 1n);
  p.heartbeat(2);
  p.broadcast(all, 2n);
  p.heartbeat(3);
  await settled();
  p.env.leave();
  await p.connect();
  assert.deepEqual(p.sent(), [2, { [all]: 1n }]);
});

test("a reload does not skip a broadcast that another sender's has overtaken", async () => {
  const p = page();
  const started: (bigint | undefined)[] = [];
  (await p.connect({ concurrency: 2 })).on("message", ({ position }) => new Promise<void>(() => started.push(position)));
  p.broadcast(all, 1n);
  p.broadcast(all, 2n);
  p.gateway.stream.push({ case: "msg", value: { ...from("m3"), sourceTopic: "ag::demo::other::1", topic: all, position: 3n } });
  await settled();
  p.env.leave();
  await p.connect();
  assert.deepEqual([started, p.sent()], [[1n, 3n], [1, { [all]: 1n }]]);
});

test("a damaged cursor gives gaps, which wait for the page's listener", async (t) => {
  t.mock.method(console, "warn", () => undefined);
  for (const cursor of [undefined, 7, "{", '["AQ==",[["gu::demo","-1"]]]', '["?",[]]']) {
    const p = page();
    await (await p.connect()).close();
    for (const [key, value] of p.items) p.items.set(key, JSON.stringify({ ...JSON.parse(value), cursor }));
    const session = await p.connect();
    await p.clock.advance(100);
    const gaps = gapsOf(session);
    await settled();
    assert.deepEqual([p.sent(), gaps], [undefined, bothGaps]);
  }
});

test("a session with the option off recovers nothing, and leaves no stale cursor", async () => {
  const p = page();
  await (await p.connect()).close();
  const session = await p.connect({ recover: false });
  const gaps = gapsOf(session);
  assert.deepEqual([await p.reconnect(), gaps], [undefined, []]);
  assert.ok(!p.gateway.stream.init.extensions.some(({ uri }) => uri === recoveryExtension));
  await session.close();
  await p.connect();
  assert.equal(p.sent(), undefined);
});
