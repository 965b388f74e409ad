import type { StoredEvent } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";

/** The statuses in which a task has ended. */
export const ended: ReadonlySet<string> = new Set(["completed", "failed", "cancelled", "rejected"]);

/** What the page keeps of one task. Of the steps it drops the oldest; of the output, the rest. */
export const maxSteps = 200;
export const maxParts = 50;
export const maxText = 200_000;

/** An entry of the timeline: a status, an input, or a run of output events. */
export interface Step {
  seq: bigint;
  attempt: number;
  atMs: number;
  /** A status, "input", "output" or "reset". */
  what: string;
  /** The reason of a status, or the principal that has given an input. */
  reason: string;
  events: number;
  bytes: number;
}

/** A question, an input, a text output or a data output. */
export interface Part {
  /** Where it first appeared. That of a question is its id. */
  seq: bigint;
  kind: string;
  name: string;
  mediaType: string;
  /** Of a text output or a question. */
  text: string;
  /** Of the other kinds, and the data of a question. */
  data: Uint8Array;
  /** Of a question. */
  choices?: readonly string[];
  approvers?: readonly string[];
}

/** One attempt. Its times are in milliseconds; 0 means not yet. */
export interface Attempt {
  number: number;
  status: string;
  reason: string;
  beganMs: number;
  startedMs: number;
  endedMs: number;
  parts: Part[];
  /** Some of its inputs or output were dropped. */
  truncated: boolean;
}

/** A joined A2A server stores its bookkeeping in events of this type. */
export const bookkeeping = "application/vnd.aether.a2a+json";
const decoder = new TextDecoder();

const interrupts = (p: Part): boolean => p.kind === "input" || p.kind === "question";

/** Reports whether an attempt can keep another part, and marks it as truncated otherwise. */
function hasRoom(a: Attempt): boolean {
  a.truncated ||= a.parts.length >= maxParts;
  return a.parts.length < maxParts;
}

/** Folds the stored events of a task into its timeline and its attempts. */
export class History {
  readonly steps: Step[] = [];
  readonly attempts: Attempt[] = [];
  /** The number of steps that were dropped. */
  omitted = 0;
  /** The last event that was added. */
  seq = 0n;

  /** Adds the next event. It skips events that it has seen, and unknown kinds. */
  add(e: StoredEvent): void {
    if (e.seq <= this.seq) return;
    this.seq = e.seq;
    if (e.kind === "status") this.#status(e);
    else if (e.kind === "reset") this.#reset(e);
    else if (["input", "text", "data"].includes(e.kind) && e.mediaType !== bookkeeping) this.#content(e);
  }

  #attempt(e: StoredEvent): Attempt {
    const last = this.attempts.at(-1);
    if (last && last.number >= e.attempt) return last;
    const next: Attempt = { number: e.attempt, status: "queued", reason: "", beganMs: Number(e.atMs), startedMs: 0, endedMs: 0, parts: [], truncated: false };
    this.attempts.push(next);
    return next;
  }

  #status(e: StoredEvent): void {
    const atMs = Number(e.atMs);
    let reason = decoder.decode(e.data);
    const before = this.attempts.at(-1);
    if (before && before.number < e.attempt && !ended.has(before.status)) {
      // The gateway queues a failed attempt again without a status of its own.
      Object.assign(before, { status: "failed", reason, endedMs: atMs });
      this.#step({ seq: e.seq, attempt: before.number, atMs, what: "failed", reason, events: 1, bytes: 0 });
      reason = "";
    }
    const a = Object.assign(this.#attempt(e), { status: e.name, reason });
    if (e.name === "running" && a.startedMs === 0) a.startedMs = atMs;
    if (ended.has(e.name)) a.endedMs = atMs;
    this.#step({ seq: e.seq, attempt: a.number, atMs, what: e.name, reason, events: 1, bytes: 0 });
    if (e.name !== "waiting_input" || !hasRoom(a)) return;
    const { choices, approvers, questionMediaType: mediaType, questionData: data } = e;
    a.parts.push({ seq: e.seq, kind: "question", name: "", mediaType, text: reason, data, choices, approvers });
  }

  /** Drops the output that a reset withdraws within an attempt. The output of an earlier attempt stays on display. */
  #reset(e: StoredEvent): void {
    const a = this.attempts.at(-1);
    if (a?.number !== e.attempt) return;
    a.parts = a.parts.filter(interrupts);
    a.truncated &&= a.parts.length >= maxParts;
    this.#step({ seq: e.seq, attempt: a.number, atMs: Number(e.atMs), what: "reset", reason: "some output was withdrawn", events: 1, bytes: 0 });
  }

  #content(e: StoredEvent): void {
    const a = this.#attempt(e);
    const what = e.kind === "input" ? "input" : "output";
    const last = this.steps.at(-1);
    if (what === "output" && last?.what === what) Object.assign(last, { events: last.events + 1, bytes: last.bytes + e.data.length });
    else this.#step({ seq: e.seq, attempt: a.number, atMs: Number(e.atMs), what, reason: e.by, events: 1, bytes: e.data.length });

    // Repeated output returns to its first place. A text output continues until the next question or input.
    const seq = e.originSeq || e.seq;
    const at = a.parts.findLastIndex((p) => p.seq <= seq) + 1;
    const open = a.parts.slice(0, at).findLast((p) => interrupts(p) || (p.kind === "text" && p.name === e.name));
    let part = e.kind === "text" && open?.kind === "text" ? open : undefined;
    if (!part) {
      if (!hasRoom(a)) return;
      part = { seq, kind: e.kind, name: e.name, mediaType: e.mediaType, text: "", data: e.data };
      a.parts.splice(at, 0, part);
    }
    if (e.kind !== "text") return;
    const text = part.text + decoder.decode(e.data);
    a.truncated ||= text.length > maxText;
    part.text = text.slice(0, maxText);
  }

  #step(step: Step): void {
    if (this.steps.push(step) > maxSteps) {
      this.steps.shift();
      this.omitted++;
    }
  }
}
