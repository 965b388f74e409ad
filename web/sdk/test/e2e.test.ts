import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { systemClock } from "../src/clock.js";
import { AetherError, connect } from "../src/index.js";
import type { ConnectOptions, Message, Session } from "../src/index.js";
import { connectIn } from "../src/session.js";
import { fakePage } from "./gateway.js";
import { FakeClock } from "./clock.js";
import { Condition, Gateway, hangGuardMs, Network } from "./server.js";

// Against the gateway's own program. Each test has users and agents of its own, so that all
// run at once.

let gateway: Gateway;

before(async () => {
  gateway = await Gateway.start({
    AETHER_TOPICS: "[{address: 'ag::demo::declared::1', ack: {tracking: auto}}, {address: 'ag::demo::absent::1', ack: {tracking: auto, timeout: 100ms}}]",
  });
});
after(() => gateway.close());

async function user(name: string, options: Partial<ConnectOptions> = {}): Promise<Session> {
  const credential = options.token || options.tokenProvider ? {} : { token: gateway.user(name) };
  return connect({ url: gateway.url, user: name, workspace: "demo", connectTimeoutMs: 50_000, onListenerError: () => undefined, ...credential, ...options });
}

async function agent(implementation: string, options: Partial<ConnectOptions> = {}): Promise<Session> {
  const token = gateway.agent(implementation);
  return connect({ url: gateway.url, token, agent: { workspace: "demo", implementation, specifier: "1" }, connectTimeoutMs: 50_000, ...options });
}

async function failure(p: Promise<unknown>): Promise<AetherError> {
  const e = await p.then(
    () => assert.fail("it did not fail"),
    (reason: unknown) => reason,
  );
  assert.ok(e instanceof AetherError, String(e));
  return e;
}

/** What comes, and who waits for it. */
function collect(s: Session): { texts: string[]; messages: Message[]; until(n: number): Promise<void> } {
  const c = new Condition();
  const messages: Message[] = [];
  const texts: string[] = [];
  s.on("message", (m) => {
    messages.push(m);
    texts.push(m.text());
    c.poke();
  });
  return { texts, messages, until: (n) => c.until(() => texts.length >= n) };
}

describe("one gateway", { concurrency: 16, timeout: hangGuardMs }, () => {
  test("a user asks an agent, and gets its answer", async () => {
    const echo = await agent("echo");
    echo.on("message", async (m) => void (await m.reply(`you said: ${m.text()}`)));
    const alice = await user("alice");
    const answer = await alice.request(echo.address, "Good morning");
    assert.equal(answer.text(), "you said: Good morning");
    assert.equal(answer.source, echo.address);
    assert.equal(answer.type, "chat");
    const r = await alice.send(echo.address, "once more", { wait: "first" });
    assert.equal(r.status, "acked");
    await alice.close();
    await echo.close();
  });

  test("close frees the identity also after a garbage collection", async () => {
    const first = await agent("collected");
    setFlagsFromString("--expose-gc");
    await first.tasks(); // a weak reference lasts until the end of its turn
    runInNewContext("gc()");
    await first.close();
    await (await agent("collected")).close();
  });

  test("a send may wait as is declared of its address", async () => {
    const receiver = await agent("declared");
    collect(receiver);
    const s = await user("undecided");
    assert.equal((await s.send(receiver.address, "x", { wait: "declared" })).status, "acked");
    assert.equal((await s.send("ag::demo::absent::1", "x", { wait: "declared", timeoutMs: 25_000 })).status, "timedOut");
    assert.equal((await s.send("ag::demo::undeclared::1", "x", { wait: "declared" })).status, "stored");
    await s.close();
    await receiver.close();
  });

  test("a refused send says why, and the session goes on", async () => {
    const s = await user("refused");
    const e = await failure(s.send("event::demo", "x"));
    assert.equal(e.code, "ERR_PERMISSION_DENIED");
    assert.equal(e.retryable, false);
    assert.equal((await failure(s.send("nonsense", "x"))).code, "ERR_INVALID_TOPIC");
    assert.equal((await failure(s.switchWorkspace("elsewhere"))).code, "ERR_PERMISSION_DENIED");
    assert.equal((await failure(s.setFilters([{ prefix: "gu", subjects: ["#.a"] }]))).code, "ERR_INVALID_FILTER");
    assert.equal((await failure(s.task("none"))).code, "ERR_NOT_FOUND");
    const r = await s.send("ag::demo::nobody::1", "still here");
    assert.equal(r.status, "stored");
    assert.equal((await s.send("ag::demo::nobody::1", "still here", { messageId: r.messageId })).duplicate, true);
    assert.equal((await s.whereIs(r.messageId)).topic, "ag::demo::nobody::1");
    await s.close();
  });

  test("wrong credentials are refused at once", async () => {
    assert.equal((await failure(user("alice", { token: "nonsense" }))).code, "ERR_UNAUTHENTICATED");
    assert.equal((await failure(user("alice", { token: gateway.user("mallory") }))).code, "ERR_PERMISSION_DENIED");
  });

  test("mail waits for a window that is away, and comes in order, once", async () => {
    const first = await user("away", { windowId: "w" });
    await first.close();
    const writer = await agent("writer");
    const sends = Array.from({ length: 200 }, (_, i) => writer.send("us::away::w", `${i}`));
    await Promise.all(sends);
    const back = await user("away", { windowId: "w" });
    const got = collect(back);
    await got.until(200);
    assert.deepEqual(
      got.texts,
      Array.from({ length: 200 }, (_, i) => `${i}`),
    );
    await back.close();
    // All of it was acknowledged.
    const again = await user("away", { windowId: "w" });
    const rest = collect(again);
    await writer.send("us::away::w", "new");
    await rest.until(1);
    assert.deepEqual(rest.texts, ["new"]);
    await again.close();
    await writer.close();
  });

  test("a message that a handler fails on comes again", async () => {
    const s = await user("failing");
    const writer = await agent("insisting");
    const seen: boolean[] = [];
    const done = new Condition();
    s.on("message", (m) => {
      seen.push(m.redelivered);
      done.poke();
      if (seen.length < 3) throw new Error("not yet");
    });
    await writer.send(s.address, "x");
    await done.until(() => seen.length === 3);
    assert.deepEqual(seen, [false, true, true]);
    await s.close();
    await writer.close();
  });

  test("the network breaks again and again: nothing is lost, nothing comes twice", async () => {
    const network = await Network.to(gateway);
    const writer = await agent("steady");
    const s = await user("shaken", { url: network.url, minBackoffMs: 20, maxBackoffMs: 200 });
    const got = collect(s);
    const sent: Promise<unknown>[] = [];
    const back = collect(writer);
    const reconnected = new Condition();
    let sessions = 1;
    s.on("state", (c) => {
      if (c.state === "connected") sessions++;
      reconnected.poke();
    });
    for (let round = 0; round < 6; round++) {
      for (let i = 0; i < 25; i++) {
        sent.push(writer.send(s.address, `${round * 25 + i}`));
        sent.push(s.send(writer.address, `${round * 25 + i}`));
      }
      if (round === 3) network.down();
      else network.cut();
      network.up();
      await reconnected.until(() => sessions >= round + 2);
    }
    await Promise.all(sent);
    await got.until(150);
    await back.until(150);
    const want = Array.from({ length: 150 }, (_, i) => `${i}`);
    assert.deepEqual(got.texts, want);
    assert.deepEqual(back.texts, want);
    await s.close();
    await writer.close();
    network.close();
  });

  test("a token is renewed before it expires, and the session does not notice", async () => {
    const asked: string[] = [];
    let listen!: () => void;
    const listening = new Promise<void>((resolve) => (listen = resolve));
    const s = await user("renewing", {
      attemptTimeoutMs: 50_000, // a second attempt would ask for a token before the test listens
      tokenProvider: async ({ reason }) => {
        asked.push(reason);
        // The gateway warns after three quarters of a token's life, which this one has behind it.
        if (asked.length === 1) return gateway.user("renewing", { age: 3000 });
        await listening;
        return gateway.user("renewing");
      },
    });
    const session = s.sessionId;
    const renewed = new Promise<Date | undefined>((resolve, reject) => {
      s.on("credential", (c) => c.state === "renewed" && resolve(c.expiresAt));
      s.on("state", (c) => reject(new Error(`it is ${c.state}`)));
    });
    listen();
    const expires = await renewed;
    assert.ok(expires && expires.getTime() > Date.now() + 1_800_000);
    assert.deepEqual(asked, ["connect", "expiring"]);
    await s.send("ag::demo::nobody::1", "x");
    assert.equal(s.sessionId, session);
    await s.close();
  });

  test("a token that expires ends the session, if there is no other", async () => {
    const open = (seconds: number): Promise<Session> => user("expiring", { token: gateway.user("expiring", { seconds }) });
    // On a busy machine, the short life can end before the session begins.
    const s = await open(6).catch((refusal: AetherError): Promise<Session> => {
      assert.equal(refusal.code, "ERR_UNAUTHENTICATED");
      return open(50);
    });
    const e = await s.ended;
    assert.equal(e?.code, "ERR_UNAUTHENTICATED");
    assert.equal((await failure(s.send("ag::demo::nobody::1", "x"))).code, "ERR_UNAUTHENTICATED");
  });

  test("another workspace: what is said to its users comes, and lasts over a break", async () => {
    const network = await Network.to(gateway);
    const token = gateway.user("moving", { workspaces: ["demo", "other"] });
    const s = await user("moving", { url: network.url, token, minBackoffMs: 20 });
    const got = collect(s);
    const there = await user("moving", { token, workspace: "other", windowId: "second" });
    await s.switchWorkspace("other");
    assert.equal(s.workspace, "other");
    await there.send("gu::other", "welcome");
    await got.until(1);
    const again = new Promise<void>((resolve) => s.on("state", (c) => c.state === "connected" && resolve()));
    network.cut();
    await again;
    await there.send("gu::other", "still there?");
    await got.until(2);
    assert.deepEqual(got.texts, ["welcome", "still there?"]);
    await s.close();
    await there.close();
    network.close();
  });

  test("progress comes to those who look", async () => {
    const s = await user("watching", { filters: [{ prefix: "pg" }] });
    const worker = await agent("worker");
    const seen = new Promise<number>((resolve) => s.on("progress", (p) => p.source === worker.address && resolve(p.completion)));
    await worker.call({ case: "progress", value: { completion: 0.25, summary: "a quarter", state: "working" } });
    assert.equal(await seen, 0.25);
    await s.close();
    await worker.close();
  });

  test("a page that is loaded again takes its session over, and its mail", async () => {
    const token = gateway.user("reloading");
    const items = new Map<string, string>();
    const storage = { getItem: (key: string) => items.get(key) ?? null, setItem: (key: string, v: string) => void items.set(key, v) };
    const page = () => ({ ...fakePage(new FakeClock()), clock: systemClock(), storage });
    const options: ConnectOptions = { url: gateway.url, user: "reloading", workspace: "demo", token, connectTimeoutMs: 50_000 };
    const writer = await agent("patient");
    // The old page never handles its mail, and does not say good-bye.
    const oldPage = page();
    const old = await connectIn(oldPage, options);
    await writer.send(old.address, "unread");
    oldPage.leave();
    const reloaded = await connectIn(page(), options);
    assert.equal(reloaded.address, old.address);
    const got = collect(reloaded);
    await got.until(1);
    assert.deepEqual(got.texts, ["unread"]);
    const e = await old.ended;
    assert.equal(e?.code, "CLIENT_DISCONNECTED");
    assert.equal(e?.details["code"], "SUPERSEDED");
    // Another one with that window, and without its session, has to wait until it is free.
    // On a slow machine the first answer may take longer than the timeout.
    let code = "CLIENT_CONNECTION";
    for (let ms = 300; code === "CLIENT_CONNECTION" && ms < 30_000; ms *= 3) {
      code = (await failure(user("reloading", { windowId: old.windowId, connectTimeoutMs: ms }))).code;
    }
    assert.equal(code, "CLIENT_DUPLICATE_IDENTITY");
    await reloaded.close();
    await writer.close();
  });

  test("what an operator ends stays ended", async () => {
    const s = await user("kicked");
    await gateway.command("sessions", "kick", s.address, "--reason", "enough");
    const e = await s.ended;
    assert.equal(e?.code, "CLIENT_DISCONNECTED");
    assert.equal(e?.details["code"], "KICKED");
  });
});

test("the gateway is killed and comes back: what was sent meanwhile is stored once, what was stored comes", { timeout: hangGuardMs }, async () => {
  const own = await Gateway.start();
  const network = await Network.to(own);
  try {
    const token = own.user("steadfast");
    const options = { url: network.url, connectTimeoutMs: 50_000, minBackoffMs: 20, maxBackoffMs: 300 };
    const s = await connect({ ...options, user: "steadfast", token });
    const echo = await connect({
      ...options,
      token: own.agent("echo"),
      agent: { workspace: "demo", implementation: "echo", specifier: "1" },
    });
    const got = collect(s);
    echo.on("message", async (m) => void (await m.reply(m.payload)));
    const sent: Promise<unknown>[] = [];
    for (let i = 0; i < 40; i++) sent.push(s.send(echo.address, `${i}`));
    await got.until(5);
    await own.stop("SIGKILL");
    for (let i = 40; i < 60; i++) sent.push(s.send(echo.address, `${i}`));
    await own.start();
    await Promise.all(sent);
    await got.until(60);
    const want = Array.from({ length: 60 }, (_, i) => `${i}`);
    // The echo's own repeats after the crash are not the SDK's matter: its answers have ids of their own.
    assert.deepEqual([...new Set(got.texts)], want);
    await s.close();
    await echo.close();
  } finally {
    network.close();
    await own.close();
  }
});
