import type { UIMessage } from "ai";
import { Remembered } from "../dedupe.js";
import { metadataOf } from "./parts.js";

/** How many calls a transport remembers. It forgets the oldest. */
const maxCalls: number = 10_000;

/** The calls that a transport's chats have made or shown. A chat has already dropped the later messages when it sends an edit. */
export class PageCalls {
  readonly #own: Remembered = new Remembered(maxCalls);
  readonly #seen: Remembered = new Remembered(maxCalls);
  readonly #stored: Remembered = new Remembered(maxCalls);
  /** The calls and replies that the gateway has not confirmed. */
  readonly #sending = new Set<Promise<unknown>>();

  addOwn(callId: string): void {
    this.#own.add(callId);
    this.#stored.add(callId);
    this.#seen.add(callId);
  }

  addSeen(callId: string): void {
    this.#seen.add(callId);
  }

  /** Records that a conversation has had a call. A page that stores messages itself can also show calls that have long expired. */
  addStored(callId: string): void {
    this.#stored.add(callId);
  }

  addShown(messages: readonly UIMessage[]): void {
    for (const { callId } of messages.map(metadataOf)) if (callId) this.#seen.add(callId);
  }

  isOwn(callId: string): boolean {
    return this.#own.has(callId);
  }

  wasStored(callId: string): boolean {
    return this.#stored.has(callId);
  }

  isSeen(callId: string): boolean {
    return this.#seen.has(callId);
  }

  /** Makes {@link confirmed} wait for a call or a reply. */
  track(sending: Promise<unknown>): void {
    const forget = (): boolean => this.#sending.delete(sending);
    this.#sending.add(sending);
    sending.then(forget, forget); // the stream reports its error
  }

  /** Resolves when the gateway has confirmed or rejected all that has been sent. */
  async confirmed(): Promise<void> {
    await Promise.allSettled(this.#sending);
  }
}
