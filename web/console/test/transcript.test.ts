import assert from "node:assert/strict";
import { test } from "node:test";
import type { AnswerEvent } from "@aether-gateway/sdk";
import { firstContext } from "../src/directory.ts";
import { maxAttachments, Transcript } from "../src/transcript.ts";

function transcriptOf(...events: Partial<AnswerEvent>[]): Transcript {
  const t = new Transcript("id", 0, "request");
  for (const [i, e] of events.entries()) {
    t.apply({ seq: i + 1, attempt: 1, kind: "text", text: "", name: "", mediaType: "", data: new Uint8Array(), status: "", reason: "", timestamp: new Date(0), ...e });
  }
  return t;
}

const status = (name: string, reason = ""): Partial<AnswerEvent> => ({ kind: "status", status: name, reason });
const asks = (reason: string, question: number): Partial<AnswerEvent> => ({ ...status("waiting_input", reason), question });
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

test("a reset discards the output, and repeated output returns to its place", () => {
  const t = transcriptOf(
    status("running"), { text: "a" }, asks("which?", 3), { kind: "input", data: bytes("this") }, status("running"), { text: "b" },
    { kind: "reset", attempt: 2 }, { kind: "unknown", attempt: 2 }, { text: "a", attempt: 2, originSeq: 2 }, { text: "c", attempt: 2 }, { text: "d", attempt: 2 },
  );
  assert.deepEqual(t.passages.map((p) => `${p.kind} ${p.text}`), ["input request", "output a", "question which?", "input this", "output cd"]);
  assert.equal(t.attempt, 2);
});

test("the last report is kept for the bar, and is no passage", () => {
  const report = (completion: number): Partial<AnswerEvent> => ({ kind: "data", mediaType: "application/vnd.aether.report+json", data: bytes(JSON.stringify({ completion, summary: "Packing" })) });
  const t = transcriptOf(report(0.2), report(0.5));
  assert.deepEqual([t.report, t.passages.length], [{ completion: 0.5, summary: "Packing" }, 1]);
  assert.equal(transcriptOf(report(0.2), { kind: "reset" }).report, undefined);
});

test("a hold lasts until the next status or output", () => {
  const later: Partial<AnswerEvent>[] = [{ kind: "input" }, { text: "a" }, status("cancelled")];
  assert.deepEqual(later.map((e) => transcriptOf({ ...status("hibernated"), held: true }, e).held), [true, false, false]);
});

test("a retry at a question shows it once, with its new id", () => {
  const t = transcriptOf(
    status("running"), { text: "a" }, asks("which?", 3), status("cancelled"), { kind: "reset" }, status("queued"), { text: "a", originSeq: 2 }, asks("which?", 8),
  );
  assert.deepEqual(t.passages.map((p) => p.text), ["request", "a", "which?"]);
  assert.equal(t.question?.seq, 8);
});

test("a paused call has no question", () => {
  assert.equal(transcriptOf(status("running"), asks("which?", 2)).question?.text, "which?");
  assert.equal(transcriptOf(status("queued"), status("waiting_input", "maintenance")).question, undefined);
});

test("a call that sleeps or waits for its children is working", () => {
  for (const name of ["hibernated", "waiting_dependency"]) {
    const t = transcriptOf(status("running"), status(name));
    assert.deepEqual([t.working, t.ended, t.question], [true, false, undefined]);
  }
  assert.deepEqual([transcriptOf(status("queued")).started, transcriptOf(status("running"), status("queued")).started], [false, true]);
});

test("named outputs are joined, and attachments are bounded", () => {
  const data = Array.from({ length: maxAttachments + 1 }, () => ({ kind: "data", mediaType: "application/json", data: bytes("{}") }));
  const output = transcriptOf({ name: "reasoning", data: bytes("a") }, ...data, { name: "reasoning", data: bytes("b") }).passages[1];
  assert.deepEqual([output?.attachments[0]?.text, output?.attachments.length, output?.omitted], ["ab", maxAttachments, 2]);
});

test("the context id of a long address fits the gateway's limit", () => {
  assert.equal(firstContext("ag::w::i::s"), firstContext("ag::w::i::s"));
  assert.ok(bytes(firstContext(`ag::w::${"é".repeat(64)}::${"é".repeat(64)}`)).length <= 256);
});
