// Decides what in a deployment needs an operator's attention.
import type { OverviewResponse, SlowDelivery } from "@aether-gateway/sdk/gen/aether/admin/v1/console_pb";
import type { MessageLoss, TotalsResponse } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import { counted, plain, span, time } from "./format.ts";
import { href } from "./route.ts";

/** Pending messages or queued tasks need attention from this number on, or from this age on. */
export const manyWaiting = 1000;
export const longWaitMs = 15 * 60_000;
/** A person may be waiting for a call, so it needs attention sooner. */
const longCallWaitMs = 60_000;
/** A loss in the log needs attention for as long as its alert lasts. */
const recentLossMs = 24 * 60 * 60_000;
/** The banner names this many of the fullest workspaces, of the latest losses, and of the silent tasks. */
const shownLimits = 3;

/** One reason why the deployment is not healthy. */
export interface Finding {
  /** The id of the tile that it colours, if any. */
  about?: "gateways" | "waiting" | "queued" | "dead" | "calls-failed" | "calls-held" | "calls-queued" | "tasks-failed" | "launches";
  tone: "amber" | "red";
  text: string;
  /** The view that has the details. */
  link?: string;
}

/** Returns the slowest delivery of each of the addresses that take longest, in that order. */
export function slowDeliveries(overview: OverviewResponse): SlowDelivery[] {
  const all: SlowDelivery[] = overview.gateways.flatMap((g) => g.slowDeliveries).sort((a, b) => Number(b.openMs - a.openMs));
  return all.filter((d) => all.find((other) => other.address === d.address) === d);
}

function linkTo(workspace: string): Pick<Finding, "link"> {
  return workspace ? { link: href(["workspaces", workspace]) } : {};
}

/** Returns the finding that counts those which the banner omits, if there are any. */
function omitted(all: number | bigint, one: string, many: string): Finding[] {
  const n: number = Number(all) - shownLimits;
  return n > 0 ? [{ tone: "amber", text: `and ${counted(n, `more ${one}`, `more ${many}`)}` }] : [];
}

function lossFinding({ kind, workspace, messages, foundAtMs }: MessageLoss): Finding {
  const what: string = kind === "unlisted" ? "an unread part of the log" : counted(messages, kind === "dead_letter" ? "dead letter" : "unread message");
  const where: string = workspace ? ` of workspace ${plain(workspace)}` : "";
  return { tone: "red", text: `retention has removed ${what}${where} (last at ${time(Number(foundAtMs))})`, ...linkTo(workspace) };
}

/** Returns the findings, the most severe first. A count that failed is a finding, too. */
export function findings(overview: OverviewResponse, totals: TotalsResponse): Finding[] {
  const list: Finding[] = [];
  const down = overview.gateways.filter((g) => !g.ready).length + overview.unanswered.length;
  if (down > 0) list.push({ about: "gateways", tone: "red", text: `${counted(down, "gateway is", "gateways are")} not ready` });
  const broken = new Set(overview.gateways.flatMap((g) => g.dependencies.filter((d) => !d.ok).map((d) => d.name))).size;
  if (broken > 0) list.push({ about: "gateways", tone: "red", text: `${counted(broken, "dependency is", "dependencies are")} unhealthy` });
  if (totals.deadLetters > 0n) list.push({ about: "dead", tone: "red", text: counted(totals.deadLetters, "dead letter"), link: href(["dead-letters"]) });
  const { failedTasks = 0n, failingLaunches = 0n, retriedMessages = 0n, launches = [], retried = [] } = totals.failures ?? {};
  if (launches[0]) list.push({ about: "launches", tone: "red", text: `${counted(failingLaunches, "launch is", "launches are")} failing`, link: href(["tasks", launches[0].taskId]) });
  const lostAt = Math.max(0, ...totals.logLosses.map((loss) => Number(loss.foundAtMs)));
  if (lostAt > 0 && Number(overview.atMs) - lostAt < recentLossMs) list.push({ tone: "red", text: `the log has lost entries (found at ${time(lostAt)})` });

  const losses: MessageLoss[] = totals.messageLosses.filter((loss) => loss.kind !== "closed_window" && overview.atMs - loss.foundAtMs < recentLossMs);
  list.push(...losses.slice(0, shownLimits).map(lossFinding), ...omitted(losses.length, "loss", "losses"));

  for (const { workspace, holder, key, used, limit } of totals.nearLimits.slice(0, shownLimits)) {
    const text = `${plain(holder || `workspace ${workspace}`)} uses ${(100n * used) / limit}% of ${key}`;
    list.push({ tone: used >= limit ? "red" : "amber", text, ...linkTo(workspace) });
  }
  list.push(...omitted(totals.nearLimits.length, "limit is near", "limits are near"));

  if (failedTasks > 0n) list.push({ about: "tasks-failed", tone: "amber", text: `${counted(failedTasks, "task")} failed in 15 min`, link: href(["tasks"], { state: "failed" }) });
  for (const { taskId, sinceMs } of totals.failures?.silent.slice(0, shownLimits) ?? []) {
    list.push({ tone: "amber", text: `the task ${taskId} has not reported for ${span(Number(overview.atMs - sinceMs))}`, link: href(["tasks", taskId]) });
  }
  list.push(...omitted(totals.failures?.silentTasks ?? 0, "silent task", "silent tasks"));
  const [unserved] = totals.unserved;
  if (unserved) {
    const others: number = Math.max(Number(totals.unservedCount), totals.unserved.length) - 1;
    const subject: string = others > 0 ? `${plain(unserved.address)} and ${counted(others, "other address", "other addresses")} have` : `${plain(unserved.address)} has`;
    list.push({ tone: "amber", text: `${subject} neither a worker nor a launcher`, link: href(["addresses", unserved.address]) });
  }
  if (retried[0]) list.push({ tone: "amber", text: `${counted(retriedMessages, "message is", "messages are")} being retried`, link: href(["addresses", retried[0].address]) });
  const [slowest] = slowDeliveries(overview);
  if (slowest && slowest.openMs >= longWaitMs) {
    list.push({ tone: "amber", text: `a message has been open for ${span(Number(slowest.openMs))}`, link: href(["addresses", slowest.address]) });
  }

  const { failed = 0n, held = 0n, oldestQueuedMs = 0n } = totals.calls ?? {};
  if (held > 0n) list.push({ about: "calls-held", tone: "amber", text: `${counted(held, "call")} held for a fix`, link: href(["calls"], { state: "held" }) });
  if (failed > 0n) list.push({ about: "calls-failed", tone: "amber", text: `${counted(failed, "call")} failed in 15 min`, link: href(["calls"], { state: "failed" }) });
  const queuedFor = oldestQueuedMs > 0n ? Number(overview.atMs - oldestQueuedMs) : 0;
  if (queuedFor >= longCallWaitMs) list.push({ about: "calls-queued", tone: "amber", text: `a call has been queued for ${span(queuedFor)}`, link: href(["calls"], { state: "queued" }) });

  const waiting = (about: "waiting" | "queued", noun: string, n: bigint, oldestMs: bigint, largest: string, oldest: string): void => {
    const waited = oldestMs > 0n ? Number(overview.atMs - oldestMs) : 0;
    if (n >= manyWaiting) list.push({ about, tone: "amber", text: counted(n, noun), link: largest });
    else if (waited >= longWaitMs) list.push({ about, tone: "amber", text: `a ${noun} has waited for ${span(waited)}`, link: oldest });
  };
  const queues = href(["tasks"], { show: "queues" });
  waiting("waiting", "pending message", totals.backlogMessages, totals.oldestAwaitedMessageMs ?? totals.oldestMessageMs, href(["addresses"]), href(["addresses"], { order: "age" }));
  waiting("queued", "queued task", totals.queuedTasks, totals.oldestQueuedTaskMs, queues, queues);

  for (const [name, about, what] of [["backlog", "waiting", "backlog"], ["tasks", "queued", "queued tasks"], ["dead_letters", "dead", "dead letters"]] as const) {
    if (totals.unavailable.includes(name)) list.push({ about, tone: "amber", text: `the ${what} could not be counted` });
  }
  if (totals.unavailable.includes("failures")) list.push({ tone: "amber", text: "the failures could not be counted" });
  if (totals.unavailable.includes("losses")) list.push({ tone: "amber", text: "the lost messages could not be counted" });
  return list;
}
