// The option `inOrder`: the session retries a failed message in place, and never nacks it for a retry. The inbox puts a
// failed message back at the head of its queue. This file decides when the head may start, and when its tries are used up.
import { requestPrefix } from "../calls.js";
import type { Clock } from "../clock.js";
import { Confirmation } from "../connection/confirmation.js";
import type { Link } from "../link.js";
import type { Message } from "../message.js";

const maxTries: number = 20;
/** These three equal the gateway's default backoff. */
const firstBackoffMs: number = 200;
const maxBackoffMs: number = 30_000;
const jitter: number = 0.2;
/** Follows a try that does not count, so that work continues soon after an outage. */
const maxOutageBackoffMs: number = 5000;

/** Outlasts a session, so that a redelivery continues the count and the backoff. */
export interface FailedTries {
  key: string;
  counted: number;
  /** Since the last counted one. */
  uncounted: number;
  /** Of the last one. */
  reason: string;
  /** It is set during the backoff. */
  cancelBackoff: (() => void) | undefined;
}

/** What an {@link Ordering} needs of its session. */
export interface OrderingParts {
  clock: Clock;
  /** Makes the inbox look for a message that may start. */
  wake(): void;
  /** This principal's address. */
  self(): string;
  /** Whether an outage of the log delays the session's sends. */
  logIsDown(): boolean;
}

/** Whether an address delivers to all its subscribers. Such a message gets one try, even if its sender tracks it. */
export function isBroadcast(topic: string): boolean {
  return /^(ga|gu|uw|pg|metric)::/.test(topic);
}

/** Counts and spaces the tries of one message at a time. */
export class Ordering {
  #failed: FailedTries | undefined;
  #session: { link: Link; confirmation: Confirmation } | undefined;
  #try: { link: Link; outages: number } | undefined;
  #stopped: boolean = false;

  constructor(private readonly parts: OrderingParts) {}

  /** Whether a message has failed, and is not settled yet. */
  get retrying(): boolean {
    return this.#failed !== undefined;
  }

  /** A session has begun. Its handshake is its first confirmation. */
  begin(link: Link): void {
    // A response to a heartbeat would not say which heartbeat it answers. A rejection is a response too.
    const ask = (): Promise<unknown> => {
      const value = { requestId: `${requestPrefix}status`, principal: { principalId: this.parts.self() } };
      return link.send({ case: "connectionStatusRequest", value }).catch((): void => undefined);
    };
    this.#session = { link, confirmation: new Confirmation(this.parts.clock, ask) };
  }

  /** Returns the fields that number the next try of a message, or undefined if that try must wait for `wake`. */
  startTry(key: string): { failedAttempts: number; redelivered?: true } | undefined {
    const failed: FailedTries | undefined = this.failuresOf(key);
    if (!this.#session?.link.alive || failed?.cancelBackoff) return undefined;
    const { link, confirmation } = this.#session;
    // A process that was frozen runs on before it has read the end of its session.
    if (confirmation.stale) {
      void confirmation.renewIfStale().then(this.parts.wake);
      return undefined;
    }
    this.#try = { link, outages: link.outages };
    return failed ? { failedAttempts: failed.counted, redelivered: true } : { failedAttempts: 0 };
  }

  /** A try has failed. Returns false if it was the last one. `delayMs` replaces the backoff unless it is 0. */
  fail(key: string, message: Message, reason: string, delayMs: number): boolean {
    const failed: FailedTries = this.failuresOf(key) ?? { key, counted: 0, uncounted: 0, reason, cancelBackoff: undefined };
    failed.reason = reason;
    this.#failed?.cancelBackoff?.();
    this.#failed = failed;
    let backoffMs: number;
    if (this.#metOutage()) {
      backoffMs = this.#backoffMs(failed.uncounted, maxOutageBackoffMs);
      failed.uncounted++;
    } else {
      backoffMs = this.#backoffMs(failed.counted, maxBackoffMs);
      failed.counted++;
      failed.uncounted = 0;
    }
    const name: string = `the message ${message.id} from ${message.source}`;
    if (failed.counted === maxTries) {
      console.warn(`aether: ${name} is a dead letter after its last try: ${reason}`);
      return false;
    }
    const waitMs: number = delayMs || backoffMs;
    console.warn(`aether: retrying ${name} in ${Math.round(waitMs)} ms, before later ones: ${reason}`);
    if (this.#stopped) return true;
    failed.cancelBackoff = this.parts.clock.after(waitMs, (): void => {
      failed.cancelBackoff = undefined;
      this.parts.wake();
    });
    return true;
  }

  /** A message needs no further try. */
  settled(key: string): void {
    if (this.failuresOf(key)) this.#failed = undefined;
  }

  /** Ends the backoff's timer, which would keep the process alive. */
  stop(): void {
    this.#stopped = true;
    this.#failed?.cancelBackoff?.();
  }

  /** Returns the failed tries of a message, if it is the one that has failed last. */
  failuresOf(key: string): FailedTries | undefined {
    return this.#failed?.key === key ? this.#failed : undefined;
  }

  #metOutage(): boolean {
    return !this.#try?.link.alive || this.#try.link.outages !== this.#try.outages || this.parts.logIsDown();
  }

  #backoffMs(failures: number, mostMs: number): number {
    return Math.min(firstBackoffMs * 2 ** failures, mostMs) * (1 - jitter * this.parts.clock.random());
  }
}
