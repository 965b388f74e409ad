import assert from "node:assert/strict";
import { test } from "node:test";
import { drop } from "../src/index.js";
import { settled } from "./clock.js";
import { bench } from "./gateway.js";

test("the reason of a dropped message is logged", async (t) => {
  const warn = t.mock.method(console, "warn", () => undefined);
  const b = bench();
  const session = await b.connect();
  session.on("message", () => Promise.reject(drop("not a PDF")));
  b.gateway.stream.message("m1");
  await settled();
  assert.match(String(warn.mock.calls[0]?.arguments[0]), /m1.*not a PDF/);
});
