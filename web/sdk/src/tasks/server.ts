import { create } from "@bufbuild/protobuf";
import type { AsyncStorage } from "../base/context.js";
import type { PostSet } from "../base/posts.js";
import type { CallOptions } from "../calls.js";
import type { Rpc } from "../calls/rpc.js";
import { sleep } from "../clock.js";
import { AetherError } from "../errors.js";
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";
import type { ProgressUpdate } from "../gen/aether/v1/progress_pb.js";
import type { TaskAssignment, TaskInfo } from "../gen/aether/v1/task_pb.js";
import { TaskOperation_OpType as Op, TaskAssignmentSchema, TaskQuery_OpType, TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { Link } from "../link.js";
import { invalid } from "../options.js";
import type { Frame } from "../uplink.js";
import type { KeptReports } from "./keptreports.js";
import type { Report } from "./progress.js";
import type { RunParts, TaskHandler } from "./run.js";
import type { Worker } from "./served.js";
import { ServedTask } from "./served.js";
import type { TaskState } from "./state.js";
import { finalStates, lastEnded, noticedState, sameState, taskStateOf } from "./state.js";
import { checkedAttempt } from "./taskops.js";
import type { TaskTracker } from "./tasks.js";
import { drainCheckMs, pageSize } from "./tasks.js";

/** A resume has no notice, and neither has the pause of a task that its worker has created. */
const pollMs: number = 1000;
/** One in this many polls covers all runs, because a notice can be lost. */
const fullPollEvery: number = 10;
const lastPollMs: number = 5000;
/** Bounds the tasks that wait for a handler to be registered. Beyond it, the oldest is dropped. */
const maxEarly: number = 4096;

/** What a task server needs of its session. */
export interface ServerParts extends RunParts {
  tracker: TaskTracker;
  context: AsyncStorage;
  maxTasks: number;
  /** This principal's address. */
  self(): string;
}

/** Holds the tasks of a task handler, passes the gateway's changes on to them, and drains them. */
export class TaskServer implements Worker {
  readonly rpc: Rpc;
  readonly reports: KeptReports;
  readonly loosePosts: PostSet;
  readonly failed: (error: unknown) => void;
  closing: boolean = false;
  drained: boolean = false;
  /** The slots in use. */
  running: number = 0;
  readonly #tasks = new Map<string, ServedTask>(); // the gateway bounds them
  readonly #early = new Map<string, TaskAssignment>(); // assigned before `serve`, and not taken up by hand
  readonly #life: AbortController = new AbortController();
  #handler: TaskHandler | undefined;
  #link: Link | undefined;

  constructor(private readonly parts: ServerParts) {
    this.rpc = parts.rpc;
    this.reports = parts.reports;
    this.loosePosts = parts.loosePosts;
    this.failed = parts.failed;
  }

  get serves(): boolean {
    return this.#handler !== undefined;
  }

  /** Whether an id contains that of a pool's task whose handler is running. */
  hasPoolTaskIn(messageId: string): boolean {
    return [...this.#tasks].some(([id, task]: [string, ServedTask]): boolean => task.runner?.pooled === true && messageId.includes(id));
  }

  get closed(): boolean {
    return this.#life.signal.aborted;
  }

  /** Whether a clean close could complete a task whose handler has not succeeded. */
  get hasOpenLaunch(): boolean {
    return this.#matching((task: ServedTask): boolean => task.isLaunch).length > 0;
  }

  /** Is undefined until the drain has begun. A program without a handler keeps its unclaimed tasks, because it may be working on them. */
  get drainAnnouncement(): { returnUnclaimed: boolean } | undefined {
    return this.closing ? { returnUnclaimed: this.serves } : undefined;
  }

  has(taskId: string): boolean {
    return this.#tasks.has(taskId);
  }

  serve(handler: TaskHandler): void {
    if (typeof handler !== "function") throw invalid("the task handler must be a function");
    if (this.#handler) throw invalid("the session already has a task handler");
    this.#handler = handler;
    for (const assignment of this.#early.values()) this.assigned(assignment);
    this.#early.clear();
    if (this.#link) void this.#keepPolling(this.#link);
  }

  /** A session has begun. */
  begin(link: Link): void {
    this.#link = link;
    this.reports.begin(link);
    this.#announceDrain(); // the drain may have begun during the handshake
    this.#recheck();
    if (this.#handler) void this.#keepPolling(link);
  }

  assigned(a: TaskAssignment): void {
    const known: ServedTask | undefined = this.#tasks.get(a.taskId);
    if (known) {
      known.note(a);
      known.wake();
    } else if (this.#handler) {
      const task: ServedTask = new ServedTask(this, this.#handler, a);
      this.#tasks.set(task.id, task);
      this.parts.tracker.release(task.id);
      // A task that a call's handler creates for this session must not run as part of the call.
      void this.parts.context.run(undefined, (): Promise<void> => task.serve((): void => void this.#tasks.delete(task.id)));
    } else {
      this.#early.set(a.taskId, a);
      const [oldest] = this.#early.keys();
      if (oldest !== undefined && this.#early.size > maxEarly) this.#early.delete(oldest);
    }
  }

  heard(u: ProgressUpdate): void {
    const state: TaskState | undefined = noticedState(u);
    if (!state) return;
    this.#forgetEnded(u.taskId, state);
    this.#tasks.get(u.taskId)?.heard(state, u.source);
  }

  /** Takes the responses to a frame of the program. */
  executed(frame: Frame, replies: DownstreamMessage[]): void {
    for (const { payload } of replies) {
      if (frame.case === "taskOp" && payload.case === "taskOp" && payload.value.task) {
        const { task } = payload.value;
        this.#forgetEnded(task.taskId, taskStateOf(task));
        if (frame.value.op === Op.CLAIM || frame.value.op === Op.REJECT) this.#early.delete(task.taskId);
        if (this.has(task.taskId)) this.parts.tracker.release(task.taskId);
      }
      if (frame.case !== "createTask" || payload.case !== "createTask" || frame.value.assignmentMode || frame.value.call || frame.value.startAtMs) continue;
      // The gateway sends no assignment for the creator's own task, unless that has a start time. A key can name an older task that has begun.
      const { taskId, status, assignedTo } = payload.value;
      if (assignedTo !== this.parts.self() || status === "running" || finalStates.includes(status) || this.#early.has(taskId)) continue;
      const content = { payload: new Uint8Array(frame.value.payload ?? []), metadata: { ...frame.value.metadata } };
      this.assigned(create(TaskAssignmentSchema, { taskId, attempt: 1, status: TaskStatus.QUEUED, ...content }));
    }
  }

  /** Sends a report on a task that the program names itself. */
  report(report: Report & { taskId: string }, options: CallOptions): Promise<void> {
    const named: number = checkedAttempt(report.attempt);
    const current: number = this.#tasks.get(report.taskId)?.runner?.info.attempt ?? this.parts.tracker.attemptOf(report.taskId);
    if (named > 0 && named < current) throw new AetherError("ERR_NOT_FOUND", `attempt ${named} of the task has ended`);
    this.#early.delete(report.taskId); // a report begins a task, as a claim does
    return this.reports.send(report, named || current, options);
  }

  takeSlot(): boolean {
    if (this.running >= this.parts.maxTasks || !this.#link?.alive) return false;
    this.running++;
    return true;
  }

  freeSlot(): void {
    this.running--;
    this.#recheck();
  }

  stateOf(info: TaskInfo | undefined): TaskState | undefined {
    if (info?.assignedTo !== this.parts.self()) return undefined;
    const state: TaskState = taskStateOf(info);
    return finalStates.includes(state.status) ? undefined : state;
  }

  /** Claims no further task, and asks the gateway to assign none. */
  stop(): void {
    this.closing = true;
    this.#announceDrain();
    this.#recheck();
  }

  /** Resolves when the gateway has the results of all handlers. */
  async drain(): Promise<void> {
    await this.idle();
    if (this.#link?.alive && !this.drained) await Promise.race([this.#lastPoll(), sleep(this.rpc.clock, lastPollMs, this.#life.signal)]);
    await this.idle();
  }

  /** Cancels the handlers, whose attempts then fail. */
  cutOff(): void {
    this.drained = true;
    this.closing = true;
    this.#recheck();
  }

  /** Resolves when only paused tasks remain, or the session has ended. */
  async idle(): Promise<void> {
    while (!this.closed && this.#matching((task: ServedTask): boolean => !task.parked).length > 0) await sleep(this.rpc.clock, drainCheckMs);
  }

  close(): void {
    this.#life.abort();
    this.reports.close();
    this.cutOff();
  }

  #announceDrain(): void {
    const value: { returnUnclaimed: boolean } | undefined = this.drainAnnouncement;
    if (!value || !this.#link?.alive) return;
    // No other worker could take the tasks of a page, whose last acknowledgements would wait behind this request.
    if (!this.serves && this.parts.self().startsWith("us::")) return;
    this.#link.send({ case: "drainTasks", value }).catch((): void => undefined); // the next session repeats it
  }

  #forgetEnded(taskId: string, state: TaskState): void {
    this.reports.forget(taskId, lastEnded(state));
    if ((this.#early.get(taskId)?.attempt ?? 0) <= lastEnded(state)) this.#early.delete(taskId);
  }

  #recheck(): void {
    for (const task of this.#tasks.values()) task.recheck();
  }

  #matching(condition: (task: ServedTask) => boolean): ServedTask[] {
    return [...this.#tasks.values()].filter(condition);
  }

  async #lastPoll(): Promise<void> {
    // The task that has launched this process may still be in flight. It arrives before any response.
    // A list without an id would make the gateway search the tasks of all agents of the implementation.
    const noTask = "00000000-0000-0000-0000-000000000000";
    const query: Frame = { case: "taskQuery", value: { op: TaskQuery_OpType.LIST, filter: { taskIds: [noTask] } } };
    await this.rpc.request(query, "taskQuery").catch((): void => undefined);
    await this.#poll((task: ServedTask): boolean => task.parked);
  }

  /** The first poll finds what has changed between two sessions. */
  async #keepPolling(link: Link): Promise<void> {
    for (let round: number = 0; link.alive && !this.closed; round++) {
      const isDue = (info: TaskInfo): boolean => round % fullPollEvery === 0 || info.creatorActorId === this.parts.self();
      await this.#poll(({ parked, runner }: ServedTask): boolean => parked || (runner !== undefined && isDue(runner.info)));
      await sleep(this.rpc.clock, pollMs, this.#life.signal);
    }
  }

  /** Wakes those of the selected tasks that have changed. */
  async #poll(selected: (task: ServedTask) => boolean): Promise<void> {
    const tasks: ServedTask[] = this.#matching(selected);
    while (tasks.length > 0) {
      const page: ServedTask[] = tasks.splice(0, pageSize);
      const ids: string[] = page.map((task: ServedTask): string => task.id);
      const found: Map<string, TaskInfo> | undefined = await this.parts.tracker.list(ids).catch((): undefined => undefined);
      if (!found) return; // a later poll covers the tasks
      for (const task of page) if (!sameState(task.watched, this.stateOf(found.get(task.id)))) task.wake();
    }
  }
}
