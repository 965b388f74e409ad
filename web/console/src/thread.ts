import { AetherError, type CallRecord, denyForMessage, mayReply, type Session, type TaskInfo, toolApprovalOf } from "@aether-gateway/sdk";
import { randomId } from "./directory.ts";
import { changeDraft, type Outgoing, prependToDraft, type QuestionName, readDraft, type Typed, untyped } from "./drafts.ts";
import { codeOf, explain, type Failure, failureOf, mayRetry } from "./failure.ts";
import { FollowedCall } from "./followedcall.ts";
import { line } from "./format.ts";
import { Transcript } from "./transcript.ts";

/** The calls of one page of history. */
export const pageSize = 20;

/** Changes whenever a call has new events other than output. */
const versionOf = (t: TaskInfo): string => `${t.status}/${t.attempt}/${t.turn}`;

const replyFailed: string = "The reply failed.";

/** A question of a call. */
export interface Question extends QuestionName {
  text: string;
}

/** Names a conversation. */
export interface ThreadName {
  address: string;
  contextId: string;
  /** Its draft has the unconfirmed messages, which outlive a thread. */
  draftKey: string;
}

/** Reports whether a call shows that a message has arrived, although its confirmation was lost. The ids of calls ascend. */
function hasArrived({ text, question, lastSeen }: Outgoing, { id, passages }: Transcript): boolean {
  if (id === question?.callId) return passages.some((p) => p.kind === "input" && p.seq > question.id && p.text === text);
  return lastSeen !== undefined && id > lastSeen && passages[0]?.text === text;
}

/** The loaded part of one stored conversation. Its methods do not throw; they set {@link Thread.error}. */
export class Thread {
  /** Oldest first. Only the user's actions add to them. */
  calls: readonly FollowedCall[] = [];
  loaded = false;
  /** Another window has deleted the conversation. */
  deleted = false;
  error: Failure | undefined;
  #earlier = "";
  /** The last reply that the gateway has stored. */
  #replied = "";
  #listed: ReadonlySet<string> = new Set();
  #existed = false;
  /** The calls that are known to be other messages than the unconfirmed ones, even if their text is the same. */
  readonly #confirmed = new Set<string>();
  /** Orders loads and sends, so that a page has all calls that this thread made before it. */
  #queue: Promise<unknown> = Promise.resolve();
  #loadFailed = false;
  #closed = false;

  constructor(
    private readonly session: Pick<Session, "address" | "attach" | "call" | "conversation" | "upload">,
    private readonly name: ThreadName,
    private readonly redraw: () => void,
  ) {}

  /** The requests and replies that the gateway has not confirmed yet. */
  get outgoing(): readonly Outgoing[] {
    return readDraft(this.name.draftKey).outgoing;
  }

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
    return call && asked && { callId: call.id, id: asked.seq, token: asked.asked?.token, text: asked.text };
  }

  /** Returns the key of the draft with which the user edits a call's request. */
  editKey(call: FollowedCall): string {
    return `${this.name.draftKey} ${call.id}`;
  }

  /** Returns a warning of what a replacement of a call does not undo, or withdraws; "" if there is nothing. */
  warningFor(call: FollowedCall): string {
    const replaced = this.calls.slice(this.calls.indexOf(call)).map((c) => c.transcript);
    const tools = [...new Set(replaced.flatMap((t) => t.toolsRun.map((tool) => `“${line(tool.name)}”`)))];
    return [
      tools.length > 0 && `The agent has already run the ${tools.length > 1 ? "tools" : "tool"} ${tools.join(", ")}. That is not undone, and the agent may do it again.`,
      tools.length === 0 && replaced.some((t) => t.hasPlainReply) && "The agent may have acted on a reply. That is not undone, and the agent may do it again.",
      replaced.some((t) => !t.ended) && "A request that is still open will be withdrawn.",
    ].filter(Boolean).join(" ");
  }

  /** Loads the newest page. It keeps the earlier pages if they join it without a gap. */
  async load(): Promise<void> {
    const ok = await this.#enqueue("The conversation could not be loaded.", async () => {
      const page = await this.session.conversation(this.name.contextId, { limit: pageSize });
      const newest = page.calls.toReversed().map((r) => this.#adopt(r));
      const joint = newest[0] ? this.calls.indexOf(newest[0]) : -1;
      if (joint <= 0) this.#earlier = page.nextPageToken;
      const calls = [...this.calls.slice(0, Math.max(0, joint)), ...newest];
      for (const c of this.calls) if (!calls.includes(c)) c.close();
      this.deleted = calls.length === 0 && (this.deleted || this.calls.length > 0);
      this.calls = calls;
      this.loaded = true;
      if (this.#loadFailed) this.error = undefined;
    });
    this.#loadFailed = !ok;
  }

  /** Loads the page before the oldest loaded call. */
  async loadEarlier(): Promise<void> {
    this.error = undefined;
    await this.#enqueue("Earlier calls could not be loaded.", async () => {
      if (!this.hasEarlier) return;
      const page = await this.session.conversation(this.name.contextId, { limit: pageSize, pageToken: this.#earlier });
      this.calls = [...new Set([...page.calls.toReversed().map((r) => this.#adopt(r)), ...this.calls])];
      this.#earlier = page.nextPageToken;
    });
  }

  /** Catches up with a listing of tasks, which shows the calls, replies and retries of other windows. `exists` says that the conversation is listed. */
  sync(tasks: readonly TaskInfo[], exists: boolean): void {
    const own = tasks.filter((t) => t.contextId === this.name.contextId);
    let outdated = this.#loadFailed || (this.#existed && !exists);
    for (const task of own) {
      const call = this.calls.find((c) => c.id === task.taskId);
      outdated ||= !call && !this.#listed.has(task.taskId);
      if (call) this.#update(call, task);
    }
    this.#listed = new Set(own.map((t) => t.taskId));
    this.#existed = exists;
    // The listing has only the newest tasks.
    for (const call of this.open) if (!this.#listed.has(call.id)) void call.follow();
    if (outdated && this.error?.text.startsWith(replyFailed)) this.error = undefined; // another window has continued
    if (outdated) void this.load();
    this.#changed();
  }

  /** Sends the content of the form: a reply to the question that the user saw, or a call if there was none. */
  send(typed: Typed): Promise<boolean> {
    return this.#submit(typed, { isTyped: true });
  }

  /** Replies to a question with one of its choices. */
  choose(question: QuestionName, choice: string): Promise<boolean> {
    return this.#submit({ ...untyped, text: choice, question }, {});
  }

  /** Replaces a call and all later ones with a request that has the same files. */
  async replace(call: FollowedCall, text: string): Promise<boolean> {
    const earlier = this.outgoing.find((o) => o.replaces === call.id);
    if (earlier?.text === text) return this.retry(earlier);
    return this.#submit({ ...untyped, text }, { replaces: call.id });
  }

  /** Sends an unconfirmed message again, unless that is being done. The gateway stores it at most once. */
  async retry({ key }: Outgoing): Promise<boolean> {
    const message = this.outgoing.find((o) => o.key === key);
    if (!message?.failure) return false;
    this.#amend(key, { failure: "" });
    return this.#deliver(message);
  }

  /** Gives up an unconfirmed message. With `toForm`, its content returns to the form. */
  discard(message: Outgoing, toForm: boolean = false): void {
    if (!this.outgoing.some((o) => o.key === message.key)) return; // the user has signed out
    changeDraft(this.name.draftKey, { outgoing: this.outgoing.filter((o) => o.key !== message.key) });
    if (toForm) prependToDraft(this.name.draftKey, message);
  }

  #submit({ text, files, question }: Typed, more: Partial<Outgoing>): Promise<boolean> {
    const message: Outgoing = { key: randomId(), text, files, lostFiles: [], question, uploads: [], isTyped: false, lastSeen: this.#lastSeen, failure: "", ...more };
    changeDraft(this.name.draftKey, { outgoing: [...this.outgoing, message] });
    return this.#deliver(message);
  }

  get #lastSeen(): string | undefined {
    return this.loaded ? (this.calls.at(-1)?.id ?? "") : undefined;
  }

  #amend(key: string, change: Partial<Outgoing>): void {
    changeDraft(this.name.draftKey, { outgoing: this.outgoing.map((o) => (o.key === key ? { ...o, ...change } : o)) });
  }

  /** Returns whether the gateway has stored a message. One that may have arrived stays in its place, and a rejected one returns to the form. */
  #deliver(message: Outgoing): Promise<boolean> {
    this.error = undefined;
    const done = this.#queue.then(async () => {
      try {
        // A message can be sent while its conversation loads.
        if (message.lastSeen === undefined && message.failure === "") this.#amend(message.key, { lastSeen: this.#lastSeen });
        const workspace = this.name.address.split("::")[1] ?? "";
        for (const file of message.files.slice(message.uploads.length)) message.uploads.push(await this.session.upload(file, { workspace }));
        await (message.question ? this.#respond(message.question, message) : this.#call(message));
        this.discard(message);
        return true;
      } catch (e) {
        if (mayRetry(e)) this.#amend(message.key, { failure: explain(codeOf(e)) });
        else this.#reject(message, e);
        return false;
      } finally {
        this.#changed();
      }
    });
    this.#queue = done;
    return done;
  }

  #reject(message: Outgoing, e: unknown): void {
    this.discard(message, message.isTyped);
    if (!message.question) this.error = failureOf("The message was not sent.", e);
    else this.error = failureOf(replyFailed, e, codeOf(e) === "ERR_INVALID_ARGUMENT" ? "The question is closed, or takes only one of its choices." : undefined);
  }

  /** Removes the unconfirmed messages that the conversation has after all, and redraws. */
  readonly #changed = (): void => {
    for (const message of this.outgoing) {
      if (message.failure !== "" && this.calls.some((c) => (message.question || !this.#confirmed.has(c.id)) && hasArrived(message, c.transcript))) this.discard(message);
    }
    this.redraw();
  };

  /** Cancels calls, and returns whether the gateway has confirmed that. */
  stop(calls: readonly FollowedCall[] = this.answering): Promise<boolean> {
    this.error = undefined;
    return this.#attempt("The call could not be stopped.", async () => {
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

  async #call({ key, text, uploads, replaces, lastSeen }: Outgoing): Promise<void> {
    const replaced = this.calls.find((c) => c.id === replaces);
    const files = replaced?.transcript.passages[0]?.files ?? uploads;
    const replacement = replaces && { replaces, lastSeen: lastSeen ?? replaces };
    const answer = await this.session.call(this.name.address, text, { contextId: this.name.contextId, key, files, live: true, ...replacement });
    this.#confirmed.add(answer.id);
    if (this.#closed || this.calls.some((c) => c.id === answer.id)) return;
    const call = new FollowedCall(new Transcript(answer.id, Date.now(), text, files), () => Promise.resolve(answer), this.#changed);
    const kept = replaced ? this.calls.indexOf(replaced) : this.calls.length;
    for (const removed of this.calls.slice(kept)) removed.close();
    this.calls = [...this.calls.slice(0, kept), call];
    void call.follow();
  }

  /** At an approval, a message that is no choice denies the tool call, and then reaches the agent. */
  async #respond(question: QuestionName, message: Outgoing): Promise<void> {
    // A reply has no key, so a retry first looks whether it has arrived.
    const page = message.failure === "" ? undefined : await this.session.conversation(this.name.contextId, { limit: pageSize });
    if (page?.calls.some((record) => hasArrived(message, Transcript.of(record)))) return;
    const call = this.calls.find((c) => c.id === question.callId);
    if (!call) throw new AetherError("ERR_NOT_FOUND", "the conversation no longer has the call of this question");
    const asked = call.transcript.passages.find((p) => p.seq === question.id)?.asked;
    if (!asked || !toolApprovalOf(asked) || asked.choices.includes(message.text)) return this.#reply(call, question, message);
    const text = message.uploads.length === 0 ? message.text : undefined;
    const delivered = await denyForMessage(await this.session.attach(call.id), asked, this.session.address, text);
    void call.follow();
    if (!delivered) await this.#call(message);
  }

  async #reply(call: FollowedCall, { id, token }: QuestionName, { text, uploads: files }: Outgoing): Promise<void> {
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
    const call = new FollowedCall(Transcript.of(record), () => this.session.attach(task.taskId, { live: true }), this.#changed);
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
      this.error = failureOf(action, e);
      return false;
    } finally {
      this.#changed();
    }
  }
}
