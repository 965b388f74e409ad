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
  /** A status, "input" or "output". */
  what: string;
  /** The reason of a status. */
  reason: string;
  events: number;
  bytes: number;
}

/** An input, a text output or a data output. */
export interface Part {
  seq: bigint;
  kind: string;
  name: string;
  mediaType: string;
  /** Of a text output. */
  text: string;
  /** Of the other kinds. */
  data: Uint8Array;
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
const bookkeeping = "application/vnd.aether.a2a+json";
const decoder = new TextDecoder();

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
  }

  #content(e: StoredEvent): void {
    const a = this.#attempt(e);
    const what = e.kind === "input" ? "input" : "output";
    const last = this.steps.at(-1);
    if (what === "output" && last?.what === what) Object.assign(last, { events: last.events + 1, bytes: last.bytes + e.data.length });
    else this.#step({ seq: e.seq, attempt: a.number, atMs: Number(e.atMs), what, reason: "", events: 1, bytes: e.data.length });

    // A text output continues until the caller's next input.
    const open = a.parts.findLast((p) => p.kind === "input" || (p.kind === "text" && p.name === e.name));
    let part = e.kind === "text" && open?.kind === "text" ? open : undefined;
    if (!part) {
      a.truncated ||= a.parts.length >= maxParts;
      if (a.parts.length >= maxParts) return;
      part = { seq: e.seq, kind: e.kind, name: e.name, mediaType: e.mediaType, text: "", data: e.data };
      a.parts.push(part);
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
