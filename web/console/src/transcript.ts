import {
  type AnswerEvent, type CallRecord, type CallReport, exactEventOf, type Question, reportOf, type StoredFile, TaskStatus, type ToolInvocation, type ToolOutcome, toolApprovalOf,
} from "@aether-gateway/sdk";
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

/** A tool call, with its outcome once it has one. */
export interface ToolUse extends ToolInvocation {
  outcome?: ToolOutcome;
}

/** A request or reply of the user, or the output, a tool call or a question of the agent. */
export interface Passage {
  kind: "input" | "output" | "tool" | "question";
  text: string;
  /** When it began, in milliseconds. */
  at: number;
  attachments: Attachment[];
  files: StoredFile[];
  /** The number of attachment events beyond {@link maxAttachments}, which are dropped. */
  omitted: number;
  /** The seq of a question, which is its id, or of a reply; otherwise 0. */
  seq: number;
  /** Of a question: its data, choices and approvers. */
  asked?: Question | undefined;
  /** Of a reply to a question with approvers: who has given it. */
  approver?: string;
  tool?: ToolUse;
}

export const maxAttachments = 50;
/** Beyond this many passages of a call, a tool call counts as an attachment. */
const maxPassages = 1000;

const endedStatuses: ReadonlySet<string> = new Set(["completed", "failed", "cancelled", "rejected"]);
const workingStatuses: ReadonlySet<string> = new Set(["running", "hibernated", "waiting_dependency"]);
const decoder = new TextDecoder();

const passage = (kind: Passage["kind"], at: Date | number, text: string, seq = 0): Passage => ({ kind, text, at: Number(at), attachments: [], files: [], omitted: 0, seq });

function attach(to: Passage, e: AnswerEvent): void {
  const named = e.kind === "text" ? to.attachments.find((a) => a.mediaType === "" && a.name === e.name) : undefined;
  if (named) {
    named.text += decoder.decode(e.data);
  } else if (to.attachments.length + to.files.length >= maxAttachments) {
    to.omitted++;
  } else if (e.kind === "data" && e.files?.length) {
    to.files.push(...e.files);
  } else if (e.kind === "text") {
    to.attachments.push({ name: e.name, mediaType: "", text: decoder.decode(e.data), cut: false });
  } else {
    const { text, cut } = payload(e.data);
    to.attachments.push({ name: e.name, mediaType: e.mediaType, text, cut });
  }
}

/** The content and the status of one call. */
export class Transcript {
  /** They begin with the request. */
  passages: Passage[];
  status = "queued";
  /** The reason of the status, such as the error. */
  reason = "";
  /** The call waits for a fix of the agent. */
  held = false;
  attempt = 1;
  /** A worker has begun the call. It is queued again after a sleep, a reply or a release. */
  started = false;
  /** The stored conversation had only the beginning of the output. */
  truncated = false;
  /** The agent's last `call.report`. */
  report: CallReport | undefined;

  /** `at` is the time of the request, in milliseconds. */
  constructor(readonly id: string, readonly at: number, request: string, files: readonly StoredFile[] = []) {
    this.passages = [{ ...passage("input", at, request), files: [...files] }];
  }

  /** Returns the transcript of a call in a stored conversation. */
  static of({ task, events = [], truncated }: CallRecord): Transcript {
    const t = new Transcript(task.taskId, Number(task.createdAt) * 1000, "");
    t.passages = [];
    for (const e of events) t.apply(e);
    t.status = (TaskStatus[task.status] ?? "").toLowerCase();
    t.reason = task.error;
    t.held = task.held;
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

  /** Reports whether the reply to a tool call's approval was "deny". */
  denied(tool: ToolUse): boolean {
    return this.#approvalOf(tool) === "deny";
  }

  /** The tool calls that have run, or may have. */
  get toolsRun(): ToolUse[] {
    const hasRun = (tool: ToolUse): boolean => {
      const approval = this.#approvalOf(tool);
      return approval === undefined ? tool.outcome !== undefined || !this.question : approval === "approve";
    };
    return this.passages.flatMap(({ tool }) => (tool && hasRun(tool) ? [tool] : []));
  }

  /** A question that names no tool has got its reply. A caller sees no steps, so this is the only sign that a handler has acted. */
  get hasPlainReply(): boolean {
    return this.passages.some((p, i) => p.kind === "question" && !(p.asked && toolApprovalOf(p.asked)) && this.passages[i + 1]?.kind === "input");
  }

  /** Returns the reply to a tool call's approval; "" if it has none, and undefined if the agent has not asked. */
  #approvalOf({ id }: ToolUse): string | undefined {
    const at = this.passages.findLastIndex((p) => p.asked && toolApprovalOf(p.asked)?.id === id);
    if (at < 0) return undefined;
    const reply = this.passages[at + 1];
    return reply?.kind === "input" ? reply.text : "";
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
    if (e.kind !== "input") this.held = e.held === true;
    switch (e.kind) {
      case "status":
        if (e.status === "waiting_input" && e.question !== undefined) {
          // A retry asks the open question again, with a new id. So does the reset after lost commits.
          if (["queued", "waiting_input"].includes(this.status) && this.passages.at(-1)?.kind === "question") this.passages.pop();
          this.passages.push({ ...passage("question", e.timestamp, e.reason, e.question), asked: e.asked });
        }
        this.started ||= e.status === "running";
        this.status = e.status;
        this.reason = e.reason;
        break;
      case "reset":
        this.report = undefined;
        this.passages = this.passages.filter((p) => p.kind === "input" || p.kind === "question");
        break;
      case "input": {
        const reply = passage("input", e.timestamp, e.mediaType === "" || e.mediaType.startsWith("text/") ? decoder.decode(e.data) : "", e.seq);
        if (e.mediaType !== "") attach(reply, e);
        reply.files.push(...(e.files ?? []));
        const author = e.by && !e.interjected && this.passages.findLast((p) => p.asked)?.asked?.approvers.length ? { approver: e.by } : {};
        this.passages.push({ ...reply, ...author });
        if (e.note) this.passages.push({ ...passage("input", e.timestamp, e.note, e.seq), ...author });
        break;
      }
      case "text":
      case "data":
        if (e.kind === "text" && e.name === "") this.#output(e).text += e.text;
        else if (!this.#standard(e)) attach(this.#output(e), e);
        break;
      default:
    }
  }

  /** Applies a tool call, a tool result, token counts or a report, and reports whether the event was one. */
  #standard(e: AnswerEvent): boolean {
    const event = exactEventOf(e);
    if (!event) {
      const report = reportOf(e);
      this.report = report ?? this.report;
      return report !== undefined;
    }
    if (event.type === "usage") return true;
    const open = this.passages.findLast((p) => p.tool?.id === event.id && !p.tool.outcome)?.tool;
    if (open) Object.assign(open, event.type === "tool-call" ? event : { outcome: event });
    else if (event.type === "tool-result" || this.passages.length >= maxPassages) return false;
    else this.passages.splice(this.#place(e), 0, { ...passage("tool", e.timestamp, ""), tool: event });
    return true;
  }

  /** Returns the index for the passage of an output event. Repeated output returns to its first place. */
  #place({ originSeq }: AnswerEvent): number {
    const later = originSeq === undefined ? -1 : this.passages.findIndex((p) => p.seq > originSeq);
    return later < 0 ? this.passages.length : later;
  }

  #output(e: AnswerEvent): Passage {
    const at = this.#place(e);
    const previous = this.passages[at - 1];
    if (previous?.kind === "output") return previous;
    const next = passage("output", e.timestamp, "");
    this.passages.splice(at, 0, next);
    return next;
  }
}
