import assert from "node:assert/strict";
import { test } from "node:test";
import type { AetherError } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { extendedBench } from "./gateway.js";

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
    const b = extendedBench();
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
    const b = extendedBench();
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
  const b = extendedBench();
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
