// The changes of a conversation's state.
import { concatBytes } from "@noble/hashes/utils";
import { bytesType, sameBytes } from "../calls/content.js";
import type { RpcOptions } from "../calls/rpc.js";
import { AetherError } from "../errors.js";
import { CallStateOperation_OpType as Op } from "../gen/aether/v1/application_pb.js";
import { invalid } from "../options.js";
import { Accesses } from "./accesses.js";
import type { Entry, Order } from "./order.js";
import { Kind, newEntry } from "./order.js";
import type { RunState } from "./runstate.js";
import type { StepRun } from "./steprun.js";

const maxKeys: number = 10_000;
const maxBytes: number = 64 << 20;
/** Each read may store this much, also in a loop that polls. */
const maxSeenBytes: number = 4 << 10;

const idOf = (key: string): string => `included:${key}#0`;

export interface StateChange {
  key: string;
  value: Uint8Array;
  delete: boolean;
}

/** Stores one change by itself. A large value travels as a file. */
export async function storeChange(run: RunState, change: StateChange, options: RpcOptions): Promise<void> {
  const destination = { taskId: run.fence.taskId, signal: options.signal ?? run.life.signal, patient: true };
  await run.output.files.attach({ mediaType: bytesType, data: change.value }, destination, ({ data, files: [file] }) => {
    const value = { ...run.fence, op: change.delete ? Op.DELETE : Op.PUT, key: change.key, value: data, ...(file && { file }) };
    return run.request({ case: "callStateOp", value }, "callState", options);
  });
}

interface Pending {
  change: StateChange;
  time: number;
}

/** The changes that running steps have made. Each is stored with its step's result, or never. In a strict call, steps share no key, so no accesses are tracked. */
export class Changes {
  readonly #byKey = new Map<string, Map<StepRun, Pending>>(); // oldest first
  readonly #bytes = new Map<StepRun, number>();
  readonly #accesses = new Map<StepRun, Map<string, Accesses>>();
  /** The keys for which this turn has made an entry in `noteSeen`. */
  readonly #seen = new Set<string>();
  #time: number = 0;

  constructor(private readonly order: Order) {}

  /** Returns what an access must wait for: an owner that has returned, and for which the handler can no longer wait. */
  settling(key: string): Promise<unknown> | undefined {
    const [owner] = this.#byKey.get(key)?.keys() ?? [];
    return this.order.strict && owner?.storing && owner.signal.aborted ? Promise.allSettled([owner.storing]) : undefined;
  }

  /** Throws if the call is strict, and a running step other than `user` has changed the key. */
  requireFree(key: string, user: StepRun | undefined): void {
    const [owner] = this.#byKey.get(key)?.keys() ?? [];
    if (!this.order.strict || !owner || owner === user) return;
    if (user) user.mayRetry = false; // another try would repeat its effects, and hide the mistake
    throw invalid(`the key "${key}" of the state belongs to the running step "${owner.name}", which has changed it; return the value from the step, and change the key in the handler`);
  }

  add(step: StepRun, change: StateChange): void {
    this.requireFree(change.key, step);
    const writers = this.#byKey.get(change.key) ?? new Map<StepRun, Pending>();
    const size: number = (this.#bytes.get(step) ?? 0) + change.value.length - (writers.get(step)?.change.value.length ?? 0);
    // A step may delete all keys, and put as many others.
    if (size > maxBytes || this.#byKey.size > 2 * maxKeys) throw new AetherError("ERR_CALL_LIMIT", `the state may have at most ${maxKeys} keys and ${maxBytes} bytes`);
    const time: number = ++this.#time;
    if (!this.order.strict && !this.#accessesOf(step, change.key).noteChange(change.value, time)) return;
    this.#bytes.set(step, size);
    writers.delete(step);
    this.#byKey.set(change.key, writers.set(step, { change, time }));
  }

  /** Returns what a read must show in place of the stored values. */
  visible(step: StepRun | undefined, covers: (key: string) => boolean): StateChange[] {
    if (this.order.strict) return [...this.#byKey].flatMap(([key, writers]) => (step && covers(key) && writers.get(step)?.change) || []);
    const included = step && this.order.included.get(step.name);
    return [...this.#byKey.keys(), ...(included?.keys() ?? [])].filter(covers).flatMap((key): StateChange | [] => {
      const earlier: StateChange | undefined = step && included?.has(key) ? this.#accessesOf(step, key).earlierRead : undefined;
      return earlier ?? [...(this.#byKey.get(key)?.values() ?? [])].at(-1)?.change ?? [];
    });
  }

  noteRead(step: StepRun, key: string, value: Uint8Array | undefined): void {
    if (!this.order.strict) this.#accessesOf(step, key).noteRead(value, ++this.#time);
  }

  /** Returns the entry for a read of what other steps have changed, unless it is stored. After a crash, the handler may still change the key by that read. */
  noteSeen(reader: StepRun | undefined, key: string): Entry | undefined {
    const time: number = ++this.#time;
    const all: Uint8Array = concatBytes(...[...this.#accesses].flatMap(([step, byKey]) => (step === reader ? [] : (byKey.get(key)?.encode(time) ?? []))));
    const data: Uint8Array = all.length > maxSeenBytes ? new Uint8Array() : all;
    if (sameBytes(data, this.#storedSeen(key))) return undefined;
    this.#seen.add(key);
    return newEntry({ kind: Kind.RESULT, id: idOf(key), result: { data } });
  }

  /** Returns a step's changes, and those that they include. Older ones of other steps must not overwrite them later. */
  commit(step: StepRun): { state: StateChange[]; included: Uint8Array } {
    const state: StateChange[] = [];
    let included: Uint8Array = new Uint8Array();
    this.#accesses.delete(step);
    for (const [key, writers] of this.#byKey) {
      const pending: Pending | undefined = writers.get(step);
      if (!pending) continue;
      state.push(pending.change);
      included = this.#include(included, key, pending.time);
      for (const older of writers.keys()) {
        if (older === step) break;
        writers.delete(older);
      }
    }
    return { state: state.sort((a, b) => Number(b.delete) - Number(a.delete)), included }; // deletions make room
  }

  drop(step: StepRun): void {
    this.#bytes.delete(step);
    this.#accesses.delete(step);
    for (const [key, writers] of this.#byKey) {
      writers.delete(step);
      if (writers.size === 0) this.#byKey.delete(key);
    }
  }

  /** A change outside steps replaces those of a key. Returns an entry for the ones that it includes. */
  overwrite(key: string): Entry | undefined {
    this.requireFree(key, undefined);
    this.#byKey.delete(key);
    const seen: Uint8Array = this.#storedSeen(key);
    const included: Uint8Array = this.#include(this.#seen.has(key) ? new Uint8Array() : seen, key, ++this.#time);
    return seen.length + included.length > 0 ? newEntry({ kind: Kind.RESULT, id: idOf(key), result: { included } }) : undefined;
  }

  #storedSeen(key: string): Uint8Array {
    return this.order.results.get(idOf(key))?.data ?? new Uint8Array();
  }

  #accessesOf(step: StepRun, key: string): Accesses {
    const byKey: Map<string, Accesses> = this.#accesses.get(step) ?? new Map();
    const accesses: Accesses = byKey.get(key) ?? new Accesses(this.order, step.name, key);
    this.#accesses.set(step, byKey.set(key, accesses));
    return accesses;
  }

  #include(encoded: Uint8Array, key: string, time: number): Uint8Array {
    for (const byKey of this.#accesses.values()) encoded = byKey.get(key)?.include(encoded, time) ?? encoded;
    return encoded;
  }
}
