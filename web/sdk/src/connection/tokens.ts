import type { Clock } from "../clock.js";
import { AetherError, messageOf } from "../errors.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";
import type { TokenProvider, TokenReason } from "../options.js";

/** Calls a token provider. Its requests overlap only after one has timed out. */
export class TokenRequests {
  #waiting: Deferred<string> | undefined;
  /** The answer of a request that had timed out, until a fetch takes it. */
  #late: string | undefined;
  /** Counts the answers taken. Each one makes the other open requests obsolete. */
  #answers: number = 0;
  readonly #stops = new Set<() => void>();

  constructor(
    private readonly clock: Clock,
    private readonly provider: TokenProvider,
    private readonly timeoutMs: number,
  ) {}

  /** Returns a token. Concurrent callers share one request. */
  fetch(reason: TokenReason): Promise<string> {
    const late: string | undefined = this.#late;
    this.#late = undefined;
    if (late !== undefined) return Promise.resolve(late);
    if (this.#waiting) return this.#waiting.promise;
    const result: Deferred<string> = deferred();
    this.#waiting = result;
    void this.request(reason, result);
    return result.promise;
  }

  /** Aborts the open requests. */
  close(): void {
    for (const stop of this.#stops) stop();
  }

  private async request(reason: TokenReason, result: Deferred<string>): Promise<void> {
    const { provider, timeoutMs } = this;
    const answersBefore: number = this.#answers;
    const abort: AbortController = new AbortController();
    const fail = (what: string, cause?: unknown): void => {
      if (this.#waiting === result) this.#waiting = undefined;
      result.reject(new AetherError("CLIENT_TOKEN_PROVIDER", `the token provider ${what}`, { cause, retryable: true }));
    };
    const forget = (): void => {
      cancelTimer();
      this.#stops.delete(stop);
    };
    const stop = (): void => {
      forget();
      abort.abort();
    };
    const timeOut = (): void => {
      fail(`did not answer within ${timeoutMs} ms`);
      stop();
    };
    const cancelTimer = this.clock.after(timeoutMs, timeOut);
    this.#stops.add(stop);
    try {
      const token: unknown = await provider({ reason, signal: abort.signal });
      if (typeof token !== "string" || token === "") fail("returned no token");
      else if (this.#answers === answersBefore) this.take(token);
    } catch (cause) {
      fail(`failed: ${messageOf(cause)}`, cause);
    } finally {
      forget();
    }
  }

  private take(token: string): void {
    this.#answers++;
    if (this.#waiting) this.#waiting.resolve(token);
    else this.#late = token;
    this.#waiting = undefined;
  }
}
