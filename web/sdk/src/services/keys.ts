import type { MessageInitShape } from "@bufbuild/protobuf";
import * as known from "../base/known.js";
import type { CallOptions } from "../calls.js";
import { requestPrefix } from "../calls.js";
import { bytesOf } from "../calls/content.js";
import type { Execute } from "../connection/responses.js";
import { responseOf } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { KVOperationSchema, KVResponse } from "../gen/aether/v1/kv_pb.js";
import { KVOperation_OpType as Op, KVOperation_Scope as WireScope } from "../gen/aether/v1/kv_pb.js";
import { randomId } from "../ids.js";
import { invalid } from "../options.js";

/** Selects which principals share a key. */
export type Scope =
  /** One implementation in one workspace. */
  | "workspace"
  /** One implementation in all workspaces. */
  | "global"
  /** One implementation and one user. */
  | "user"
  /** One implementation and one user in one workspace. */
  | "userWorkspace"
  /** This identity. */
  | "exclusive"
  /** This identity in one workspace. */
  | "workspaceExclusive"
  /** One user, across implementations. */
  | "userShared"
  /** One user in one workspace, across implementations. */
  | "userWorkspaceShared"
  /** One workspace, across implementations. */
  | "workspaceShared";

const scopes: Record<Scope, WireScope> = {
  workspace: WireScope.WORKSPACE,
  global: WireScope.GLOBAL,
  user: WireScope.USER,
  userWorkspace: WireScope.USER_WORKSPACE,
  exclusive: WireScope.GLOBAL_EXCLUSIVE,
  workspaceExclusive: WireScope.WORKSPACE_EXCLUSIVE,
  userShared: WireScope.USER_SHARED,
  userWorkspaceShared: WireScope.USER_WORKSPACE_SHARED,
  workspaceShared: WireScope.WORKSPACE_SHARED,
};

/** A namespace of keys. The default is this implementation in its workspace. */
export interface KeySpace {
  scope?: Scope;
  /** Defaults to the principal's workspace. */
  workspace?: string;
  /** Needs one of the scopes of one user, such as `userWorkspace`. */
  user?: string;
  /** Accesses the keys on behalf of this grant's subject, which must also have access to them. */
  grant?: string;
}

/** The options of a write. */
export interface WriteOptions extends CallOptions {
  /** The time to live, rounded up to whole seconds; 0 means no expiry. */
  ttlMs?: number;
}

/** The result of a conditional write. */
export interface Comparison {
  applied: boolean;
  /** The stored value, if the write was not applied; empty for a missing key. */
  current: Uint8Array;
}

type Value = Uint8Array | string;
type Operation = Exclude<MessageInitShape<typeof KVOperationSchema>, { $typeName: string }>;

const maxKey: number = 512;
const maxValue: number = 1 << 20;

/** Validates the key of a value or a checkpoint. */
export function checkedKey(key: string): string {
  if (typeof key !== "string") throw invalid("the key is not a string");
  bytesOf("the key", key, maxKey);
  return key;
}

/** Validates a value or a checkpoint, and returns its bytes. */
export function encodeValue(value: Value): Uint8Array {
  return bytesOf("the value", value, maxValue);
}

/** A time to live in whole seconds. */
export function ttlSeconds(ttlMs: number): bigint {
  if (!(Number.isFinite(ttlMs) && ttlMs >= 0)) throw invalid(`ttlMs is ${ttlMs}; 0 means no expiry`);
  return BigInt(Math.ceil(ttlMs / 1000));
}

function int64(name: string, n: number | bigint): bigint {
  if (typeof n === "bigint" ? BigInt.asIntN(64, n) !== n : !Number.isSafeInteger(n)) throw invalid(`${name} is ${n}, not a safe integer or a 64-bit bigint`);
  return BigInt(n);
}

/**
 * A key space of the key-value store. A key has 1 to 512 bytes, and a value up to 1 MiB.
 *
 * The SDK retries reads across reconnects. It never retries a write that may have reached the gateway; such a write
 * throws CLIENT_UNKNOWN_OUTCOME.
 */
export class Keys {
  readonly #space: Operation;

  /** @internal */
  constructor(
    private readonly execute: Execute,
    { scope = "workspace", workspace = "", user, grant }: KeySpace,
  ) {
    if (!Object.hasOwn(scopes, scope)) throw invalid(`the scope is ${String(scope)}`);
    // An empty user counts too, because `call.user` is empty in an end user's call.
    if (user !== undefined && !scope.startsWith("user")) {
      throw invalid(`all users share the keys of the scope ${scope}, so it takes no user; pass the scope "userWorkspace", or omit user`);
    }
    this.#space = { scope: scopes[scope], workspace, userId: user ?? "", ...(grant && { authorization: { authorityMode: "on_behalf_of", grantId: grant } }) };
  }

  /** Returns a value; undefined if the key is missing or its value is empty. A counter is its number in decimal. */
  async get(key: string, options: CallOptions = {}): Promise<Uint8Array | undefined> {
    known.check(options, known.callOptions);
    const { value } = await this.operate(key, { op: Op.GET }, options);
    return value.length > 0 ? value : undefined;
  }

  /** Stores a value, and replaces any existing one. */
  async put(key: string, value: Value, options: WriteOptions = {}): Promise<void> {
    await this.operate(key, { op: Op.PUT, value: encodeValue(value) }, options);
  }

  /** Stores a value only if the key does not exist, and returns whether it did. */
  async putIfAbsent(key: string, value: Value, options: WriteOptions = {}): Promise<boolean> {
    return (await this.operate(key, { op: Op.SET_NX, value: encodeValue(value) }, options)).applied;
  }

  /** Removes a key. A missing key is not an error. */
  async delete(key: string, options: CallOptions = {}): Promise<void> {
    known.check(options, known.callOptions);
    await this.operate(key, { op: Op.DELETE }, options);
  }

  /** Stores a value only if the key holds `expected`. A missing key equals an empty value. */
  async compareAndSwap(key: string, expected: Value, value: Value, options: WriteOptions = {}): Promise<Comparison> {
    const r: KVResponse = await this.operate(key, { op: Op.COMPARE_AND_SET, expectedValue: encodeValue(expected), value: encodeValue(value) }, options);
    return { applied: r.applied, current: r.value };
  }

  /** Removes a key only if it holds `expected`. */
  async compareAndDelete(key: string, expected: Value, options: CallOptions = {}): Promise<Comparison> {
    known.check(options, known.callOptions);
    const r: KVResponse = await this.operate(key, { op: Op.COMPARE_AND_DELETE, expectedValue: encodeValue(expected) }, options);
    return { applied: r.applied, current: r.value };
  }

  /** Adds `delta`, which may be negative, to a counter and returns the sum. A missing key starts at 0 and gets `ttlMs`. */
  async increment(key: string, delta: number | bigint = 1, options: WriteOptions = {}): Promise<bigint> {
    return (await this.operate(key, step(delta, Op.INCREMENT, Op.DECREMENT), options)).counterValue;
  }

  /** Adds `delta` only if the sum is at most `limit` or, for a negative delta, at least `limit`. `value` is the counter afterwards. */
  async incrementWithin(key: string, delta: number | bigint, limit: number | bigint, options: WriteOptions = {}): Promise<{ applied: boolean; value: bigint }> {
    const r: KVResponse = await this.operate(key, { ...step(delta, Op.INCREMENT_IF, Op.DECREMENT_IF), guardValue: int64("the limit", limit) }, options);
    return { applied: r.applied, value: r.counterValue };
  }

  /** Adds a member to a set of up to 10,000. Members can be counted but not read. A new set gets `ttlMs`. */
  async addMember(key: string, member: Value, options: WriteOptions = {}): Promise<{ added: boolean; count: number }> {
    const r: KVResponse = await this.operate(key, { op: Op.SET_ADD, value: encodeValue(member) }, options);
    return { added: r.applied, count: Number(r.counterValue) };
  }

  /** Returns the size of a set; 0 if it does not exist. */
  async countMembers(key: string, options: CallOptions = {}): Promise<number> {
    known.check(options, known.callOptions);
    return Number((await this.operate(key, { op: Op.SET_CARD }, options)).counterValue);
  }

  /** Yields the keys that begin with `prefix`, in byte order. It reads a page at a time, so it may miss concurrent changes. */
  async *list(prefix: string = "", options: CallOptions = {}): AsyncGenerator<{ key: string; value: Uint8Array }, void> {
    known.check(options, known.callOptions);
    let cursor: string = "";
    do {
      const page: KVResponse = await this.operate(prefix, { op: Op.LIST, cursor }, options);
      for (const key of page.keys) yield { key, value: Object.hasOwn(page.kvMap, key) ? (page.kvMap[key] as Uint8Array) : new Uint8Array() };
      cursor = page.hasMore ? page.nextCursor : "";
    } while (cursor !== "");
  }

  private async operate(key: string, operation: Operation, given: WriteOptions): Promise<KVResponse> {
    known.check(given, known.writeOptions);
    const { ttlMs = 0, ...options } = given;
    const value: Operation = { ...this.#space, ...operation, key: checkedKey(key), ttl: ttlSeconds(ttlMs), requestId: requestPrefix + randomId() };
    try {
      return responseOf(await this.execute({ case: "kvOp", value }, options), "kv");
    } catch (e) {
      // KV_ERROR wraps the code that names the cause.
      if (e instanceof AetherError && e.code === "KV_ERROR") throw new AetherError(e.details["code"] ?? e.code, e.message, e);
      throw e;
    }
  }
}

function step(delta: number | bigint, up: Op, down: Op): Operation {
  const n: bigint = int64("the delta", delta);
  if (n === 0n) throw invalid("the delta is 0");
  return n > 0n ? { op: up, deltaValue: n } : { op: down, deltaValue: -n };
}
