import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { fromJson } from "@bufbuild/protobuf";
import { encodeQuestion } from "../src/calls/question.js";
import { JournalEntrySchema } from "../src/gen/aether/v1/journal_pb.js";
import { crc32, digest, questionKey, stepKey } from "../src/journal/digests.js";
import { isTimer, Order } from "../src/journal/order.js";
import { root } from "./server.js";

const vectors = JSON.parse(readFileSync(join(root, "testdata/journal.json"), "utf8"));

test("the journal's digests are those of the other SDKs", () => {
  for (const { parts, expect } of vectors.digests) assert.equal(digest(...parts), expect);
  for (const { call, name, expect } of vectors.step_keys) assert.equal(stepKey(call, name), expect);
  for (const { text, expect, ...fields } of vectors.questions) {
    const options = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null));
    assert.equal(questionKey(text, encodeQuestion(text, options)), expect);
  }
  assert.equal(crc32("5 €", crc32("step:")), gzipSync("step:5 €").subarray(-8).readUInt32LE());
});

for (const { why, entries, expect } of vectors.folds) {
  test(`folding: ${why}`, () => {
    const order: Order = new Order();
    for (const entry of entries) order.apply(fromJson(JournalEntrySchema, entry));
    const timers = Object.fromEntries([...order.begins].filter(([id]) => isTimer(id)).map(([id, begin]) => [id, Number(begin.atMs)]));
    const [results, loose, stale] = [[...order.results.keys()].sort(), [...order.loose.keys()], [...order.staleChildren].sort()];
    const unanswered = Object.fromEntries(order.unanswered);
    assert.deepEqual({ order: order.entries.length, results, loose, stale, strikes: order.strikes, unanswered, timers }, expect);
  });
}

for (const { why, entries, expect } of vectors.strict_folds) {
  test(`strict folding: ${why}`, () => {
    const order: Order = new Order();
    for (const entry of entries) order.apply(fromJson(JournalEntrySchema, entry));
    const [required, outcomes, results] = [[...order.required], [...order.outcomes().keys()].sort(), [...order.results.keys()].sort()];
    assert.deepEqual({ version: order.version, required, outcomes, results, strikes: order.strikes }, expect);
  });
}
