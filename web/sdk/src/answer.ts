import type { CallOptions } from "./calls.js";
import { bytesOf } from "./content.js";
import { AetherError } from "./errors.js";
import type { Feeds } from "./feeds.js";
import type { ConversationEntry } from "./gen/aether/v1/call_pb.js";
import type { StoredEvent, TaskInfo } from "./gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as Kind, TaskAssignmentMode, TaskOperation_OpType as Op, TaskStatus } from "./gen/aether/v1/task_pb.js";
import { randomId } from "./ids.js";
import { invalid } from "./options.js";
import { rejection } from "./responses.js";
import type { Rpc } from "./rpc.js";

/** One stored event of a call. */
export interface AnswerEvent {
  /** Counts from 1, without holes. */
  readonly seq: number;
  readonly attempt: number;
  /** After "reset" a new attempt begins: discard the earlier output. That of the finished turns follows again. A later gateway may add kinds. */
  readonly kind: "text" | "data" | "status" | "input" | "reset" | (string & {});
  /** The next piece of the main output; "" for all other events. */
  readonly text: string;
  /** The output that the event belongs to; "" for the main output. */
  readonly name: string;
  readonly mediaType: string;
  /** The content of a text, data or input event. */
  readonly data: Uint8Array;
  /** Of a status event, such as "running" or "completed"; otherwise "". */
  readonly status: string;
  /** Of a status event: the error or the question. */
  readonly reason: string;
  readonly timestamp: Date;
  /** Of a status event that asks a question: the question's id. */
  readonly question?: number;
  /** Of output that follows a reset again: the `seq` at which it first ended. */
  readonly originSeq?: number;
}

/** Text, or bytes of a media type. */
export type Content = string | { mediaType: string; data: Uint8Array };

/** The options of a call to an agent. */
export interface AskOptions extends CallOptions {
  /** Adds the call to this conversation, whose history the handler can read. */
  contextId?: string;
  /** An idempotency key. A repeated call returns the first call's answer; a different one is ERR_KEY_REUSED. */
  key?: string;
  /** The maximum number of attempts, 1 to 100. The default is that of the agent, usually 1. */
  attempts?: number;
  metadata?: Readonly<Record<string, string>>;
}

/** A request or reply of the caller, or the output or a question of the agent. */
export interface ChatMessage {
  callId: string;
  role: "caller" | "agent";
  text: string;
  /** The text is a question from `needsInput`. */
  question: boolean;
  /** The id of a question, for {@link Answer.reply}. */
  questionId?: number;
  /** The data events and named outputs, or the caller's data. */
  parts: AnswerEvent[];
}

/** One call of a conversation. */
export interface CallRecord {
  task: TaskInfo;
  /** They begin with the request, and omit the output of a turn that ran again. */
  messages: ChatMessage[];
  /** The call exceeds about 2 MiB; `attach` reads all of it. */
  truncated: boolean;
}

/** A page of a conversation, newest call first. */
export interface ConversationPage {
  calls: CallRecord[];
  /** "" on the last page. */
  nextPageToken: string;
}

// A byte order mark at the start of an event is part of the text.
const decoder: TextDecoder = new TextDecoder("utf-8", { ignoreBOM: true });

function eventOf(e: StoredEvent): AnswerEvent {
  const status: boolean = e.kind === Kind.STATUS;
  const asks: boolean = (e.status === TaskStatus.WAITING_INPUT || e.status === TaskStatus.WAITING_AUTHORITY) && !e.paused;
  return {
    seq: Number(e.seq),
    attempt: e.attempt,
    kind: (Kind[e.kind] ?? String(e.kind)).toLowerCase(),
    text: e.kind === Kind.TEXT && e.name === "" ? decoder.decode(e.data) : "",
    name: e.name,
    mediaType: e.mediaType,
    data: status ? new Uint8Array() : e.data,
    status: status ? (TaskStatus[e.status] ?? "").toLowerCase() : "",
    reason: status ? decoder.decode(e.data) : "",
    timestamp: new Date(Number(e.atMs)),
    ...(asks && { question: Number(e.seq) }),
    ...(e.originSeq > 0n && { originSeq: Number(e.originSeq) }),
  };
}

/** Content as text; "" unless its media type is empty or text/*. */
export function textOf(mediaType: string, data: Uint8Array): string {
  return mediaType === "" || mediaType.startsWith("text/") ? decoder.decode(data) : "";
}

/** Validates content, and returns a copy of its bytes. */
export function encodeContent(content: Content, maxPayload: number): { mediaType: string; data: Uint8Array } {
  if (typeof content === "string") return { mediaType: "", data: bytesOf("the text", content, maxPayload) };
  if (typeof content?.mediaType !== "string" || !(content.data instanceof Uint8Array)) throw invalid("the content is neither a string nor { mediaType, data }");
  return { mediaType: content.mediaType, data: bytesOf("the content", content.data, maxPayload) };
}

/** Stores a call, and returns its task id. */
export async function createCall(rpc: Rpc, to: string, content: Content, o: AskOptions): Promise<string> {
  const [prefix, workspace = "", implementation = "", ...rest] = to.split("::");
  const pool: boolean = prefix === "tb" && implementation !== "" && rest.length === 0;
  if (!pool && !((prefix === "ag" || prefix === "tu") && rest.length === 1)) {
    throw invalid("a call goes to an address such as ag::workspace::implementation::specifier or tb::workspace::implementation");
  }
  if (o.attempts !== undefined && !(Number.isInteger(o.attempts) && o.attempts >= 1 && o.attempts <= 100)) throw invalid("attempts must be 1 to 100");
  const { mediaType, data } = encodeContent(content, rpc.maxPayload);
  const value = {
    workspace,
    ...(pool ? { assignmentMode: TaskAssignmentMode.POOL, targetImplementation: implementation } : { assignmentMode: TaskAssignmentMode.TARGETED, targetAgentId: to }),
    ...(o.attempts !== undefined && { retryPolicy: { maxAttempts: o.attempts } }),
    payload: data,
    call: { mediaType },
    contextId: o.contextId ?? "",
    idempotencyKey: o.key || randomId(),
    metadata: { ...o.metadata },
  };
  const answer = await rpc.request({ case: "createTask", value }, "createTask", o);
  if (!answer.success) throw rejection(`${answer.errorCode}: ${answer.errorMessage}`);
  return answer.taskId;
}

/**
 * Reads the stored output of a call. It holds no resources between reads. Iterate over it, or call {@link text}, in
 * one place at a time; `attach` makes further readers.
 */
export class Answer implements AsyncIterable<AnswerEvent> {
  #seq: bigint;
  #status: string = "";
  #text: string = "";
  #question: number = 0;

  /** @internal */
  constructor(
    /** The call's task id. */
    readonly id: string,
    private readonly rpc: Rpc,
    private readonly feeds: Feeds,
    private readonly afterSeq: number = 0,
  ) {
    if (!(Number.isSafeInteger(afterSeq) && afterSeq >= 0)) throw invalid(`afterSeq is ${afterSeq}`);
    this.#seq = BigInt(afterSeq);
  }

  /** The status as of the last event that was read; "" before the first. */
  get status(): string {
    return this.#status;
  }

  /** The id of the last question that was read; 0 before the first. */
  get question(): number {
    return this.#question;
  }

  [Symbol.asyncIterator](): AsyncIterator<AnswerEvent> {
    return this.events();
  }

  /**
   * Yields each event once and in order, across reconnects, until the call ends or asks a question. A later iteration
   * continues after the last yielded event. Unless the call completes, it throws CLIENT_CALL_FAILED or
   * CLIENT_CALL_CANCELLED with the reason as the message, or CLIENT_NEEDS_INPUT with the question. `signal` stops the
   * reading with its reason; the call continues.
   */
  async *events(options: { signal?: AbortSignal } = {}): AsyncGenerator<AnswerEvent, void> {
    for await (const batch of this.feeds.read(this.id, () => this.#seq, options.signal)) {
      for (const stored of batch.events) {
        options.signal?.throwIfAborted();
        const e: AnswerEvent = eventOf(stored);
        this.#seq = stored.seq;
        this.#status = e.status || this.#status;
        this.#text = e.kind === "reset" ? "" : this.#text + e.text;
        this.#question = e.question ?? this.#question;
        yield e;
      }
      if (!batch.status) continue;
      const { status, reason, question = this.#question } = eventOf(batch.status);
      this.#status = status;
      this.#question = question;
      if (status === "completed") return;
      if (status === "cancelled") throw new AetherError("CLIENT_CALL_CANCELLED", reason || "the call was cancelled");
      throw new AetherError(status.startsWith("waiting") ? "CLIENT_NEEDS_INPUT" : "CLIENT_CALL_FAILED", reason);
    }
  }

  /** Reads the remaining events, and returns the whole valid main output. It throws as {@link events}. */
  async text(options: { signal?: AbortSignal } = {}): Promise<string> {
    const events: AsyncGenerator<AnswerEvent, void> = this.events(options);
    while (!(await events.next()).done);
    return this.#text;
  }

  /**
   * Answers the question whose id is `question`; 0 is ERR_INVALID_ARGUMENT. The default is the last question that was read,
   * or the open one if none was. If that question is closed, for example because another window has replied, it throws
   * ERR_STALE_QUESTION while the call waits at another question, and ERR_INVALID_ARGUMENT while it waits at none.
   */
  async reply(content: Content, options: CallOptions & { question?: number | undefined } = {}): Promise<void> {
    const input = { kind: Kind.INPUT, ...encodeContent(content, this.rpc.maxPayload) };
    const named: number | undefined = options.question;
    if (named !== undefined && !(Number.isSafeInteger(named) && named > 0)) throw invalid(`${named} is not the id of a question`);
    const question: number = named ?? (this.#question || (await this.#skippedQuestion(options)));
    await this.rpc.operate({ op: Op.RESUME, taskId: this.id, question: BigInt(question), events: [input] }, options);
  }

  /** Returns the id of the event after which this reader attached, if that is a question; otherwise 0. */
  async #skippedQuestion({ signal, timeoutMs = 30_000 }: CallOptions): Promise<number> {
    if (this.afterSeq === 0) return 0;
    const reading: AbortController = new AbortController();
    const abort = (): void => reading.abort(signal?.aborted ? signal.reason : new AetherError("CLIENT_NOT_SENT", "the reply was not sent in time", { retryable: true }));
    const timer: ReturnType<typeof setTimeout> = setTimeout(abort, Math.min(timeoutMs, 2 ** 31 - 1));
    signal?.addEventListener("abort", abort);
    try {
      signal?.throwIfAborted();
      for await (const batch of this.feeds.read(this.id, (): bigint => BigInt(this.afterSeq - 1), reading.signal)) {
        if (batch.events[0]) return eventOf(batch.events[0]).question ?? 0;
      }
      return 0;
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
    }
  }

  /** Cancels the call and aborts its handler's signal. The output so far stays readable. Cancelling a call that has ended has no effect. */
  async cancel(options: CallOptions = {}): Promise<void> {
    try {
      await this.rpc.operate({ op: Op.CANCEL, taskId: this.id }, options);
    } catch (e) {
      // The gateway rejects only the cancellation of an ended task in this way.
      if (!(e instanceof AetherError && e.code === "ERR_INVALID_ARGUMENT" && e.details["rejected"])) throw e;
    }
  }
}

/** Reads a page of a conversation. */
export async function readConversation(
  rpc: Rpc,
  query: { contextId?: string; workspace?: string; taskId?: string; limit?: number; pageToken?: string },
  options: CallOptions,
): Promise<ConversationPage> {
  const { entries, nextPageToken } = await rpc.request({ case: "conversationQuery", value: query }, "conversation", options);
  return { calls: entries.map(recordOf), nextPageToken };
}

function recordOf(entry: ConversationEntry): CallRecord {
  const task = entry.task as TaskInfo;
  const messages: ChatMessage[] = [];
  const add = (role: ChatMessage["role"], text: string, question: boolean): ChatMessage => {
    const m: ChatMessage = { callId: task.taskId, role, text, question, parts: [] };
    messages.push(m);
    return m;
  };
  for (const e of [entry.request as StoredEvent, ...entry.events].map(eventOf)) {
    if (e.kind === "input") {
      const m: ChatMessage = add("caller", textOf(e.mediaType, e.data), false);
      if (e.mediaType !== "") m.parts.push(e);
    } else if (e.kind === "status") {
      add("agent", e.reason, true).questionId = e.seq;
    } else {
      const last: ChatMessage | undefined = messages.at(-1);
      const m: ChatMessage = last?.role === "agent" && !last.question ? last : add("agent", "", false);
      m.text += e.text;
      if (e.kind !== "text" || e.name !== "") m.parts.push(e);
    }
  }
  return { task, messages, truncated: entry.truncated };
}
