import { Confirmation } from "../connection/confirmation.js";
import type { Part } from "../calls/part.js";
import type { Operation } from "../calls/rpc.js";
import { describeFailure } from "../calls/traceback.js";
import { lostTurn, turnEnded } from "../connection/responses.js";
import { AetherError, is } from "../errors.js";
import type { TaskAssignment } from "../gen/aether/v1/task_pb.js";
import { TaskOperation_OpType as Op, WaitReason } from "../gen/aether/v1/task_pb.js";
import type { OwnedTurn, Host, Mode } from "../journal/runstate.js";
import type { NextAttempt } from "../messages/retry.js";
import { chosen, nextAttemptOf } from "../messages/retry.js";
import { invalid } from "../options.js";
import type { CallHandler } from "./call.js";
import { Call, NeedsInput } from "./call.js";
import { Run } from "./run.js";

/** The reason of a call whose handler was cut off. */
const workerStopped: string = "the worker stopped";

/** One assignment of a call, from its claim to its last operation. */
export class Turn implements OwnedTurn {
  readonly run: Run;
  lostResult: boolean = false;
  readonly #life: AbortController = new AbortController();
  readonly #confirmation: Confirmation;
  #rejected: { error: unknown } | undefined;

  constructor(
    host: Host,
    readonly assignment: TaskAssignment,
    mode: Mode,
  ) {
    this.#confirmation = new Confirmation(host.rpc.clock, (): Promise<void> => this.#askWhetherOwned());
    this.run = new Run(host, assignment, mode, this);
  }

  confirm(): Promise<void> {
    return this.#confirmation.renewIfStale();
  }

  reject(error: unknown): void {
    this.#rejected ??= { error };
    if (is(error, AetherError) && error.code === "ERR_TURN_ENDED") this.end(turnEnded());
    else this.run.interrupt(error);
  }

  /** Appends no events, for which the gateway checks the turn in its store. */
  async #askWhetherOwned(): Promise<void> {
    try {
      await this.run.host.rpc.request({ case: "appendTaskEvents", value: this.run.fence }, "appendTaskEvents", { patient: true, signal: this.signal });
    } catch (e) {
      if (lostTurn(e)) this.end(turnEnded());
      throw e;
    }
  }

  /** The turn runs in the slot of a waiting ancestor. */
  get borrowed(): boolean {
    return this.assignment.call?.borrowed === true;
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
    if (!this.run.over) this.run.interrupt(reason);
  }

  operate(operation: Operation): Promise<void> {
    return this.run.host.rpc.operate({ ...operation, ...this.run.fence }, { patient: true, signal: this.#life.signal });
  }

  /** Cancels the handler, so that the caller does not wait for the grace window. It returns a resumable call, and fails the attempt of another. */
  abandon(signal: AbortSignal): Promise<void> {
    this.end(new AetherError("CLIENT_CLOSED", workerStopped));
    return this.run.host.rpc.operate({ op: this.run.engine ? Op.REJECT : Op.FAIL, reason: workerStopped, ...this.run.fence }, { patient: true, signal });
  }

  /** Claims the turn, runs the handler, calls `handled`, and reports the outcome. `failed` gets the unexpected errors. */
  async execute(handler: CallHandler, handled: () => void, failed: (reason: unknown) => void): Promise<void> {
    await this.operate({ op: Op.CLAIM });
    const { run } = this;
    const sent: Promise<Part[]> = run.output.send(this.#life.signal).catch((error: unknown): Part[] => {
      if (lostTurn(error)) this.end(turnEnded());
      else this.reject(error);
      return [];
    });
    const { thrown, final = false, sleep } = await run.execute((): Promise<void> => Call.answer(run, handler));
    handled();
    if (run.released) return;
    run.output.close(new AetherError("ERR_TURN_ENDED", "the handler has returned"));
    const last = { events: await sent, offset: run.output.offset };
    if (this.ended) return;
    const rejected = this.#rejected;
    const question: string | undefined = thrown && is(thrown.error, NeedsInput) ? thrown.error.message : undefined;
    const next: NextAttempt = nextAttemptOf(thrown?.error);
    const fail: Operation = { op: Op.FAIL, final: final || next.dropped || this.lostResult, retryAfterMs: BigInt(next.delayMs) };
    let failure: { error: unknown } | undefined = rejected ?? (question === undefined ? thrown : undefined);
    if (!sleep && run.output.incomplete("")) failure ??= { error: invalid("the output ends inside a surrogate pair") };
    try {
      if (failure) await this.operate({ ...last, ...fail, ...describeFailure(failure.error, { replayed: !fail.final && run.steps?.isReplayed(failure.error) === true }) });
      else if (sleep) await this.operate({ ...last, ...sleep });
      else if (question === undefined) await this.operate({ ...last, op: Op.COMPLETE });
      else await this.operate({ ...last, op: Op.WAIT_FOR, reason: question, waitSpec: { reason: WaitReason.INPUT } });
    } catch (error) {
      if (lostTurn(error) || this.ended) throw error;
      failed(error);
      await this.operate({ ...fail, ...describeFailure(error) });
    } finally {
      if (failure && (rejected || !chosen(next))) failed(failure.error);
    }
  }
}
