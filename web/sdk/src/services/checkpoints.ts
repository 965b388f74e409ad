import * as known from "../base/known.js";
import type { CallOptions } from "../calls.js";
import type { Execute } from "../connection/responses.js";
import { rejection, responseOf } from "../connection/responses.js";
import type { CheckpointResponse } from "../gen/aether/v1/kv_pb.js";
import { CheckpointOperation_OpType as Op } from "../gen/aether/v1/kv_pb.js";
import { randomId } from "../ids.js";
import type { WriteOptions } from "./keys.js";
import { checkedKey, encodeValue, ttlSeconds } from "./keys.js";

/** State that a principal has saved for its next session. */
export interface Checkpoint {
  data: Uint8Array;
  /** Its precision is one second. */
  savedAt: Date;
}

/** Selects the gateway's default time to live. */
const defaultTtl: bigint = -1n;

/** The checkpoints that are private to this identity. Their limits and retries are those of keys. */
export class Checkpoints {
  /** @internal */
  constructor(private readonly execute: Execute) {}

  /** Saves state under a key. Without `ttlMs`, the gateway's default applies. */
  async save(key: string, data: Uint8Array | string, options: WriteOptions = {}): Promise<void> {
    known.check(options, known.writeOptions);
    const { ttlMs, ...others } = options;
    await this.operate(key, { op: Op.SAVE, data: encodeValue(data), ttl: ttlMs === undefined ? defaultTtl : ttlSeconds(ttlMs) }, others);
  }

  /** Returns the checkpoint under a key, or undefined. */
  async load(key: string, options: CallOptions = {}): Promise<Checkpoint | undefined> {
    const { data, savedAt } = await this.operate(key, { op: Op.LOAD }, options);
    return savedAt > 0n ? { data, savedAt: new Date(Number(savedAt) * 1000) } : undefined;
  }

  /** Deletes the checkpoint under a key, if it exists. */
  async delete(key: string, options: CallOptions = {}): Promise<void> {
    await this.operate(key, { op: Op.DELETE }, options);
  }

  /** Returns the keys that begin with `prefix`, in byte order. It fails if there are more than 10,000. */
  async list(prefix: string = "", options: CallOptions = {}): Promise<string[]> {
    return (await this.operate(prefix, { op: Op.LIST }, options)).keys;
  }

  private async operate(key: string, operation: { op: Op; data?: Uint8Array; ttl?: bigint }, options: CallOptions): Promise<CheckpointResponse> {
    known.check(options, known.callOptions);
    const value = { ...operation, key: checkedKey(key), requestId: randomId() };
    const response: CheckpointResponse = responseOf(await this.execute({ case: "checkpointOp", value }, options), "checkpoint");
    if (!response.success) throw rejection(response.error);
    return response;
  }
}
