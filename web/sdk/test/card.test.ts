import assert from "node:assert/strict";
import { test } from "node:test";
import { bench } from "./gateway.js";

test("the card is announced in every session", async () => {
  const b = bench();
  const s = await b.connect({ card: { name: "Billing", skills: [{ id: "balance" }], inputSchema: { type: "string" }, public: true } });
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  const cards = b.gateway.streams.map(({ init: { card } }) => [card?.name, card?.skills[0]?.id, card?.inputSchema, card?.public]);
  assert.deepEqual(cards, Array(2).fill(["Billing", "balance", '{"type":"string"}', true]));
  await s.close();
});
