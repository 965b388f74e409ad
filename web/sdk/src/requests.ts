import type { Clock } from "./clock.js";
import { messageKey, Remembered } from "./dedupe.js";
import { AetherError, abortError } from "./errors.js";
import type { Deferred } from "./events.js";
import { deferred } from "./events.js";
import { randomId } from "./ids.js";
import type { Link } from "./link.js";
import type { Message } from "./message.js";
import { correlationId } from "./message.js";

/** How many may wait; more are refused. */
export const maxRequests = 1024;

/** The length of the part that all correlation ids of one client share. It identifies a late reply of any age. */
const idPrefix: number = 12;
/** The number of stale registrations that are cancelled at once. */
const cancelBatch: number = 64;
/** Bounds the remembered copies whose original may still be in the backlog. The original of a forgotten copy is a late reply. */
const maxCopied: number = 65_536;

/**
 * Requests that wait for an answer. A reply arrives as a delivery, and also as a copy outside the window;
 * the earlier one answers the request.
 */
export class Requests {
  readonly #prefix: string = randomId().slice(0, idPrefix);
  readonly #waiting = new Map<string, { answer: Deferred<Message>; began: number }>(); // oldest first
  readonly #copies = new Remembered(maxCopied);
  readonly #stale = new Set<string>(); // ended requests that the gateway may still have registered
  #link: Link | undefined;

  constructor(
    private readonly clock: Clock,
    /** Gets a reply that no request takes. */
    private readonly late: (reply: Message) => void,
  ) {}

  /** Whether one more may wait. */
  get full(): boolean {
    return this.#waiting.size >= maxRequests;
  }

  /** Makes a correlation id. */
  newId(): string {
    return this.#prefix + randomId().slice(idPrefix);
  }

  /** Waits for the answer with this correlation; `sent` fails if the request does. */
  async ask(correlation: string, timeoutMs: number, sent: Promise<unknown>, signal?: AbortSignal): Promise<Message> {
    const answer = deferred<Message>();
    this.#waiting.set(correlation, { answer, began: this.clock.now() });
    const fail = (reason: unknown): void => this.end(correlation, true)?.reject(reason);
    sent.catch(fail);
    const giveUp = (why: string) => fail(abortError(signal, "unknown") ?? new AetherError("CLIENT_NO_REPLY", why, { retryable: true }));
    const cancel = this.clock.after(timeoutMs, () => giveUp(`no reply within ${timeoutMs} ms`));
    const aborted = () => giveUp("no reply before the signal timed out");
    signal?.addEventListener("abort", aborted);
    try {
      return await answer.promise;
    } finally {
      cancel();
      signal?.removeEventListener("abort", aborted);
    }
  }

  /** A session has begun: registers the waiting requests, whose replies may be in the backlog by now. */
  begin(link: Link): void {
    this.#link = link;
    this.#stale.clear();
    const [oldest] = this.#waiting.values();
    if (oldest) this.register({ resume: [...this.#waiting.keys()], ageMs: BigInt(Math.ceil(this.clock.now() - oldest.began)) });
  }

  /** Takes a delivery that answers a request, waiting or ended. */
  answered(correlation: string, m: Message): boolean {
    if (!correlation.startsWith(this.#prefix)) return false;
    const answer = this.end(correlation, true);
    if (answer) answer.resolve(m);
    else if (!this.#copies.has(messageKey(m.source, m.topic, m.id))) this.late(m);
    return true;
  }

  /** Takes the copy of a reply. If the request has ended, the original has arrived or will be a late reply. */
  copied(m: Message): void {
    const correlation: string = m.metadata[correlationId] ?? "";
    this.#stale.delete(correlation);
    const answer = this.end(correlation, false);
    if (!answer) return;
    this.#copies.add(messageKey(m.source, m.topic, m.id));
    answer.resolve(m);
  }

  /** Ends a request that no receiver will answer. */
  dropped(correlation: string, reason: string): void {
    this.#stale.delete(correlation);
    this.end(correlation, false)?.reject(droppedError(reason));
  }

  close(why: AetherError): void {
    for (const { answer } of this.#waiting.values()) answer.reject(why);
    this.#waiting.clear();
  }

  /** Removes a waiting request. `registered` says that the gateway may still have its id. */
  private end(correlation: string, registered: boolean): Deferred<Message> | undefined {
    const request = this.#waiting.get(correlation);
    this.#waiting.delete(correlation);
    if (request && registered && this.#stale.add(correlation).size >= cancelBatch) {
      this.register({ cancel: [...this.#stale] });
      this.#stale.clear();
    }
    return request?.answer;
  }

  private register(value: { resume?: string[]; ageMs?: bigint; cancel?: string[] }): void {
    // This fails only with the session, and the next session registers again.
    this.#link?.send({ case: "awaitReplies", value }).catch((): void => undefined);
  }
}

/** The error of a request that its receiver has dropped. */
export function droppedError(reason: string): AetherError {
  return new AetherError("CLIENT_NO_REPLY", `the request was dropped: ${reason}`, { details: { reason: "dropped" } });
}
