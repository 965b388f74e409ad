const minMs: number = 60_000;
const maxMs: number = 3_600_000;
const maxModels: number = 256;

/** Remembers one kind of fault by model, for a time that doubles from a minute to an hour. It drops the oldest model when it is full. */
export class Cooldowns {
  readonly #byModel = new Map<string, { lengthMs: number; endMs: number }>();

  isActive(model: string): boolean {
    return this.nowMs() < (this.#byModel.get(model)?.endMs ?? 0);
  }

  /** Logs the warning, and does nothing during a cooldown. */
  begin(model: string, warning: string): void {
    if (this.isActive(model)) return;
    const lengthMs: number = Math.min((this.#byModel.get(model)?.lengthMs ?? 0) * 2, maxMs) || minMs;
    this.#byModel.set(model, { lengthMs, endMs: this.nowMs() + lengthMs });
    const [oldest = ""] = this.#byModel.keys();
    if (this.#byModel.size > maxModels) this.reset(oldest);
    console.warn(`aether: the model ${model} ${warning} for ${lengthMs / 1000} s; if this recurs, set stream: false`);
  }

  reset(model: string): void {
    this.#byModel.delete(model);
  }

  nowMs(): number {
    return performance.now();
  }
}
