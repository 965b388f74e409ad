import type { Deferred } from "../events.js";
import { deferred } from "../events.js";

/** A send, a request or a workspace switch that has not ended. */
export interface Operation {
  isSwitch: boolean;
  /** Whether a later switch may follow it without waiting for its end. */
  mayBeFollowed(): boolean;
}

/**
 * Keeps the program's order around workspace switches, because the gateway judges each frame in the session's current
 * workspace. A switch waits for the earlier operations, and the later ones wait for the switch.
 */
export class SwitchOrder {
  readonly #open = new Set<Operation>(); // oldest first
  #switches: number = 0;
  #change: Deferred<void> | undefined;

  constructor(private readonly switchEnded: () => void) {}

  enter(operation: Operation): void {
    this.#open.add(operation);
    if (operation.isSwitch) this.#switches++;
  }

  leave(operation: Operation): void {
    this.#open.delete(operation);
    this.notify();
    if (!operation.isSwitch) return;
    this.#switches--;
    this.switchEnded();
  }

  /** Whether an operation may go to the gateway now. One that has not entered always may. */
  allows(operation: Operation): boolean {
    if (this.#switches === 0 || !this.#open.has(operation)) return true;
    for (const earlier of this.#open) {
      if (earlier === operation) break;
      if (earlier.isSwitch || (operation.isSwitch && !earlier.mayBeFollowed())) return false;
    }
    return true;
  }

  /** Resolves when {@link allows} may have another result. */
  changed(): Promise<void> {
    this.#change ??= deferred();
    return this.#change.promise;
  }

  /** Call it when an operation goes to the gateway. */
  notify(): void {
    this.#change?.resolve();
    this.#change = undefined;
  }
}
