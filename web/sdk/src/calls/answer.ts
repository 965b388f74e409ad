import { checkKey } from "../base/emptyoptions.js";
import * as known from "../base/known.js";
import type { CallOptions } from "../calls.js";
import { rejection } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { TaskEventBatch } from "../gen/aether/v1/call_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as Kind, TaskOperation_OpType as Op, TaskQuery_OpType as Query, TaskStatus } from "../gen/aether/v1/task_pb.js";
import { randomId } from "../ids.js";
import { invalid } from "../options.js";
import type { Content } from "./content.js";
import { textOf } from "./content.js";
import type { Cursor, Feeds } from "./feeds.js";
import type { FilesOptions, StoredFile } from "./files.js";
import { Files } from "./files.js";
import type { Question } from "./question.js";
import { InputRequired, questionOf } from "./question.js";
import type { Rpc } from "./rpc.js";

/** One stored event of a call. */
export interface AnswerEvent {
  /** Counts from 1, without holes. With the option `live` it has holes, and can be 0. */
  readonly seq: number;
  readonly attempt: number;
  /** At "reset", discard the earlier output. The output that remains valid follows again. A later gateway may add kinds. */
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
  /** Of a status event: the call waits for a fix of the agent, and will then continue. Any later status or output ends that. */
  readonly held?: boolean;
  /** Of a status event that asks a question: the question's id. */
  readonly question?: number;
  /** Of such an event: the question, with its data and choices. */
  readonly asked?: Question;
  /** Of an input event: the id of the user who replied, or the identity of another principal. */
  readonly by?: string;
  /** Of an input event that selects a choice: the comment that came with it. */
  readonly note?: string;
  /** Of an input event: it is a further message of the caller, and no reply. */
  readonly interjected?: boolean;
  /** Of such an event: the handler has not read it. */
  readonly unread?: boolean;
  /** Of output that follows a reset again: the `seq` at which it first ended. */
  readonly originSeq?: number;
  /** The attachments of an input event, or the file of a data event from `writeFile`, whose `data` is then only a placeholder. */
  readonly files?: readonly StoredFile[];
}

/** The options of reading an answer. */
export interface ReadOptions {
  signal?: AbortSignal;
  /** Gets the reason why the call has not started, after a few seconds and whenever it changes. It also gets the notice of a call that is held. */
  onQueued?: (reason: string) => void;
}

/** Converts a stored event. */
export function eventOf(e: StoredEvent, files?: Files): AnswerEvent {
  const status: boolean = e.kind === Kind.STATUS;
  const asks: boolean = (e.status === TaskStatus.WAITING_INPUT || e.status === TaskStatus.WAITING_AUTHORITY) && !e.paused;
  return {
    seq: Number(e.seq),
    attempt: e.attempt,
    kind: (Kind[e.kind] ?? String(e.kind)).toLowerCase(),
    text: e.kind === Kind.TEXT && e.name === "" ? textOf("", e.data) : "",
    name: e.name,
    mediaType: e.mediaType,
    data: status ? new Uint8Array() : e.data,
    status: status ? (TaskStatus[e.status] ?? "").toLowerCase() : "",
    reason: status ? textOf("", e.data) : "",
    timestamp: new Date(Number(e.atMs)),
    ...(asks && { question: Number(e.seq), asked: questionOf(e) }),
    ...(files && e.files.length > 0 && { files: files.wrap(e.files) }),
    ...(e.interjected && { interjected: true, unread: e.unread }),
    ...(e.held && { held: true }),
    ...(e.note && { note: e.note }),
    ...(e.by !== "" && { by: e.by }),
    ...(e.originSeq > 0n && { originSeq: Number(e.originSeq) }),
  };
}

/**
 * Reads the stored output of a call. It needs no closing. Iterate over it, or call {@link text}, in
 * one place at a time; `attach` makes further readers.
 */
export class Answer implements AsyncIterable<AnswerEvent> {
  /** @internal */
  protected cursor: Cursor;
  #json: Uint8Array | undefined;
  #status: string = "";
  #held: boolean = false;
  #text: string = "";
  #asked: Question | undefined;
  readonly #afterSeq: number;
  readonly #endUser: string;
  readonly #files: Files;
  #written: readonly StoredFile[] = [];

  /** @internal */
  constructor(
    /** The call's task id. */
    readonly id: string,
    private readonly rpc: Rpc,
    private readonly feeds: Feeds,
    { afterSeq = 0, endUser = "", live = false, early = "" }: { early?: string; live?: boolean | undefined; afterSeq?: number | undefined; endUser?: string } = {},
  ) {
    if (!(Number.isSafeInteger(afterSeq) && afterSeq >= 0)) throw invalid(`afterSeq is ${afterSeq}`);
    this.cursor = { afterSeq: BigInt(afterSeq), live, early };
    this.#afterSeq = afterSeq;
    this.#endUser = endUser;
    this.#files = new Files(rpc, endUser);
  }

  /** The status as of the last event that was read; "" before the first. */
  get status(): string {
    return this.#status;
  }

  /** As of the last event that was read, the call waits for a fix of the agent. */
  get held(): boolean {
    return this.#held;
  }

  /** The id of the last question that was read; 0 before the first. */
  get question(): number {
    return this.#asked?.id ?? 0;
  }

  /** The {@link Question.token} of that question. */
  get questionToken(): string | undefined {
    return this.#asked?.token;
  }

  /** The valid files from `writeFile`, as far as the answer was read. */
  get files(): readonly StoredFile[] {
    return this.#written;
  }

  [Symbol.asyncIterator](): AsyncIterator<AnswerEvent> {
    return this.events();
  }

  /**
   * Yields each event once and in order, across reconnects, until the call ends or asks a question. A later iteration
   * continues after the last yielded event. Unless the call completes, it throws CLIENT_CALL_FAILED or
   * CLIENT_CALL_CANCELLED with the reason as the message, or an {@link InputRequired} with the question. It waits
   * while the call sleeps. `signal` stops the reading with its reason; the call continues.
   */
  events(options: ReadOptions = {}): AsyncGenerator<AnswerEvent, void> {
    known.check(options, known.readOptions);
    return this.consume(this.batches(options.signal), options);
  }

  /** @internal */
  protected batches(signal: AbortSignal | undefined): AsyncGenerator<TaskEventBatch, void> {
    return this.feeds.read(this.id, this.#endUser, () => this.cursor, signal);
  }

  /** @internal */
  protected async *consume(batches: AsyncIterable<TaskEventBatch>, options: ReadOptions): AsyncGenerator<AnswerEvent, void> {
    for await (const batch of batches) {
      if (batch.queueReason) options.onQueued?.(batch.queueReason);
      for (const stored of batch.events) {
        options.signal?.throwIfAborted();
        const completed: StoredEvent | Promise<StoredEvent> = this.complete(stored, batch, options);
        const e: AnswerEvent = eventOf(completed instanceof Promise ? await completed : completed, this.#files);
        if (e.kind === "reset") [this.#written, this.#json] = [[], undefined];
        if (e.kind === "data" && e.name === "" && !e.files && /^application\/json\s*(;|$)/i.test(e.mediaType)) this.#json = e.data;
        if (e.kind === "data" && e.files) this.#written = [...this.#written, ...e.files];
        this.cursor.afterSeq = stored.seq || this.cursor.afterSeq;
        if (stored.seq) this.cursor.afterAtMs = stored.atMs;
        if (stored.position) this.cursor.position = stored.position;
        this.#status = e.status || this.#status;
        if (stored.kind === Kind.STATUS) this.#held = stored.held;
        this.#text = e.kind === "reset" ? "" : this.#text + e.text;
        this.#asked = e.asked ?? this.#asked;
        if (e.held && !batch.status && stored === batch.events.findLast(({ kind }) => kind !== Kind.INPUT)) options.onQueued?.(e.reason);
        yield e;
      }
      if (!batch.status) continue;
      const { status, reason, asked } = eventOf(batch.status);
      this.#status = status;
      this.#held = false;
      this.#asked = asked ?? this.#asked;
      if (status === "completed") return;
      if (status === "cancelled") throw new AetherError("CLIENT_CALL_CANCELLED", reason || "the call was cancelled");
      throw status.startsWith("waiting") ? new InputRequired(reason, asked) : new AetherError("CLIENT_CALL_FAILED", reason);
    }
  }

  /** Gets each event before the reader does, and fetches content that has travelled as a file. @internal */
  protected complete(event: StoredEvent, _batch: TaskEventBatch, options: ReadOptions): StoredEvent | Promise<StoredEvent> {
    return event.files.length > 0 ? this.#files.fetch(event, { ...options, patient: true }) : event;
  }

  /** Returns why the call has not started, for example because its target is offline or busy; "" unless it is queued or waits for room in the storage quota. */
  async queueReason(options: CallOptions = {}): Promise<string> {
    known.check(options, known.callOptions);
    const { success, error, task } = await this.rpc.request({ case: "taskQuery", value: { op: Query.GET, taskId: this.id } }, "taskQuery", options);
    if (!success) throw rejection(error);
    return task?.queueReason ?? "";
  }

  /** Reads the remaining events, and returns the whole valid main output. It throws if the call fails, is cancelled or asks a question; see {@link events}. */
  async text(options: ReadOptions = {}): Promise<string> {
    const events: AsyncGenerator<AnswerEvent, void> = this.events(options);
    while (!(await events.next()).done);
    return this.#text;
  }

  /** Reads the remaining events, and parses the last valid JSON part of the main output. Without one it throws ERR_INVALID_ARGUMENT. */
  async json(options: ReadOptions = {}): Promise<unknown> {
    await this.text(options);
    if (!this.#json) throw invalid("the answer has no JSON part; its text is in text()");
    return JSON.parse(textOf("", this.#json));
  }

  /**
   * Answers the question whose id is `question`; 0 is ERR_INVALID_ARGUMENT. The default is the last question that was read,
   * or the call's first if none was, so that a repeat cannot approve a later one. If that question is closed, for example because another window has replied, it throws
   * ERR_STALE_QUESTION while the call waits at another question, and ERR_INVALID_ARGUMENT while it waits at none.
   * A reply outside the question's choices is ERR_INVALID_ARGUMENT, and the question stays open.
   * Pass `questionToken` too if another reader has read the question; this one remembers the token of its last question.
   */
  async reply(content: Content, options: CallOptions & FilesOptions & { question?: number | undefined; questionToken?: string | undefined } = {}): Promise<void> {
    known.check(options, known.replyOptions);
    const named: number | undefined = options.question;
    if (named !== undefined && !(Number.isSafeInteger(named) && named > 0)) throw invalid(`${named} is not the id of a question`);
    const question: number = named ?? (this.question || (await this.#unreadQuestion(options)));
    const questionToken: string = options.questionToken || (question === this.question && this.questionToken) || "";
    if (typeof questionToken !== "string") throw invalid("questionToken is not a string");
    this.feeds.dropEarly(this.cursor.early); // it would end at the question
    await this.#files.reply({ taskId: this.id, question: BigInt(question), questionToken, endUser: this.#endUser }, content, { ...options, taskId: this.id });
  }

  /**
   * Adds a message to the open call, for its handler's `call.messages()`. It answers no question. It throws ERR_INVALID_ARGUMENT if the
   * call has ended, or if its handler lacks the option `messages`. A message that repeats `key` and the content has no effect.
   */
  async send(content: Content, options: CallOptions & FilesOptions & { key?: string } = {}): Promise<void> {
    known.check(options, known.followUpOptions);
    checkKey("a follow-up", options.key);
    const key: string = options.key || randomId();
    await this.#files.attach(content, { ...options, taskId: this.id }, (input) => {
      const value = { taskId: this.id, key, endUser: this.#endUser, message: { kind: Kind.INPUT, ...input } };
      return this.rpc.request({ case: "sendToCall", value }, "callDone", options);
    });
  }

  /**
   * Returns the question that a reader answers if it has read none. That is the event after which it has attached if that
   * is a question, and otherwise the call's first. It is 0 while the call is paused, because a pause has no id.
   */
  async #unreadQuestion({ signal, timeoutMs = 30_000 }: CallOptions): Promise<number> {
    const reading: AbortController = new AbortController();
    const abort = (): void => reading.abort(signal?.aborted ? signal.reason : new AetherError("CLIENT_NOT_SENT", "the reply was not sent in time", { retryable: true }));
    const timer: ReturnType<typeof setTimeout> = setTimeout(abort, Math.min(timeoutMs, 2 ** 31 - 1));
    signal?.addEventListener("abort", abort);
    try {
      signal?.throwIfAborted();
      let first: number = 0;
      let paused: boolean = false;
      for await (const stored of this.feeds.stored(this.id, this.#endUser, { afterSeq: 0n, skipOutput: true }, reading.signal)) {
        if (stored.kind !== Kind.STATUS) continue;
        const { question = 0 } = eventOf(stored);
        if (question !== 0 && question === this.#afterSeq) return question;
        first ||= question;
        paused = stored.paused;
      }
      return paused ? 0 : first;
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
    }
  }

  /** Cancels the call and its children, and aborts their handlers' signals. The output so far stays readable. Cancelling a call that has ended has no effect. */
  async cancel(options: CallOptions = {}): Promise<void> {
    known.check(options, known.callOptions);
    try {
      await this.rpc.operate({ op: Op.CANCEL, taskId: this.id, endUser: this.#endUser }, options);
    } catch (e) {
      // The gateway rejects only the cancellation of an ended task in this way.
      if (!(e instanceof AetherError && e.code === "ERR_INVALID_ARGUMENT" && e.details["rejected"])) throw e;
    }
  }
}
