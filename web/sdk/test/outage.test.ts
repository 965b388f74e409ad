import assert from "node:assert/strict";
import { test } from "node:test";
import type { AetherError, Session } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

/** Makes the gateway's log fail all sends until the returned function is called. */
function failLog(b: Bench, code: string): () => void {
  let from: bigint | undefined;
  let back = false;
  b.gateway.answer = (frame) => {
    if (frame.case !== "send") return undefined;
    const { requestId, sequence, resumesFrom } = frame.value;
    if (resumesFrom === from) from = undefined;
    if (from !== undefined) return [{ case: "error", value: { requestId, code: "ERR_UNAVAILABLE", retryable: true, details: { throttled_from: String(from) } } }];
    if (back) return undefined;
    from = sequence;
    return [{ case: "error", value: { requestId, code, retryable: true, details: { throttled_from: String(from), reason: "log_unavailable" } } }];
  };
  return () => {
    back = true;
  };
}

for (const maxPending of [1, 10]) {
  test(`posts outlast an outage, and a send behind them fails within 6 s, with room for ${maxPending}`, async () => {
    const b = bench();
    const s = await b.connect({ maxPending });
    const restore = failLog(b, "ERR_PUBLISH_FAILED");
    const posts = ["1", "2", "3"].map((text) => s.post("a", text));
    let failure = "";
    s.send("a", "hasty").catch((e: AetherError) => {
      failure = e.code;
    });
    await b.clock.advance(5900);
    assert.equal(failure, "ERR_UNAVAILABLE");
    await b.clock.advance(100_000);
    restore();
    await b.clock.advance(2000);
    await Promise.all(posts);
    assert.equal(b.gateway.stored.map((m) => new TextDecoder().decode(m.payload)).join(), "1,2,3");
    await s.close();
    assert.equal(b.clock.waiting, 0);
  });
}

for (const code of ["ERR_UNAVAILABLE", "ERR_PUBLISH_FAILED"]) {
  test(`a waiting send ends with ${code} at its timeout, or after two minutes`, async () => {
    const b = bench();
    const s = await b.connect({ waitForLog: true });
    failLog(b, code);
    const failed: string[] = [];
    for (const options of [{ timeoutMs: 10_000 }, {}, { timeoutMs: 200_000 }]) s.send("a", "x", options).catch((e: AetherError) => failed.push(e.code));
    for (const [ms, count] of [[9000, 0], [2000, 1], [108_000, 1], [2000, 2], [78_000, 2], [2000, 3]] as const) {
      await b.clock.advance(ms);
      assert.deepEqual(failed, Array(count).fill(code));
    }
    await s.close();
  });
}

test("a close during an outage reports the waiting post", async () => {
  const b = bench();
  const s = await b.connect();
  failLog(b, "ERR_PUBLISH_FAILED");
  const failed: string[] = [];
  s.on("postFailed", (e) => void failed.push(e.messageId, e.code));
  const id = await s.post("a", "1");
  const closed = s.close();
  await b.clock.advance(10_000);
  await closed;
  assert.deepEqual(failed, [id, "CLIENT_UNKNOWN_OUTCOME"]);
});

for (const [options, least, most] of [[{}, 1500, 1500], [{ maxPending: 1024 }, 1024, 1024], [{ pendingBytes: 1_400_000 }, 1200, 1400]] as const) {
  test(`posts overflow during an outage, and keep their order: ${JSON.stringify(options)}`, async () => {
    const b = bench();
    const s = await b.connect(options);
    const restore = failLog(b, "ERR_UNAVAILABLE");
    const texts: string[] = Array.from({ length: 1500 }, (_, i) => String(i).padEnd(1000));
    let returned: number = 0;
    for (const text of texts) void s.post("a", text).then(() => returned++);
    await b.clock.advance(500);
    assert.ok(returned >= least && returned <= most, `${returned} posts have returned`);
    restore();
    await b.clock.advance(2000);
    await s.close();
    assert.deepEqual(b.gateway.stored.map((m) => new TextDecoder().decode(m.payload)), texts);
  });
}

test("buffered posts fail after two minutes", async () => {
  const b = bench();
  const s = await b.connect();
  failLog(b, "ERR_UNAVAILABLE");
  const failed: string[] = [];
  s.on("postFailed", (e) => void failed.push(e.code));
  for (let i = 0; i < 1030; i++) void s.post("a", "x");
  await b.clock.advance(119_000);
  assert.equal(failed.length, 0);
  await b.clock.advance(2000);
  assert.deepEqual(failed, Array(1030).fill("ERR_UNAVAILABLE"));
  await s.close();
});

test("closeTimeoutMs limits a close", async () => {
  const b = bench();
  const s = await b.connect({ closeTimeoutMs: 8000 });
  failLog(b, "ERR_UNAVAILABLE");
  s.on("postFailed", (): void => undefined);
  await s.post("a", "x");
  void s.close();
  await b.clock.advance(7900);
  assert.notEqual(s.state, "closed");
  await b.clock.advance(200);
  assert.equal(s.state, "closed");
});

const agent = { user: undefined as never, windowId: undefined as never, agent: { workspace: "demo", implementation: "a", specifier: "1" } };
const handle = (s: Session): unknown => s.on("message", (): void => undefined);

for (const [name, options, register, waits] of [
  ["an agent with a handler of messages", agent, handle, true],
  ["an agent with a handler of tasks", agent, (s: Session): void => s.serveTasks((): void => undefined), true],
  ["an agent with a handler of calls", agent, (s: Session): void => void s.serve((): void => undefined).catch((): void => undefined), true],
  ["an agent without a handler", agent, (): void => undefined, false],
  ["an agent that has turned it off", { ...agent, waitForLog: false }, handle, false],
  ["a user with a handler", {}, handle, false],
] as const) {
  test(`${name} ${waits ? "waits" : "does not wait"} for the log`, async () => {
    const b: Bench = bench();
    const s: Session = await b.connect(options);
    register(s);
    const restore: () => void = failLog(b, "ERR_UNAVAILABLE");
    const outcome: Promise<string> = s.send("a", "x").then((): string => "stored", (e: AetherError): string => e.code);
    await b.clock.advance(20_000);
    restore();
    await b.clock.advance(2000);
    assert.equal(await outcome, waits ? "stored" : "ERR_UNAVAILABLE");
    const closed: Promise<void> = s.close();
    await b.clock.advance(40_000);
    await closed;
  });
}
