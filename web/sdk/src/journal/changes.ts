// The changes of a conversation's state.
import { bytesType } from "../content.js";
import { AetherError } from "../errors.js";
import { appsExtension, journalExtension } from "../extensions.js";
import { CallStateOperation_OpType as Op } from "../gen/aether/v1/application_pb.js";
import type { RpcOptions } from "../rpc.js";
import type { Run } from "../run.js";
import type { StepRun } from "../steprun.js";

const maxKeys: number = 10_000;
const maxBytes: number = 64 << 20;

export interface StateChange {
  key: string;
  value: Uint8Array;
  delete: boolean;
}

/** Stores one change by itself. A large value travels as a file. */
export async function storeChange(run: Run, change: StateChange, options: RpcOptions): Promise<void> {
  const destination = { taskId: run.fence.taskId, signal: options.signal ?? run.life.signal, patient: true };
  await run.output.files.attach({ mediaType: bytesType, data: change.value }, destination, ({ data, files: [file] }) => {
    const value = { ...run.fence, op: change.delete ? Op.DELETE : Op.PUT, key: change.key, value: data, ...(file && { file }) };
    return run.request({ case: "callStateOp", value }, "callState", { ...options, extension: file ? journalExtension : appsExtension });
  });
}

/** The changes that running steps have made. Each is stored with its step's result, or never. */
export class Changes {
  readonly #byKey = new Map<string, Map<StepRun, StateChange>>(); // oldest first
  readonly #bytes = new Map<StepRun, number>();

  add(step: StepRun, change: StateChange): void {
    const writers = this.#byKey.get(change.key) ?? new Map<StepRun, StateChange>();
    const size: number = (this.#bytes.get(step) ?? 0) + change.value.length - (writers.get(step)?.value.length ?? 0);
    // A step may delete all keys, and put as many others.
    if (size > maxBytes || this.#byKey.size > 2 * maxKeys) throw new AetherError("ERR_CALL_LIMIT", `the state may have at most ${maxKeys} keys and ${maxBytes} bytes`);
    this.#bytes.set(step, size);
    writers.delete(step);
    this.#byKey.set(change.key, writers.set(step, change));
  }

  /** Returns the last change of each key that a read covers. */
  latest(covers: (key: string) => boolean): StateChange[] {
    return [...this.#byKey].filter(([key]) => covers(key)).flatMap(([, writers]) => [...writers.values()].slice(-1));
  }

  /** Returns a step's changes. Older ones of other steps must not overwrite them later. */
  commit(step: StepRun): StateChange[] {
    const changes: StateChange[] = [];
    for (const writers of this.#byKey.values()) {
      const change: StateChange | undefined = writers.get(step);
      if (!change) continue;
      changes.push(change);
      for (const older of writers.keys()) {
        if (older === step) break;
        writers.delete(older);
      }
    }
    return changes.sort((a, b) => Number(b.delete) - Number(a.delete)); // deletions make room
  }

  drop(step: StepRun): void {
    this.#bytes.delete(step);
    for (const [key, writers] of this.#byKey) {
      writers.delete(step);
      if (writers.size === 0) this.#byKey.delete(key);
    }
  }

  /** A change outside steps replaces those of a key. */
  overwrite(key: string): void {
    this.#byKey.delete(key);
  }
}
