// One loop serves each task through all its attempts, so two runs of an attempt never overlap. Assignments and notices can be
// late, repeated or lost, so they only wake that loop. It reads the task from the gateway, acts on the state, and reads again:
//
//   ended, or not assigned here   Forget the task.
//   paused or waiting             Wait for a change.
//   assigned                      Wait for a slot, claim the task, and run the handler. A closing session forgets the task,
//                                 and the gateway queues it again.
//   running, inherited            Fail the attempt, because its side effects are unknown.
//   running                       The task was resumed, or has launched this process. Run it even in a closing session,
//                                 because it cannot return to the queue.
//   running, after the drain      Fail the attempt.
//
// A run lasts while its attempt is running here. Any other state cancels the handler and discards its result. A result is
// repeated until the gateway accepts it, or the attempt no longer runs here.

import type { Operation } from "../calls/rpc.js";
import { sleep } from "../clock.js";
import { rejection } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import { Waker } from "../events.js";
import type { TaskAssignment, TaskInfo } from "../gen/aether/v1/task_pb.js";
import { TaskOperation_OpType as Op, TaskQuery_OpType, TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { Frame } from "../uplink.js";
import type { RunParts, TaskHandler } from "./run.js";
import { operate, Runner } from "./run.js";
import type { TaskState } from "./state.js";
import { isLaunch, lastEnded, sameState, taskStateOf } from "./state.js";

const retryMs: number = 1000;
/** Exceeds the time in which a gateway with the default settings replaces a hung worker. */
const hungAfterMs: number = 60_000;
const inheritedReason: string = "its worker restarted while the task was running";
const closedReason: string = "its worker closed before the handler had finished";

/** What the served tasks of a session share. The worker calls {@link ServedTask.recheck} when any of it changes. */
export interface Worker extends RunParts {
  /** The drain has begun. */
  readonly closing: boolean;
  /** The drain has ended. */
  readonly drained: boolean;
  /** The session has ended for good. */
  readonly closed: boolean;
  /** Takes a slot, if there is one and the session is connected. */
  takeSlot(): boolean;
  freeSlot(): void;
  /** Returns undefined for a task that has ended or is not assigned to this session. */
  stateOf(info: TaskInfo | undefined): TaskState | undefined;
}

/** A task that is assigned to a session with a task handler. */
export class ServedTask {
  readonly id: string;
  isLaunch: boolean = false;
  /** The loop only waits for a resume. */
  parked: boolean = false;
  /** What a poll expects. */
  watched: TaskState | undefined;
  runner: Runner | undefined;
  readonly #waker: Waker = new Waker();
  #stale: boolean = false; // the task may have changed since it was read
  #inherited: number = 0; // the attempt that was running in an earlier process
  #adopted: number = 0; // the last attempt that this process has run or has seen paused
  #latest: number = 0; // the highest attempt that an assignment or a notice has named

  constructor(
    private readonly worker: Worker,
    private readonly handler: TaskHandler,
    private readonly assignment: TaskAssignment,
  ) {
    this.id = assignment.taskId;
    this.note(assignment);
  }

  note(a: TaskAssignment): void {
    this.#latest = Math.max(this.#latest, a.attempt);
    if (!a.inherited) this.isLaunch = isLaunch(a);
    if ((a.inherited || a.launchedEarlier) && a.status === TaskStatus.RUNNING) this.#inherited = a.attempt;
  }

  /** Makes the loop read the task. */
  wake(): void {
    this.#stale = true;
    this.parked = false;
    this.recheck();
  }

  /** Makes the loop check again what it waits for. */
  recheck(): void {
    if (this.worker.drained) this.runner?.cancel();
    this.#waker.wake();
  }

  /** Takes a notice. The gateway's own about the end of an attempt needs no read. */
  heard(state: TaskState, source: string): void {
    const { runner } = this;
    this.#latest = Math.max(this.#latest, state.attempt);
    if (runner && runner.info.attempt <= lastEnded(state) && source === runner.info.creatorActorId) runner.cancel();
    if (state.status !== "running" || this.parked) this.wake();
  }

  /** Calls `forget` in the same step in which it finishes, so that no assignment falls between the two. */
  async serve(forget: () => void): Promise<void> {
    let state: TaskState | undefined = taskStateOf(this.assignment);
    for (;;) {
      const finished: boolean = !state || (await this.#act(state));
      if (finished && !this.#stale) return forget();
      state = await this.#readState();
    }
  }

  /** Does what a state requires, and returns whether the session has finished with the task. */
  async #act(state: TaskState): Promise<boolean> {
    const { status, attempt } = state;
    if (status !== "queued" && status !== "running") {
      this.#adopted = attempt;
      this.watched = state;
      this.parked = !this.#stale;
      while (this.parked && !this.worker.closed) await this.#waker.next();
      return false;
    }
    if (status === "running" && this.#inherited === attempt && this.#adopted !== attempt) return this.#deliver(attempt, { op: Op.FAIL, reason: inheritedReason });
    for (;;) {
      if (status === "queued" && this.worker.closing) return true;
      if (this.worker.drained) return this.#deliver(attempt, { op: Op.FAIL, reason: closedReason });
      if (this.#stale) return false;
      if (this.worker.takeSlot()) return this.#start(attempt).finally((): void => this.worker.freeSlot());
      await this.#waker.next();
    }
  }

  async #start(attempt: number): Promise<boolean> {
    const info: TaskInfo | undefined = await this.#claim(attempt);
    if (!info || !sameState(this.worker.stateOf(info), { status: "running", attempt }) || this.worker.drained) return false;
    this.#adopted = attempt;
    const result: Operation | undefined = await this.#runHandler(info);
    const delivered: boolean = result !== undefined && (await this.#deliver(attempt, result));
    this.worker.reports.forget(this.id, attempt);
    return delivered;
  }

  /** Returns the task after the claim, with its last report. */
  async #claim(attempt: number): Promise<TaskInfo | undefined> {
    try {
      const claimed: TaskInfo | undefined = await operate(this.worker.rpc, { op: Op.CLAIM, taskId: this.id, attempt });
      const isFirstRun: boolean = this.#adopted === 0 && claimed?.attempt === 1 && claimed.turn <= 1n;
      return isFirstRun ? claimed : await this.#read();
    } catch (error) {
      // The gateway rejects the claim of a task that this process has begun before, so the task's state decides.
      const info: TaskInfo | undefined = await this.#read();
      if (sameState(this.worker.stateOf(info), { status: "queued", attempt })) await this.#backOff(error);
      return info;
    }
  }

  /** Returns the handler's result, or undefined if it was cancelled. */
  async #runHandler(info: TaskInfo): Promise<Operation | undefined> {
    const runner: Runner = new Runner(this.worker, info);
    this.runner = runner;
    this.watched = taskStateOf(info);
    let returned: boolean = false;
    void runner.handle(this.handler, this.assignment).then((): void => {
      returned = true;
      this.recheck();
    });
    while (runner.running) {
      if (!this.#stale) await this.#waker.next();
      else if (!sameState(await this.#readState(), this.watched)) runner.cancel();
    }
    this.runner = undefined;
    await this.#awaitHandler(info.attempt, (): boolean => returned || this.worker.drained);
    return runner.result;
  }

  /**
   * Makes no request meanwhile, so that the gateway notices a hung worker and replaces it. The gateway keeps a worker that
   * has other work, so the task's next attempt finally takes the slot of a cancelled handler.
   */
  async #awaitHandler(attempt: number, hasEnded: () => boolean): Promise<void> {
    do {
      let hung: boolean = false;
      const stopTimer: () => void = this.worker.rpc.clock.after(hungAfterMs, (): void => {
        hung = true;
        this.recheck();
      });
      while (!hung && !hasEnded()) await this.#waker.next();
      stopTimer();
      if (hasEnded()) return;
      console.warn(`aether: the cancelled handler of the task ${this.id} has not returned`);
    } while (this.#latest <= attempt);
  }

  /** Ends an attempt. It returns false if the attempt no longer runs here. */
  async #deliver(attempt: number, result: Operation): Promise<boolean> {
    const stillRuns = async (): Promise<boolean> => sameState(await this.#readState(), { status: "running", attempt });
    // The gateway rejects the completion of a paused task, but would accept its failure.
    if (result.op === Op.FAIL && !this.worker.drained && !(await stillRuns())) return false;
    for (;;) {
      try {
        await operate(this.worker.rpc, { ...result, taskId: this.id, attempt, omitTask: true });
        return true;
      } catch (error) {
        if (!(await stillRuns())) return false;
        await this.#backOff(error);
      }
    }
  }

  #backOff(error: unknown): Promise<void> {
    this.worker.failed(error);
    return sleep(this.worker.rpc.clock, retryMs);
  }

  async #readState(): Promise<TaskState | undefined> {
    return this.worker.stateOf(await this.#read());
  }

  /** Returns the task as the gateway has it, or undefined if the session may no longer see it or has ended. */
  async #read(): Promise<TaskInfo | undefined> {
    this.#stale = false;
    const query: Frame = { case: "taskQuery", value: { op: TaskQuery_OpType.GET, taskId: this.id } };
    for (;;) {
      try {
        const { success, error, task } = await this.worker.rpc.request(query, "taskQuery", { patient: true });
        if (!success) throw rejection(error);
        return task;
      } catch (error) {
        const isHidden: boolean = error instanceof AetherError && ["ERR_NOT_FOUND", "ERR_PERMISSION_DENIED"].includes(error.code);
        if (isHidden || this.worker.closed) return undefined;
        await sleep(this.worker.rpc.clock, retryMs);
      }
    }
  }
}
