import assert from "node:assert/strict";
import { test } from "node:test";
import type { Environment } from "../src/environment.js";
import { AetherError } from "../src/index.js";
import { connectIn } from "../src/session.js";
import { claimPlace, maxTabs, Tab } from "../src/tab.js";
import { FakeClock, settled } from "./clock.js";
import { bench, fakePage } from "./gateway.js";

/** Locks as all pages of an origin share them. */
class FakeLocks {
  readonly #held = new Map<string, { free: Promise<unknown>; queue: (() => void)[] }>();

  request(name: string, options: LockOptions | LockGrantedCallback<unknown>, callback?: LockGrantedCallback<unknown>): Promise<never> {
    const o = options as LockOptions;
    const run = callback as (lock: Lock | null) => unknown;
    return (async () => {
      const held = this.#held.get(name);
      if (held && o.ifAvailable) return run(null);
      if (held) {
        await new Promise<void>((resolve, reject) => {
          held.queue.push(resolve);
          o.signal?.addEventListener("abort", () => reject(new Error("aborted")));
        });
      }
      const free = Promise.resolve(run({ name, mode: "exclusive" } as Lock));
      const mine = { free, queue: [] as (() => void)[] };
      this.#held.set(name, mine);
      await free;
      this.#held.delete(name);
      mine.queue.splice(0).forEach((f) => f());
      return undefined;
    })() as Promise<never>;
  }
}

class FakeStorage {
  readonly items: Map<string, string>;
  constructor(of?: FakeStorage) {
    this.items = new Map(of?.items);
  }
  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }
  setItem(key: string, value: string): void {
    this.items.set(key, value);
  }
}

const origin = "http://gateway.test";
const claim = async (env: Environment, clock: FakeClock, given = "") => {
  const tab = Tab.claim(env, origin, "alice", given);
  await clock.advance(1000);
  return tab;
};

test("a reload finds its window and its session", async () => {
  const clock = new FakeClock();
  const page = { ...fakePage(clock), storage: new FakeStorage(), locks: new FakeLocks() };
  const first = await claim(page, clock);
  assert.match(first.windowId, /^[0-9a-f]{16}$/);
  assert.equal(first.lastSession, "");
  first.remember("s1");
  // The lock of the old page goes a moment after the new one asks for it.
  const reloaded = Tab.claim(page, origin, "alice", "");
  await clock.advance(300);
  first.release();
  await settled();
  const second = await reloaded;
  assert.equal(second.windowId, first.windowId);
  assert.equal(second.lastSession, "s1");
  // Another user of the same tab has another window.
  const other = Tab.claim(page, origin, "bob", "");
  await clock.advance(1000);
  assert.notEqual((await other).windowId, first.windowId);
});

test("a duplicated tab has a copy of the storage, and gets a window of its own", async () => {
  const clock = new FakeClock();
  const locks = new FakeLocks();
  const storage = new FakeStorage();
  const original = await claim({ ...fakePage(clock), storage, locks }, clock);
  original.remember("s1");
  const copy = new FakeStorage(storage);
  const duplicate = await claim({ ...fakePage(clock), storage: copy, locks }, clock);
  assert.notEqual(duplicate.windowId, original.windowId);
  assert.equal(duplicate.lastSession, "");
  duplicate.remember("s2");
  // It keeps that one when it is reloaded.
  duplicate.release();
  await settled();
  const again = await claim({ ...fakePage(clock), storage: copy, locks }, clock);
  assert.deepEqual([again.windowId, again.lastSession], [duplicate.windowId, "s2"]);
});

test("without locks a mark in the storage does it", async () => {
  const clock = new FakeClock();
  const storage = new FakeStorage();
  const page = { ...fakePage(clock), storage };
  const original = await claim(page, clock);
  original.remember("s1");
  const copy = new FakeStorage(storage);
  assert.notEqual((await claim({ ...fakePage(clock), storage: copy }, clock)).windowId, original.windowId);
  page.leave();
  const reloaded = await claim({ ...fakePage(clock), storage }, clock);
  assert.deepEqual([reloaded.windowId, reloaded.lastSession], [original.windowId, "s1"]);
});

test("a window that the caller names resumes its own session only", async () => {
  const clock = new FakeClock();
  const locks = new FakeLocks();
  const storage = new FakeStorage();
  const original = await claim({ ...fakePage(clock), storage, locks }, clock, "desk");
  assert.equal(original.windowId, "desk");
  original.remember("s1");
  const duplicate = await claim({ ...fakePage(clock), storage: new FakeStorage(storage), locks }, clock, "desk");
  assert.deepEqual([duplicate.windowId, duplicate.lastSession], ["desk", ""]);
  original.release();
  duplicate.release();
  await settled();
  const reloaded = await claim({ ...fakePage(clock), storage, locks }, clock, "desk");
  assert.equal(reloaded.lastSession, "s1");
});

test("a storage that is full, forbidden or full of nonsense harms nothing", async () => {
  const clock = new FakeClock();
  const broken = {
    getItem: () => "{",
    setItem: () => {
      throw new Error("full");
    },
  };
  assert.match((await claim({ ...fakePage(clock), storage: broken }, clock)).windowId, /^[0-9a-f]{16}$/);
  for (const kept of ["null", "7", '{"windowId":7}', '{"windowId":""}', "[]"]) {
    const storage = { getItem: () => kept, setItem: () => undefined };
    assert.match((await claim({ ...fakePage(clock), storage }, clock)).windowId, /^[0-9a-f]{16}$/);
  }
});

test("one tab more than HTTP/1.1 leaves room for is told so, until another one goes", async () => {
  const clock = new FakeClock();
  const page = { ...fakePage(clock), locks: new FakeLocks() };
  const places: (() => void)[] = [];
  for (let i = 0; i < maxTabs; i++) places.push(await claimPlace(page, origin));
  const more = claimPlace(page, origin).catch((e: unknown) => e);
  await clock.advance(1000);
  const e = await more;
  assert.ok(e instanceof AetherError);
  assert.equal(e.code, "CLIENT_TOO_MANY_TABS");
  assert.equal(e.retryable, true);
  // With TLS there is HTTP/2; other origins have connections of their own.
  await claimPlace(page, "https://gateway.test");
  await claimPlace(page, "http://other.test");
  places[0]?.();
  await settled();
  await claimPlace(page, origin);
  assert.equal(clock.waiting, 0);
});

test("a reload finds its window in a browser that is slow to grant locks", async () => {
  const clock = new FakeClock();
  const page = { ...fakePage(clock), storage: new FakeStorage(), locks: new FakeLocks() };
  const first = await claim(page, clock);
  first.release();
  const slow = new FakeLocks();
  slow.request = async (name, options, callback) => {
    await new Promise<void>((resolve) => clock.after(5000, resolve));
    (options as LockOptions).signal?.throwIfAborted();
    return page.locks.request(name, options, callback);
  };
  const reloaded = Tab.claim({ ...page, locks: slow }, origin, "alice", "");
  await clock.advance(20_000);
  assert.equal((await reloaded).windowId, first.windowId);
});

for (const withLocks of [true, false]) {
  test(`each session of a page keeps its window, however long a token takes (locks: ${withLocks})`, async () => {
    const { clock, gateway } = bench();
    const storage = new FakeStorage();
    const load = async (tokenMs: number) => {
      const page = { ...fakePage(clock), storage, slots: new Map(), locks: withLocks ? new FakeLocks() : undefined };
      const tokenProvider = () => new Promise<string>((resolve) => clock.after(tokenMs, () => resolve("token")));
      const mount = () => connectIn(page, { url: "https://gateway.test", user: "alice", tokenProvider, transport: () => gateway.transport });
      void mount().then((discarded) => discarded.close());
      const sessions = Promise.all([mount(), mount()]);
      await clock.advance(10_000);
      page.leave();
      return (await sessions).map((session) => session.windowId);
    };
    const windows = await load(1500);
    assert.notEqual(windows[0], windows[1]);
    assert.deepEqual([await load(1500), await load(0)], [windows, windows]);
  });
}

for (const [code, wakesFirst, state] of [["SUPERSEDED", true, "connected"], ["SUPERSEDED", false, "connected"], ["KICKED", false, "closed"]] as const) {
  test(`a page from the back/forward cache is ${state} after ${code} (wakes first: ${wakesFirst})`, async () => {
    const { clock, gateway, env, connect } = bench();
    env.storage = new FakeStorage();
    const session = await connect();
    env.leave();
    const next = await claim({ ...fakePage(clock), storage: env.storage }, clock, "w");
    next.remember("of the next page");
    if (wakesFirst) env.wake();
    gateway.stream.push({ case: "signal", value: { code } });
    gateway.stream.cut();
    await clock.advance(100);
    if (!wakesFirst) env.wake();
    await clock.advance(1000);
    assert.deepEqual([session.state, gateway.stream.init.resumeSessionId], [state, state === "closed" ? "" : "of the next page"]);
  });
}
