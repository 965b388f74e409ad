import type { ChatStatus, UIMessage } from "ai";
import type { CallRecord } from "../calls/history.js";
import type { CallMessage, CallMetadata } from "./parts.js";
import { metadataOf } from "./parts.js";
import type { StoredChats } from "./stored.js";

/** The members of the AI SDK's `Chat` that `follow` uses. */
export interface FollowedChat {
  readonly id: string;
  readonly status: ChatStatus;
  messages: UIMessage[];
  resumeStream(): Promise<void>;
}

const intervalMs: number = 1000;

const isWorking = ({ status }: Partial<CallMetadata>): boolean => status === "running" || status === "queued";

/** Updates a chat when a question is closed elsewhere. The chat has no open stream at a question, because it could not send then. */
export class Follower {
  /** The version of each open call that the chat is known to show. */
  readonly #versions = new WeakMap<UIMessage, string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #stopped: boolean = false;

  constructor(private readonly chat: FollowedChat, private readonly stored: StoredChats) {}

  start(): void {
    if (!this.#stopped) this.#timer = setTimeout((): void => void this.#poll(), intervalMs);
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
  }

  get #idle(): boolean {
    return !this.#stopped && (this.chat.status === "ready" || this.chat.status === "error");
  }

  async #poll(): Promise<void> {
    for (const [callId, message] of this.#idle ? this.#openCalls() : []) {
      // The session reports a lost connection, and the next poll tries again.
      await this.#catchUp(callId, message).catch((): undefined => undefined);
    }
    this.start();
  }

  /** Returns the last message of each open call. It omits a last answer that the user has stopped reading. */
  #openCalls(): [string, UIMessage][] {
    const { messages } = this.chat;
    const lastByCall = new Map(messages.map((m: UIMessage): [string, UIMessage] => [metadataOf(m).callId ?? "", m]));
    return [...lastByCall].filter(([, m]): boolean => metadataOf(m).status === "waiting_input" || (isWorking(metadataOf(m)) && m !== messages.at(-1)));
  }

  async #catchUp(callId: string, shown: UIMessage): Promise<void> {
    const { chat, stored } = this;
    const version: string = await stored.versionOf(callId);
    if (version === this.#versions.get(shown)) return;
    const call: CallRecord | undefined = await stored.find(chat.id, callId);
    const all: CallMessage[] = call ? await stored.messagesOf(call) : [];
    const position: number = chat.messages.indexOf(shown);
    if (!this.#idle || position < 0) return;
    this.#versions.set(shown, version);
    const start: number = all.findIndex((m: CallMessage): boolean => m.id === shown.id);
    const [before, now] = [metadataOf(shown), metadataOf(all.at(-1))];
    if (start < 0 || (now.status === before.status && now.questionId === before.questionId)) return;
    const isLast: boolean = position === chat.messages.length - 1;
    chat.messages = chat.messages.toSpliced(position, 1, ...all.slice(start));
    if (isLast && isWorking(now)) await chat.resumeStream();
  }
}
