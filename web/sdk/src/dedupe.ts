/**
 * Remembers the last keys, at most so many; the oldest go first.
 */
export class Remembered {
  readonly #keys = new Set<string>();

  constructor(private readonly limit: number) {}

  has(key: string): boolean {
    return this.#keys.has(key);
  }

  add(key: string): void {
    if (this.limit <= 0) return;
    this.#keys.delete(key);
    this.#keys.add(key);
    if (this.#keys.size > this.limit) {
      for (const oldest of this.#keys) {
        this.#keys.delete(oldest);
        break;
      }
    }
  }

  delete(key: string): void {
    this.#keys.delete(key);
  }

  clear(): void {
    this.#keys.clear();
  }

  get size(): number {
    return this.#keys.size;
  }
}

/**
 * Names a message by source, address and id: ids are chosen by senders, and one sender may
 * use an id once for each address. Addresses hold no control characters.
 */
export function messageKey(source: string, topic: string, id: string): string {
  return `${source}\n${topic}\n${id}`;
}
