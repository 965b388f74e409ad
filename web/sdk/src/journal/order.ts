// Folds a journal's entries into what a run needs. docs/internals/journal-specification.md has the rules.
import type { MessageInitShape } from "@bufbuild/protobuf";
import { create, fromBinary } from "@bufbuild/protobuf";
import type { IncludedChanges_Access as Access, JournalEntry as Entry, JournalResult as Result } from "../gen/aether/v1/journal_pb.js";
import { IncludedChangesSchema, JournalEntrySchema, JournalResultSchema, JournalEntry_Kind as Kind } from "../gen/aether/v1/journal_pb.js";

export type { Entry, Result };
export { Kind };

/** The error codes of a step's result. */
export const stepCodes = { failed: "CLIENT_STEP_FAILED", retryAfter: "RETRY_AFTER", drop: "DROP", unstorable: "UNSTORABLE" } as const;

/** The operations whose begin makes all earlier failures final. */
const committing: readonly string[] = ["step", "child", "ask", "put", "reply", "send", "receive"];

export const newEntry = (fields: MessageInitShape<typeof JournalEntrySchema>): Entry => create(JournalEntrySchema, fields);
export const newResult = (fields: MessageInitShape<typeof JournalResultSchema> = {}): Result => create(JournalResultSchema, fields);

const forgivenId: string = "forgiven:#0";

// These two are stored as results that belong to no operation.
export const versionEntry = (version: number): Entry => newEntry({ kind: Kind.RESULT, id: `version:${version}#0`, result: {} });
export const forgiveness = (id: string): Entry => newEntry({ kind: Kind.RESULT, id: forgivenId, label: id, result: {} });

// An operation's id is TYPE:NAME#NUMBER. The name of a read is the id of the child's creation.
export const typeOf = (id: string): string => id.slice(0, id.indexOf(":"));
export const nameOf = (id: string): string => id.slice(id.indexOf(":") + 1, id.lastIndexOf("#"));
export const numberOf = (id: string): number => Number(id.slice(id.lastIndexOf("#") + 1));
export const prefixOf = (id: string): string => id.slice(0, id.lastIndexOf("#"));
export const isTimer = (id: string): boolean => typeOf(id) === "sleep" || typeOf(id) === "timeout";

const isOutcome = ({ kind }: Entry): boolean => kind === Kind.END || kind === Kind.ABANDON;

/** The state of a journal. It does no I/O, and never changes an entry. */
export class Order {
  /** What a replay repeats, in order. */
  readonly entries: Entry[] = [];
  /** That of the handler that has begun the call; 0 if it was not strict. */
  version: number = 0;
  /** The operations that a strict run must repeat, oldest first. */
  readonly required = new Set<string>();
  readonly begins = new Map<string, Entry>();
  readonly results = new Map<string, Result>();
  /** The outcomes that a run has seen and that have lost their place, oldest first. */
  loose = new Map<string, Entry>();
  /** The SHOW of the question that takes a reply. */
  showing: Entry | undefined;
  /** The label of the SHOW of each question whose reply would count, even if it is abandoned. */
  readonly unanswered = new Map<string, string>();
  /** The questions that a CUT has voided while they had no equal. Unless it is made again, their BEGIN may have the output of other code. */
  readonly askedAgain = new Set<string>();
  /** The children of earlier attempts that the gateway must start again if they have failed. */
  staleChildren = new Set<string>();
  /** The operations whose result is from an earlier attempt. */
  inherited = new Set<string>();
  attempt: number = 1;
  /** The divergences in a row that have cost a question its reply. */
  strikes: number = 0;
  /** How often each step was repeated after a `retryAfter`. */
  readonly repeats = new Map<string, number>();
  /** The failures before the tail that the next RETRY voids. */
  readonly reopened = new Set<string>();
  /** The last TRY of each step that has no result yet. */
  readonly tries = new Map<string, Entry>();
  /** By interrupted step and key, the accesses to the state that stored values include. */
  readonly included = new Map<string, Map<string, Access[]>>();

  get strict(): boolean {
    return this.version > 0;
  }

  apply(entry: Entry): void {
    const { kind, id, label } = entry;
    if (kind === Kind.RESULT && typeOf(id) === "version") {
      this.version = Number(nameOf(id));
      this.strikes = 0;
    } else if (kind === Kind.RESULT && id === forgivenId) {
      this.required.delete(label);
      if (this.loose.get(label)?.kind === Kind.ABANDON) this.loose.delete(label);
    } else {
      this.#fold(entry);
    }
  }

  /** Returns the END or ABANDON of each operation that has one, also a loose one. */
  outcomes(): Map<string, Entry> {
    return new Map([...this.loose.values(), ...this.entries.filter(isOutcome)].map((entry) => [entry.id, entry]));
  }

  #fold(entry: Entry): void {
    const { kind } = entry;
    // A late write has no BEGIN.
    if (kind === Kind.BEGIN || (kind === Kind.RESULT && typeOf(entry.id) === "step")) this.required.add(entry.id);
    if (kind === Kind.CUT) this.#diverge(entry);
    else if (kind === Kind.REOPEN) this.reopened.add(entry.id);
    else if (kind === Kind.TRY) this.#failTry(entry);
    else if (kind === Kind.RETRY) this.#retry(entry);
    else if (kind !== Kind.RESULT) this.entries.push(entry);
    if (kind === Kind.BEGIN) this.#begin(entry);
    else if (kind === Kind.SHOW) this.#show(entry);
    else if (kind === Kind.RESULT || isOutcome(entry)) this.#close(entry);
  }

  /** Whether a question has a key or data that no other question of the call has. */
  isDistinct(id: string): boolean {
    const label: string | undefined = this.begins.get(id)?.label;
    return Boolean(label) && [...this.begins.values()].filter((begin) => begin.label === label).length === 1;
  }

  /** Whether another operation has the same type and name. */
  hasEqual(id: string): boolean {
    return [...this.begins.keys()].some((other) => other !== id && prefixOf(other) === prefixOf(id));
  }

  isFailure({ kind, id }: Entry): boolean {
    return kind === Kind.ABANDON ? !isTimer(id) : kind === Kind.END && this.results.get(id)?.failed === true;
  }

  /** Returns the last entries before `end`, whose failures are not final. */
  tail(end: number = this.entries.length): Entry[] {
    const last: number = this.entries.findLastIndex(({ kind, id }, index) => index < end && kind === Kind.BEGIN && committing.includes(typeOf(id)));
    return this.entries.slice(last + 1, end);
  }

  #begin(entry: Entry): void {
    this.begins.set(entry.id, entry);
    this.askedAgain.delete(entry.id);
    this.reopened.clear();
  }

  #show(entry: Entry): void {
    this.showing = entry;
    this.unanswered.set(entry.id, entry.label);
  }

  #close({ kind, id, result }: Entry): void {
    if (result) {
      this.results.set(id, result);
      this.tries.delete(id);
      this.unanswered.delete(id);
      if (typeOf(id) === "step") this.included.delete(nameOf(id));
      if (result.included.length > 0) this.#include(result.included);
    }
    if (this.showing?.id === id) this.showing = undefined;
    if (kind === Kind.RESULT) return;
    const wasLoose: boolean = this.loose.delete(id);
    if (typeOf(id) === "ask" && !wasLoose) this.strikes = 0;
  }

  #failTry(entry: Entry): void {
    this.tries.set(entry.id, entry);
    this.included.delete(nameOf(entry.id));
  }

  #include(encoded: Uint8Array): void {
    for (const { step, key, offset, accesses } of fromBinary(IncludedChangesSchema, encoded).keys) {
      const byKey: Map<string, Access[]> = this.included.get(step) ?? new Map();
      const known: Access[] = byKey.get(key) ?? [];
      if (offset <= known.length) this.included.set(step, byKey.set(key, known.slice(0, offset).concat(accesses)));
    }
  }

  #diverge({ position, atMs }: Entry): void {
    const costsReply: boolean = this.#cut(position, atMs);
    if (costsReply) this.strikes++;
  }

  /** Returns whether a question has lost its reply. */
  #cut(position: number, atMs: bigint): boolean {
    const outcomes: Entry[] = this.entries.splice(position).filter(isOutcome);
    this.loose = new Map([...outcomes, ...this.loose.values()].map((entry) => [entry.id, entry]));
    for (const { kind, id } of this.loose.values()) {
      if (kind !== Kind.ABANDON || !["sleep", "timeout", "ask", "get", "receive", "messages"].includes(typeOf(id))) continue;
      this.loose.delete(id);
      this.#restartTimer(id, atMs);
    }
    const voided: string[] = this.#withoutOutcome().filter((id) => typeOf(id) === "ask" && !this.isDistinct(id));
    const costsReply: boolean = voided.some((id) => this.results.has(id));
    for (const id of voided) {
      if (!this.hasEqual(id)) this.askedAgain.add(id);
      this.results.delete(id);
      this.loose.delete(id);
      this.unanswered.delete(id);
      if (this.showing?.id === id) this.showing = undefined;
    }
    return costsReply;
  }

  /** Voids the failures in the tail, or with an id only those that were a `retryAfter`. */
  #retry(retry: Entry): void {
    const tail: Entry[] = this.tail();
    const onlyStep: boolean = retry.id !== "" && this.reopened.size === 0;
    const first: number = tail.findIndex((entry) => (onlyStep ? entry.id === retry.id : this.isFailure(entry)));
    const removed: Entry[] = first < 0 ? [] : this.entries.splice(first - tail.length);
    while (this.entries.at(-1)?.kind === Kind.WRITE) this.entries.pop();
    for (const { kind, id } of removed) {
      if (kind === Kind.BEGIN) this.required.delete(id);
      if (kind !== Kind.BEGIN || typeOf(id) === "sleep") continue;
      this.begins.delete(id);
      this.results.delete(id);
    }
    for (const id of this.#withoutOutcome()) {
      if (this.loose.has(id)) continue;
      if (this.#isRepeatable(id, retry)) this.results.delete(id);
      if (typeOf(id) === "timeout" && !retry.id) this.#restartTimer(id, retry.atMs);
    }
    this.#voidReopened(retry);
    this.showing = undefined;
    if (retry.id) {
      this.repeats.set(retry.id, (this.repeats.get(retry.id) ?? 0) + 1);
      return;
    }
    this.attempt = retry.attempt;
    this.tries.clear();
    this.inherited = new Set(this.results.keys());
    this.strikes = 0;
    this.staleChildren = this.#unsettledChildren(removed);
  }

  #isRepeatable(id: string, retry: Entry): boolean {
    const { failed = false, error } = this.results.get(id) ?? {};
    return failed && (retry.id ? error?.code === stepCodes.retryAfter : error?.code !== stepCodes.unstorable);
  }

  #voidReopened(retry: Entry): void {
    const ends: Entry[] = this.entries.filter(({ kind, id }) => kind === Kind.END && this.reopened.has(id) && this.#isRepeatable(id, retry));
    this.reopened.clear();
    if (ends[0]) this.#cut(this.entries.indexOf(ends[0]), retry.atMs);
    for (const { id } of ends) {
      this.results.delete(id);
      this.loose.delete(id);
    }
  }

  #withoutOutcome(): string[] {
    const ended = new Set(this.entries.filter(isOutcome).map((entry) => entry.id));
    return [...this.begins.keys()].filter((id) => !ended.has(id));
  }

  #restartTimer(id: string, atMs: bigint): void {
    const begin: Entry | undefined = this.begins.get(id);
    if (begin && isTimer(id)) this.begins.set(id, { ...begin, atMs });
  }

  /** Returns the children that the handler has not seen end, cancelled or given up. */
  #unsettledChildren(removed: Entry[]): Set<string> {
    const children = new Set([...this.results.keys()].filter((id) => typeOf(id) === "child"));
    const wanted = new Set(removed.filter(({ id }) => typeOf(id) === "read").map(({ id }) => nameOf(id)));
    for (const { kind, id } of [...this.entries, ...this.loose.values()]) {
      const ended: boolean = kind === Kind.END && this.results.get(id)?.last === true;
      const givenUp: boolean = kind === Kind.ABANDON && !wanted.has(nameOf(id));
      if (typeOf(id) === "cancel" || (typeOf(id) === "read" && (ended || givenUp))) children.delete(nameOf(id));
    }
    return children;
  }
}
