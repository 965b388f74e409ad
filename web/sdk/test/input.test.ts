import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeText } from "../src/calls/content.js";
import type { CallHandler } from "../src/index.js";
import { EngineState } from "../src/journal/enginestate.js";
import { Site } from "./sessions.js";

for (const [charset, hex, text] of [
  ["UTF-16", "feff00fc", "ü"],
  ["utf-16", "fffefc00", "ü"],
  ["windows-1252", "3580", "5€"],
  ["unknown", "c3bc", "ü"],
] as const) {
  test(`a callback's body ${hex} in the charset ${charset}`, () => {
    assert.equal(decodeText(`text/plain; charset=${charset}`, Buffer.from(hex, "hex")), text);
  });
}

test("a body that loses against its timeout is logged", async (t) => {
  const dayMs = 86_400_000;
  const site = await Site.start();
  t.after(() => site.close());
  const warn = t.mock.method(console, "warn", () => undefined);
  let url = "";
  const handler: CallHandler = async (call) => {
    const payment = await call.callback("payment");
    url = payment.url;
    const body = await payment.wait({ timeoutMs: dayMs }).catch(() => undefined);
    await call.write(body?.text ?? "expired");
  };

  const { nowMs } = EngineState.prototype;
  const earlier = t.mock.method(EngineState.prototype, "nowMs", function (this: EngineState) {
    return nowMs.call(this) - BigInt(2 * dayMs);
  });
  const first = await site.replica("shop");
  await first.serve(handler, { resumable: true });
  const answer = await (await site.user("ann")).call("tb::demo::shop", "");
  for await (const event of answer.events()) if (event.kind === "status" && event.status === "hibernated") break;
  await first.close();
  earlier.mock.restore();

  assert.equal((await fetch(url, { method: "POST", body: "paid" })).status, 200);
  await (await site.replica("shop")).serve(handler, { resumable: true });
  assert.equal(await answer.text(), "expired");
  assert.equal(warn.mock.calls.filter((call) => String(call.arguments[0]).includes("although a body has come")).length, 1);
});
