import { concatBytes } from "@noble/hashes/utils";
import type { ModelMessage, ToolResultPart } from "ai";
import type { BoundedCache } from "../base/boundedcache.js";
import { digest } from "../journal/digests.js";
import type { Call } from "../worker/call.js";
import type { StateEntry } from "../worker/callstate.js";
import { decode, encode } from "./codec.js";
import { isUnknown, notRun, partsOf, storedOutput, whileOpen } from "./messages.js";
import { validMessages } from "./thinking.js";

const prefix: string = "ai/";
/** About the memory of a cached entry beside its value. */
const entryCost: number = 512;

const padded = (n: number): string => String(n).padStart(5, "0");
const toolOf = (toolCallId: string): string => digest(toolCallId).slice(0, 12);
const callOf = (key: string): string => key.split("/")[2] ?? "";
/** Returns the first segments of a key. */
const head = (key: string, segments: number): string => key.split("/", segments).join("/");

/** The entries of recent conversations, by context id. The gateway confirms them before they are used. */
export type MemoryCache = BoundedCache<StateEntry[]>;

/** The messages that an earlier call has added. */
export interface Exchange {
  callId: string;
  messages: ModelMessage[];
  /** Their keys in the state, which identify their content. */
  keys: string;
}

/**
 * The messages of a conversation in `call.state`. Each call stores only its own, in its steps, and always as if it ended now.
 *
 * A key is ai/POSITION/CALL/MESSAGE/PART/TOOL/DIGEST/CHUNK. Only a tool message is split into parts, so that each
 * tool can replace its own result. The digest makes a key's value immutable, so no value is written or read twice.
 */
export class Memory {
  /** The other calls, oldest first. */
  readonly exchanges: Exchange[];
  /** The digest of the messages that `history` has returned. */
  historyDigest: string = "";
  readonly #ownKeys: Set<string>;
  readonly #ownPrefix: string;
  readonly #encoded = new WeakMap<object, { data: Uint8Array; name: string }>();

  private constructor(
    private readonly call: Call,
    private readonly chunkBytes: number,
    others: StateEntry[],
    ownKeys: string[],
    /** The previous call was cancelled or has failed. */
    readonly followsStopped: boolean = false,
  ) {
    const position: number = Number(others.at(-1)?.key.split("/")[1] ?? 0) + 1;
    this.#ownKeys = new Set(ownKeys);
    this.#ownPrefix = ownKeys[0] ? head(ownKeys[0], 3) : `${prefix}${padded(position)}/${call.id}`;
    this.exchanges = [...groups(others, 3)].map(([key, entries]) => ({ callId: callOf(key), messages: [...groups(entries, 4).values()].map(messageOf), keys: entries.map((entry) => entry.key).join() }));
  }

  static async load(call: Call, cache: MemoryCache, chunkBytes: number): Promise<Memory> {
    if (call.contextId === "") return new Memory(call, chunkBytes, [], []);
    const conversation: string = JSON.stringify([call.user, call.endUser, call.contextId]);
    const { entries, followsStopped } = await call.state.reload(prefix, cache.take(conversation) ?? []);
    const others: StateEntry[] = entries.filter(({ key }) => callOf(key) !== call.id);
    cache.put(conversation, others, others.reduce((sum, { value }) => sum + entryCost + value.length, entryCost));
    return new Memory(call, chunkBytes, others, entries.map(({ key }) => key).filter((key) => callOf(key) === call.id), followsStopped);
  }

  /** Returns the messages of the other calls, as the model reads them now. */
  async history(): Promise<ModelMessage[]> {
    const anyUnfinished: boolean = this.exchanges.some(({ messages }) => messages.at(-1)?.role === "tool");
    const open: string[] = anyUnfinished ? await this.call.state.openCalls() : [];
    const history: ModelMessage[] = [];
    this.historyDigest = "";
    for (const { callId, messages, keys } of this.exchanges) {
      const pending: boolean = open.includes(callId);
      const resolved: string[] = pending ? [] : await this.#resolveStopped(callId, messages);
      history.push(...validMessages(pending ? messages.map(whileOpen) : messages, this.historyDigest));
      this.historyDigest = digest(this.historyDigest, keys, String(pending), ...resolved);
    }
    return history;
  }

  /** Replaces each unknown outcome of an ended call that a joined server's connector knows. Returns the ids of those tool calls. */
  async #resolveStopped(callId: string, messages: readonly ModelMessage[]): Promise<string[]> {
    const results: ToolResultPart[] = partsOf(messages).filter((part) => part.type === "tool-result");
    const resolved: string[] = [];
    for (const part of results.filter(({ output }) => isUnknown(output))) {
      const stopped = await this.call.state.stoppedTool(callId, part.toolCallId, results.filter(({ toolCallId }) => toolCallId === part.toolCallId).length);
      if (!stopped) continue;
      part.output = stopped.finished ? storedOutput(stopped.result) : notRun;
      resolved.push(part.toolCallId);
    }
    return resolved;
  }

  /** Makes these the messages of this call. No other step may be running. */
  async save(messages: readonly ModelMessage[]): Promise<void> {
    if (this.call.contextId === "") return;
    const entries: StateEntry[] = messages.flatMap((message, index) => {
      const place: string = `${this.#ownPrefix}/${padded(index)}`;
      if (message.role !== "tool") return this.#chunks(`${place}//`, message);
      return message.content.flatMap((part, at) => this.#chunks(`${place}/${padded(at)}/${part.type === "tool-result" ? toolOf(part.toolCallId) : ""}`, part));
    });
    await this.#replace(this.#ownPrefix, entries);
  }

  /** Replaces the result of the last tool call with its id. */
  async saveResult(result: ToolResultPart): Promise<void> {
    const tool: string = toolOf(result.toolCallId);
    const last: string | undefined = [...this.#ownKeys].filter((key) => key.split("/")[5] === tool).sort().at(-1);
    if (last) await this.#replace(head(last, 6), this.#chunks(head(last, 6), result));
  }

  #chunks(place: string, value: object): StateEntry[] {
    const known = this.#encoded.get(value);
    const data: Uint8Array = known?.data ?? encode(value);
    const name: string = known?.name ?? digest(data, String(this.chunkBytes)).slice(0, 16);
    this.#encoded.set(value, { data, name });
    return Array.from({ length: Math.ceil(data.length / this.chunkBytes) }, (_, chunk) => ({
      key: `${place}/${name}/${padded(chunk)}`,
      value: data.subarray(chunk * this.chunkBytes, (chunk + 1) * this.chunkBytes),
    }));
  }

  async #replace(place: string, entries: StateEntry[]): Promise<void> {
    const wanted = new Set(entries.map(({ key }) => key));
    for (const key of [...this.#ownKeys].filter((own) => own.startsWith(place) && !wanted.has(own))) {
      this.#ownKeys.delete(key);
      await this.call.state.delete(key);
    }
    for (const { key, value } of entries.filter((entry) => !this.#ownKeys.has(entry.key))) {
      this.#ownKeys.add(key);
      await this.call.state.put(key, value);
    }
  }
}

/** Groups entries by the first segments of their keys. */
function groups(entries: StateEntry[], segments: number): Map<string, StateEntry[]> {
  const grouped = new Map<string, StateEntry[]>();
  for (const entry of entries) {
    const group: StateEntry[] = grouped.get(head(entry.key, segments)) ?? [];
    group.push(entry);
    grouped.set(head(entry.key, segments), group);
  }
  return grouped;
}

function messageOf(entries: StateEntry[]): ModelMessage {
  const values = [...groups(entries, 5).values()].map((chunks) => decode<ModelMessage | ToolResultPart>(concatBytes(...chunks.map(({ value }) => value))));
  return values.find((value) => "role" in value) ?? { role: "tool", content: values as ToolResultPart[] };
}
