import type { Clock } from "../clock.js";
import type { AetherError } from "../errors.js";

/**
 * The pause is the gateway's hint, but at least a minimum that doubles while the address
 * stays throttled. The gateway saves up two seconds of each rate, so it costs no throughput.
 */
const minPauseMs: number = 50;
const maxPauseMs: number = 1000;

/** The sequence of the earliest throttled send, if an error is an ordered throttling. */
export function throttledFrom(error: AetherError): bigint | undefined {
  const from: string | undefined = error.details["throttled_from"];
  return from !== undefined && /^[1-9]\d{0,18}$/.test(from) ? BigInt(from) : undefined;
}

/**
 * One throttled address in one session. The gateway rejects the sends that follow a throttled
 * one until the client resumes the address; aether.v1.SendMessage.sequence describes that.
 */
export class Throttle {
  /** The sequence of the earliest throttled send; undefined once the address has resumed. */
  from: bigint | undefined;
  /** The rejection that began the last pause. */
  cause: AetherError | undefined;
  /** The log has failed a send, and no send has had a receipt since. */
  outage: boolean = false;
  #pauseMs: number = 0;
  #retryAt: number = 0;
  #cancel: (() => void) | undefined;

  constructor(
    private readonly clock: Clock,
    /** Called when a pause ends. */
    private readonly wake: () => void,
  ) {}

  get paused(): boolean {
    return this.#cancel !== undefined;
  }

  /** Records a rejection, and begins or extends the pause. */
  reject(from: bigint, error: AetherError): void {
    const now: number = this.clock.now();
    if (this.from === undefined) {
      this.#pauseMs = Math.min(Math.max(2 * this.#pauseMs, minPauseMs), maxPauseMs);
      this.#retryAt = now + this.#pauseMs;
      this.cause = error;
    }
    if (this.from === undefined || from < this.from) this.from = from;
    this.#retryAt = Math.max(this.#retryAt, now + error.retryAfterMs);
    this.stop();
    this.#cancel = this.clock.after(this.#retryAt - now, (): void => {
      this.#cancel = undefined;
      this.wake();
    });
  }

  /** Resumes the address, and returns `resumes_from` for the next send. */
  resume(): bigint {
    const from: bigint = this.from ?? 0n;
    this.from = undefined;
    return from;
  }

  /** Cancels the timer. */
  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }
}
