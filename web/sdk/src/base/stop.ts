/** An AbortController that creates its signal only on demand, because a signal costs Node as much CPU time as a small frame. */
export class Stop {
  stopped: boolean = false;
  /** Is called at the stop. */
  onStop: (() => void) | undefined;
  #controller: AbortController | undefined;

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.stopped) this.#controller.abort(null);
    return this.#controller.signal;
  }

  stop(): void {
    this.stopped = true;
    this.#controller?.abort(null); // the default reason captures a stack trace
    this.onStop?.();
  }
}
