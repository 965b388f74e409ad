import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { sha256 } from "@noble/hashes/sha2";
import { concatBytes } from "@noble/hashes/utils";
import * as known from "../base/known.js";
import type { CallOptions } from "../calls.js";
import { bytesOf, sameBytes } from "../calls/content.js";
import { checkLabel } from "../calls/output.js";
import type { CallStateResponse, CallStateResponse_Entry as Entry } from "../gen/aether/v1/application_pb.js";
import { CallStateResponseSchema, CallStateOperation_OpType as Op } from "../gen/aether/v1/application_pb.js";
import type { StateChange } from "../journal/changes.js";
import { storeChange } from "../journal/changes.js";
import { byCodePoint, digest } from "../journal/digests.js";
import type { Engine } from "../journal/engine.js";
import type { StepRun } from "../journal/steprun.js";
import { invalid } from "../options.js";
import type { Run } from "./run.js";

const maxValue: number = 16 << 20;

/** A GET or a LIST. */
interface Query {
  op: Op;
  key: string;
  after: string;
  knownSha256?: Uint8Array;
}

export interface StateEntry {
  key: string;
  value: Uint8Array;
}

/**
 * The private store of a conversation and a target. A call starts from the state of the last completed call, so a failed
 * or replaced call leaves no trace. A key has up to 256 bytes, and a value up to 16 MiB. The writes of a step are undone if it fails.
 * In a resumable call, a key that a running step has changed belongs to that step: `get`, `put` and `delete` throw ERR_INVALID_ARGUMENT elsewhere.
 */
export class CallState {
  readonly #run: Run;

  /** @internal */
  constructor(run: Run) {
    this.#run = run;
  }

  /** Returns a value; undefined if the key does not exist. */
  async get(key: string, options: CallOptions = {}): Promise<Uint8Array | undefined> {
    return (await this.#read({ op: Op.GET, key, after: "" }, options)).entries[0]?.value;
  }

  /** Stores a value, and replaces any existing one. */
  async put(key: string, value: Uint8Array | string, options: CallOptions = {}): Promise<void> {
    await this.#change({ key, value: bytesOf("the value", value, maxValue), delete: false }, options);
  }

  /** Removes a key. A missing key is not an error. */
  async delete(key: string, options: CallOptions = {}): Promise<void> {
    await this.#change({ key, value: new Uint8Array(), delete: true }, options);
  }

  /** Yields the entries whose keys begin with `prefix`, in the order of their keys. */
  async *list(prefix: string = "", options: CallOptions = {}): AsyncGenerator<StateEntry, void> {
    for (let after: string | undefined = ""; after !== undefined; ) {
      const { entries, more }: CallStateResponse = await this.#read({ op: Op.LIST, key: prefix, after }, options);
      for (const { key, value } of entries) yield { key, value };
      after = more ? entries.at(-1)?.key : undefined;
    }
  }

  /** Lists stored entries whose values never change. If they still begin with `known`, it reads only the others. @internal */
  async reload(prefix: string, known: StateEntry[]): Promise<{ entries: StateEntry[]; followsStopped: boolean }> {
    const entries: StateEntry[] = [...known];
    for (;;) {
      const check = entries.length > 0 && entries.length === known.length && { knownSha256: sha256(known.map(({ key }) => `${key}\0`).join("")) };
      const page: CallStateResponse = await this.#fetch({ op: Op.LIST, key: prefix, after: entries.at(-1)?.key ?? "", ...check }, {});
      if (check && !page.known) return this.reload(prefix, []);
      entries.push(...page.entries);
      if (!page.more) return { entries, followsStopped: page.followsStopped };
    }
  }

  /** Returns the ids of the conversation's calls to this target that have not ended. @internal */
  async openCalls(): Promise<string[]> {
    return (await this.#send({ op: Op.GET, key: "/", after: "", listOpenCalls: true }, {})).openCalls;
  }

  /** Returns what the connector knows of a tool call whose call has ended without its result; see StoppedToolQuery. @internal */
  async stoppedTool(callId: string, toolCallId: string, uses: number): Promise<CallStateResponse["stoppedTool"]> {
    return (await this.#send({ op: Op.GET, key: "/", after: "", stoppedTool: { callId, toolCallId, uses } }, {})).stoppedTool;
  }

  async #change(change: StateChange, options: CallOptions): Promise<void> {
    known.check(options, known.callOptions);
    const { engine, step } = this.#run;
    checkLabel("the key", change.key);
    if (change.key === "") throw invalid("the key is empty");
    const settling = engine?.changes.settling(change.key);
    if (settling !== undefined && step) await settling;
    if (engine && step?.ended === false) {
      if (!step.signal.aborted || step.isLate()) engine.changes.add(step, change);
      return step.signal.aborted ? step.refuse() : undefined;
    }
    await this.#operate("put", [change.delete ? "delete" : "put", change.key], options, async (own): Promise<Uint8Array> => {
      if (settling !== undefined) await settling;
      const included = engine?.changes.overwrite(change.key);
      if (engine?.state.records && included) {
        engine.state.log.append(included);
        await engine.state.log.flush();
      }
      await storeChange(this.#run, change, own);
      return new Uint8Array();
    });
  }

  async #read(query: Query, options: CallOptions): Promise<CallStateResponse> {
    known.check(options, known.callOptions);
    checkLabel("the key", query.key);
    const send = async (own: CallOptions): Promise<Uint8Array> => toBinary(CallStateResponseSchema, await this.#readWithChanges(query, own));
    return fromBinary(CallStateResponseSchema, await this.#operate("get", [query.op === Op.GET ? "get" : "list", query.key, query.after], options, send));
  }

  /** Outside steps, an ordered call stores what it has read, and changes nothing twice. */
  #operate(type: "get" | "put", name: string[], options: CallOptions, send: (options: CallOptions) => Promise<Uint8Array>): Promise<Uint8Array> {
    const engine: Engine | undefined = this.#run.engineOutsideSteps;
    // A replay also skips what a step has left behind, or does in a callback that has lost its context.
    if (!engine?.state.ordered || this.#run.step || this.#run.ambiguous) return this.#run.guard((signal) => send({ ...options, signal }), options.signal);
    return engine.request(engine.numbers.take(`${type}:${digest(...name)}`), (signal) => send({ ...options, signal }), options.signal);
  }

  /** Adds the changes of the running steps to a page. */
  async #readWithChanges(query: Query, options: CallOptions): Promise<CallStateResponse> {
    const covers = (key: string): boolean => (query.op === Op.GET ? key === query.key : key.startsWith(query.key) && byCodePoint(key, query.after) > 0);
    const { engine } = this.#run;
    const step: StepRun | undefined = engine?.state.ordered ? this.#run.step : undefined;
    const visible = (): StateChange[] => {
      const reader: StepRun | undefined = step?.ended ? undefined : step;
      if (query.op === Op.GET) engine?.changes.requireFree(query.key, reader);
      return engine?.changes.visible(reader, covers) ?? [];
    };
    const settling = query.op === Op.GET ? engine?.changes.settling(query.key) : undefined;
    if (settling !== undefined) await settling;
    const before: StateChange[] = visible(); // their steps may end during the request
    const { entries, more } = await this.#fetch(query, options);
    const changes: StateChange[] = [...before, ...visible()];
    const lastKey: string = entries.at(-1)?.key ?? "";
    const values = new Map<string, Uint8Array>(entries.map(({ key, value }) => [key, value]));
    for (const change of changes) {
      if (change.delete) values.delete(change.key);
      else if (!more || byCodePoint(change.key, lastKey) <= 0) values.set(change.key, change.value);
    }
    if (more && values.size === 0) return this.#readWithChanges({ ...query, after: lastKey }, options);
    if (step && !step.ended) {
      const keys: string[] = query.op === Op.GET ? [query.key] : [...values.keys(), ...changes.map(({ key }) => key)];
      for (const key of new Set(keys)) engine?.changes.noteRead(step, key, values.get(key));
    }
    const seen = engine?.state.records && query.op === Op.GET && engine.changes.noteSeen(step, query.key);
    if (seen) engine.state.log.append(seen);
    return create(CallStateResponseSchema, { entries: [...values].sort(([a], [b]) => byCodePoint(a, b)).map(([key, value]) => ({ key, value })), more });
  }

  /** Returns a page with whole values. It starts again if one changes between its slices. */
  async #fetch(query: Query, options: CallOptions): Promise<CallStateResponse> {
    const page: CallStateResponse = await this.#send(query, options);
    for (const entry of page.entries) {
      while (entry.value.length < entry.size) {
        const [slice]: Entry[] = (await this.#send({ op: Op.GET, key: entry.key, after: "", offset: BigInt(entry.value.length) }, options)).entries;
        if (!slice || !sameBytes(slice.sha256, entry.sha256)) return this.#fetch(query, options);
        entry.value = concatBytes(entry.value, slice.value);
      }
    }
    return page;
  }

  #send(query: Query & { offset?: bigint; listOpenCalls?: boolean; stoppedTool?: { callId: string; toolCallId: string; uses: number } }, options: CallOptions): Promise<CallStateResponse> {
    return this.#run.request({ case: "callStateOp", value: { ...this.#run.fence, ...query, sliced: true } }, "callState", options);
  }
}
