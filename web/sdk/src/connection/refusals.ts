import type { AetherError } from "../errors.js";

/** This many tokens are always tried. */
const minTokens: number = 3;
/** The shortest pause after those, because the gateway throttles an address whose logins fail. */
const minPauseMs: number = 1000;

/** Decides how long a provider is asked again while the gateway rejects its tokens. */
export class Refusals {
  #count: number = 0;

  /** Only the pauses after rejections use up `patienceMs`, so time without a network does not. */
  constructor(private patienceMs: number) {}

  /** Counts a rejected token, and returns whether to try another one. */
  add(): boolean {
    this.#count++;
    return this.#count < minTokens || this.patienceMs > 0;
  }

  /** Returns the pause after a failed attempt, given that of the backoff. */
  pause(error: AetherError, backoffMs: number): number {
    if (error.code === "ERR_RATE_LIMITED" && this.#count > 0) this.patienceMs -= backoffMs;
    if (error.code !== "ERR_UNAUTHENTICATED") return backoffMs;
    const pauseMs: number = this.#count < minTokens ? backoffMs : Math.min(Math.max(backoffMs, minPauseMs), this.patienceMs);
    this.patienceMs -= pauseMs;
    return pauseMs;
  }
}
