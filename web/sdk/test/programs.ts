// Generates handlers as data, and interprets them. The form is that of sdk/python/tests/programs.py.
import { createHash } from "node:crypto";
import type { AetherError, Call, Step } from "../src/index.js";
import type { Random } from "./random.js";
import { pick } from "./random.js";

/** The site is unique, and the number selects a variant. */
type Node = [kind: string, site: string, variant: number, ...blocks: Block[]];
export type Block = Node[];

const leaves: string[] = ["step", "step", "step", "child", "ask", "sleep", "write", "state", "hops", "share"];
const plain: string[] = ["if", "loop", "try", "try", "finally"];
const branches: string[] = ["all", "all", "settled", "race", "deadline", "deadline", "lock", "lock"];

/** The kinds of leaves and of inner nodes. A mutated program changes between two runs. */
export const families = {
  durable: [leaves, [...plain, ...branches]],
  timeout: [[...leaves, "timed", "timed"], [...plain, ...branches]],
  sequential: [[...leaves, "timed", "pause", "pause"], plain],
  mutated: [[...leaves, "ask", "ask", "ask"], [...plain, ...branches]],
  ties: [["step", "step", "hops", "share"], ["settled", "settled", "race", "lock"]],
  independent: [["step", "step", "pause", "pause", "sleep", "unique"], ["settled", "settled", "if", "loop", "try"]],
} satisfies Record<string, [string[], string[]]>;
export type Family = keyof typeof families;

export function generate(random: Random, family: Family, depth: number = 3): Block {
  return Array.from({ length: 1 + random(3) }, (): Node => {
    const isInner: boolean = random(100) < ([0, 35, 50, 85][depth] ?? 0);
    const kind: string = pick(random, families[family][isInner ? 1 : 0]);
    const length: number = ["loop", "lock", "deadline"].includes(kind) ? 1 : 2;
    const blocks: Block[] = isInner ? Array.from({ length }, () => generate(random, family, depth - 1)) : [];
    return [kind, random(2 ** 31).toString(16), random(12), ...blocks];
  });
}

export function blocksOf(block: Block): Block[] {
  return [block, ...block.flatMap(([, , , ...inner]) => inner.flatMap(blocksOf))];
}

/** Returns the program after a deploy. */
export function mutate(random: Random, before: Block): Block {
  const program: Block = structuredClone(before);
  for (let left: number = 1 + random(3); left > 0; left--) {
    const block: Block = pick(random, blocksOf(program).slice(0, pick(random, [2, 99])));
    const [at, leaf] = [random(block.length || 1), generate(random, "mutated", 0)[0] as Node];
    const swapBranches = (): unknown => block[at]?.push(...block[at].splice(3).reverse());
    pick(random, [() => block.splice(at, 0, leaf), () => block.splice(at, 1, leaf), () => block.splice(at, 1), () => block.reverse(), swapBranches])();
  }
  return program;
}

/** Like {@link mutate}, but the deploy may also rename steps, write other text, or throw. */
export function change(random: Random, before: Block): Block {
  const kind: string = pick(random, ["mutated", "mutated", "renamed", "renamed", "text", "typo"]);
  if (kind === "mutated") return mutate(random, before);
  const program: Block = structuredClone(before);
  if (kind === "renamed") {
    for (const node of blocksOf(program).flat()) if (node[0] === "step" && random(3) > 0) node[0] = kind;
  } else {
    const block: Block = pick(random, blocksOf(program).slice(0, pick(random, [1, 99])));
    block.splice(random(block.length), 0, [kind, "", 0]);
  }
  return program;
}

export class Typo extends Error {}

export const isFailure = (e: unknown): boolean => ["CLIENT_STEP_FAILED", "CLIENT_CALL_FAILED"].includes((e as AetherError).code);
const msOf = (variant: number): number => [2, 20, 60, 200][variant % 4] ?? 0;

/** The world on which a program has effects. */
export interface Outside {
  childAddress: string;
  /** Whether each child gets a key. */
  keysChildren: boolean;
  pause(): Promise<void>;
  effect(run: Interpreter, label: string, signal: AbortSignal | undefined): Promise<string>;
}

/** `seen` is a digest of all that a branch has seen, and decides its control flow. */
interface Branch {
  seen: number;
  path: string;
  locked: boolean;
}

/** One run of a program. The label of an operation is "PLACE SEEN", and its result is "LABEL=RANDOM". */
export class Interpreter {
  crashed: boolean = false;
  readonly begun = new Set<string>();
  readonly results = new Map<string, string>();
  /** The texts of the open questions, by label. */
  readonly asking = new Map<string, string>();
  text: string = "";
  #lock: Promise<unknown> = Promise.resolve();
  #shared: number = 0;

  constructor(
    readonly call: Call,
    private readonly outside: Outside,
  ) {}

  async block(nodes: Block, { seen, path, locked }: Branch = { seen: 0, path: "", locked: false }): Promise<number> {
    for (const node of nodes) {
      const [kind, site, variant, first] = node;
      const value: unknown = await (first ? this.#inner(node, { seen, path, locked }) : this.#leaf(kind, site + path, variant, seen));
      if (kind !== "text") seen = createHash("sha256").update(JSON.stringify([seen, value])).digest().readUInt32BE();
    }
    return seen;
  }

  async #leaf(kind: string, place: string, variant: number, seen: number): Promise<unknown> {
    const { call } = this;
    const label: string = `${place} ${seen}`;
    switch (kind) {
      case "step":
        return this.#observe(label, call.step(place, (step) => this.#step(step, place, label, variant)));
      case "renamed":
        return this.#observe(label, call.step(`new ${place}`, (step) => this.#step(step, place, label, variant)));
      case "text":
        return this.#write("News. ");
      case "typo":
        throw new Typo();
      case "child":
        return this.#observe(label, this.#child(variant, label));
      case "timed":
        return this.#observe(label, this.#child(variant, label, msOf(variant))).catch((e: Error) => (e.name === "TimeoutError" ? "late" : Promise.reject(e)));
      case "ask": // It shows an action, and asks in words that do not name it.
        await this.#leaf(variant % 2 ? "step" : "write", `show-${place}`, 11, seen);
        return this.#ask(`?${label}`, "Go?", variant > 9 ? place : "");
      case "unique":
        return this.#ask(`?${label}`, `${place}?`, "");
      case "sleep":
        return call.sleep(msOf(variant));
      case "write":
        return this.#write(variant < 4 ? ".".repeat(variant) : `${place}:${seen % 100} `);
      case "state": {
        const keys: string[] = [];
        for await (const { key } of call.state.list()) keys.push(key);
        return keys;
      }
      case "hops":
        for (let hop: number = 0; hop < variant * variant; hop++) await undefined;
        return null;
      case "pause":
        return this.outside.pause();
      default:
        return ++this.#shared;
    }
  }

  async #inner([kind, , variant, first = [], second = []]: Node, branch: Branch): Promise<unknown> {
    const { seen, path, locked } = branch;
    const run = (nodes: Block, changes: Partial<Branch> = {}): Promise<number> => this.block(nodes, { ...branch, ...changes });
    switch (kind) {
      case "if":
        return run(seen % 2 ? first : second);
      case "loop":
        return run(first, { seen: await run(first, { path: `${path}/0` }), path: `${path}/1` });
      case "try":
        return run(first).catch((e: unknown) => (isFailure(e) ? run(second, { seen: seen + 1 }) : Promise.reject(e)));
      case "finally":
        try {
          return await run(first);
        } finally {
          await run(second);
        }
      case "lock": {
        const holding: Promise<number> = (locked ? Promise.resolve() : this.#lock).then(() => run(first, { seen: seen + ++this.#shared, locked: true }));
        if (!locked) this.#lock = Promise.allSettled([holding]);
        return holding;
      }
      case "all":
        return Promise.all([run(first), run(second)]);
      case "settled":
        return (await Promise.allSettled([run(first), run(second)])).map((result) => ("value" in result ? result.value : "failure"));
      case "race":
        return Promise.race([run(first), run(second)]);
      default:
        if (variant < 4) return Promise.race([run(first), this.call.sleep(msOf(variant))]);
        return this.call.timeout(msOf(variant), () => run(first)).catch((e: AetherError) => (e.code === "CLIENT_TIMEOUT" ? "late" : Promise.reject(e)));
    }
  }

  async #observe(label: string, operation: Promise<string>): Promise<string> {
    this.begun.add(label);
    const result: string = await operation;
    this.results.set(label, result);
    return result;
  }

  async #write(text: string): Promise<void> {
    await this.call.write(text);
    this.text += text;
  }

  /** Half of the steps ignore their signal. */
  async #step(step: Step, place: string, label: string, variant: number): Promise<string> {
    await this.call.state.put(place, label);
    await this.call.write(`${place};`, { name: "steps" });
    return this.outside.effect(this, label, variant % 2 ? step.signal : undefined);
  }

  async #child(variant: number, label: string, timeoutMs?: number): Promise<string> {
    const [key = ""] = this.outside.keysChildren ? label.split(" ") : [];
    const child = await this.call.call(this.outside.childAddress, String(variant % 2), { ...(key && { key }), metadata: { label } });
    return child.text(timeoutMs ? { signal: AbortSignal.timeout(timeoutMs) } : {});
  }

  #ask(label: string, text: string, key: string): Promise<string> {
    this.asking.set(label, text);
    return this.#observe(label, this.call.ask(text, { key }).then((reply) => reply.text)).finally(() => this.asking.delete(label));
  }
}
