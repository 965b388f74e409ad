import { AetherError, messageOf } from "../errors.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";

/** A send, a request or a workspace switch that has not ended. */
export interface Operation {
  isSwitch: boolean;
  /** Whether a later switch may follow it without waiting for its end. */
  mayBeFollowed(): boolean;
  /** Ends it unsent. Only an operation whose effect depends on the workspace has this function. */
  fail?: (error: AetherError) => void;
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

  /** Fails the operations that were meant for the workspace of a failed switch. Call it before that switch leaves. */
  switchFailed(failed: Operation, cause: unknown): void {
    const message: string = `not sent, because the preceding workspace switch has failed: ${messageOf(cause)}`;
    const open: Operation[] = [...this.#open];
    for (const later of open.slice(open.indexOf(failed) + 1)) {
      if (later.isSwitch) return;
      // It is not retryable, because a retry would use the old workspace.
      later.fail?.(new AetherError("CLIENT_NOT_SENT", message, { cause, details: { reason: "switch_failed" } }));
    }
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
