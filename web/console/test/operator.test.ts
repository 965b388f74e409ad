import assert from "node:assert/strict";
import { test } from "node:test";
import { StoredEventSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { OverviewResponseSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/console_pb";
import { TotalsResponseSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { plain } from "../src/format.ts";
import { findings, longWaitMs, manyWaiting } from "../src/health.ts";
import { History, maxParts, maxSteps, maxText } from "../src/history.ts";
import { extent } from "../src/list.tsx";
import { href, routeOf } from "../src/route.ts";

test("any id and any filter survive a URL", () => {
  const alphabet = [..."a:/?#&=+% .\\\"'<é😀\n", "%41", "code="];
  let seed = 1;
  const pick = (): string => {
    seed = (seed * 48_271) % 2_147_483_647;
    return alphabet[seed % alphabet.length] ?? "";
  };
  const random = (): string => Array.from({ length: 6 }, pick).join("");
  for (let i = 0; i < 2000; i++) {
    const route = { path: ["addresses", random(), random()], query: { prefix: random(), page: random() } };
    assert.deepEqual(routeOf(new URL(href(route.path, route.query), "http://gateway.example/").hash), route);
    assert.doesNotThrow(() => routeOf(`#/${random()}`));
  }
  assert.equal(href(["addresses", "ag::a::b::1"], { order: "", prefix: undefined }), "#/addresses/ag::a::b::1");
  assert.deepEqual(routeOf("#code=secret"), { path: [], query: {} });
});

test("a page says whether rows follow", () => {
  const rows = [1, 2];
  assert.equal(extent({ rows, next: "" }, 50), "51–52 of 52");
  assert.equal(extent({ rows, next: "", warning: "a gateway is missing" }, 0), "1–2 of 2 or more");
  assert.equal(extent({ rows, next: "x" }, 0), "1–2; more follow");
  assert.equal(extent({ rows, next: "x", total: 100_000n }, 0), "1–2 of 100,000");
  assert.equal(extent({ rows, next: "x", total: 10n, atLeast: true }, 0), "1–2 of 10 or more");
  assert.equal(extent({ rows, next: "x", total: 2n }, 0), "1–2; more follow", "a count that lags behind the list");
  assert.equal(extent({ rows: [], next: "x" }, 0), "None on this page; more follow");
});

test("a deployment is healthy only if little waits and all counts succeed", () => {
  const atMs = 100_000_000n;
  const found = (totals: MessageInitShape<typeof TotalsResponseSchema>, unanswered: string[] = []): string[] =>
    findings(create(OverviewResponseSchema, { atMs, gateways: [{ ready: true }], unanswered }), create(TotalsResponseSchema, totals)).map((f) => `${f.tone}: ${f.text}`);
  assert.deepEqual(found({ backlogMessages: BigInt(manyWaiting - 1), oldestMessageMs: atMs - BigInt(longWaitMs - 1) }), []);
  assert.deepEqual(found({ backlogMessages: 100_000n, deadLetters: 1n }), ["red: 1 dead letter", "amber: 100,000 pending messages"]);
  assert.deepEqual(found({ queuedTasks: 1n, oldestQueuedTaskMs: atMs - BigInt(longWaitMs) }), ["amber: a queued task has waited for 15 min"]);
  assert.deepEqual(found({ failures: { silent: [{ taskId: "t1", sinceMs: atMs - 7_200_000n }] } }), ["amber: the task t1 has not reported for 2 h"]);
  assert.deepEqual(found({ failures: { silentTasks: 5n } }), ["amber: and 2 more silent tasks"]);
  assert.deepEqual(found({ unserved: [{ address: "tb::w::a" }], unservedCount: 7n }), ["amber: tb::w::a and 6 other addresses have neither a worker nor a launcher"]);
  assert.deepEqual(found({ unavailable: ["dead_letters"] }), ["amber: the dead letters could not be counted"]);
  assert.deepEqual(found({}, ["b"]), ["red: 1 gateway is not ready"]);
});

function historyOf(events: readonly (readonly [attempt: number, kind: string, name: string, data?: string, originSeq?: number])[]): History {
  const history = new History();
  for (const [i, [attempt, kind, name, data, origin = 0]] of events.entries()) {
    const event = create(StoredEventSchema, { seq: BigInt(i + 1), atMs: BigInt(i + 1), attempt, kind, name, originSeq: BigInt(origin), data: new TextEncoder().encode(data) });
    history.add(event);
    history.add(event);
  }
  return history;
}

test("a task's events fold into attempts", () => {
  const { attempts } = historyOf([
    [1, "status", "queued"], [1, "status", "running"], [1, "text", "", "wrong"], [2, "reset", ""], [2, "status", "queued", "the worker was lost"],
    [2, "status", "running"], [2, "text", "", "a"], [2, "text", "log", "x"], [2, "text", "", "b"], [2, "input", "", "yes"], [2, "text", "", "c"], [2, "status", "completed"],
  ]);
  assert.deepEqual(attempts.map((a) => [a.status, a.reason, a.beganMs, a.startedMs, a.endedMs]), [["failed", "the worker was lost", 1, 2, 5], ["completed", "", 5, 6, 12]]);
  assert.deepEqual(attempts.map((a) => a.parts.map((p) => p.text || p.kind)), [["wrong"], ["ab", "x", "input", "c"]]);
});

test("a reset within an attempt drops its output, and the rest returns to its place around a question", () => {
  const { attempts } = historyOf([
    [1, "status", "running"], [1, "text", "", "a"], [1, "status", "waiting_input", "Go on?"], [1, "input", "", "yes"], [1, "status", "running"], [1, "text", "", "b"],
    [1, "text", "", "wrong"], [1, "reset", ""], [1, "text", "", "a", 2], [1, "text", "", "b", 6], [1, "text", "", "c"],
  ]);
  assert.deepEqual(attempts.map((a) => a.parts.map((p) => `${p.kind} ${p.text}`)), [["text a", "question Go on?", "input ", "text bc"]]);
});

test("a long history is bounded, and says so", () => {
  const long = historyOf(Array.from({ length: maxSteps + 7 }, () => [1, "input", ""] as const));
  assert.deepEqual([long.steps.length, long.omitted, long.attempts[0]?.parts.length, long.attempts[0]?.truncated], [maxSteps, 7, maxParts, true]);
  const [wide] = historyOf([[1, "text", "", "x".repeat(maxText)], [1, "text", "", "y"]]).attempts;
  assert.deepEqual([wide?.parts[0]?.text.length, wide?.truncated], [maxText, true]);
});

test("emoji and Persian keep their joiners, but not an override", () => {
  for (const text of ["👩\u200d💻", "می\u200cروم", "山田\u3000太郎", "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}"]) assert.equal(plain(text), text);
  assert.equal(plain("س\u202eل a\u200db"), "س\u2423ل a\u2423b");
});

test("the banner names a near limit's setting, and a loss of the last day", () => {
  const day = 86_400_000n;
  const totals = create(TotalsResponseSchema, {
    nearLimits: [{ workspace: "shop", key: "limits.stored_bytes_per_workspace", used: 80n, limit: 100n }],
    logLosses: [{ foundAtMs: day }],
  });
  const at = (atMs: bigint) => findings(create(OverviewResponseSchema, { atMs }), totals).map((f) => `${f.tone}: ${f.text}`);
  assert.deepEqual(at(2n * day), ["amber: workspace shop uses 80% of limits.stored_bytes_per_workspace"]);
  assert.match(at(day + 1n)[0] ?? "", /^red: the log has lost entries/);
});

test("the banner names lost messages for a day, and ignores closed windows", () => {
  const day: bigint = 86_400_000n;
  const totals = create(TotalsResponseSchema, {
    messageLosses: ["closed_window", "unread", "dead_letter"].map((kind) => ({ kind, workspace: "shop", messages: 2n, foundAtMs: day })),
    nearLimits: [{ holder: "the deployment", key: "rules.max", used: 9n, limit: 10n }],
    oldestMessageMs: 1n,
    oldestAwaitedMessageMs: 0n,
  });
  const at = (atMs: bigint): string[] => findings(create(OverviewResponseSchema, { atMs }), totals).map((f) => f.text.replace(/ \(.*/, ""));
  const near: string = "the deployment uses 90% of rules.max";
  assert.deepEqual(at(day), ["retention has removed 2 unread messages of workspace shop", "retention has removed 2 dead letters of workspace shop", near]);
  assert.deepEqual(at(2n * day), [near]);
});
