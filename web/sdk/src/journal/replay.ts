import type { Clock } from "../clock.js";
import type { Entry, Order } from "./order.js";
import { Kind } from "./order.js";
import type { Transcript } from "./transcript.js";
import { sameOutput } from "./transcript.js";

/** The time by which a run may be later than the one that made an entry. */
export const marginMs: number = 2000;
/** The time by which a run may be late if a branch probably waits for I/O, and a divergence would ask the user again. */
export const longMarginMs: number = 60_000;

/** Follows a run along the stored order, and decides whether it has left that. */
export class Replay {
  position: number = 0;
  /** The begins of this run that the position has not passed. */
  readonly early = new Map<string, Entry>();
  /** The sleeps that the handler has got, and whether the position has not passed their END. */
  readonly woken = new Map<string, { ahead: boolean }>();
  #afterSleep: boolean = false;
  #progressAt: number | undefined;

  constructor(
    private readonly order: Order,
    private readonly transcript: Transcript,
    private readonly clock: Clock,
  ) {}

  step(): void {
    this.position++;
    this.restartPatience();
  }

  noteOutcome(id: string, { wakes }: { wakes: boolean }): void {
    this.#afterSleep = wakes;
    if (wakes && !this.woken.has(id)) this.woken.set(id, { ahead: false });
  }

  restartPatience(): void {
    this.#progressAt = undefined;
  }

  /** Passes what the handler has repeated, and returns the next entry. */
  expected({ quiet }: { quiet: boolean }): Entry | undefined {
    for (;;) {
      const entry: Entry | undefined = this.order.entries[this.position];
      if (!entry || !this.#isRepeated(entry, quiet)) return entry;
      if (entry.kind === Kind.BEGIN) this.early.delete(entry.id);
      if (entry.kind === Kind.END) this.woken.set(entry.id, { ahead: false });
      this.step();
    }
  }

  /** Returns the time that a quiet handler has left to make an entry. */
  patienceMs(expected: Entry, { brief }: { brief: boolean }): number {
    this.#progressAt ??= this.clock.now();
    const { begins, results, entries } = this.order;
    const mayBeSlow: boolean = expected.waitMs > 0n && [...this.early.keys()].every((id) => begins.has(id));
    const risksReply = ({ kind, id }: Entry): boolean => kind === Kind.SHOW && results.has(id) && !this.order.isDistinct(id);
    const margin: number = !brief && mayBeSlow && entries.slice(this.position).some(risksReply) ? longMarginMs : marginMs;
    return this.#progressAt + Number(expected.waitMs) + margin - this.clock.now();
  }

  /** Whether a quiet handler has certainly done something else than an entry says. */
  contradicts(expected: Entry): boolean {
    if (expected.kind === Kind.SHOW) return this.#hasWritten(expected);
    return expected.kind === Kind.BEGIN && expected.prompt && [...this.early.values()].some((begin) => begin.prompt && begin.cause === expected.cause);
  }

  /** Whether a question that the handler begins might get the reply to another one. */
  isMisplaced(question: Entry): boolean {
    const stored: Entry | undefined = this.order.begins.get(question.id);
    if (stored) {
      if (stored.position === question.position && sameOutput(stored.output, question.output)) return false;
      if (this.order.isDistinct(question.id)) return false;
      // The cause after a sleep may be that of an equal sleep.
      if (stored.prompt && question.prompt && !this.#afterSleep && stored.cause !== question.cause) return true;
      // Only its SHOW has the output that the user has seen. No code could fit both that and the BEGIN.
      if (this.order.strict && this.order.askedAgain.has(question.id) && stored.position === question.position) return false;
    }
    // An independent branch may ask earlier than it did, if no other question is equal.
    return this.order.hasEqual(question.id);
  }

  #isRepeated(entry: Entry, quiet: boolean): boolean {
    if (entry.kind === Kind.BEGIN) return this.early.has(entry.id);
    if (entry.kind === Kind.END) return this.woken.get(entry.id)?.ahead === true;
    if (entry.kind === Kind.SHOW) return quiet && sameOutput(entry.output, this.transcript.mark());
    return entry.kind === Kind.WRITE && this.#hasWritten(entry);
  }

  #hasWritten({ output }: Entry): boolean {
    return this.transcript.size >= (output?.size ?? 0n);
  }
}
