import type { Entry, Order } from "./order.js";
import { Kind, prefixOf } from "./order.js";

/** Why the handler's code is running. JavaScript cannot tell branches apart, but only one outcome is handed out at a time. */
export interface Reaction {
  /** A checksum of the last outcome, and of what the handler has written since. */
  cause: number;
  /** The code reacts to that outcome. Otherwise a timer or I/O has woken it, and `cause` may be that of another branch. */
  prompt: boolean;
}

/** Numbers the operations of one run that have the same type and name. */
export class Numbers {
  readonly #taken = new Set<string>();
  readonly #lowest = new Map<string, number>(); // by prefix
  readonly #free = new Map<string, Map<string, Entry>>(); // the stored begins, by prefix and id

  constructor(private readonly reaction: Reaction = { cause: 0, prompt: false }) {}

  restore(order: Order): void {
    for (const entry of [...order.entries, ...order.begins.values()]) {
      if (entry.kind !== Kind.BEGIN) continue;
      const prefix: string = prefixOf(entry.id);
      const stored: Entry = order.askedAgain.has(entry.id) ? { ...entry, prompt: false } : entry; // its cause may be that of other code
      this.#free.set(prefix, (this.#free.get(prefix) ?? new Map<string, Entry>()).set(entry.id, stored));
    }
  }

  /** Independent branches can arrive in another order than before. So an operation prefers the stored number that has its cause and its duration. */
  take(prefix: string, durationMs: bigint = 0n): string {
    const { cause, prompt } = this.reaction;
    const preferences: ((stored: Entry) => boolean)[] = [
      (stored) => stored.cause === cause && stored.durationMs === durationMs,
      (stored) => !prompt && !stored.prompt && stored.durationMs === durationMs,
      (stored) => stored.cause === cause,
    ];
    for (const fits of preferences) {
      for (const stored of this.#free.get(prefix)?.values() ?? []) {
        if (fits(stored)) return this.#claim(stored.id);
      }
    }
    return this.takeNext(prefix);
  }

  takeNext(prefix: string): string {
    let number: number = this.#lowest.get(prefix) ?? 0;
    while (this.#taken.has(`${prefix}#${number}`)) number++;
    this.#lowest.set(prefix, number);
    return this.#claim(`${prefix}#${number}`);
  }

  #claim(id: string): string {
    this.#taken.add(id);
    this.#free.get(prefixOf(id))?.delete(id);
    return id;
  }
}
