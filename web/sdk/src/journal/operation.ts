import { diagnostic } from "../base/text.js";
import { AetherError, is, messageOf } from "../errors.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";
import type { Entry, Result } from "./order.js";
import { Kind, newEntry, newResult } from "./order.js";

/** What an operation does. A timer has no `perform`. */
export interface Action {
  /** It starts only when the entries before it are stored. */
  readonly hasEffect?: boolean;
  /** The call may release its worker while `perform` runs. */
  readonly passive?: boolean;
  /** The child whose end or question it waits for. */
  readonly childId?: string;
  /** Does the work, if the journal has no result. `signal` aborts when the handler stops waiting, or the turn ends. */
  perform?(signal: AbortSignal, operation: Operation): Promise<Result>;
  /** Does the I/O that a stored result needs, so that the handler gets it without any. */
  load?(result: Result): Promise<void> | undefined;
}

/** Something that a handler begins and waits for: a step, a child's creation or read, a question, a timer, or an access to the state. */
export class Operation {
  begin: Entry;
  /** Rejects with the reason of the cancellation if the operation is abandoned. */
  readonly outcome: Deferred<Result> = deferred();
  /** Aborts when the handler stops waiting. */
  readonly cancellation: AbortController = new AbortController();
  /** Resolves when the work may start. */
  admission: Deferred<void> = deferred();
  /** Run when the operation is no longer open. */
  readonly cleanUps: (() => void)[] = [];
  /** No earlier run has begun it. */
  isNew: boolean = true;
  /** The program can cancel it with a signal of its own, which may be a timer. */
  hasNativeSignal: boolean = false;
  running: boolean = false;
  /** Set while a step waits like a timer after its `retryAfter`. If it `sleeps`, that frees the worker. */
  postponed: { dueMs: bigint; sleeps: boolean } | undefined;
  /** When a step's function ended for good. Its result may still be unstored. */
  endedMs: bigint | undefined;
  result: Result | undefined;
  /** What `perform` has thrown in this run. */
  error: unknown;

  constructor(
    id: string,
    readonly action: Action = {},
  ) {
    this.begin = newEntry({ kind: Kind.BEGIN, id });
  }

  get id(): string {
    return this.begin.id;
  }

  get cancelled(): boolean {
    return this.cancellation.signal.aborted;
  }

  /** Throws the error of the result, if it has one. */
  throwIfRejected(): void {
    const stored = this.result?.error;
    if (stored) throw this.error ?? new AetherError(stored.code, stored.message, { ...stored, retryAfterMs: Number(stored.retryAfterMs) });
  }
}

/** Returns the stored form of an error. */
export function failure(thrown: unknown): Result {
  const { code, message, retryable, retryAfterMs, details } = is(thrown, AetherError) ? thrown : new AetherError("ERR_INTERNAL", messageOf(thrown));
  return newResult({ failed: true, error: { code, message: diagnostic(message), retryable, retryAfterMs: BigInt(Math.ceil(retryAfterMs)), details } });
}

/** The error of a handler that differs from its journal, and cannot safely continue. */
export function diverged(message: string): AetherError {
  return new AetherError("CLIENT_DIVERGED", message);
}
