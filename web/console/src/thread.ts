import { AetherError, type Answer, type CallRecord, denyForMessage, mayReply, type Session, type StoredFile, type TaskInfo, toolApprovalOf } from "@aether-gateway/sdk";
import { hintOf } from "./conversation.ts";
import { randomId } from "./directory.ts";
import { Transcript } from "./transcript.ts";

/** The calls of one page of history. */
export const pageSize = 20;

/** The errors with which an answer reports its outcome. Its status event has the same facts. */
const outcomes: ReadonlySet<string> = new Set(["CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED", "CLIENT_NEEDS_INPUT"]);

/** Changes whenever a call has new events other than output. */
const versionOf = (t: TaskInfo): string => `${t.status}/${t.attempt}/${t.turn}`;

function describe(action: string, e: unknown): string {
  if (!(e instanceof AetherError)) return `${action}: ${String(e)}`;
  if (e.code === "CLIENT_UNKNOWN_OUTCOME") return `${action}: the gateway did not respond. Try again.`;
  if (e.code === "ERR_STALE_QUESTION") return `${action}: the agent now asks another question (${e.code}). Read it before you reply.`;
  return `${action}: ${e.message} (${e.code}). ${hintOf(e.code, e.retryable, e.retryAfterMs)}`.trim();
}

/** One call, and the reader that keeps its transcript up to date. */
export class FollowedCall {
  /** The worker has lost its connection, and the gateway waits for it. */
  disconnected = false;
  /** Why the call is queued, as of the last listing. */
  queueReason = "";
  /** Why the answer cannot be read. */
  error = "";
  /** Of the last listing or page that had the call. */
  version = "";
  #answer: Answer | undefined;
  /** The fold of the events that were read. It replaces the transcript from a page. */
  readonly #replayed: Transcript;
  #reading = false;
  #stale = false;
  readonly #closed = new AbortController();

  constructor(
    public transcript: Transcript,
    private readonly attach: () => Promise<Answer>,
    private readonly changed: () => void,
  ) {
    this.#replayed = transcript.rewound();
  }

  get id(): string {
    return this.transcript.id;
  }

  /** Reads new events until the call ends or asks a question. */
  async follow(): Promise<void> {
    this.#stale = true;
    if (this.#reading) return;
    this.#reading = true;
    while (this.#stale && !this.#closed.signal.aborted) {
      this.#stale = false;
      await this.#read();
    }
    this.#reading = false;
  }

  async #read(): Promise<void> {
    try {
      const answer = await this.answer();
      this.error = "";
      for await (const event of answer.events({ signal: this.#closed.signal })) {
        this.#replayed.apply(event);
        this.transcript = this.#replayed;
        this.changed();
      }
    } catch (e) {
      if (this.#closed.signal.aborted || (e instanceof AetherError && outcomes.has(e.code))) return;
      this.error = describe("The answer could not be read", e);
      this.version = ""; // the next listing retries
    } finally {
      this.changed();
    }
  }

  async answer(): Promise<Answer> {
    const answer = this.#answer ?? (await this.attach());
    this.#answer ??= answer;
    return this.#answer;
  }

  /** Stops the reading. The call continues. */
  close(): void {
    this.#closed.abort();
  }
}

const replyFailed: string = "The reply failed";

/** A question of a call. */
export interface Question {
  call: FollowedCall;
  id: number;
  token?: string | undefined;
  text: string;
}

/** A request or a reply of the user. */
interface Outgoing {
  key: string;
  text: string;
  files: readonly File[];
  /** The first of those files, as far as they are uploaded. A retry must name the same uploads. */
  uploads: StoredFile[];
  /** The call that leaves the conversation for this one, with all later calls. */
  replaces?: FollowedCall;
}

/** The loaded part of one stored conversation. Its methods do not throw; they set {@link Thread.error}. */
export class Thread {
  /** Oldest first. Only the user's actions add to them. */
  calls: readonly FollowedCall[] = [];
  /** The requests and replies that the gateway has not confirmed yet. */
  sending: readonly Outgoing[] = [];
  loaded = false;
  error = "";
  #earlier = "";
  /** The last request that failed. Its key makes a retry idempotent. */
  #failed: Outgoing | undefined;
  /** The last reply that the gateway has stored. */
  #replied = "";
  #listed: ReadonlySet<string> = new Set();
  /** Orders loads and sends, so that a page has all calls that this thread made before it. */
  #queue: Promise<unknown> = Promise.resolve();
  #loadFailed = false;
  #closed = false;

  constructor(
    private readonly session: Pick<Session, "address" | "attach" | "call" | "conversation" | "upload">,
    readonly address: string,
    readonly contextId: string,
    private readonly changed: () => void,
  ) {}

  get hasEarlier(): boolean {
    return this.#earlier !== "";
  }

  /** The calls that have not ended. */
  get open(): FollowedCall[] {
    return this.calls.filter((c) => !c.transcript.ended);
  }

  /** The calls that Stop cancels. It spares an earlier one that waits, such as for a payment, or that has asked an approver. */
  get answering(): FollowedCall[] {
    const isBusy = ({ status, passages }: Transcript): boolean => ["queued", "running"].includes(status) && !passages.some((p) => p.asked?.approvers.length);
    return this.open.filter((c) => c === this.calls.at(-1) || isBusy(c.transcript));
  }

  /** Reports whether a call waits at a question that this user may answer. */
  asksUser({ transcript: { question } }: FollowedCall): boolean {
    return question !== undefined && (!question.asked || mayReply(question.asked, this.session.address));
  }

  /** The question of the newest call that waits for this user's reply. */
  get question(): Question | undefined {
    const call = this.calls.findLast((c) => this.asksUser(c));
    const asked = call?.transcript.question;
    return call && asked && { call, id: asked.seq, token: asked.asked?.token, text: asked.text };
  }

  /** Loads the newest page. It keeps the earlier pages if they join it without a gap. */
  async load(): Promise<void> {
    const ok = await this.#enqueue("The conversation could not be loaded", async () => {
      const page = await this.session.conversation(this.contextId, { limit: pageSize });
      const newest = page.calls.toReversed().map((r) => this.#adopt(r));
      const joint = newest[0] ? this.calls.indexOf(newest[0]) : -1;
      if (joint <= 0) this.#earlier = page.nextPageToken;
      const calls = [...this.calls.slice(0, Math.max(0, joint)), ...newest];
      for (const c of this.calls) if (!calls.includes(c)) c.close();
      this.calls = calls;
      this.loaded = true;
      if (this.#loadFailed) this.error = "";
    });
    this.#loadFailed = !ok;
  }

  /** Loads the page before the oldest loaded call. */
  async loadEarlier(): Promise<void> {
    this.error = "";
    await this.#enqueue("Earlier calls could not be loaded", async () => {
      if (!this.hasEarlier) return;
      const page = await this.session.conversation(this.contextId, { limit: pageSize, pageToken: this.#earlier });
      this.calls = [...new Set([...page.calls.toReversed().map((r) => this.#adopt(r)), ...this.calls])];
      this.#earlier = page.nextPageToken;
    });
  }

  /** Catches up with a listing of tasks, which shows the calls, replies and retries of other windows. */
  sync(tasks: readonly TaskInfo[]): void {
    const own = tasks.filter((t) => t.contextId === this.contextId);
    let missing = this.#loadFailed;
    for (const task of own) {
      const call = this.calls.find((c) => c.id === task.taskId);
      missing ||= !call && !this.#listed.has(task.taskId);
      if (call) this.#update(call, task);
    }
    this.#listed = new Set(own.map((t) => t.taskId));
    if (missing && this.error.startsWith(replyFailed)) this.error = ""; // another window has continued
    if (missing) void this.load();
    this.changed();
  }

  /** Replies to the question that the user saw, or makes a call if there was none. It returns whether the gateway stored the text. */
  async send(text: string, question: Question | undefined, files: readonly File[] = []): Promise<boolean> {
    const failed = this.#failed;
    const retry = failed?.text === text && !failed.replaces && failed.files.length === files.length && failed.files.every((f, i) => f === files[i]);
    return this.#submit(retry ? failed : { key: randomId(), text, files, uploads: [] }, question);
  }

  /** Replaces a call and all later ones with a request that has the same files. It returns whether the gateway stored that. */
  async replace(call: FollowedCall, text: string): Promise<boolean> {
    if (this.sending.some((r) => r.replaces === call)) return false; // a double click
    const failed = this.#failed;
    const retry = failed?.text === text && failed.replaces === call;
    const uploads = [...(call.transcript.passages[0]?.files ?? [])];
    return this.#submit({ key: retry ? failed.key : randomId(), text, files: [], uploads, replaces: call }, undefined);
  }

  async #submit(request: Outgoing, question: Question | undefined): Promise<boolean> {
    this.#failed = undefined;
    this.error = "";
    this.sending = [...this.sending, request];
    this.changed();
    const ok = await this.#enqueue(question ? replyFailed : "The call failed", async () => {
      try {
        const workspace = this.address.split("::")[1] ?? "";
        for (const file of request.files.slice(request.uploads.length)) request.uploads.push(await this.session.upload(file, { workspace }));
        await (question ? this.#respond(question, request) : this.#call(request));
      } catch (e) {
        if (e instanceof AetherError && e.code === "ERR_NOT_FOUND") request.uploads = []; // they may have expired
        throw e;
      } finally {
        this.sending = this.sending.filter((r) => r !== request);
      }
    });
    if (!ok) this.#failed = request;
    return ok;
  }

  /** Cancels calls, and returns whether the gateway has confirmed that. */
  stop(calls: readonly FollowedCall[] = this.answering): Promise<boolean> {
    this.error = "";
    return this.#attempt("The call could not be stopped", async () => {
      await Promise.all(calls.map(async (call) => {
        await (await call.answer()).cancel();
        void call.follow();
      }));
    });
  }

  /** Stops all reading. The calls continue. */
  close(): void {
    this.#closed = true;
    for (const call of this.calls) call.close();
  }

  async #call({ key, text, uploads: files, replaces }: Outgoing): Promise<void> {
    const replacement = replaces && { replaces: replaces.id, lastSeen: (this.calls.at(-1) ?? replaces).id };
    const answer = await this.session.call(this.address, text, { contextId: this.contextId, key, files, live: true, ...replacement });
    if (this.#closed || this.calls.some((c) => c.id === answer.id)) return;
    const call = new FollowedCall(new Transcript(answer.id, Date.now(), text, files), () => Promise.resolve(answer), this.changed);
    const kept = replaces && this.calls.includes(replaces) ? this.calls.indexOf(replaces) : this.calls.length;
    for (const replaced of this.calls.slice(kept)) replaced.close();
    this.calls = [...this.calls.slice(0, kept), call];
    void call.follow();
  }

  /** At an approval, a message that is no choice denies the tool call, and then reaches the agent. */
  async #respond(question: Question, request: Outgoing): Promise<void> {
    const { call, id } = question;
    const asked = call.transcript.passages.find((p) => p.seq === id)?.asked;
    if (!asked || !toolApprovalOf(asked) || asked.choices.includes(request.text)) return this.#reply(question, request);
    const text = request.uploads.length === 0 ? request.text : undefined;
    const delivered = await denyForMessage(await this.session.attach(call.id), asked, this.session.address, text);
    void call.follow();
    if (!delivered) await this.#call(request);
  }

  async #reply({ call, id, token }: Question, { text, uploads: files }: Outgoing): Promise<void> {
    const reply = JSON.stringify([call.id, id, token, text]);
    if (reply === this.#replied && files.length === 0) return; // a double click
    try {
      await (await call.answer()).reply(text, { question: id, questionToken: token, files });
      this.#replied = reply;
    } finally {
      // After a rejection this shows the reply of the window that was faster.
      void call.follow();
    }
  }

  #adopt(record: CallRecord): FollowedCall {
    const { task } = record;
    const known = this.calls.find((c) => c.id === task.taskId);
    if (known) {
      this.#update(known, task);
      return known;
    }
    const call = new FollowedCall(Transcript.of(record), () => this.session.attach(task.taskId, { live: true }), this.changed);
    call.version = versionOf(task);
    if (this.#closed) call.close();
    if (!call.transcript.ended) void call.follow();
    return call;
  }

  #update(call: FollowedCall, task: TaskInfo): void {
    call.queueReason = task.queueReason;
    call.disconnected = task.disconnectedAt > 0n;
    if (call.version === versionOf(task)) return;
    call.version = versionOf(task);
    void call.follow();
  }

  #enqueue(action: string, run: () => Promise<void>): Promise<boolean> {
    const done = this.#queue.then(() => this.#attempt(action, run));
    this.#queue = done;
    return done;
  }

  async #attempt(action: string, run: () => Promise<void>): Promise<boolean> {
    try {
      await run();
      return true;
    } catch (e) {
      this.error = describe(action, e);
      return false;
    } finally {
      this.changed();
    }
  }
}
