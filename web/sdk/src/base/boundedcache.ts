/** A cache that drops the values which were put longest ago. */
export class BoundedCache<T> {
  readonly #entries = new Map<string, { value: T; size: number }>();
  #size: number = 0;

  constructor(private readonly maxSize: number) {}

  /** Removes and returns a value. */
  take(key: string): T | undefined {
    const entry = this.#entries.get(key);
    this.#entries.delete(key);
    this.#size -= entry?.size ?? 0;
    return entry?.value;
  }

  put(key: string, value: T, size: number): void {
    this.take(key);
    if (size > this.maxSize) return;
    this.#entries.set(key, { value, size });
    this.#size += size;
    for (const oldest of this.#entries.keys()) {
      if (this.#size <= this.maxSize) break;
      this.take(oldest);
    }
  }
}
