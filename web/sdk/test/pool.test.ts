import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { deferred } from "../src/events.js";
import type { ConnectOptions, Message, Session } from "../src/index.js";
import { settled } from "./clock.js";
import type { FakeStream } from "./gateway.js";
import { bench } from "./gateway.js";
import { hangGuardMs, Network } from "./server.js";
import { Log, Site } from "./sessions.js";

const numbers = (n: number): string[] => Array.from({ length: n }, (_, i) => String(i));

describe("handlers on a scripted gateway", () => {
  const pooled = { user: undefined, windowId: undefined, worker: { workspace: "demo", implementation: "p" } } as unknown as Partial<ConnectOptions>;
  const job = { topic: "tb::demo::p" };
  const acks = (stream: FakeStream) => stream.frames.flatMap((f) => (f.case === "ack" ? [f.value] : []));
  const prefetch = (stream: FakeStream) => acks(stream).findLast((a) => a.prefetch)?.prefetch;

  for (const [unordered, first, second] of [[false, ["a1", "b1"], "a2"], [true, ["a1", "a2"], "b1"]] as const) {
    test(`concurrency bounds the handlers, ${unordered ? "whatever the sender" : "and keeps each sender's order"}`, async () => {
      const b = bench();
      const session = await b.connect({ concurrency: 2, unordered });
      const running = new Map<string, () => void>();
      session.on("message", (m) => new Promise<void>((resolve) => running.set(m.id, resolve)));
      for (const id of ["a1", "a2", "b1", "c1"]) b.gateway.stream.message(id, { sourceTopic: `ag::demo::${id[0]}::1` });
      await settled();
      assert.deepEqual([...running.keys()], first);
      running.get("a1")?.();
      await b.clock.advance(20);
      assert.deepEqual([[...running.keys()], b.gateway.stream.acks.upTo], [[...first, second], 1n]);
    });
  }

  test("fast jobs deepen the prefetch, and a slow one returns the unstarted jobs", async () => {
    const b = bench();
    const session = await b.connect(pooled);
    const { stream } = b.gateway;
    assert.equal(stream.init.delivery?.prefetch?.jobs, 0);
    session.on("message", (m) => (m.id === "slow" ? deferred<void>().promise : undefined));
    await settled();
    assert.equal(prefetch(stream)?.jobs, 1);
    for (const id of numbers(10)) stream.message(id, job);
    await settled();
    assert.equal(prefetch(stream)?.jobs, 10);
    const [, ...waiting] = ["slow", "x", "y"].map((id) => stream.message(id, job));
    await b.clock.advance(500);
    assert.deepEqual([prefetch(stream)?.jobs, acks(stream).flatMap((a) => a.released)], [1, []]);
    await b.clock.advance(500);
    assert.deepEqual([acks(stream).flatMap((a) => a.released), stream.acks.upTo, stream.acks.nacks], [waiting, 10n, []]);
  });

  test("failures do not deepen the prefetch", async () => {
    const b = bench();
    (await b.connect(pooled)).on("message", () => Promise.reject(new Error("the model is down")));
    for (const id of numbers(10)) b.gateway.stream.message(id, job);
    await settled();
    assert.deepEqual([prefetch(b.gateway.stream)?.jobs, b.gateway.stream.acks.nacks.length], [1, 10]);
  });

  test("close returns unstarted jobs before the running handler ends", async () => {
    const b = bench();
    const session = await b.connect(pooled);
    const gate = deferred<void>();
    session.on("message", () => gate.promise);
    const { stream } = b.gateway;
    for (const id of numbers(3)) stream.message(id, job);
    await settled();
    const closing = session.close();
    stream.message("late", job);
    await settled();
    assert.deepEqual([prefetch(stream)?.jobs, acks(stream).flatMap((a) => a.released)], [0, [2n, 3n, 4n]]);
    gate.resolve();
    await closing;
    assert.deepEqual([stream.acks.upTo, acks(stream).at(-1)?.closing], [4n, true]);
  });
});

describe("pool workers", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  const submit = async (to: string, texts: string[]): Promise<void> => {
    const sender: Session = await site.agent(`${to}-sender`);
    await Promise.all(texts.map((text) => sender.send(`tb::demo::${to}`, text)));
  };

  test("idle workers share the jobs behind a busy one, also more than five on one host", async () => {
    const [started, done, gate] = [new Log<string>(), new Log<string>(), deferred<void>()];
    (await site.worker("share")).on("message", (m) => {
      started.add(m.text());
      return gate.promise;
    });
    await submit("share", numbers(40));
    assert.deepEqual(await started.first(1), ["0"]);
    const workers = await Promise.all(numbers(6).map(() => site.worker("share")));
    for (const w of workers) w.on("message", (m) => done.add(m.text()));
    assert.deepEqual((await done.first(39)).sort(), numbers(40).slice(1).sort());
    assert.equal(new Set(workers.map((w) => w.address)).size, 6);
    gate.resolve();
  });

  test("a long job survives resets without an attempt, and the worker keeps its address", async (t) => {
    const network = await Network.to(site.gateway);
    t.after(() => network.close());
    const worker = await site.worker("reset", { url: network.url });
    const [runs, connects, gate, { address }] = [new Log<Message>(), new Log<unknown>(), deferred<void>(), worker];
    worker.on("state", (change) => change.state === "connected" && connects.add(change));
    worker.on("message", (m) => {
      runs.add(m);
      return gate.promise;
    });
    await submit("reset", numbers(10));
    await runs.first(1);
    for (const n of [1, 2, 3]) {
      network.cut();
      await connects.first(n);
    }
    gate.resolve();
    assert.deepEqual((await runs.first(10)).map((m) => `${m.text()} ${m.attempt}`).sort(), numbers(10).map((n) => `${n} 1`));
    assert.match(address, /^ta::demo::reset::./);
    assert.equal(worker.address, address);
  });

  test("a worker with durable: false does not make its pool durable", async (): Promise<void> => {
    const worker: Session = await site.worker("fleeting", { durable: false });
    const ran = new Log<string>();
    worker.on("message", (m: Message): void => void ran.add(m.text()));
    await submit("fleeting", ["first"]);
    await ran.first(1);
    await worker.close();
    const sender: Session = await site.agent("fleeting-late");
    const keepSending = async (): Promise<never> => {
      for (;;) await sender.send("tb::demo::fleeting", "late"); // the gateway records the departure after the close
    };
    await assert.rejects(keepSending, { code: "ERR_NOT_FOUND", details: { reason: "no_consumers" } });
  });

  test("a durable pool keeps its jobs without a worker, and runs one sender's jobs in parallel if unordered", async () => {
    await (await site.worker("kept", { durable: true })).close();
    await submit("kept", numbers(4));
    const running = new Log<string>();
    (await site.worker("kept", { concurrency: 4, unordered: true })).on("message", async (m) => {
      running.add(m.text());
      await running.first(4);
    });
    assert.deepEqual((await running.first(4)).sort(), numbers(4));
    await assert.rejects(site.agent("kept", { durable: true }), { code: "ERR_INVALID_ARGUMENT" });
  });

  test("pool workers and unique tasks serve calls", async () => {
    const unique = await site.open({ token: site.gateway.worker("one", "a"), worker: { workspace: "demo", implementation: "one", specifier: "a" } });
    const user = await site.user("ann");
    for (const [worker, to] of [[await site.worker("many"), "tb::demo::many"], [unique, "tu::demo::one::a"]] as const) {
      await worker.serve((call) => call.write(worker.address));
      assert.equal(await (await user.call(to, "")).text(), worker.address);
    }
  });
});
