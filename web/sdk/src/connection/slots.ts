import type { Clock } from "../clock.js";
import { sleep } from "../clock.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";

/** How long a page may take to close a session that it no longer wants. */
const discardMs: number = 1000;

/** One session's hold on a key of the tab's storage. */
export class Slot {
  readonly #released: Deferred<void> = deferred();
  readonly #connected: Deferred<void> = deferred();
  /** The session has begun to close. */
  closing: boolean = false;

  constructor(
    readonly key: string,
    private readonly held: Map<string, Slot>,
  ) {
    held.set(key, this);
  }

  connected(): void {
    this.#connected.resolve();
  }

  release(): void {
    if (this.held.get(this.key) === this) this.held.delete(this.key);
    this.#released.resolve();
  }

  /** Resolves when the slot is released, or when the page has evidently kept its session. */
  decided(clock: Clock, signal: AbortSignal): Promise<void> {
    const kept = async (): Promise<void> => {
      await this.#connected.promise;
      await sleep(clock, discardMs, signal);
      if (this.closing) await this.#released.promise;
    };
    return Promise.race([this.#released.promise, kept()]);
  }
}

/**
 * Gives a session the first of a user's keys that no other session of this page keeps, so that each finds its own window
 * after a reload. It waits up to `timeoutMs` for earlier sessions that are connecting or closing: React's StrictMode
 * closes the first of two once it has connected, and the second must get the same key however long that takes.
 */
export async function claimSlot(held: Map<string, Slot>, baseKey: string, clock: Clock, timeoutMs: number, signal?: AbortSignal): Promise<Slot> {
  const over: AbortController = new AbortController();
  const end = (): void => over.abort();
  if (signal?.aborted) end();
  signal?.addEventListener("abort", end);
  const late: Promise<void> = sleep(clock, timeoutMs, over.signal);
  const kept = new Set<Slot>();
  try {
    for (let index: number = 0; ; ) {
      const key: string = index === 0 ? baseKey : `${baseKey}\n${index}`;
      const holder: Slot | undefined = held.get(key);
      if (!holder) return new Slot(key, held);
      if (kept.has(holder)) {
        index++;
        continue;
      }
      const others: Slot[] = [...held.values()].filter((slot) => slot.key.split("\n")[0] === baseKey);
      await Promise.race([Promise.all(others.map((slot) => slot.decided(clock, over.signal))), late]);
      for (const slot of others) kept.add(slot);
      index = 0;
    }
  } finally {
    end();
    signal?.removeEventListener("abort", end);
  }
}
