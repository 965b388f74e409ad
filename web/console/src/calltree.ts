// Orders the calls of a tree, explains their states, and folds a call's events into its timeline.
import type { StoredEvent } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { Call, CallFile } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import { line, time } from "./format.ts";
import { bookkeeping, ended, maxText } from "./history.ts";

/** A call with its place in the tree. */
export interface Node {
  call: Call;
  depth: number;
  children: Call[];
}

/** Returns the calls depth first, siblings oldest first. A call whose parent is missing is a root. */
export function treeOf(calls: readonly Call[]): Node[] {
  const byId = new Map(calls.map((c) => [c.callId, c]));
  const sorted = [...byId.values()].sort((a, b) => Number(a.createdAtMs - b.createdAtMs) || (a.callId < b.callId ? -1 : 1));
  const visit = (call: Call, depth: number): Node[] => {
    const children = sorted.filter((c) => c.parentId === call.callId);
    return [{ call, depth, children }, ...children.flatMap((c) => visit(c, depth + 1))];
  };
  return sorted.filter((c) => !byId.has(c.parentId)).flatMap((c) => visit(c, 0));
}

/** Returns the implementation to which a call went. */
export const agentOf = (c: Call): string => c.target.split("::")[2] ?? c.target;

/** Returns a call's root caller, a user without the prefix. */
export const userOf = (c: Call): string => c.caller.replace(/^us::/, "");

/** Returns the status of a call, or "held". */
export const stateOf = (c: Call): string => (c.held ? "held" : c.status);

/** Returns why a call waits or why it has ended; "" if it works or has completed without a failed sub-call. */
export function explain(c: Call, children: readonly Call[] = []): string {
  if (c.status === "completed") return c.failedDescendant ? `${agentOf(c.failedDescendant)} failed: ${c.failedDescendant.reason}` : "";
  if (c.held) return c.hold?.description ?? "waits for code that fits";
  if (c.status === "waiting_input") return `waits for a reply: ${c.reason}`;
  if (ended.has(c.status) || c.status === "queued") return c.reason;
  if (c.disconnectedAtMs > 0n) return `its worker disconnected at ${time(Number(c.disconnectedAtMs))}`;
  if (c.awaitedInput) return `waits for a ${c.awaitedInput}`;
  if (c.status === "hibernated" && c.dueAtMs > 0n) return `sleeps until ${time(Number(c.dueAtMs))}`;
  const open = children.filter((child) => !ended.has(child.status) && child.link !== "detached");
  if (open.length > 0) return `waits for ${[...new Set(open.map(agentOf))].join(", ")}`;
  return c.queuedDescendant?.reason ?? (c.status === "running" ? "" : c.reason);
}

/** Shortens a reason to its first line and the error of its stack trace. */
export function gist(reason: string): string {
  const [first = "", ...trace] = reason.trim().split("\n");
  const error = trace.filter((text) => /^\S*(error|exception|panic)\b/i.test(text)).at(-1);
  return [line(first), line(error ?? trace.join(" "))].filter(Boolean).join(" · ");
}

/** An entry of a call's timeline. */
export interface Entry {
  key: string;
  atMs: number;
  label: string;
  tone: string;
  title: string;
  /** Of a step whose title differs from it. */
  storedName?: string;
  body?: string | Uint8Array;
  notes?: string[];
  files?: CallFile[];
  link?: string;
  /** Of a step whose worker has reported them. */
  timing?: { durationMs: number; tries: number };
  /** Of output: it is text, it is data, or a reset has voided it. */
  output?: "text" | "data" | "withdrawn";
}

/** The entries that a timeline keeps. It drops the oldest. */
const maxEntries = 500;
const decoder = new TextDecoder();
const shown = (value: unknown): string => (typeof value === "string" ? value : (JSON.stringify(value, null, 2) ?? "")).slice(0, maxText);

function objectOf(data: Uint8Array): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(decoder.decode(data));
    return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

/** Folds the events of one call. */
export class Timeline {
  readonly entries: Entry[] = [];
  /** The last event that was added; the request has seq 0. */
  seq = -1n;
  omitted = 0;
  readonly #tools = new Map<unknown, string>();

  /** Adds the next event. It skips events that it has seen. */
  add(e: StoredEvent): void {
    if (e.seq <= this.seq) return;
    this.seq = e.seq;
    if (e.kind === "reset") for (const entry of this.entries) entry.output &&= "withdrawn";
    const described = e.mediaType === bookkeeping ? undefined : this.#describe(e);
    if (!described) return;
    const last = this.entries.at(-1);
    if (e.kind === "text" && last?.output === "text" && last.label === described.label && last.title === described.title) {
      last.body = `${last.body}${described.body}`.slice(0, maxText);
      return;
    }
    if (this.entries.push({ key: String(e.seq), atMs: Number(e.atMs), ...described, files: e.files }) > maxEntries) {
      this.entries.splice(1, 1); // the request stays
      this.omitted++;
    }
  }

  #describe(e: StoredEvent): Omit<Entry, "key" | "atMs"> | undefined {
    if (e.kind === "input") return { label: e.seq === 0n ? "request" : "reply", tone: "blue", title: e.by && `from ${e.by}`, body: e.data };
    if (e.kind === "data") return { ...this.#data(e), output: "data" };
    const body = decoder.decode(e.data);
    if (e.kind === "text") return { label: e.childId ? "relayed" : "output", tone: "accent", title: e.name, body, output: "text" };
    if (e.kind !== "status" || e.seq === 1n) return undefined;
    if (e.name !== "waiting_input") return { label: e.name, tone: "", title: e.attempt > 1 ? `attempt ${e.attempt}` : "", body };
    const facts = { Data: decoder.decode(e.questionData).slice(0, 2000), Choices: e.choices.join(", "), Approvers: e.approvers.join(", ") };
    return { label: "question", tone: "amber", title: "", body, notes: Object.entries(facts).flatMap(([name, value]) => (value ? [`${name}: ${value}`] : [])) };
  }

  #data(e: StoredEvent): Omit<Entry, "key" | "atMs"> {
    const type = /^application\/vnd\.aether\.(tool-call|tool-result|usage)\+json$/.exec(e.mediaType)?.[1];
    const value = type && objectOf(e.data);
    if (!value) return { label: "data", tone: "accent", title: [e.name, e.mediaType].filter(Boolean).join(" · "), body: e.data };
    const { id, name, arguments: input, result, error, model, input_tokens: read, output_tokens: written } = value;
    if (type === "usage") return { label: "usage", tone: "brown", title: `${shown(model)}: ${shown(read)} tokens in, ${shown(written)} out` };
    if (type === "tool-call") {
      this.#tools.set(id, shown(name));
      return { label: "tool call", tone: "violet", title: shown(name), body: shown(input) };
    }
    const title = this.#tools.get(id) ?? shown(id);
    return error ? { label: "tool error", tone: "red", title, body: shown(error) } : { label: "tool result", tone: "violet", title, body: shown(result) };
  }
}
