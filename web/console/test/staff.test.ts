import assert from "node:assert/strict";
import { test } from "node:test";
import { UsageSchema, type Usage } from "@aether-gateway/sdk/gen/aether/admin/v1/users_pb";
import { create } from "@bufbuild/protobuf";
import { structured } from "../src/data.tsx";
import { personName } from "../src/directory.ts";
import { stepTitle } from "../src/stepname.ts";
import { addUsage } from "../src/views/usage.tsx";

void test("the steps of each adapter have readable titles, and other steps keep their names", () => {
  for (const [name, title] of Object.entries({
    "round 1 agent__model.request_stream 49bc220cf56a3831 1": "model request 1",
    "round 12 my shop__model.request 0123456789abcdef 1": "model request 12",
    "round 0 model 0123456789abcdef 2": "model request 1",
    "round 1 tool refund 0123456789abcdef 1": "tool refund",
    "round 2 results 0123456789abcdef": "results",
    "node tools 5d1e2c3a-1111-2222-3333-0123456789ab": "node tools",
    "model 3": "model request 3",
    "tool refund call_x7 1": "tool refund",
    "round 2 of the auction": "round 2 of the auction",
    "charge 0123456789abcdef 1": "charge 0123456789abcdef 1",
  })) assert.equal(stepTitle(name), title);
});

void test("people have names without addresses", () => {
  assert.deepEqual(["initech/ida", "sv::web#a#b", "us::kim::tab", "ag::shop::clerk::1"].map(personName), ["initech/ida", "a#b", "kim", "clerk"]);
});

void test("a text becomes a table with its exact numbers", () => {
  assert.deepEqual(structured(' {"id": "12345678901234567890"}'), { id: "12345678901234567890" });
  assert.deepEqual(structured('{"id": 12345678901234567890}'), { id: "12345678901234567890" });
  for (const text of ["1.50", "[draft]"]) assert.equal(structured(text), text);
});

void test("usage adds up over the days", () => {
  const sums = new Map<string, Usage>();
  for (const names of [["ann", "bob"], ["ann"]]) addUsage(sums, names.map((name) => create(UsageSchema, { name, calls: 1n, inputTokens: 5n })), (u) => u.name);
  assert.deepEqual([...sums.values()].map((u) => [u.name, u.calls, u.inputTokens]), [["ann", 2n, 10n], ["bob", 1n, 5n]]);
});
