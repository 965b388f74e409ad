import type { Clock } from "../clock.js";

/** How long a worker acts on the gateway's word that it owns a turn or a session. */
const trustForMs: number = 1000;
/** Multiplies the time that each further request may take, so that a slow gateway does not stop the call. */
const patienceGrowth: number = 4;

/**
 * Keeps a worker from acting for a turn or a session that has ended without its knowledge. Create it before the claim.
 *
 * The gateway's notice is not enough. A process that was frozen, suspended or cut off, or whose event loop was
 * blocked, runs on before it has read that notice.
 */
export class Confirmation {
  #confirmedAt: number;
  #asking: Promise<void> | undefined;

  /** `ask` rejects if the turn has ended. */
  constructor(
    private readonly clock: Clock,
    private readonly ask: () => Promise<unknown>,
  ) {
    this.#confirmedAt = clock.now();
  }

  get stale(): boolean {
    return this.clock.now() - this.#confirmedAt >= trustForMs;
  }

  /** Asks the gateway, unless it has just confirmed the turn. Concurrent callers share a request. */
  async renewIfStale(): Promise<void> {
    if (!this.stale) return;
    this.#asking ??= this.#renew().finally((): void => {
      this.#asking = undefined;
    });
    await this.#asking;
  }

  async #renew(): Promise<void> {
    for (let patienceMs: number = trustForMs; ; patienceMs *= patienceGrowth) {
      const askedAt: number = this.clock.now();
      await this.ask();
      // A late response may have waited in a buffer during a freeze.
      if (this.clock.now() - askedAt < patienceMs) break;
    }
    this.#confirmedAt = this.clock.now();
  }
}
