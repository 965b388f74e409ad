import { SyncStorage } from "../base/context.js";
import type { Parent, WhenBusy } from "../calls/create.js";
import { wireWhenBusy } from "../calls/create.js";
import { lostTurn, turnEnded } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { ReleaseCall } from "../gen/aether/v1/application_pb.js";
import type { TurnEnded } from "../gen/aether/v1/call_pb.js";
import type { RunningTasks, TaskAssignment, WhenBusy as WireWhenBusy } from "../gen/aether/v1/task_pb.js";
import { CallParent_Link as Link, TaskOperation_OpType as Op } from "../gen/aether/v1/task_pb.js";
import { randomId } from "../ids.js";
import type { Host, Mode } from "../journal/runstate.js";
import { invalid } from "../options.js";
import type { CallHandler } from "./call.js";
import { Run } from "./run.js";
import { Turn } from "./turn.js";

const maxVersion: number = 2 ** 31 - 1;

/** The options of `serve`. */
export interface ServeOptions {
  /** How many handlers run at once, including cancelled ones; default 16, at most 1024. Further calls stay queued at the gateway. */
  concurrency?: number;
  /**
   * The maximum number of attempts of calls whose caller set none; default 1, at most 100. Allow more only if the handler is safe to repeat.
   * With `resumable`, it is the number of tries of each step that sets none, and the call gets no further attempt.
   */
  attempts?: number;
  /**
   * Declares that the handler's side effects are in steps, and allows `step`, `ask` and `sleep`. After a question, a
   * sleep, a deploy or a crash, any replica runs the handler again from its first line. A call whose journal the handler does not fit waits
   * for code that does, so a deploy repeats no effect. That check needs AsyncLocalStorage, which a browser lacks.
   */
  resumable?: boolean;
  /** True is another name for `resumable`, but is rejected in a browser. A resumable handler rejects false. */
  strict?: boolean;
  /** With `resumable`: the number of this code, from 1, which is the default. New calls get it as `call.version`. The handler gets no call with a higher one. */
  version?: number;
  /** With `resumable`: the lowest version that the handler takes; by default it takes all. Older calls stay on the replicas that take them, and are held if there is none. */
  oldest?: number;
  /**
   * With `resumable`: "hold" lets an error hold a call that has a question, a sleep or a wait for input. The call goes on after a fix, or if a
   * step has failed, after `gateway calls retry`. `drop`, an expiry and a child's failure still fail it. The default is "fail".
   */
  onError?: "fail" | "hold";
  /** What a call does while its conversation has a queued or running call. The default is "queue". */
  whenBusy?: WhenBusy;
  /**
   * With `resumable`: what a call writes to `call.state` also counts if it asks, fails or is cancelled. A new call cancels an earlier
   * one whose question its sender could have answered. It has no effect in a browser.
   */
  keepState?: boolean;
  /** With `resumable`: the handler reads `call.messages()`, so callers may use `answer.send`. It has no effect in a browser. */
  messages?: boolean;
  /** False for an adapter that names each operation, and so needs no order. @internal */
  ordered?: boolean;
}

/** The result of `serve`. */
export interface CallServer {
  /** Takes no further calls, and resolves when the running ones have ended. It releases a resumable call after its running steps. */
  stop(): Promise<void>;
}

/** One call of `serve`. */
interface Server extends Mode {
  handler: CallHandler;
  concurrency: number;
  maxAttempts: number;
  /** By it the gateway remembers which handlers have held a call. */
  handlerId: string;
  keepState: boolean;
  whenBusy: WireWhenBusy;
}

/** A session's part as a worker for calls. */
export class Serving {
  #server: Server | undefined;
  /** The last server, also after it has stopped. The gateway stores the default that each announcement names. */
  #declared: Server | undefined;
  readonly #latest = new Map<string, Turn>(); // by task id
  readonly #running = new Set<Promise<void>>();
  /** The turns that have a slot. A cancelled handler keeps its slot until it returns. */
  readonly #busy = new Set<Turn>();
  #announcing: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly host: Host,
    private readonly failed: (reason: unknown) => void,
  ) {}

  async serve(handler: CallHandler, options: ServeOptions): Promise<CallServer> {
    const { concurrency = 16, attempts = 1, ordered = true, keepState = false, messages = false, strict, whenBusy } = options;
    const resumable: boolean = Boolean(options.resumable || strict);
    if (typeof handler !== "function") throw invalid("the handler is not a function");
    if (!(Number.isInteger(concurrency) && concurrency >= 1 && concurrency <= 1024)) throw invalid("concurrency must be 1 to 1024");
    if (!(Number.isInteger(attempts) && attempts >= 1 && attempts <= 100)) throw invalid("attempts must be 1 to 100");
    if (messages && !(resumable && ordered)) throw invalid("messages needs the option resumable, and does not work in a framework adapter");
    if (keepState && !resumable) throw invalid("keepState needs the option resumable");
    if (this.#server) throw invalid("the session already serves calls");
    this.checkDeployOptions(options, resumable);
    const version: number = resumable ? this.versionOf(options) : 0;
    const mode: Mode = { resumable, ordered, messages, attempts, version, oldest: options.oldest ?? 0, holdsErrors: options.onError === "hold" };
    const server: Server = { ...mode, handler, handlerId: resumable ? randomId() : "", concurrency, maxAttempts: version > 0 && ordered ? 1 : attempts, keepState, whenBusy: wireWhenBusy(whenBusy) };
    this.#server = server;
    this.#declared = server;
    try {
      await this.announce();
    } catch (e) {
      if (this.#server === server) this.#server = undefined;
      throw e;
    }
    return { stop: (): Promise<void> => (this.#server === server ? this.stop() : Promise.resolve()) };
  }

  private checkDeployOptions({ strict, version = 1, oldest = 0, onError = "fail", ordered = true }: ServeOptions, resumable: boolean): void {
    if (strict !== undefined && typeof strict !== "boolean") throw invalid("strict must be true or false");
    if (strict === false && resumable) throw invalid("remove strict: false; every resumable handler is strict, so that a deploy cannot repeat a step");
    if (!(Number.isInteger(version) && version >= 1 && version <= maxVersion)) throw invalid(`version must be 1 to ${maxVersion}`);
    if (!(Number.isInteger(oldest) && oldest >= 0 && oldest <= version)) throw invalid(`oldest must be 0 to ${version}`);
    if (!["fail", "hold"].includes(onError)) throw invalid('onError must be "fail" or "hold"');

    // An adapter sets onError itself, and must also work in a browser.
    const isSet: Record<string, boolean> = { strict: strict === true, version: version > 1, oldest: oldest > 0, 'onError: "hold"': onError === "hold" && ordered };
    const option: string | undefined = Object.keys(isSet).find((name: string): boolean => isSet[name] === true);
    if (option && !resumable) throw invalid(`${option} needs the option resumable`);
    if (option && !this.keepsOrder) throw new AetherError("ERR_NOT_IMPLEMENTED", `${option} needs AsyncLocalStorage, which this runtime lacks`);
  }

  /** Returns the version of the calls that a resumable handler begins. Those of a browser have 0, and are not strict. */
  private versionOf({ version = 1 }: ServeOptions): number {
    return this.keepsOrder ? version : 0;
  }

  /** Without AsyncLocalStorage, the SDK cannot tell the handler's operations from those inside its steps. */
  private get keepsOrder(): boolean {
    return !(this.host.context instanceof SyncStorage);
  }

  /** Takes no further calls, and resolves when the running ones have ended. */
  async stop(): Promise<void> {
    if (this.#server) {
      this.#server = undefined;
      this.announce().catch((): undefined => undefined); // the next assignment repeats it
    }
    for (const turn of this.#busy) turn.run.engine?.waits.drain();
    await Promise.all(this.#running);
    while (!this.#server && this.#running.size > 0) await Promise.all(this.#running); // borrowed turns
  }

  /**
   * The link of a plain call to the handler that makes it, if that is a running handler of this session. A call with
   * a context id also names an ended one, so that the gateway keeps users with the same id apart.
   */
  parent(contextId: string | undefined): Parent | undefined {
    const run: unknown = this.host.context.getStore()?.run;
    if (!(run instanceof Run) || run.host !== this.host) return undefined;
    return contextId || !run.over ? { ...run.fence, link: Link.UNSPECIFIED } : undefined;
  }

  /** The number of calls whose handlers run. */
  get running(): number {
    return this.#busy.size - this.lingering();
  }

  /** Gives up the calls whose handlers run. Resolves when the gateway has confirmed that, or `signal` aborts. */
  async abandon(signal: AbortSignal): Promise<void> {
    const owned: Turn[] = [...this.#busy].filter((turn: Turn): boolean => !turn.ended);
    await Promise.allSettled(owned.map((turn: Turn): Promise<void> => turn.abandon(signal)));
  }

  /** A session has begun. A call may have ended meanwhile, so each running turn checks itself. */
  begin(): void {
    for (const turn of this.#latest.values()) turn.run.output.recheck();
    this.announceChange();
  }

  /** The client has ended. */
  close(why: AetherError): void {
    this.#server = undefined;
    for (const turn of this.#latest.values()) turn.end(why);
  }

  assigned(a: TaskAssignment): void {
    const old: Turn | undefined = this.#latest.get(a.taskId);
    if (old && old.assignment.turn >= a.turn) return;
    old?.end(turnEnded());
    const turn: Turn = new Turn(this.host, a, this.#declared ?? { resumable: false, ordered: false });
    this.#latest.set(a.taskId, turn);
    const running: Promise<void> = this.work(turn)
      .catch((e: unknown): void => (turn.ended ? undefined : this.report(e)))
      .finally((): void => {
        this.#running.delete(running);
        if (this.#latest.get(a.taskId) === turn) this.#latest.delete(a.taskId);
      });
    this.#running.add(running);
  }

  /** Fails the listed attempts that are neither a turn here nor among the program's tasks. The gateway lists a lost one again. */
  async failUnknown({ turns }: RunningTasks, mayBeAssigned: (taskId: string) => boolean): Promise<void> {
    const unknown: [string, bigint][] = Object.entries(turns).filter(([id]: [string, bigint]): boolean => !this.#latest.has(id) && !mayBeAssigned(id));
    for (const [taskId, turn] of unknown) {
      await this.host.rpc.operate({ op: Op.FAIL, taskId, turn, reason: "its worker no longer runs it" }, {}).catch((): undefined => undefined);
    }
  }

  has(callId: string): boolean {
    return this.#latest.has(callId);
  }

  turnEnded({ taskId, turn }: TurnEnded): void {
    const owned: Turn | undefined = this.#latest.get(taskId);
    if (owned && owned.assignment.turn <= turn) owned.end(turnEnded());
  }

  readerJoined(taskId: string): void {
    this.#latest.get(taskId)?.run.output.readerJoined();
  }

  releaseCall({ taskId, turn, optionalTurn, parkedTurn }: ReleaseCall): void {
    const owned: Turn | undefined = this.#latest.get(taskId);
    const deadlock: boolean = turn !== 0n;
    if (owned?.assignment.turn === (turn || optionalTurn || parkedTurn)) owned.run.engine?.waits.yieldSlot(deadlock);
  }

  /** Runs a turn, or returns it to the queue if it gets no slot. */
  private async work(turn: Turn): Promise<void> {
    if (!this.withRoom(turn)) await this.announce(); // without it the gateway could assign a returned call here again
    if (turn.ended) return;
    const server: Server | undefined = this.withRoom(turn);
    if (!server) {
      // The gateway saw a free slot, so a turn may have ended.
      if (this.#server && this.lingering() === 0) for (const other of this.#busy) other.run.output.recheck();
      return turn.operate({ op: Op.REJECT });
    }
    const release = (): void => {
      const wasBusy: boolean = this.#busy.delete(turn);
      if (wasBusy && turn.ended && !turn.run.leaving) this.announceChange();
    };
    this.#busy.add(turn);
    turn.signal.addEventListener("abort", (): void => {
      if (this.#busy.has(turn) && !turn.run.leaving) this.announceChange();
    });
    return turn.execute(server.handler, release, this.failed).finally(release);
  }

  /** The server, if it has a slot for a turn. A borrowed turn runs in the slot of its ancestor, also during a drain that waits for it. */
  private withRoom(turn: Turn): Server | undefined {
    const server: Server | undefined = this.#server ?? (turn.borrowed && !turn.run.resumable ? this.#declared : undefined);
    if (server?.resumable !== turn.run.resumable || server.version !== (turn.run.mode.version ?? 0)) return undefined; // the turn was assigned to an earlier server
    if (turn.borrowed || this.#busy.size < server.concurrency) return server;
    return [...this.#busy].filter((other: Turn): boolean => !other.run.leaving && (!other.borrowed || other.ended)).length < server.concurrency ? server : undefined;
  }

  /** Counts the handlers that still run, although the gateway has freed their slots. */
  private lingering(): number {
    return [...this.#busy].filter((turn: Turn): boolean => turn.ended && !turn.run.leaving).length;
  }

  private announceChange(): void {
    if (this.#server) this.announce().catch((e: unknown): void => this.report(e));
  }

  /** Gives the gateway the current capacity. Announcements run in order, so none overtakes a newer one. */
  private announce(): Promise<unknown> {
    const send = (): Promise<unknown> => {
      const lingering: number = this.lingering();
      const { resumable = false, keepState = false, messages = false, whenBusy = 0, handlerId = "", version = 0, oldest = 0 } = this.#declared ?? {};
      const journal: boolean = resumable && this.keepsOrder;
      const value = { concurrency: Math.max((this.#server?.concurrency ?? 0) - lingering, 0), lingering, maxAttempts: this.#server?.maxAttempts ?? 0, resumable, journal, keepState: keepState && journal, messages: messages && journal, whenBusy, handlerId };
      return this.host.rpc.request({ case: "serveCalls", value: { ...value, ...(journal && { versions: { current: version, oldest } }) } }, "serveCalls", { patient: true });
    };
    this.#announcing = this.#announcing.then(send, send);
    return this.#announcing;
  }

  private report(e: unknown): void {
    if (!lostTurn(e) && !(e instanceof AetherError && e.terminal)) this.failed(e);
  }
}
