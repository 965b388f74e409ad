// Decides whether a strict run fits its journal, and describes one that does not.
import type { Clock } from "../clock.js";
import type { Misfit } from "./hold.js";
import type { Operation } from "./operation.js";
import type { Entry, Order } from "./order.js";
import { isTimer, Kind, nameOf, typeOf } from "./order.js";
import { longMarginMs, marginMs } from "./replay.js";

const effects: readonly string[] = ["step", "child", "put", "cancel", "reply", "send"];
const maxMissing: number = 1000;
const maxNamed: number = 3;

const descriptions: Readonly<Record<string, string>> = {
  child: "a child",
  read: "a child's answer",
  ask: "a question",
  sleep: "a sleep",
  timeout: "a time limit",
  get: "a read of the state",
  put: "a change of the state",
};

/** The stored order, and the run that is compared with it. */
interface ComparedState {
  readonly order: Order;
  readonly open: ReadonlyMap<string, Operation>;
  readonly clock: Clock;
  readonly handlerVersion: number;
}

/** What a run must still repeat before it starts, stores or shows anything. */
export class Fit {
  /** They restart the failed children of an earlier attempt, once the run fits. */
  readonly restarts: (() => Promise<void>)[] = [];
  /** The required operations whose outcome this run has not got. */
  readonly #pending: Set<string>;
  #outcomes: Map<string, Entry>;
  #progressAt: number | undefined;
  #handlerEnded: boolean = false;
  /** The journal's last operation, until this run begins it. */
  #last: string | undefined;
  #inserted: string = "";

  constructor(private readonly state: ComparedState) {
    this.#pending = new Set(state.order.required);
    this.#last = [...this.#pending].at(-1);
    this.#outcomes = state.order.outcomes();
  }

  /** The call has a higher version, so the run never fits. It only finds out what an operator would have to forgive. */
  get isTooOld(): boolean {
    return this.state.order.version > this.state.handlerVersion;
  }

  get isComplete(): boolean {
    return this.missing().next().done === true;
  }

  noteBegin({ id, isNew, begin }: Operation): void {
    if (id === this.#last) this.#last = undefined;
    if (this.#pending.has(id)) this.#progressAt = undefined;
    else if (this.#last && isNew && typeOf(id) !== "timeout") this.#inserted ||= describeOperation(id, begin.key);
  }

  noteOutcome(id: string): void {
    if (this.#pending.delete(id)) this.#progressAt = undefined;
  }

  /** A CUT drops some outcomes, such as the reply to a question without a key. */
  noteCut(): void {
    this.#outcomes = this.state.order.outcomes();
  }

  /** A handler that has ended does not wait for the ABANDON of what it has cancelled. */
  noteEnd(): void {
    this.#handlerEnded = true;
  }

  /** Yields the operations that the run has not repeated, in the journal's order. */
  *missing(): Generator<string, void> {
    for (const id of this.#pending) {
      const [operation, outcome] = [this.state.open.get(id), this.#outcomes.get(id)];
      const isGivenUp: boolean = this.#handlerEnded && operation?.cancelled === true && outcome?.kind === Kind.ABANDON;
      if (!operation || (outcome && !isGivenUp)) yield id;
    }
  }

  /** Returns the open questions that have no reply. */
  questions(): Operation[] {
    return this.#waiting().filter(({ id }) => typeOf(id) === "ask");
  }

  /** Whether the run may ask although it has left out some operations. */
  needsOnlyAQuestion(): boolean {
    const needsMore: boolean = this.#waiting().some(({ id, isNew }) => isNew && typeOf(id) !== "ask" && !isTimer(id));
    return this.questions().length > 0 && !needsMore && ![...this.missing()].some((id) => effects.includes(typeOf(id)));
  }

  /** Returns the time that a quiet handler has left to repeat the next operation. */
  patienceMs(): number {
    const { open, order, clock } = this.state;
    const [id = ""] = this.missing();
    const entry: Entry | undefined = (open.has(id) ? this.#outcomes : order.begins).get(id);
    const waitMs: number = entry && !entry.prompt ? Number(entry.waitMs) : 0;
    const mayBeSlow: boolean = waitMs > 0 && !open.has(id) && ![...open.values()].some(({ isNew }) => isNew);
    this.#progressAt ??= clock.now();
    return this.#progressAt + waitMs + (mayBeSlow ? longMarginMs : marginMs) - clock.now();
  }

  /** Completes what the handler has done, such as "returns", with what it has left out. */
  describe(action: string = this.#describeNeed()): Misfit {
    const missing: string[] = [...this.missing()];
    const causes: string[] = [];
    if (this.isTooOld) causes.push(`the call has version ${this.state.order.version}, and the handler version ${this.state.handlerVersion}`);
    if (missing.length > 0) causes.push(`the handler has not repeated ${this.#names(missing)}, and ${action}`);
    missing.splice(maxMissing);
    const keys: Record<string, string> = Object.fromEntries(missing.filter((id) => this.#keyOf(id)).map((id) => [id, this.#keyOf(id)]));
    return { description: causes.join("; "), missing, keys, inserted: this.#inserted };
  }

  #describeNeed(): string {
    const { open } = this.state;
    const added: string[] = [...open.values()].filter(({ isNew }) => isNew).map(({ id }) => id);
    return added.length > 0 ? `needs ${this.#names(added)}` : `waits for ${this.#names([...open.keys()])}`;
  }

  #waiting(): Operation[] {
    return [...this.state.open.values()].filter(({ id }) => !this.state.order.results.has(id));
  }

  #keyOf(id: string): string {
    return this.state.order.begins.get(id)?.key ?? "";
  }

  #names(ids: string[]): string {
    const more: string = ids.length > maxNamed ? ` and ${ids.length - maxNamed} more` : "";
    return ids.slice(0, maxNamed).map((id) => describeOperation(id, this.#keyOf(id))).join(" and ") + more;
  }
}

/** Names an operation for a person. Only the key of a question is not in its id. */
function describeOperation(id: string, questionKey: string): string {
  const type: string = typeOf(id);
  const name: string = nameOf(type === "read" ? nameOf(id) : id);
  if (type === "step" || type === "callback") return `the ${type} "${name}"`;
  if (type === "receive") return `a body of the callback "${name.slice(name.indexOf(" ") + 1)}"`;
  const key: string = isTimer(id) ? name : (/^key (.*)/s.exec(name)?.[1] ?? questionKey);
  const description: string = descriptions[type] ?? "an operation";
  return key ? `${description} with the key "${key}"` : description;
}
