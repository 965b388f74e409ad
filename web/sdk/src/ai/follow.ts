import type { ChatStatus, UIMessage } from "ai";
import type { CallRecord } from "../calls/history.js";
import { isGone } from "../calls/files.js";
import { randomId } from "../ids.js";
import { invalid } from "../options.js";
import type { Session } from "../session.js";
import type { Merged } from "./newcalls.js";
import { NewCalls } from "./newcalls.js";
import type { PageCalls } from "./pagecalls.js";
import type { CallMessage, CallMetadata } from "./parts.js";
import { metadataOf } from "./parts.js";
import { hasUnsentResponse, isResumable, keepApprovalLast } from "./reminders.js";
import type { StoredChats } from "./stored.js";

/** The members of the AI SDK's `Chat` that `follow` uses. */
export interface FollowedChat {
  readonly id: string;
  readonly status: ChatStatus;
  messages: UIMessage[];
  resumeStream(): Promise<void>;
  /** Rules out the result of `useChat`, which is a copy from one render. */
  readonly setMessages?: "follow needs the result of new Chat(...), not that of useChat";
}

/** The options of `follow`. */
export interface FollowOptions {
  /** The time between two polls for turns that began elsewhere; default 10,000. With 0, the chat gets no such turns. */
  intervalMs?: number | undefined;
}

const defaultIntervalMs: number = 10_000;
const questionIntervalMs: number = 1000;

const isWorking = ({ status }: Partial<CallMetadata>): boolean => status === "running" || status === "queued";

/** Updates a chat when a question is closed or a turn begins or is removed elsewhere. The chat has no open stream at a question, because it could not send then. */
export class Follower {
  /** The version of each open call that the chat is known to show. */
  readonly #versions = new WeakMap<UIMessage, string>();
  readonly #newCalls: NewCalls;
  readonly #intervalMs: number;
  readonly #stopping: AbortController = new AbortController();
  /** It is undefined while a poll runs. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** When the next poll for new calls is due, on the clock of `performance`. */
  #dueAt: number = 0;
  /** The first poll finds out which calls are old, so a hidden page makes it too. */
  #hasPolled: boolean = false;
  #respond: ((message: UIMessage) => Promise<unknown>) | undefined;

  constructor(private readonly chat: FollowedChat, private readonly stored: StoredChats, private readonly page: PageCalls, private readonly session: Session, { intervalMs = defaultIntervalMs }: FollowOptions) {
    if (!(typeof intervalMs === "number" && intervalMs >= 0)) throw invalid(`intervalMs must be 0 or a positive number, not ${intervalMs}`);
    if ("setMessages" in chat) throw invalid("follow cannot update the result of useChat; create the chat with new Chat(...), and pass it to both follow and useChat({ chat })");
    this.#intervalMs = intervalMs;
    this.#newCalls = new NewCalls(chat.id, stored, page);
  }

  /** `respond` sends the response to the approval in a message. */
  start(respond: (message: UIMessage) => Promise<unknown>): void {
    this.#respond = respond;
    const { signal } = this.#stopping;
    globalThis.document?.addEventListener("visibilitychange", (): void => this.#pollSoon(), { signal });
    const unsubscribe = this.session.on("state", (): void => {
      if (this.session.state === "connected") this.#pollSoon();
    });
    signal.addEventListener("abort", unsubscribe);
    this.page.addShown(this.chat.messages);
    this.#pollAfter(0);
  }

  stop(): void {
    this.#stopping.abort();
    clearTimeout(this.#timer);
  }

  /** Keeps the reminders that a chat has yet to show, before an edit removes them from its conversation. */
  async prepareEdit(chatId: string): Promise<void> {
    if (chatId !== this.chat.id) return;
    await this.#newCalls.saveUnseenReminders();
    this.#dueAt = 0;
  }

  /**
   * Brings back the calls that a chat has dropped for a rejected edit. An edited text stays as an unsent message, under
   * a new id because its original returns too. The request of a regenerated answer needs no such copy.
   */
  undoEdit(chatId: string, messageId: string, isEdited: boolean, callIds: readonly string[]): void {
    const { chat } = this;
    if (chatId !== chat.id || this.#intervalMs === 0) return;
    chat.messages = chat.messages.flatMap((m: UIMessage): UIMessage[] => {
      if (m.id !== messageId) return [m];
      return isEdited ? [{ ...m, id: randomId() }] : [];
    });
    this.#newCalls.showAgain(callIds);
    this.#dueAt = 0;
  }

  /**
   * Brings back the calls that a chat has dropped for an edit which has not replaced them. The edited message gets a new id,
   * because its original returns too. Returns false if it does not follow that chat.
   */
  showKept(chatId: string, messageId: string, newId: string, callIds: readonly string[]): boolean {
    const { chat } = this;
    if (chatId !== chat.id || this.#intervalMs === 0) return false;
    chat.messages = chat.messages.map((m: UIMessage): UIMessage => (m.id === messageId ? { ...m, id: newId } : m));
    this.#newCalls.showAgain(callIds);
    this.#dueAt = 0;
    return true;
  }

  get #idle(): boolean {
    return !this.#stopping.signal.aborted && (this.chat.status === "ready" || this.chat.status === "error");
  }

  #pollSoon(): void {
    this.#dueAt = 0;
    if (this.#timer !== undefined) this.#pollAfter(0);
  }

  #pollAfter(ms: number): void {
    clearTimeout(this.#timer);
    if (!this.#stopping.signal.aborted) this.#timer = setTimeout((): void => void this.#poll(), ms);
  }

  /** It ignores errors: the session reports a lost connection, and the next poll tries again. */
  async #poll(): Promise<void> {
    this.#timer = undefined;
    this.page.addShown(this.chat.messages);
    for (const [callId, message] of this.#idle ? this.#openCalls() : []) {
      if (hasUnsentResponse(message, this.chat.messages)) await this.#respond?.(message).catch((): undefined => undefined);
      await this.#catchUp(callId, message).catch((): undefined => undefined);
    }
    const isWatched: boolean = !(this.#hasPolled && globalThis.document?.hidden);
    if (this.#intervalMs > 0 && this.#idle && isWatched && performance.now() >= this.#dueAt) await this.#addNewCalls().catch((): undefined => undefined);
    this.#pollAfter(Math.min(this.#intervalMs || questionIntervalMs, questionIntervalMs));
  }

  async #addNewCalls(): Promise<void> {
    const { chat } = this;
    const before: UIMessage[] = [...chat.messages];
    this.#dueAt = performance.now() + this.#intervalMs;
    const merged: Merged | undefined = await this.#newCalls.merge(before);
    const isUnchanged: boolean = chat.messages.length === before.length && before.every((m: UIMessage, i: number): boolean => m.id === chat.messages[i]?.id);
    if (!merged || !this.#idle || !isUnchanged) return;
    merged.accept();
    this.#hasPolled = true;
    if (merged.messages.length === before.length && merged.messages.every((m: UIMessage, i: number): boolean => m === before[i])) return;
    keepApprovalLast(merged.messages);
    const last: UIMessage | undefined = merged.messages.at(-1);
    // An answer may have changed in place meanwhile.
    chat.messages = merged.messages.map((m: UIMessage): UIMessage => chat.messages[before.indexOf(m)] ?? m);
    this.page.addShown(merged.messages);
    if (last !== before.at(-1) && isWorking(metadataOf(last))) await chat.resumeStream();
  }

  /** Returns the last message of each open call. It omits a last answer that the user has stopped reading. */
  #openCalls(): [string, UIMessage][] {
    const { messages } = this.chat;
    const lastByCall = new Map(messages.map((m: UIMessage): [string, UIMessage] => [metadataOf(m).callId ?? "", m]));
    return [...lastByCall].filter(([, m]): boolean => metadataOf(m).status === "waiting_input" || (isWorking(metadataOf(m)) && !isResumable(m, messages)));
  }

  async #catchUp(callId: string, shown: UIMessage): Promise<void> {
    const { chat, stored } = this;
    const version: string = await stored.versionOf(callId).catch((error: unknown): string => {
      if (!isGone(error)) throw error;
      return "deleted";
    });
    if (version === this.#versions.get(shown)) return;
    const call: CallRecord | undefined = await stored.find(chat.id, callId);
    const all: CallMessage[] = call ? await stored.messagesOf(call) : [];
    const position: number = chat.messages.indexOf(shown);
    if (!this.#idle || position < 0) return;
    this.#versions.set(shown, version);
    if (!call) this.#dueAt = 0; // the next merge removes it
    const start: number = all.findIndex((m: CallMessage): boolean => m.id === shown.id);
    const [before, now] = [metadataOf(shown), metadataOf(all.at(-1))];
    if (start < 0 || (now.status === before.status && now.questionId === before.questionId)) return;
    const resumes: boolean = isResumable(shown, chat.messages);
    chat.messages = chat.messages.toSpliced(position, 1, ...all.slice(start));
    if (resumes && isWorking(now)) await chat.resumeStream();
  }
}
