import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { TestContext } from "node:test";
import type { Deferred } from "../src/events.js";
import { deferred } from "../src/events.js";
import { AetherError, connect } from "../src/index.js";
import type { ConnectOptions, Message, Session } from "../src/index.js";
import { Condition, Gateway, hangGuardMs, Network } from "./server.js";

// Replies, throttling and invalid arguments, against the gateway's own program.

let gateway: Gateway;
let limited: Gateway;

before(async (): Promise<void> => {
  [gateway, limited] = await Promise.all([Gateway.start(), Gateway.start({ AETHER_RATE_MESSAGES: "20", AETHER_RATE_BYTES: "64KiB" })]);
});
after(() => Promise.all([gateway.close(), limited.close()]));

async function agent(t: TestContext, g: Gateway, implementation: string, options: Partial<ConnectOptions> = {}): Promise<Session> {
  const identity = { workspace: "demo", implementation, specifier: "1" };
  const s: Session = await connect({ url: g.url, token: g.agent(implementation), agent: identity, connectTimeoutMs: 50_000, ...options });
  t.after(() => s.close());
  return s;
}

function numbers(n: number): string[] {
  return Array.from({ length: n }, (_: unknown, i: number): string => String(i));
}

/** Resolves with the first n results of a handler. */
async function handled(s: Session, n: number, handler: (m: Message) => string | Promise<string> = (m) => m.text()): Promise<string[]> {
  const results: string[] = [];
  const progress: Condition = new Condition();
  s.on("message", async (m: Message): Promise<void> => {
    results.push(await handler(m));
    progress.poke();
  });
  await progress.until(() => results.length >= n);
  return results;
}

describe("flow", { concurrency: 8, timeout: hangGuardMs }, () => {
  test("a handler with a backlog gets its replies, and never sees their originals", async (t: TestContext) => {
    const model: Session = await agent(t, gateway, "model");
    model.on("message", async (m: Message): Promise<void> => void (await m.reply(m.payload)));
    const backlog: string[] = numbers(300);
    await Promise.all(backlog.map((text: string) => model.send("ag::demo::busy::1", text)));
    const busy: Session = await agent(t, gateway, "busy");
    const late: Message[] = [];
    busy.on("lateReply", (m: Message): void => void late.push(m));
    const results: string[] = await handled(busy, backlog.length + 1, async (m: Message): Promise<string> => {
      const reply: Message = await busy.request(model.address, m.payload);
      if (m.text() === backlog.at(-1)) await model.send(busy.address, "last");
      return reply.text();
    });
    assert.deepEqual(results, [...backlog, "last"]);
    assert.deepEqual(late, []);
  });

  test("a reply that was stored during a reconnect passes a user's full window", async (t: TestContext) => {
    const network: Network = await Network.to(gateway);
    const model: Session = await agent(t, gateway, "slow");
    const ann: Session = await connect({ url: network.url, user: "ann", token: gateway.user("ann"), maxUnacked: 1, connectTimeoutMs: 50_000 });
    t.after(() => ann.close().finally(() => network.close()));
    for (const text of numbers(3)) await model.send(ann.address, text);
    model.on("message", async (m: Message): Promise<void> => {
      network.down();
      await m.reply("first");
      await m.reply("second");
      network.up();
    });
    assert.equal((await ann.request(model.address, "?")).text(), "first");
    const late: Deferred<Message> = deferred();
    ann.on("lateReply", late.resolve);
    assert.deepEqual(await handled(ann, 3), numbers(3));
    assert.equal((await late.promise).text(), "second");
  });

  test("without a listener, the first further reply is logged", async (t: TestContext) => {
    const warn = t.mock.method(console, "warn", (): void => undefined);
    const [chatty, asker] = await Promise.all([agent(t, gateway, "chatty"), agent(t, gateway, "asker")]);
    chatty.on("message", async (m: Message): Promise<void> => {
      for (const text of numbers(3)) await m.reply(text);
      await chatty.send(m.source, "end");
    });
    assert.equal((await asker.request(chatty.address, "?")).text(), "0");
    assert.deepEqual(await handled(asker, 1), ["end"]);
    assert.equal(warn.mock.calls.filter((c) => String(c.arguments[0]).includes("dropped a reply")).length, 1);
  });

  test("throttled streams arrive whole and in order, also through a full queue", async (t: TestContext) => {
    const streamer: Session = await agent(t, limited, "streamer", { maxPending: 48 });
    const readers: Session[] = await Promise.all([agent(t, limited, "left"), agent(t, limited, "right")]);
    const tokens: string[] = numbers(60);
    const options = { timeoutMs: 100_000 };
    await Promise.all(tokens.flatMap((token: string) => readers.map((r: Session) => streamer.send(r.address, token, options))));
    for (const reader of readers) assert.deepEqual(await handled(reader, tokens.length), tokens);
  });

  test("failFast reports throttling", async (t: TestContext) => {
    const hasty: Session = await agent(t, limited, "hasty", { failFast: true });
    await hasty.send("ag::demo::offline::1", new Uint8Array(999_000));
    await assert.rejects(async (): Promise<void> => {
      for (;;) await hasty.send("ag::demo::offline::1", new Uint8Array(999_000));
    }, (e: unknown): boolean => e instanceof AetherError && e.code === "ERR_RATE_LIMITED" && e.retryAfterMs > 0);
  });

  test("every call rejects invalid or oversized text, and the session continues", async (t: TestContext) => {
    const s: Session = await agent(t, gateway, "careless");
    const session: string = s.sessionId;
    const to: string = "ag::demo::offline::1";
    for (const bad of ["half \ud83d", "x".repeat(5 << 20)]) {
      const calls: (() => Promise<unknown>)[] = [
        () => s.send(bad, "x"),
        () => s.send(to, bad),
        () => s.send(to, "x", { subject: bad }),
        () => s.send(to, "x", { messageId: `${bad}\ud83d` }), // a valid id of any length is hashed
        () => s.send(to, "x", { grantId: bad }),
        () => s.send(to, "x", { metadata: { [bad]: "v" } }),
        () => s.request(to, "x", { metadata: { k: bad } }),
        () => s.switchWorkspace(bad),
        () => s.setFilters([{ prefix: "ga", subjects: [bad] }]),
        () => s.reauthenticate(bad),
        () => s.whereIs(`${bad}\ud83d`),
        () => s.task(bad),
        () => s.tasks({ taskType: bad }),
        () => s.call({ case: "kvOp", value: { key: bad } }),
        () => s.call({ case: "createTask", value: { taskType: bad } }),
        () => s.call({ case: "taskOp", value: { taskId: bad } }),
        () => connect({ url: gateway.url, token: "t", user: bad }),
      ];
      for (const call of calls) {
        const typed = (e: unknown): boolean => e instanceof AetherError && /^ERR_(INVALID|PAYLOAD)_/.test(e.code) && !e.retryable;
        await assert.rejects(call, typed, String(call));
      }
    }
    assert.equal((await s.send(to, "😀")).status, "stored");
    assert.equal(s.sessionId, session);
  });
});
