// Reads and writes a call's journal at the gateway.
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { sha256 } from "@noble/hashes/sha2";
import { concatBytes } from "@noble/hashes/utils";
import type { Part } from "../calls/part.js";
import { afterPass } from "../connection/batch.js";
import { AetherError } from "../errors.js";
import type { CallJournal, CallStep } from "../gen/aether/v1/application_pb.js";
import type { JournalPage } from "../gen/aether/v1/journal_pb.js";
import { JournalChangeSchema, JournalRecordSchema } from "../gen/aether/v1/journal_pb.js";
import { Confirmed, overhead } from "./cache.js";
import type { StateChange } from "./changes.js";
import { storeChange } from "./changes.js";
import type { Entry, Result } from "./order.js";
import { Kind, nameOf, newEntry, Order, typeOf, versionEntry } from "./order.js";
import type { RunState } from "./runstate.js";

const batchBytes: number = 1 << 20;
/** The gateway's limit of names in one ReadSteps. */
const maxReadSteps: number = 1000;
/** What a frame holds beyond the largest payload. */
const frameRoom: number = 32 << 10;

/** What the gateway stores together with an entry. */
export interface Attached {
  step?: CallStep | undefined;
  state?: StateChange[];
  events?: Part[];
}

interface Unstored extends Attached {
  entry: Entry;
  showing: string;
}

/** A step that has succeeded, but whose call has ended before the result was stored. */
interface LateStep {
  id: string;
  result: Result;
  step: CallStep;
  state: StateChange[];
  events: Part[];
}

/** The journal of one turn. Entries wait until the engine needs them stored. */
export class Log {
  readonly order: Order = new Order();
  readonly unstored: Unstored[] = [];
  readonly late: LateStep[] = [];
  /** The steps that were read, and that the handler has not reached. */
  readonly steps = new Map<string, CallStep>();
  #confirmed: Confirmed = new Confirmed();
  #unread: bigint = 0n; // the records of earlier turns, in a call without an order
  #written: number = 0; // the entries of this turn
  #writing: Promise<void> | undefined; // stays set after a rejection

  constructor(private readonly run: RunState) {}

  /** The gateway has confirmed no record. */
  get isEmpty(): boolean {
    return this.#confirmed.seq === 0n;
  }

  /** The handler has got events whose calls would run unless the entries are stored. */
  get owesEvents(): boolean {
    return this.unstored.some(({ entry }) => entry.result?.joined.length);
  }

  /** Reads the records that the cache lacks. Returns the last page, or undefined if the call has no order. */
  async open(): Promise<JournalPage | undefined> {
    const { run } = this;
    let known: Confirmed = run.host.journals.take(run.fence.taskId);
    let page: JournalPage;
    do {
      const value = { ...run.fence, afterSeq: known.seq, digest: known.digest };
      page = await run.request({ case: "openJournal", value }, "journalPage");
      if (page.unordered) return undefined;
      if (page.afterSeq !== known.seq) known = new Confirmed();
      for (const record of page.records) known.records.push(toBinary(JournalRecordSchema, record));
      known.digest = page.digest.slice();
    } while (page.more);
    this.#confirmed = known;
    for (const entry of entriesOf(known.records)) this.order.apply(entry);
    return page;
  }

  /** Yields the pages of a call without an order. */
  async *openUnordered(): AsyncGenerator<CallJournal, void> {
    let pageToken: string = "";
    do {
      const page: CallJournal = await this.run.request({ case: "readJournal", value: { ...this.run.fence, pageToken } }, "journal");
      for (const step of page.steps) this.steps.set(step.name, step);
      this.#unread ||= page.lastRecord;
      yield page;
      pageToken = page.nextPageToken;
    } while (pageToken !== "");
  }

  /** Keeps the journal for the call's next turn. */
  remember(): void {
    if (this.order.entries.length > 0) this.run.host.journals.put(this.run.fence.taskId, this.#confirmed);
  }

  async takeStep(name: string): Promise<CallStep> {
    if (!this.steps.has(name) && !this.#confirmed.steps.has(name)) await this.#readSteps(name);
    const step: CallStep | undefined = this.steps.get(name) ?? this.#confirmed.steps.get(name);
    if (!step) throw new AetherError("ERR_INTERNAL", `the gateway has lost the result of the step "${name}"`);
    this.steps.delete(name);
    return { ...step, data: step.data.slice() };
  }

  /** Reads a stored step, and those that the handler will probably reach next. */
  async #readSteps(first: string): Promise<void> {
    const names: string[] = [];
    let size: number = 0;
    for (const [id, result] of this.order.results) {
      const name: string = nameOf(id);
      if (typeOf(id) !== "step" || result.failed || this.#confirmed.steps.has(name) || (names.length === 0 && name !== first)) continue;
      names.push(name);
      size += Number(result.size);
      if (size > batchBytes || names.length === maxReadSteps) break;
    }
    const { steps } = await this.run.request({ case: "readSteps", value: { ...this.run.fence, names } }, "journal");
    this.steps.clear();
    for (const step of steps) {
      this.steps.set(step.name, step);
      this.#confirmed.keep(step);
    }
  }

  append(whole: Entry, attached: Attached = {}): void {
    if (whole.kind === Kind.BEGIN && ["step", "child"].includes(typeOf(whole.id))) whole.position = this.order.entries.length;
    const { parts, last } = split(whole);
    for (const entry of parts) this.unstored.push({ entry, showing: this.order.showing?.label ?? "" });
    this.order.apply(whole);
    this.unstored.push({ entry: last, ...attached, showing: this.order.showing?.label ?? "" });
  }

  /** Resolves when all entries are stored. A rejection also fails the attempt. */
  async flush(): Promise<void> {
    const wanted: number = this.#written + this.unstored.length;
    while (this.#written < wanted) {
      this.#writing ??= this.#write();
      await this.#writing;
    }
  }

  /** Stores a step without a record, after its output and its changes of the state. */
  async saveSeparately({ step, state = [], events = [] }: Attached): Promise<void> {
    const { run } = this;
    const place = { ...run.fence, offset: run.output.offset };
    if (events.length > 0) await run.request({ case: "appendTaskEvents", value: { ...place, events } }, "appendTaskEvents");
    for (const change of state) await storeChange(run, change, {});
    if (step) await run.request({ case: "saveStep", value: { ...place, step } }, "callDone");
  }

  /** Offers the gateway the steps that have succeeded after Stop, for a retry of the call. If that fails, they count as interrupted. */
  async storeLate(): Promise<void> {
    for (const late of this.late.splice(0)) await this.#writeLate(late).catch((): void => undefined);
  }

  async #writeLate({ id, result, step, state, events }: LateStep): Promise<void> {
    const { run } = this;
    if (step.files.length === 0) Object.assign(step, await run.output.files.spill(step, { taskId: run.fence.taskId }));
    const entry: Entry = newEntry({ kind: Kind.RESULT, id, result: { ...result, size: BigInt(step.data.length) } });
    const { change, digest } = this.#encode([{ entry, step, state, events, showing: "" }]);
    for (const part of this.#partsOf(change)) {
      // The gateway chooses the seq.
      await run.host.rpc.request({ case: "writeJournal", value: { ...run.fence, ...part, seq: 1n, digest, late: true } }, "callDone");
    }
  }

  *#partsOf(change: Uint8Array): Generator<{ change: Uint8Array; part: number; more: boolean }, void> {
    const room: number = this.run.host.rpc.maxPayload + frameRoom;
    for (let part: number = 0; part * room < change.length; part++) {
      const end: number = (part + 1) * room;
      yield { change: change.subarray(end - room, end), part, more: end < change.length };
    }
  }

  async #write(): Promise<void> {
    await new Promise<void>(afterPass); // the other branches add their entries
    const batch: Unstored[] = this.#nextBatch();
    try {
      await this.#send(batch);
    } catch (e) {
      this.run.turn.reject(e);
      throw e;
    }
    this.unstored.splice(0, batch.length);
    this.#written += batch.length;
    this.#writing = undefined;
  }

  #nextBatch(): Unstored[] {
    let size: number = 0;
    for (const [index, { entry, step, state = [] }] of this.unstored.entries()) {
      const contents = [entry.result?.data, entry.result?.included, entry.result?.error?.message, step?.data, ...state.map((change) => change.value)];
      for (const content of contents) size += overhead + (content?.length ?? 0);
      if (index > 0 && size > batchBytes) return this.unstored.slice(0, index);
    }
    return [...this.unstored];
  }

  #encode(batch: Unstored[]): { steps: CallStep[]; change: Uint8Array; encodedRecord: Uint8Array; digest: Uint8Array } {
    const [run, confirmed] = [this.run, this.#confirmed];
    const record = create(JournalRecordSchema, { entries: batch.map((item) => item.entry) });
    if (this.isEmpty && this.order.strict) record.entries.unshift(versionEntry(this.order.version));
    const steps: CallStep[] = batch.flatMap((item) => item.step ?? []);
    const [state, events] = [batch.flatMap((item) => item.state ?? []), batch.flatMap((item) => item.events ?? [])];
    const fields = { record, steps, state, events, showing: batch.at(-1)?.showing ?? "" };
    const change: Uint8Array = toBinary(JournalChangeSchema, create(JournalChangeSchema, fields));
    const encodedRecord: Uint8Array = toBinary(JournalRecordSchema, record);
    const digest: Uint8Array = sha256.create().update(confirmed.digest).update(`${run.fence.turn} `).update(encodedRecord).digest().slice(0, 16);
    return { steps, change, encodedRecord, digest };
  }

  async #send(batch: Unstored[]): Promise<void> {
    const [run, confirmed] = [this.run, this.#confirmed];
    const { steps, change, encodedRecord, digest } = this.#encode(batch);
    const { offset } = run.output;
    for (const part of this.#partsOf(change)) {
      const value = { ...run.fence, ...part, seq: this.#unread + confirmed.seq + 1n, digest, offset };
      await run.request({ case: "writeJournal", value }, "callDone");
    }
    confirmed.digest = digest;
    confirmed.records.push(encodedRecord);
    for (const step of steps) confirmed.keep(step);
  }
}

/** Returns entries that each fit into a record. */
function split(entry: Entry): { parts: Entry[]; last: Entry } {
  const { result } = entry;
  const parts: Entry[] = [];
  if (!result) return { parts, last: entry };
  let position: number = 0;
  for (; position + batchBytes < result.data.length; position += batchBytes) {
    parts.push(newEntry({ kind: Kind.PART, position, result: { data: result.data.subarray(position, position + batchBytes) } }));
  }
  return { parts, last: { ...entry, position, result: { ...result, data: result.data.subarray(position) } } };
}

/** Undoes `split`, and ignores the parts of an entry that was never completed. The entries share no bytes with the cache. */
function* entriesOf(records: Uint8Array[]): Generator<Entry, void> {
  let data: Uint8Array = new Uint8Array();
  for (const entry of records.flatMap((record) => fromBinary(JournalRecordSchema, record.slice()).entries)) {
    const { result, position } = entry;
    if (result && position > 0) result.data = concatBytes(data.subarray(0, position), result.data);
    if (entry.kind === Kind.PART) data = result?.data ?? data;
    else yield entry;
  }
}
