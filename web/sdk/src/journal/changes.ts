// The changes of a conversation's state.
import { create, toBinary } from "@bufbuild/protobuf";
import { concatBytes } from "@noble/hashes/utils";
import { bytesType } from "../content.js";
import { AetherError } from "../errors.js";
import { appsExtension, journalExtension } from "../extensions.js";
import { CallStateOperation_OpType as Op } from "../gen/aether/v1/application_pb.js";
import { IncludedChangesSchema } from "../gen/aether/v1/journal_pb.js";
import type { RpcOptions } from "../rpc.js";
import type { Run } from "../run.js";
import type { StepRun } from "../steprun.js";
import type { Order } from "./order.js";

const maxKeys: number = 10_000;
const maxBytes: number = 64 << 20;
/** These two bound what one try remembers of its changes of one key. */
const maxSeen: number = 1000;
const maxSeenBytes: number = 256 << 10;
const maxIncludedBytes: number = 1 << 20;

export interface StateChange {
  key: string;
  value: Uint8Array;
  delete: boolean;
}

const unread: StateChange = { key: "", value: new Uint8Array(), delete: false };

/** Stores one change by itself. A large value travels as a file. */
export async function storeChange(run: Run, change: StateChange, options: RpcOptions): Promise<void> {
  const destination = { taskId: run.fence.taskId, signal: options.signal ?? run.life.signal, patient: true };
  await run.output.files.attach({ mediaType: bytesType, data: change.value }, destination, ({ data, files: [file] }) => {
    const value = { ...run.fence, op: change.delete ? Op.DELETE : Op.PUT, key: change.key, value: data, ...(file && { file }) };
    return run.request({ case: "callStateOp", value }, "callState", { ...options, extension: file ? journalExtension : appsExtension });
  });
}

/** By the name of a step, the `IncludedChanges.OfKey.seen` of one key. */
export type Included = ReadonlyMap<string, readonly StateChange[]>;

/** A value that is not stored yet. */
export interface Pending {
  change: StateChange;
  included: Included;
}

/** How one try, or the handler outside its steps, has used one key. */
class Access {
  changes: number = 0;
  seen: readonly StateChange[] = [];
  room: number = maxSeenBytes;
  lastRead: StateChange = unread;
  /** By the value that it has last read. */
  included: Included = new Map();

  noteChange(seen: StateChange): void {
    this.changes++;
    this.lastRead = unread;
    if (this.changes > maxSeen) return;
    this.seen = [...this.seen, seen];
    this.room -= seen.value.length;
  }
}

/**
 * The changes that running steps have made. Each is stored with its step's result, or never. But another branch may read such
 * a change, and store a value that builds on it. That value then includes the change, and the step's next try skips it.
 */
export class Changes {
  readonly #byKey = new Map<string, Map<StepRun, Pending>>(); // oldest first
  readonly #bytes = new Map<StepRun, number>();
  readonly #accesses = new Map<StepRun | undefined, Map<string, Access>>();
  readonly #succeeded = new Set<string>();

  /** `order` has the changes that stored values include. */
  constructor(private readonly order: Order) {}

  add(step: StepRun, change: StateChange): void {
    const [access, repeated] = [this.#access(step, change.key), this.#repeated(step, change.key)];
    access.noteChange(repeated?.seen ?? access.lastRead);
    // A step adopts a pending value that includes its change, because the other step may fail.
    if (repeated?.pending) this.#put(step, repeated.pending);
    if (!repeated) this.#put(step, { change, included: new Map([...access.included, [step.name, access.seen]]) });
  }

  /** Returns what a read must show in place of the stored values. */
  visible(step: StepRun | undefined, covers: (key: string) => boolean): Pending[] {
    const stored: Iterable<string> = (step && this.order.included.get(step.name)?.keys()) ?? [];
    return [...this.#byKey.keys(), ...stored].filter(covers).flatMap((key): Pending | [] => {
      const seen: StateChange | undefined = step && this.#repeated(step, key)?.seen;
      return seen?.key ? { change: seen, included: new Map() } : (this.#latest(key) ?? []);
    });
  }

  noteRead(step: StepRun | undefined, key: string, value: Uint8Array | undefined, included: Included | undefined): void {
    if (!step && !included) {
      this.#accesses.get(step)?.delete(key);
      return;
    }
    const access: Access = this.#access(step, key);
    access.included = included ?? new Map();
    access.lastRead = step && (value?.length ?? 0) <= access.room ? { key, value: value?.slice() ?? unread.value, delete: !value } : unread;
  }

  /** Returns a step's changes, and those that they include. Older ones of other steps must not overwrite them later. */
  commit(step: StepRun): { state: StateChange[]; included: Uint8Array } {
    const own: Pending[] = [];
    this.#succeeded.add(step.name);
    for (const writers of this.#byKey.values()) {
      const pending: Pending | undefined = writers.get(step);
      if (!pending) continue;
      own.push(pending);
      for (const older of writers.keys()) {
        if (older === step) break;
        writers.delete(older);
      }
    }
    const state: StateChange[] = own.map(({ change }) => change).sort((a, b) => Number(b.delete) - Number(a.delete)); // deletions make room
    return { state, included: this.#encode(own.map(({ change, included }) => [change.key, included])) };
  }

  drop(step: StepRun): void {
    this.#bytes.delete(step);
    this.#accesses.delete(step);
    for (const [key, writers] of this.#byKey) {
      writers.delete(step);
      if (writers.size === 0) this.#byKey.delete(key);
    }
  }

  /** A change outside steps replaces those of a key. Returns the ones that it includes. */
  overwrite(key: string): Uint8Array {
    const { included } = this.#access(undefined, key);
    this.#accesses.get(undefined)?.delete(key);
    this.#byKey.delete(key);
    return this.#encode([[key, included]]);
  }

  #put(step: StepRun, pending: Pending): void {
    const { key, value } = pending.change;
    const writers = this.#byKey.get(key) ?? new Map<StepRun, Pending>();
    const size: number = (this.#bytes.get(step) ?? 0) + value.length - (writers.get(step)?.change.value.length ?? 0);
    // A step may delete all keys, and put as many others.
    if (size > maxBytes || this.#byKey.size > 2 * maxKeys) throw new AetherError("ERR_CALL_LIMIT", `the state may have at most ${maxKeys} keys and ${maxBytes} bytes`);
    this.#bytes.set(step, size);
    writers.delete(step);
    this.#byKey.set(key, writers.set(step, pending));
  }

  #access(step: StepRun | undefined, key: string): Access {
    const accesses: Map<string, Access> = this.#accesses.get(step) ?? new Map();
    const access: Access = accesses.get(key) ?? new Access();
    this.#accesses.set(step, accesses.set(key, access));
    return access;
  }

  #latest(key: string): Pending | undefined {
    return [...(this.#byKey.get(key)?.values() ?? [])].at(-1);
  }

  /** If a value includes the next change of a try, returns what an earlier try had read before it, and that value unless it is stored. */
  #repeated(step: StepRun, key: string): { seen: StateChange; pending?: Pending } | undefined {
    const number: number = this.#accesses.get(step)?.get(key)?.changes ?? 0;
    const stored: StateChange | undefined = this.order.included.get(step.name)?.get(key)?.[number];
    if (stored) return { seen: stored };
    const pending: Pending | undefined = this.#latest(key);
    const seen: StateChange | undefined = pending?.included.get(step.name)?.[number];
    return pending && seen && { seen, pending };
  }

  #encode(values: [key: string, included: Included][]): Uint8Array {
    let encoded: Uint8Array = new Uint8Array();
    for (const [key, included] of values) {
      for (const [step, seen] of included) {
        if (this.#succeeded.has(step) || seen.length <= (this.order.included.get(step)?.get(key)?.length ?? 0)) continue;
        const next: Uint8Array = toBinary(IncludedChangesSchema, create(IncludedChangesSchema, { keys: [{ step, key, seen: [...seen] }] }));
        if (encoded.length + next.length <= maxIncludedBytes) encoded = concatBytes(encoded, next);
      }
    }
    return encoded;
  }
}
