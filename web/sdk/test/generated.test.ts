// Generated handlers keep the journal's contract through releases, crashes and new attempts.
// Strict ones also keep it through a deploy and its rollback.
// AETHER_TEST_PROGRAMS sets the programs per family, and AETHER_TEST_FIRST_SEED the first of them.
// AETHER_TEST_SHRINK=1 prints a smaller form of the first program that fails.
import assert from "node:assert/strict";
import { after, before, describe, mock, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import type { AetherError, Answer, Call, Session } from "../src/index.js";
import { InputRequired, retryAfter } from "../src/index.js";
import type { Block, Family, Outside } from "./programs.js";
import { blocksOf, change, families, generate, Interpreter, isFailure, mutate, Typo } from "./programs.js";
import type { Random } from "./random.js";
import { pick, seeded } from "./random.js";
import { hangGuardMs } from "./server.js";
import { Log, Site } from "./sessions.js";
import { versionZero } from "./versionzero.js";

const count: number = Number(process.env["AETHER_TEST_PROGRAMS"] ?? (process.env["AETHER_TEST_LONG"] ? 50 : 3));
const firstSeed: number = Number(process.env["AETHER_TEST_FIRST_SEED"] ?? 1);
/** An ordinary run has fewer strict programs. */
const strictCount: number = count > 3 ? count : 1;
/** The programs of one family that run at once. Most of their time is waiting. */
const width: number = 8;
/** A fifth loss without a new step would fail the call. */
const maxFaults: number = 4;

const placeOf = (label: string): string => label.split(" ")[0] ?? "";
const hasRepeats = (items: string[]): boolean => new Set(items).size < items.length;

interface Effect {
  label: string;
  run: Interpreter;
  succeeded: boolean;
}

/** The calls of the kind "lenient" have version 0. A handler of the kind "changed" is strict too. It changes at a wait, and has no other faults. */
const kinds = ["lenient", "strict", "changed"] as const;
type Kind = (typeof kinds)[number];

/** Selects the code of each run: the new one once, after a wait, and then the old one. After a hold it selects the other. */
class Rollback {
  outcome: "unchanged" | "held" | "continued" = "unchanged";
  /** The code that has last advanced a call must fit it, so two holds in a row are wrong. */
  #holdsInARow: number = 0;
  #runs: number = 0; // since the deploy
  #isNew: boolean = false;
  #wasHeld: boolean = false;

  constructor(readonly changed: Block) {}

  selectsNewCode(mayDeploy: boolean): boolean {
    if (this.#runs > 0 || mayDeploy) this.#runs++;
    if (this.#runs === 1) this.outcome = "continued";
    if (this.#runs === 1 || this.#runs === 2 || this.#wasHeld) this.#isNew = !this.#isNew;
    if (!this.#wasHeld) this.#holdsInARow = 0;
    this.#wasHeld = false;
    return this.#isNew;
  }

  /** Returns whether the change explains a hold. */
  noteHold(): boolean {
    if (this.#runs === 1) this.outcome = "held";
    this.#wasHeld = true;
    return ++this.#holdsInARow < 2 && (this.#runs === 1 || this.outcome === "continued");
  }
}

let trials: number = 0;
/** By call id. Only the worker's log tells of a repeated hold. */
const holdListeners = new Map<string, (warning: string) => void>();

/** One call of a program, with its user, its children and its faults. */
class Trial implements Outside {
  readonly name: string = `p${++trials}`;
  readonly childAddress: string = `tb::demo::${this.name}-child`;
  readonly keysChildren: boolean;
  readonly rollback: Rollback | undefined;
  readonly #broken: AbortController = new AbortController();
  readonly #random: Random;
  readonly #deploy: { program: Block; afterRuns: number } | undefined;
  readonly #faultPoints: number[];
  #points: number = 0;
  readonly #faults = new Log<"crash" | "drain" | "end">();
  readonly #runs: Interpreter[] = [];
  readonly #effects: Effect[] = [];
  readonly #children = new Map<string, string>();
  readonly #replies: string[] = [];

  constructor(
    private readonly site: Site,
    private readonly kind: Kind,
    family: Family,
    seed: number,
    private readonly program: Block,
  ) {
    this.#random = seeded(seed + 100_000);
    if (family === "mutated") this.#deploy = { program: mutate(this.#random, program), afterRuns: 1 + this.#random(4) };
    if (kind === "changed") this.rollback = new Rollback(change(this.#random, program));
    this.keysChildren = kind === "changed";
    this.#faultPoints = Array.from({ length: this.rollback ? 0 : maxFaults }, () => this.#random(30));
  }

  /** Other code has advanced the call, so the last run need not explain all effects. */
  get #isMixed(): boolean {
    return this.#deploy !== undefined || this.rollback?.outcome === "continued";
  }

  get #last(): Interpreter {
    return this.#runs.at(-1) as Interpreter;
  }

  async pause(): Promise<void> {
    const point: number = this.#points++;
    if (this.#faultPoints.includes(point)) this.#faults.add(pick(this.#random, ["crash", "crash", "drain"] as const));
    await delay(pick(this.#random, [0, 0, 5, 5, 20, 50]));
  }

  async effect(run: Interpreter, label: string, signal: AbortSignal | undefined): Promise<string> {
    const effect: Effect = { label, run, succeeded: false };
    this.#effects.push(effect);
    const result: string = await this.#result(label);
    signal?.throwIfAborted();
    effect.succeeded = true;
    return result;
  }

  /** Returns the rule that the call has broken, or "". */
  async run(user: Session): Promise<string> {
    const leaf: Session = await this.site.replica(`${this.name}-child`);
    await leaf.serve(async (call) => {
      const label: string = call.metadata["label"] ?? "";
      this.#children.set(call.id, label);
      await call.write(await this.#result(label));
    });
    const serving: Promise<void> = this.#serve();
    const answer: Answer = await user.call(`tb::demo::${this.name}`, "", this.kind === "lenient" ? {} : { attempts: 3 });
    const error: string = await this.#watch(answer);
    this.#faults.add("end");
    await Promise.all([serving, leaf.close({ timeoutMs: 0 })]);
    if (error && error.split("; the step was not run again")[0] !== "planned") return this.#deploy && error.includes("CLIENT_DIVERGED") ? this.#checkReplies() : `error: ${error}`;
    return this.#checkReplies() || this.#checkSteps() || this.#checkLastRun() || this.#checkOutput(await user.attach(answer.id));
  }

  async #result(label: string): Promise<string> {
    await this.pause();
    if (this.#random(10) === 0) throw new Error(label);
    return `${label}=${this.#random(1000)}`;
  }

  async #handle(call: Call): Promise<void> {
    const program: Block = this.#nextProgram();
    holdListeners.set(call.id, (warning) => (this.rollback?.noteHold() ? this.#faults.add("drain") : this.#broken.abort(new Error(warning))));
    this.#runs.push(new Interpreter(call, this));
    await this.#last.block(program).catch((e: unknown) => Promise.reject(isFailure(e) || e instanceof Typo ? retryAfter(new Error("planned", { cause: e }), 1) : e));
  }

  #nextProgram(): Block {
    const previous: Interpreter | undefined = this.#runs.at(-1);
    if (this.rollback?.selectsNewCode(previous?.call.released === true && (previous.asking.size > 0 || this.#random(2) === 0))) return this.rollback.changed;
    return this.#deploy && this.#runs.length >= this.#deploy.afterRuns ? this.#deploy.program : this.program;
  }

  /** A worker that closes at once stores nothing more, like one that crashes, but spares the test the gateway's grace period. */
  async #serve(): Promise<void> {
    for (let replicas: number = 1; ; replicas++) {
      const replica: Session = await this.site.replica(this.name);
      await replica.serve((call) => this.#handle(call), { resumable: true, ...(this.kind === "lenient" && { ...versionZero, attempts: 3 }) });
      const fault = (await this.#faults.first(replicas)).at(-1);
      await delay(pick(this.#random, [0, 2, 10, 30]));
      await replica.close({ timeoutMs: fault === "drain" ? 60_000 : 0 });
      if (fault === "crash") this.#last.crashed = true;
      if (fault === "end") return;
    }
  }

  /** A call hangs if it makes no progress for two minutes. A busy machine only slows it. */
  #watch(answer: Answer): Promise<string> {
    let seen: number = 0;
    const watch = setInterval((): void => {
      const progress: number = this.#effects.length + this.#children.size + this.#replies.length;
      if (progress === seen) this.#broken.abort(new Error("it hangs"));
      seen = progress;
    }, 120_000);
    return this.#converse(answer, this.#broken.signal).finally((): void => clearInterval(watch));
  }

  /** Replies with the label of each question. Returns the call's error, if it has one. */
  async #converse(answer: Answer, signal: AbortSignal): Promise<string> {
    for (;;) {
      const runs: number = this.#runs.length;
      const stop: Error | undefined = await answer.text({ signal }).then(() => undefined, (e: Error) => e);
      if (!(stop instanceof InputRequired)) return stop?.message ?? "";
      if (runs !== this.#runs.length) continue; // only otherwise has the last run asked it for certain
      const asking: string[] = [...this.#last.asking].filter(([, text]) => text === stop.text).map(([label]) => label);
      const reply: string = this.#isMixed ? asking.join("|") : (asking[0] ?? "");
      await this.pause();
      await answer.reply(`${reply}=${this.#replies.length}`).then(
        () => this.#replies.push(reply),
        (e: AetherError) => assert.match(e.code, /ERR_INVALID_ARGUMENT|ERR_STALE_QUESTION/),
      );
    }
  }

  #checkReplies(): string {
    const receivers = new Map<string, string>();
    for (const [label, reply] of this.#runs.flatMap((run) => [...run.results])) {
      if (!label.startsWith("?")) continue;
      const place: string = placeOf(label);
      if (!reply.split("|").map(placeOf).includes(place) || (receivers.get(reply) ?? place) !== place) return `wrong reply: ${label} got ${reply}`;
      receivers.set(reply, place);
    }
    return !this.#isMixed && hasRepeats(this.#replies) ? `asked twice: ${this.#replies}` : "";
  }

  #checkSteps(): string {
    const latest = new Map<string, Effect>();
    for (const effect of this.#effects) {
      const earlier: Effect | undefined = latest.get(placeOf(effect.label));
      latest.set(placeOf(effect.label), effect);
      if (!earlier) continue;
      const lost: boolean = earlier.run.crashed && !earlier.run.results.has(earlier.label);
      const retried: boolean = !earlier.succeeded && earlier.run.call.attempt < effect.run.call.attempt;
      if (!lost && !retried) return `repeated step: ${effect.label}`;
    }
    return "";
  }

  /** The last run went from the first line to the end. It alone must explain all effects. */
  #checkLastRun(): string {
    if (this.#deploy) return "";
    const children: string[] = [...this.#children.values()];
    if (hasRepeats(children.map(placeOf))) return `repeated child: ${children}`;
    if (this.#isMixed) return "";
    const stray: string[] = [...children, ...this.#replies, ...this.#effects.map((effect) => effect.label)].filter((label) => !this.#last.begun.has(label));
    if (stray.length > 0) return `stray effect: ${stray}`;
    const wrong = [...this.#last.results].filter(([label, result]) => !result.startsWith(label));
    return wrong.length > 0 ? `wrong result: ${wrong}` : "";
  }

  async #checkOutput(answer: Answer): Promise<string> {
    let [text, ofSteps] = ["", ""];
    try {
      for await (const event of answer) {
        if (event.kind === "reset") [text, ofSteps] = ["", ""];
        if (event.name === "steps") ofSteps += Buffer.from(event.data).toString();
        text += event.text;
      }
    } catch (e) {
      if (!isFailure(e)) throw e;
    }
    if (text !== this.#last.text) return `wrong text: "${text}", not "${this.#last.text}"`;
    const shown: string[] = ofSteps.split(";").slice(0, -1);
    const succeeded = (labels: Iterable<string>): string[] => [...labels].map(placeOf).filter((place) => this.#effects.some((e) => e.succeeded && placeOf(e.label) === place));
    const [least, most] = [succeeded(this.#last.results.keys()), succeeded(this.#last.begun)];
    const fits: boolean = !hasRepeats(shown) && least.every((place) => shown.includes(place)) && shown.every((place) => most.includes(place));
    return fits ? "" : `wrong output of steps: ${shown.sort()}, not ${least.sort()}`;
  }
}

/** Drops nodes, or replaces them with their blocks, while the program still fails. */
async function shrink(program: Block, fails: () => Promise<boolean>): Promise<void> {
  for (const block of blocksOf(program)) {
    for (let at: number = block.length - 1; at >= 0 && blocksOf(program).includes(block); at--) {
      const whole: Block = [...block];
      for (const smaller of [[], ...((whole[at] ?? []).slice(3) as Block[])]) {
        block.splice(at, 1, ...smaller);
        const stillFails: boolean = await fails();
        if (stillFails) break;
        block.splice(0, block.length, ...whole);
      }
    }
  }
}

describe("interruptions change nothing in a generated handler", { concurrency: count > 3 ? 3 : 8, timeout: hangGuardMs + 30_000 * count }, () => {
  let site: Site;
  before(async () => {
    mock.method(console, "warn", (warning: string): void => holdListeners.get(/call (\S+) is held/.exec(warning)?.[1] ?? "")?.(warning));
    site = await Site.start();
  });
  after(() => site.close());

  for (const [kind, family] of kinds.flatMap((kind) => (Object.keys(families) as Family[]).map((family) => [kind, family] as const))) {
    if (kind !== "lenient" && family === "mutated") continue;
    test(`${kind} ${family}`, async (t) => {
      const length: number = kind === "lenient" ? count : strictCount;
      const seeds = Array.from({ length }, (_, i) => firstSeed + i).values();
      const broken: string[] = [];
      const outcomes = { unchanged: 0, held: 0, continued: 0 };
      const work = async (name: number): Promise<void> => {
        const user: Session = await site.user(`${kind}-${family}-${name}`);
        for (const seed of seeds) {
          const program: Block = generate(seeded(seed), family);
          if (kind === "changed") program.push(["unique", "wait", 0], ["step", "last", 0]);
          const trial = (): Trial => new Trial(site, kind, family, seed, program);
          const first: Trial = trial();
          const verdict: string = await first.run(user);
          if (first.rollback) outcomes[first.rollback.outcome]++;
          if (verdict) broken.push(`seed ${seed}: ${verdict}`);
          if (!verdict || broken.length > 1 || !process.env["AETHER_TEST_SHRINK"]) continue;
          await shrink(program, async () => (await Promise.all([1, 2, 3, 4].map(() => trial().run(user)))).some(Boolean));
          t.diagnostic(JSON.stringify(program));
        }
      };
      await Promise.all(Array.from({ length: Math.min(length, width) }, (_, name) => work(name)));
      t.diagnostic(`${family}: ${broken.length} of ${length} programs fail`);
      if (kind === "changed") t.diagnostic(JSON.stringify(outcomes));
      assert.equal(broken.length, 0, broken.join("\n"));
    });
  }
});
