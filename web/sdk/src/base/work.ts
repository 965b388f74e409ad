// Knows for which work a handler creates tasks, and which idempotency keys one run of that handler has used.
import { AetherError } from "../errors.js";

/** The content for which a run uses a key. */
interface Binding {
  content: string;
  by: WorkRun;
  /** Those that are open or have succeeded. */
  requests: number;
}

/** Counts the equal tasks of a run. */
interface Numbering {
  last: number;
  /** Descending. */
  freed: number[];
}

/** Takes back what a failed request has reserved. */
export type Undo = () => void;

/** One run of the handler of a message, a task or a call, or one try of a step. */
export class WorkRun {
  #numbers: Map<string, Numbering> | undefined;
  /** A call has those of its steps too. */
  #bound: Map<string, Binding> | undefined;

  constructor(
    /** The same in every run of the work. */
    private readonly key: string,
    /** When the message was first stored, which tells apart two messages with one key. Without it, the run's tasks get no automatic keys. */
    public storedMs?: bigint | undefined,
    /** The run that encloses a step. */
    private readonly call?: WorkRun,
  ) {}

  /** Whether a key contains that of the run's work, or of the call of its step. */
  isIn(key: string): boolean {
    return key.includes(this.key) || this.call?.isIn(key) === true;
  }

  /** Returns a name that every run of the work gives to its nth task with some content. After the undo, a retry gets the same name. */
  number(content: string): [name: string, undo: Undo] {
    this.#numbers ??= new Map();
    const equal: Numbering = this.#numbers.get(content) ?? { last: 0, freed: [] };
    this.#numbers.set(content, equal);
    const n: number = equal.freed.pop() ?? ++equal.last;
    const undo = (): void => {
      equal.freed = [...equal.freed, n].sort((a: number, b: number): number => b - a);
    };
    return [`${this.key} ${this.storedMs} ${content} ${n}`, undo];
  }

  /** Reserves a key for some content. A further try of a step replaces what an earlier one has reserved. */
  bind(key: string, content: string): Undo {
    const whole: WorkRun = this.call ?? this;
    whole.#bound ??= new Map();
    const earlier: Binding | undefined = whole.#bound.get(key);
    const holds: boolean = earlier !== undefined && earlier.requests > 0 && (earlier.by === this || earlier.by.key !== this.key);
    const binding: Binding = earlier && holds ? earlier : { content, by: this, requests: 0 };
    if (binding.content !== content) throw new AetherError("ERR_KEY_REUSED", "this run of the handler has used the idempotency key for another task; give each task its own key");
    whole.#bound.set(key, binding);
    binding.requests++;
    return (): void => void binding.requests--;
  }
}

/** The part of AsyncLocalStorage that holds a run. */
export interface WorkStorage {
  run<T>(run: WorkRun, f: () => T): T;
  getStore(): WorkRun | undefined;
}

let storage: WorkStorage | undefined;
/** A browser has no storage, so it knows the run only until the handler's first await. */
let withoutStorage: WorkRun | undefined;

/** Sets the process's storage. */
export function keepWorkIn(own: WorkStorage): void {
  storage = own;
}

/** Returns the run to which the running code belongs. */
export function currentWork(): WorkRun | undefined {
  return storage?.getStore() ?? withoutStorage;
}

/** Calls a handler, or the function of a step, as a run. */
export function inWork<T>(run: WorkRun, handler: () => T): T {
  if (storage) return storage.run(run, handler);
  const outer: WorkRun | undefined = withoutStorage;
  withoutStorage = run;
  try {
    return handler();
  } finally {
    withoutStorage = outer;
  }
}
