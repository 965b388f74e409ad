import assert from "node:assert/strict";
import { test } from "node:test";
import { create } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { StoredMessageSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { CallSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import { OverviewResponseSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/console_pb";
import { TotalsResponseSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import { explain } from "../src/calltree.ts";
import { maxPoints, points } from "../src/chart.tsx";
import { Failing } from "../src/failing.tsx";
import { follow } from "../src/poll.ts";
import { maxBytes, maxMessages, preview, Shown, startable, watchedOf } from "../src/tail.tsx";
import { completion } from "../src/reports.tsx";
import { unhurried } from "../src/unhurried.ts";

const idsOf = (shown: Shown): string[] => shown.list.map((entry) => ("message" in entry ? entry.message.messageId : "gap"));

test("the messages that a pause could not keep leave a gap", () => {
  const [shown, waiting] = [new Shown(), new Shown()];
  shown.add(create(StoredMessageSchema, { messageId: "before" }), 0);
  for (const messageId of ["lost", "kept"]) waiting.add(create(StoredMessageSchema, { messageId, payload: new Uint8Array(maxBytes / 2 + 1) }), 0);
  shown.append(waiting);
  assert.deepEqual([idsOf(shown), idsOf(waiting)], [["kept", "gap", "before"], []]);
});

test("what is shown of a flood is bounded, the newest first", () => {
  const shown = new Shown();
  for (let i = 0; i < maxMessages + 10; i++) shown.add(create(StoredMessageSchema, { messageId: String(i) }), i === 3 ? 7 : 0);
  assert.equal(shown.list.length, maxMessages);
  assert.equal(idsOf(shown)[0], String(maxMessages + 9));
  const payload = new Uint8Array(1 << 20);
  for (let i = 0; i < 100; i++) shown.add(create(StoredMessageSchema, { payload }), 0);
  assert.ok(shown.list.length <= maxBytes / payload.length);
  shown.clear();
  assert.equal(shown.list.length, 0);
});

test("a message is one line", () => {
  assert.equal(preview(create(StoredMessageSchema, { payload: new TextEncoder().encode("a\nb") })), "a b");
  assert.equal(preview(create(StoredMessageSchema, { payload: new Uint8Array([255, 0]) })), "2 bytes");
  assert.equal(preview(create(StoredMessageSchema, { progress: { completion: 0.5, state: "counting", summary: "half" } })), "50 % · counting · half");
});

test("how far a task is", () => {
  assert.equal(completion({ status: "running" }, undefined), undefined);
  assert.equal(completion({ status: "running" }, { completion: 0.25 }), 0.25);
  assert.equal(completion({ status: "running" }, { completion: 7 }), 1);
  assert.equal(completion({ status: "running" }, { completion: Number.NaN }), undefined);
  assert.equal(completion({ status: "completed" }, undefined), 1);
});

test("a slow delivery shows its failed tries", () => {
  const slowDeliveries = [{ address: "a", openMs: 9000n, failedTries: 3 }, { address: "b", openMs: 8000n }];
  const panel = Failing({ overview: create(OverviewResponseSchema, { gateways: [{ slowDeliveries }] }), totals: create(TotalsResponseSchema) });
  const rows: { problem: string }[] = panel?.props.children.props.rows;
  assert.deepEqual(rows.map((row) => row.problem), ["a message open for 9 s, after 3 failed tries", "a message open for 8 s"]);
});

test("a line stays in its box", () => {
  for (const values of [[], [0], [1, 2, 3], Array.from({ length: maxPoints }, (_, i) => i)]) {
    for (const [x, y] of points(values, 100, 40)) {
      assert.ok(x >= 0 && x <= 100 && y >= 0 && y <= 40, `${x} ${y}`);
    }
  }
  assert.deepEqual(points([5], 100, 40).at(-1), [100, 0]);
});

test("a flood is drawn now and then, and its end always", async () => {
  let drawn = 0;
  let done = () => {};
  const d = unhurried(() => {
    drawn++;
    done();
  });
  const next = () => new Promise<void>((resolve) => (done = resolve));
  for (let i = 0; i < 1000; i++) d.soon();
  await next();
  for (let i = 0; i < 1000; i++) d.soon();
  await next();
  assert.equal(drawn, 2);
  d.stop();
});

test("a tail is begun for something else than what is watched", () => {
  const demo = watchedOf(" demo ", "a.*, b");
  assert.deepEqual(demo, { target: "demo", subjects: ["a.*", "b"] });
  assert.equal(watchedOf(" ", "a"), undefined);
  assert.equal(startable(undefined, demo), false);
  assert.equal(startable(demo, undefined), true);
  assert.equal(startable(watchedOf("demo", "a.* b"), demo), false);
  assert.equal(startable(watchedOf("demo", "b"), demo), true);
  assert.equal(startable(watchedOf("ag::demo::echo::1", "a.* b"), demo), true);
});

test("a stream that can never flow is given up, and another one begun again", async () => {
  const states = (code: Code) => new Promise<[string, boolean][]>((resolve) => {
    let opened = 0;
    const said: [string, boolean][] = [];
    const stop = follow<number>(
      async function* () {
        if (++opened === 2) yield 1;
        throw new ConnectError("no", code);
      },
      () => {},
      (error, _, over) => {
        said.push([error, over]);
        if (!over && opened < 2) return;
        stop();
        resolve(said);
      },
    );
  });
  assert.deepEqual(await states(Code.InvalidArgument), [["no", true]]);
  assert.deepEqual((await states(Code.Unavailable)).map(([, over]) => over), [false, false]);
});

test("a call that waits for a callback does not sleep", () => {
  const hibernated = { status: "hibernated", dueAtMs: 1n };
  assert.match(explain(create(CallSchema, hibernated)), /^sleeps until/);
  assert.equal(explain(create(CallSchema, { ...hibernated, awaitedInput: "callback" })), "waits for a callback");
});
