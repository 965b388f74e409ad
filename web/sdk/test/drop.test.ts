import assert from "node:assert/strict";
import { test } from "node:test";
import { deadLetter, drop } from "../src/index.js";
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

test("a dead letter is a nack with its reason and its flag", async (t) => {
  t.mock.method(console, "warn", () => undefined);
  const b = bench();
  const session = await b.connect();
  session.on("message", (m) => (m.id === "m1" ? Promise.reject(new Error("invoice 7", { cause: deadLetter("not JSON") })) : m.deadLetter("by hand")));
  b.gateway.stream.message("m1");
  b.gateway.stream.message("m2");
  await b.clock.advance(100);
  const nacks = b.gateway.stream.frames.flatMap((f) => (f.case === "ack" ? f.value.nack : []));
  assert.deepEqual(nacks.map((n) => [n.reason, n.requeue, n.deadLetter]), [["invoice 7", true, true], ["by hand", true, true]]);
});
