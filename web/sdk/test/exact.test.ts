import assert from "node:assert/strict";
import { test } from "node:test";
import { exactApprovalOf, parseExact } from "../src/index.js";

test("parseExact keeps the digits of each number, and leaves strings alone", () => {
  const json: string = String.raw`{"a":12345678901234567891,"b":[49.50,-0,1e400,7,-1.5],"c\"1.0":"x\\","d":"1.10 \" 2.0","e":true}`;
  assert.deepEqual(parseExact(json), { a: "12345678901234567891", b: ["49.50", "-0", "1e400", 7, -1.5], 'c"1.0': "x\\", d: '1.10 " 2.0', e: true });
  assert.throws(() => parseExact("[01]"), SyntaxError);
});

test("an approval has its exact arguments", () => {
  const json: string = '{"tool_call":{"id":"1","name":"pay","arguments":{"account":12345678901234567891}}}';
  const question = { id: 1, text: "", data: JSON.parse(json), json, choices: ["approve", "deny"], approvers: [] };
  assert.deepEqual(exactApprovalOf(question)?.arguments, { account: "12345678901234567891" });
});
