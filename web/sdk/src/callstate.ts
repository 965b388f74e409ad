import type { CallOptions } from "./calls.js";
import { bytesOf } from "./content.js";
import type { CallStateResponse } from "./gen/aether/v1/application_pb.js";
import { CallStateOperation_OpType as Op } from "./gen/aether/v1/application_pb.js";
import { checkLabel } from "./output.js";
import type { Run } from "./run.js";

/**
 * The private store of a conversation and a target. A call starts from the state of the last completed call, so a failed
 * or replaced call leaves no trace. A key has up to 256 bytes, and a value is at most one payload.
 */
export class CallState {
  readonly #run: Run;

  /** @internal */
  constructor(run: Run) {
    this.#run = run;
  }

  /** Returns a value; undefined if the key does not exist. */
  async get(key: string, options: CallOptions = {}): Promise<Uint8Array | undefined> {
    return (await this.#operate(Op.GET, key, {}, options)).entries[0]?.value;
  }

  /** Stores a value, and replaces any existing one. */
  async put(key: string, value: Uint8Array | string, options: CallOptions = {}): Promise<void> {
    await this.#operate(Op.PUT, key, { value: bytesOf("the value", value, this.#run.host.rpc.maxPayload) }, options);
  }

  /** Removes a key. A missing key is not an error. */
  async delete(key: string, options: CallOptions = {}): Promise<void> {
    await this.#operate(Op.DELETE, key, {}, options);
  }

  /** Yields the entries whose keys begin with `prefix`, in the order of their keys. */
  async *list(prefix: string = "", options: CallOptions = {}): AsyncGenerator<{ key: string; value: Uint8Array }, void> {
    for (let after: string | undefined = ""; after !== undefined; ) {
      const { entries, more }: CallStateResponse = await this.#operate(Op.LIST, prefix, { after }, options);
      for (const { key, value } of entries) yield { key, value };
      after = more ? entries.at(-1)?.key : undefined;
    }
  }

  #operate(op: Op, key: string, fields: { value?: Uint8Array; after?: string }, options: CallOptions): Promise<CallStateResponse> {
    checkLabel("the key", key);
    return this.#run.request({ case: "callStateOp", value: { ...this.#run.fence, op, key, ...fields } }, "callState", options);
  }
}
