import { type AnswerEvent, type CallRecord, type ChatMessage, type Question, TaskStatus } from "@aether-gateway/sdk";
import { payload } from "./format.ts";

/** A data event, or a named text output such as "reasoning". */
export interface Attachment {
  name: string;
  /** "" for a named text output. */
  mediaType: string;
  text: string;
  /** The text is only the beginning of the data. */
  cut: boolean;
}

/** A request or reply of the user, or the output or a question of the agent. */
export interface Passage {
  kind: "input" | "output" | "question";
  text: string;
  attachments: Attachment[];
  /** The number of attachment events beyond {@link maxAttachments}, which are dropped. */
  omitted: number;
  /** The seq of a question, which is its id, or of a reply that was read as an event; otherwise 0. */
  seq: number;
  /** Of a question: its data, choices and approvers. */
  asked?: Question | undefined;
}

export const maxAttachments = 50;

const endedStatuses: ReadonlySet<string> = new Set(["completed", "failed", "cancelled", "rejected"]);
const workingStatuses: ReadonlySet<string> = new Set(["running", "hibernated", "waiting_dependency"]);
const decoder = new TextDecoder();

const passage = (kind: Passage["kind"], text: string, seq = 0): Passage => ({ kind, text, attachments: [], omitted: 0, seq });

function attach(to: Passage, e: AnswerEvent): void {
  const named = e.kind === "text" ? to.attachments.find((a) => a.mediaType === "" && a.name === e.name) : undefined;
  if (named) {
    named.text += decoder.decode(e.data);
  } else if (to.attachments.length >= maxAttachments) {
    to.omitted++;
  } else if (e.kind === "text") {
    to.attachments.push({ name: e.name, mediaType: "", text: decoder.decode(e.data), cut: false });
  } else {
    const { text, cut } = payload(e.data);
    to.attachments.push({ name: e.name, mediaType: e.mediaType, text, cut });
  }
}

function passageOf(m: ChatMessage): Passage {
  const output = m.question ? "question" : "output";
  const p = passage(m.role === "caller" ? "input" : output, m.text, m.questionId);
  p.asked = m.asked;
  for (const part of m.parts) attach(p, part);
  return p;
}

/** The content and the status of one call. */
export class Transcript {
  /** They begin with the request. */
  passages: Passage[];
  status = "queued";
  /** The reason of the status, such as the error. */
  reason = "";
  attempt = 1;
  /** A worker has begun the call. It is queued again after a sleep, a reply or a release. */
  started = false;
  /** The stored conversation had only the beginning of the output. */
  truncated = false;

  /** `at` is the time of the request, in milliseconds. */
  constructor(readonly id: string, readonly at: number, request: string) {
    this.passages = [passage("input", request)];
  }

  /** Returns the transcript of a call in a stored conversation. */
  static of({ task, messages, truncated }: CallRecord): Transcript {
    const t = new Transcript(task.taskId, Number(task.createdAt) * 1000, "");
    t.passages = messages.map(passageOf);
    t.status = (TaskStatus[task.status] ?? "").toLowerCase();
    t.reason = task.error;
    t.attempt = Math.max(1, task.attempt);
    t.started = task.startedAt > 0n;
    t.truncated = truncated;
    return t;
  }

  get ended(): boolean {
    return endedStatuses.has(this.status);
  }

  /** The call continues without the user: it runs, sleeps, or waits for its children. */
  get working(): boolean {
    return workingStatuses.has(this.status);
  }

  /** The question that waits for a reply. A paused call has the same status, but no question. */
  get question(): Passage | undefined {
    const last = this.passages.at(-1);
    return this.status === "waiting_input" && last?.kind === "question" ? last : undefined;
  }

  /** Returns an empty transcript of the same request, to which all events can be applied. */
  rewound(): Transcript {
    const t = new Transcript(this.id, this.at, "");
    t.passages = this.passages.slice(0, 1);
    return t;
  }

  /** Applies the call's next event. It skips unknown kinds. */
  apply(e: AnswerEvent): void {
    this.attempt = Math.max(this.attempt, e.attempt);
    switch (e.kind) {
      case "status":
        if (e.status === "waiting_input" && e.question !== undefined) {
          // A retry asks the open question again, with a new id.
          if (this.status === "queued" && this.passages.at(-1)?.kind === "question") this.passages.pop();
          this.passages.push({ ...passage("question", e.reason, e.question), asked: e.asked });
        }
        this.started ||= e.status === "running";
        this.status = e.status;
        this.reason = e.reason;
        break;
      case "reset":
        this.passages = this.passages.filter((p) => p.kind !== "output");
        break;
      case "input": {
        const reply = passage("input", e.mediaType === "" ? decoder.decode(e.data) : "", e.seq);
        if (e.mediaType !== "") attach(reply, e);
        this.passages.push(reply);
        break;
      }
      case "text":
      case "data":
        if (e.kind === "text" && e.name === "") this.#output(e).text += e.text;
        else attach(this.#output(e), e);
        break;
      default:
    }
  }

  /** Returns the passage for an output event. Repeated output returns to its first place. */
  #output({ originSeq }: AnswerEvent): Passage {
    const later = originSeq === undefined ? -1 : this.passages.findIndex((p) => p.seq > originSeq);
    const at = later < 0 ? this.passages.length : later;
    const previous = this.passages[at - 1];
    if (previous?.kind === "output") return previous;
    const next = passage("output", "");
    this.passages.splice(at, 0, next);
    return next;
  }
}
