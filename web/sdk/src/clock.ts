/** Time, so that tests can turn it. */
export interface Clock {
  /** Milliseconds that have passed since some moment; never goes back, and counts the time in which the machine slept. */
  now(): number;
  /** Runs f once, later; returns what cancels it. */
  after(ms: number, f: () => void): () => void;
  /** Uniform in [0, 1). */
  random(): number;
}

/** The two clocks of a machine differ by less than this between two readings, unless it has slept. */
const leastSleepMs: number = 100;

/** The clock of this machine. */
export function systemClock(): Clock {
  // A monotonic clock may stand still while the machine sleeps, and the wall clock may be
  // set back. The wall clock has whole milliseconds, so its small leads would add up.
  let steady = performance.now();
  let wall = Date.now();
  let passed = 0;
  return {
    now() {
      const s = performance.now();
      const w = Date.now();
      passed += w - wall > s - steady + leastSleepMs ? w - wall : Math.max(s - steady, 0);
      steady = s;
      wall = w;
      return passed;
    },
    after(ms, f) {
      // More than this overflows and fires at once.
      const timer = setTimeout(f, Math.min(Math.max(ms, 0), 0x7fffffff));
      return () => clearTimeout(timer);
    },
    random: () => Math.random(),
  };
}

/** Waits; ends early when signal does, and resolves then too. */
export function sleep(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const done = () => {
      cancel();
      signal?.removeEventListener("abort", done);
      resolve();
    };
    const cancel = clock.after(ms, done);
    signal?.addEventListener("abort", done);
  });
}

/** Pauses that double from least to most, each random between 0 and the limit that has been reached. */
export class Backoff {
  #failures = 0;
  constructor(
    private readonly clock: Clock,
    private readonly least: number,
    private readonly most: number,
  ) {}

  /** The next pause; not less than the gateway's hint, which is spread by a tenth. */
  next(hintMs = 0): number {
    const limit = Math.min(this.least * 2 ** Math.min(this.#failures, 30), this.most);
    this.#failures++;
    const pause = limit * this.clock.random();
    return hintMs > 0 ? Math.max(pause, hintMs * (1 + this.clock.random() / 10)) : pause;
  }

  reset(): void {
    this.#failures = 0;
  }
}
