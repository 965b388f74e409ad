import type { ChatMessage, CallRecord } from "./answer.js";
import { encodeContent, readConversation, textOf } from "./answer.js";
import { AetherError, messageOf } from "./errors.js";
import type { TurnEnded } from "./gen/aether/v1/call_pb.js";
import type { RunningTasks, TaskAssignment } from "./gen/aether/v1/task_pb.js";
import { TaskOperation_OpType as Op, WaitReason } from "./gen/aether/v1/task_pb.js";
import { invalid } from "./options.js";
import type { Part } from "./output.js";
import { Output } from "./output.js";
import type { NextAttempt } from "./retry.js";
import { chosen, nextAttemptOf } from "./retry.js";
import type { Operation, Rpc } from "./rpc.js";

/** How many calls of a conversation a history has. */
const maxHistory: number = 100;
/** The reason of a call whose handler was cut off. */
const workerStopped: string = "the worker stopped";

/**
 * Answers a call. Returning completes the call, and throwing fails the attempt; the caller sees the error's message.
 * `retryAfter` sets the delay before the next attempt, and `drop` prevents it. To ask a question, throw the result of
 * {@link Call.needsInput}.
 */
export type CallHandler = (call: Call) => unknown;

/** The options of `serve`. */
export interface ServeOptions {
  /** How many handlers run at once, including cancelled ones; default 16, at most 1024. Further calls stay queued at the gateway. */
  concurrency?: number;
  /** The maximum number of attempts of calls whose caller set none; default 1, at most 100. Allow more only if the handler is safe to repeat. */
  attempts?: number;
}

/** The result of `serve`. */
export interface CallServer {
  /** Takes no further calls, and resolves when the running ones have ended. */
  stop(): Promise<void>;
}

class NeedsInput extends Error {
  override readonly name: string = "NeedsInput";
}

/**
 * A call as its handler sees it.
 *
 * Writes are buffered. The first goes out at once, and later ones within 50 ms. Await them: the promise is pending
 * while 1 MiB is buffered, and rejects once the call is cancelled or the gateway has rejected output.
 */
export class Call {
  /** The task id. */
  readonly id: string;
  /** The identity that made the call. */
  readonly caller: string;
  /** The caller's conversation; may be "". */
  readonly contextId: string;
  /** Counts from 1. */
  readonly attempt: number;
  readonly metadata: Readonly<Record<string, string>>;
  /** `text` and `data` are the reply to a question, not the request. */
  readonly resumed: boolean;
  /** The request or reply, if it is text. */
  readonly text: string;
  readonly data: Uint8Array;
  /** "" for plain text. */
  readonly mediaType: string;

  /** @internal */
  constructor(
    a: TaskAssignment,
    /** Aborts when the call is cancelled, when this worker loses it, or when its output is rejected. */
    readonly signal: AbortSignal,
    private readonly rpc: Rpc,
    private readonly output: Output,
  ) {
    this.id = a.taskId;
    this.caller = a.call?.caller ?? "";
    this.contextId = a.call?.contextId ?? "";
    this.attempt = a.attempt;
    this.metadata = a.metadata;
    this.resumed = a.call?.input !== undefined;
    this.data = a.call?.input?.data ?? a.payload;
    this.mediaType = (a.call?.input ?? a.call)?.mediaType ?? "";
    this.text = textOf(this.mediaType, this.data);
  }

  /** Appends text to the main output, or to a named one such as "reasoning". A surrogate pair may be split across writes. */
  write(text: string, options: { name?: string } = {}): Promise<void> {
    return this.output.text(options.name ?? "", text);
  }

  /** Adds a whole part, such as JSON or an image. A URL has the media type text/uri-list. */
  writeData(mediaType: string, data: Uint8Array | string, options: { name?: string } = {}): Promise<void> {
    const content = encodeContent(typeof data === "string" ? data : { mediaType, data }, this.rpc.maxPayload);
    return this.output.data(options.name ?? "", mediaType, content.data);
  }

  /**
   * Returns what a handler throws to ask the caller a question. After the reply, a handler runs again, possibly in
   * another process, and that costs no attempt.
   */
  needsInput(question: string): Error {
    return new NeedsInput(question);
  }

  /** The messages before the one that the handler is answering, oldest first. They come from the conversation's last 100 calls. */
  async history(): Promise<ChatMessage[]> {
    const calls: CallRecord[] = [];
    let pageToken: string = "";
    do {
      const page = await readConversation(this.rpc, { taskId: this.id, limit: maxHistory - calls.length, pageToken }, { signal: this.signal });
      calls.push(...page.calls);
      pageToken = page.nextPageToken;
    } while (pageToken !== "" && calls.length < maxHistory);
    const messages: ChatMessage[] = calls.reverse().flatMap((c: CallRecord): ChatMessage[] => c.messages);
    return messages.slice(0, Math.max(messages.map((m: ChatMessage): string => m.role).lastIndexOf("caller"), 0));
  }
}

function turnEnded(): AetherError {
  return new AetherError("ERR_TURN_ENDED", "the call was cancelled, or this worker no longer holds it");
}

function lostTurn(e: unknown): boolean {
  return e instanceof AetherError && (e.code === "ERR_TURN_ENDED" || e.code === "ERR_NOT_FOUND");
}

/** Like instanceof, which throws for a revoked proxy. */
function is<T>(value: unknown, type: new (...args: never[]) => T): value is T {
  try {
    return value instanceof type;
  } catch {
    return false;
  }
}

function reasonOf(e: unknown): string {
  return is(e, AetherError) ? `${e.code}: ${e.message}` : messageOf(e);
}

/** One run of a handler. */
class Turn {
  readonly output: Output;
  readonly #life: AbortController = new AbortController();
  readonly #handler: AbortController = new AbortController();

  constructor(
    private readonly rpc: Rpc,
    readonly assignment: TaskAssignment,
  ) {
    this.output = new Output(rpc, assignment.taskId, assignment.turn);
  }

  /** Aborts when the gateway has ended the turn. */
  get signal(): AbortSignal {
    return this.#life.signal;
  }

  get ended(): boolean {
    return this.#life.signal.aborted;
  }

  end(reason: AetherError): void {
    this.#life.abort(reason);
    this.interrupt(reason);
  }

  operate(operation: Operation): Promise<void> {
    const { taskId, turn } = this.assignment;
    return this.rpc.operate({ ...operation, taskId, turn }, { patient: true, signal: this.#life.signal });
  }

  /** Cancels the handler and fails the attempt, so that the caller does not wait for the grace window. */
  abandon(signal: AbortSignal): Promise<void> {
    const { taskId, turn } = this.assignment;
    this.end(new AetherError("CLIENT_CLOSED", workerStopped));
    return this.rpc.operate({ op: Op.FAIL, reason: workerStopped, taskId, turn }, { patient: true, signal });
  }

  /** Claims the turn, runs the handler, calls `handled`, and reports the outcome. `failed` gets the unexpected errors. */
  async run(handler: CallHandler, handled: () => void, failed: (reason: unknown) => void): Promise<void> {
    await this.operate({ op: Op.CLAIM });
    let rejected: { error: unknown } | undefined;
    const sent: Promise<Part[]> = this.output.send(this.#life.signal).catch((error: unknown): Part[] => {
      rejected = { error };
      if (lostTurn(error)) this.end(turnEnded());
      else this.interrupt(error);
      return [];
    });
    let thrown: { error: unknown } | undefined;
    try {
      await handler(new Call(this.assignment, this.#handler.signal, this.rpc, this.output));
    } catch (error) {
      thrown = { error };
    }
    handled();
    this.output.close(new AetherError("ERR_TURN_ENDED", "the handler has returned"));
    const last = { events: await sent, offset: this.output.offset };
    if (this.ended) return;
    const question: string | undefined = thrown && is(thrown.error, NeedsInput) ? thrown.error.message : undefined;
    const next: NextAttempt = nextAttemptOf(thrown?.error);
    const fail: Operation = { op: Op.FAIL, final: next.dropped, retryAfterMs: BigInt(next.delayMs) };
    let failure: { error: unknown } | undefined = rejected ?? (question === undefined ? thrown : undefined);
    if (this.output.incomplete) failure ??= { error: invalid("the output ends inside a surrogate pair") };
    try {
      if (failure) await this.operate({ ...last, ...fail, reason: reasonOf(failure.error) });
      else if (question === undefined) await this.operate({ ...last, op: Op.COMPLETE });
      else await this.operate({ ...last, op: Op.WAIT_FOR, reason: question, waitSpec: { reason: WaitReason.INPUT } });
    } catch (error) {
      if (lostTurn(error) || this.ended) throw error;
      failed(error);
      await this.operate({ ...fail, reason: reasonOf(error) });
    } finally {
      if (failure && (rejected || !chosen(next))) failed(failure.error);
    }
  }

  private interrupt(reason: unknown): void {
    this.output.close(reason);
    this.#handler.abort(reason);
  }
}

/** One call of `serve`. */
interface Server {
  handler: CallHandler;
  concurrency: number;
  maxAttempts: number;
}

/** A session's part as a worker for calls. */
export class Serving {
  #server: Server | undefined;
  readonly #latest = new Map<string, Turn>(); // by task id
  readonly #running = new Set<Promise<void>>();
  /** The turns that have a slot. A cancelled handler keeps its slot until it returns. */
  readonly #busy = new Set<Turn>();
  #announcing: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly rpc: Rpc,
    private readonly failed: (reason: unknown) => void,
  ) {}

  async serve(handler: CallHandler, { concurrency = 16, attempts = 1 }: ServeOptions): Promise<CallServer> {
    if (typeof handler !== "function") throw invalid("the handler is not a function");
    if (!(Number.isInteger(concurrency) && concurrency >= 1 && concurrency <= 1024)) throw invalid("concurrency must be 1 to 1024");
    if (!(Number.isInteger(attempts) && attempts >= 1 && attempts <= 100)) throw invalid("attempts must be 1 to 100");
    if (this.#server) throw invalid("the session already serves calls");
    const server: Server = { handler, concurrency, maxAttempts: attempts };
    this.#server = server;
    try {
      await this.announce();
    } catch (e) {
      if (this.#server === server) this.#server = undefined;
      throw e;
    }
    return { stop: (): Promise<void> => (this.#server === server ? this.stop() : Promise.resolve()) };
  }

  /** Takes no further calls, and resolves when the running ones have ended. */
  async stop(): Promise<void> {
    if (this.#server) {
      this.#server = undefined;
      this.announce().catch((): undefined => undefined); // the next assignment repeats it
    }
    await Promise.all(this.#running);
  }

  /** The number of calls whose handlers run. */
  get running(): number {
    return this.#busy.size - this.lingering();
  }

  /** Fails the calls whose handlers run. Resolves when the gateway has confirmed that, or `signal` aborts. */
  async abandon(signal: AbortSignal): Promise<void> {
    const held: Turn[] = [...this.#busy].filter((turn: Turn): boolean => !turn.ended);
    await Promise.allSettled(held.map((turn: Turn): Promise<void> => turn.abandon(signal)));
  }

  /** A session has begun. A call may have ended meanwhile, so each running turn checks itself. */
  begin(): void {
    for (const turn of this.#latest.values()) turn.output.recheck();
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
    const turn: Turn = new Turn(this.rpc, a);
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
  async failUnknown({ turns }: RunningTasks, mayHold: (taskId: string) => boolean): Promise<void> {
    const unknown: [string, bigint][] = Object.entries(turns).filter(([id]: [string, bigint]): boolean => !this.#latest.has(id) && !mayHold(id));
    for (const [taskId, turn] of unknown) {
      await this.rpc.operate({ op: Op.FAIL, taskId, turn, reason: "its worker no longer runs it" }, {}).catch((): undefined => undefined);
    }
  }

  turnEnded({ taskId, turn }: TurnEnded): void {
    const held: Turn | undefined = this.#latest.get(taskId);
    if (held && held.assignment.turn <= turn) held.end(turnEnded());
  }

  /** Runs a turn, or returns it to the queue if it gets no slot. */
  private async work(turn: Turn): Promise<void> {
    if (!this.withRoom()) await this.announce(); // without it the gateway could assign a returned call here again
    if (turn.ended) return;
    const server: Server | undefined = this.withRoom();
    if (!server) {
      // The gateway saw a free slot, so a turn may have ended.
      if (this.#server && this.lingering() === 0) for (const other of this.#busy) other.output.recheck();
      return turn.operate({ op: Op.REJECT });
    }
    const release = (): void => {
      if (this.#busy.delete(turn) && turn.ended) this.announceChange();
    };
    this.#busy.add(turn);
    turn.signal.addEventListener("abort", (): void => {
      if (this.#busy.has(turn)) this.announceChange();
    });
    return turn.run(server.handler, release, this.failed).finally(release);
  }

  /** The server, if it has a free slot. */
  private withRoom(): Server | undefined {
    return this.#busy.size < (this.#server?.concurrency ?? 0) ? this.#server : undefined;
  }

  /** Counts the handlers that still run, although the gateway has freed their slots. */
  private lingering(): number {
    return [...this.#busy].filter((turn: Turn): boolean => turn.ended).length;
  }

  private announceChange(): void {
    if (this.#server) this.announce().catch((e: unknown): void => this.report(e));
  }

  /** Gives the gateway the current capacity. Announcements run in order, so none overtakes a newer one. */
  private announce(): Promise<unknown> {
    const send = (): Promise<unknown> => {
      const lingering: number = this.lingering();
      const value = { concurrency: Math.max((this.#server?.concurrency ?? 0) - lingering, 0), lingering, maxAttempts: this.#server?.maxAttempts ?? 0 };
      return this.rpc.request({ case: "serveCalls", value }, "serveCalls", { patient: true });
    };
    this.#announcing = this.#announcing.then(send, send);
    return this.#announcing;
  }

  private report(e: unknown): void {
    if (!lostTurn(e) && !(e instanceof AetherError && e.terminal)) this.failed(e);
  }
}
