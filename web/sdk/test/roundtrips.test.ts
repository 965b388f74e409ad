import assert from "node:assert/strict";
import { test } from "node:test";
import type { Interceptor } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { Batcher } from "../src/connection/batch.js";
import { platform } from "../src/environment.js";
import type { BrowserReply, BrowserSend } from "../src/gen/aether/v1/browser_pb.js";
import type { Answer, Call, Keys, Session } from "../src/index.js";
import type { Frame } from "../src/uplink.js";
import { Log, Site } from "./sessions.js";

const echo: string = "tb::demo::echo";

/** A session, the kinds of the frames in each of its requests, and what expires its unread subscriptions. */
interface Watched {
  session: Session;
  requests: Log<string>;
  expire(): void;
}

async function watch(site: Site, name: string, ...interceptors: Interceptor[]): Promise<Watched> {
  const requests = new Log<string>();
  const log: Interceptor = (next) => (request) => {
    const { frame } = request.message as BrowserSend;
    const kinds: string = frame?.payload.case ?? frame?.batch.map((f) => f.payload.case).join(" ") ?? "";
    if (/task|live|kv/i.test(kinds)) requests.add(kinds);
    return next(request);
  };
  const env = platform();
  const { after } = env.clock;
  const held = new Set<() => void>();
  env.clock.after = (ms, run) => {
    if (ms !== 1000) return after(ms, run);
    held.add(run);
    return () => held.delete(run);
  };
  const session: Session = await site.replica(name, { transport: (baseUrl) => createGrpcWebTransport({ baseUrl, interceptors: [log, ...interceptors] }) }, env);
  return { session, requests, expire: () => [...held].map((run) => run()) };
}

test("the requests of a call", { timeout: 120_000 }, async (t) => {
  const site: Site = await Site.start();
  t.after(() => site.close());
  const agent: Watched = await watch(site, "echo");
  await agent.session.serve(async (call: Call): Promise<void> => {
    if (call.text === "ask") throw call.needsInput("Which?");
    if (call.text === "linked") await (await agent.session.call(echo, "")).text();
    await call.write(call.text);
  });

  await t.test("a short call needs three", async () => {
    const { session, requests } = await watch(site, "short");
    assert.equal(await (await session.call(echo, "hello", { live: true })).text(), "hello");
    assert.deepEqual([...requests.items, ...agent.requests.items], ["createTask", "taskOp", "taskOp"]);
  });

  await t.test("a linked call subscribes when it is read", async () => {
    await (await agent.session.call(echo, "linked")).text();
    assert.match(agent.requests.items.join(" "), /\bsubscribeTaskEvents/);
  });

  await t.test("concurrent calls share one, and fail separately", async () => {
    const { session, requests } = await watch(site, "many");
    const texts = [echo, "tb::other::echo", echo].map((to, i) => session.call(to, `${i}`).then((a) => a.text(), (e) => e.code));
    assert.deepEqual(await Promise.all(texts), ["0", "ERR_PERMISSION_DENIED", "2"]);
    assert.equal(requests.items[0], "createTask createTask createTask");
  });

  await t.test("a retry repeats no output", async () => {
    let tries: number = 0;
    const { session, requests } = await watch(site, "retry", (next) => async (request) => {
      const response = await next(request);
      const reply = (response.message as BrowserReply).replies?.[0]?.payload;
      if (reply?.case === "createTask" && ++tries === 1) reply.value.errorCode = "ERR_UNAVAILABLE";
      return response;
    });
    assert.equal(await (await session.call(echo, "once")).text(), "once");
    assert.equal(requests.items.join().match(/createTask/g)?.length, 2); // the second may travel in a batch
  });

  await t.test("output continues after the first window", async () => {
    const long: string = "x".repeat(200_000);
    assert.equal(await (await agent.session.call(echo, long)).text(), long);
  });

  await t.test("an unread answer gives up its subscription", async () => {
    const { session, requests, expire } = await watch(site, "unread");
    const answer: Answer = await session.call("ag::demo::late::1", "");
    expire();
    assert.match((await requests.first(2)).join(), /^createTask,unsubscribeTaskEvents/); // a batch in flight repeats it
    await (await site.agent("late")).serve((call: Call) => call.write("late"));
    assert.equal(await answer.text(), "late");
  });

  await t.test("a late reader passes a question that has its reply", async () => {
    const { session } = await watch(site, "asked");
    const answer: Answer = await session.call(echo, "ask");
    const other: Answer = await session.attach(answer.id);
    await assert.rejects(other.text(), { message: /Which/ });
    await other.reply("this");
    assert.deepEqual([await other.text(), await answer.text()], ["this", "this"]);
  });
});

test("concurrent creations of tasks share a request, and fail separately", { timeout: 120_000 }, async (t) => {
  const site: Site = await Site.start();
  t.after(() => site.close());
  const { session, requests } = await watch(site, "creator");
  const create = (to: string): Promise<string> => session.createTask({ to }).then(() => "created", (e) => e.code);
  const outcomes: string[] = await Promise.all(["ag::demo::worker::1", "ag::other::worker::1", "ag::demo::worker::1"].map(create));
  assert.deepEqual(outcomes, ["created", "ERR_INVALID_ARGUMENT", "created"]);
  assert.equal(requests.items[0], "createTask createTask createTask");
});

test("concurrent reads of tasks and operations on keys share a request, and fail separately", { timeout: 120_000 }, async (t) => {
  const site: Site = await Site.start();
  t.after(() => site.close());
  const { session, requests } = await watch(site, "reader");
  const outcome = (request: Promise<unknown>): Promise<string> => request.then(() => "done", (e) => e.code);
  const id: string = await session.createTask({ to: "ag::demo::worker::1" });
  const keys: Keys = session.keys();
  const all: Promise<unknown>[] = [session.task(id), session.task("absent"), keys.put("a", "text"), keys.increment("a"), keys.get("a")];
  assert.deepEqual(await Promise.all(all.map(outcome)), ["done", "ERR_NOT_FOUND", "done", "ERR_INVALID_ARGUMENT", "done"]);
  assert.ok(requests.items.includes("taskQuery taskQuery kvOp kvOp kvOp"), requests.items.join(", "));
});

test("a batch stays within the gateway's limits", async () => {
  const lengths: number[] = [];
  const send = async (frames: Frame | Frame[]): Promise<[]> => {
    lengths.push([frames].flat().length);
    return [];
  };
  const batcher: Batcher = new Batcher({ send });
  const sizes: number[] = [...Array(66).fill(1), 40_000, 16_384, 16_384, 1];
  await Promise.all(sizes.map((size) => batcher.post({ case: "heartbeat", value: {} }, size)));
  assert.deepEqual(lengths, [64, 2, 1, 2, 1]);
});
