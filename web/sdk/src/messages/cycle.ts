import type { Clock } from "../clock.js";

const warnAfterMs: number = 30_000;
const intervalMs: number = 600_000;

/** Warns, at most once in ten minutes, that a message handler may be blocking the reply for which it waits. */
export class CycleWarning {
  #warnedAt: number = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly clock: Clock,
    private readonly isHandling: () => boolean,
  ) {}

  /** Watches a request until its reply settles. */
  watch<T>(topic: string, reply: Promise<T>): Promise<T> {
    if (!this.isHandling()) return reply;
    const cancel: () => void = this.clock.after(warnAfterMs, (): void => this.warn(topic));
    return reply.finally(cancel);
  }

  private warn(topic: string): void {
    if (!this.isHandling() || this.clock.now() - this.#warnedAt < intervalMs) return;
    this.#warnedAt = this.clock.now();
    console.warn(
      `aether: a request to ${topic} has no reply after ${warnAfterMs / 1000} s, and a message handler is still running; ` +
        "if the receiver sends a request back, each waits for the other (docs/build/delivery.md#request-cycles)",
    );
  }
}
