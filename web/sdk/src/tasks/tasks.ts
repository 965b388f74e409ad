import type { Clock } from "../clock.js";
import { sleep } from "../clock.js";
import { Remembered } from "../dedupe.js";
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";
import type { ProgressUpdate } from "../gen/aether/v1/progress_pb.js";
import type { TaskAssignment, TaskInfo, TaskQueryResponse } from "../gen/aether/v1/task_pb.js";
import { TaskOperation_OpType as Op, TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { Link } from "../link.js";
import type { Progress } from "../notices.js";
import type { Frame } from "../uplink.js";
import type { TaskState } from "./state.js";
import { finalStates, isLaunch, noticedState, stateOf } from "./state.js";

const maxLoggedTasks: number = 10;

/** Bounds the tracked tasks; the oldest is forgotten. */
const maxTracked: number = 65_536;
/** How many ended attempts are remembered, because a notice and an answer about one task can overtake each other. */
const maxEnded: number = 1024;
/** The number of tasks that one query covers. */
export const pageSize: number = 200;
const retryMs: number = 1000;
const pollMs: number = 2000;
/** How often a closing session checks whether its tasks have ended. */
export const drainCheckMs: number = 10;

/** The operations that belong to one attempt, and end it. */
const attemptEnds: readonly Op[] = [Op.COMPLETE, Op.FAIL, Op.REJECT];

/** The state of a task that the program last learned. An update replaces the whole value. */
interface Known {
  readonly attempt: number;
  readonly state: string;
  /** The program works on this attempt. */
  readonly assigned: boolean;
  readonly created: boolean;
  /** The program has claimed this attempt. */
  readonly claimed?: boolean;
  /** This attempt has launched the process. */
  readonly launch?: boolean;
}

/** What a task tracker needs of its session. */
export interface TaskParts {
  clock: Clock;
  /** This principal's address. */
  self(): string;
  list(filter: { taskIds: string[]; limit: number; pageToken: string }): Promise<TaskQueryResponse>;
  /** Gives the program a notice that it missed. */
  missed(progress: Progress): void;
}

/**
 * The open tasks that the program has been assigned or has created. It supplies the attempt of an operation, and
 * after a reconnect it reports the changes that the program missed while it was offline.
 */
export class TaskTracker {
  readonly #open = new Map<string, Known>(); // by task id, oldest first
  readonly #claims = new Map<string, number>(); // the last attempt that the program has claimed, until the program ends it
  readonly #ended: Remembered = new Remembered(maxEnded);
  readonly #reported: Remembered = new Remembered(maxEnded); // the ended attempts that a reconciliation found
  readonly #operating = new Set<{ taskId: string; claims: boolean }>(); // operations in flight
  #link: Link | undefined;
  #polling: Link | undefined;
  #incomplete: boolean = false; // the tracker has forgotten an open task

  constructor(private readonly parts: TaskParts) {}

  /** A session has begun. */
  begin(link: Link): void {
    this.#link = link;
    void this.reconcile([...this.#open.keys()]);
    void this.poll();
  }

  /** Accepts the tasks that a restore has opened again. */
  forgetEnded(): void {
    this.#ended.clear();
    this.#reported.clear();
  }

  /** Records an assignment; false if the program already has it. */
  assigned(a: TaskAssignment): boolean {
    const known: Known | undefined = this.#open.get(a.taskId);
    if (known?.assigned && known.attempt === a.attempt && (a.inherited || a.status !== TaskStatus.QUEUED)) return false;
    this.record(a.taskId, a.attempt, stateOf(a.status), { assigned: true, claimed: false, launch: isLaunch(a) });
    return true;
  }

  /** Whether this attempt of a task is still assigned to the program. */
  isAssigned(id: string, attempt: number): boolean {
    const known: Known | undefined = this.#open.get(id);
    return known?.assigned === true && known.attempt === attempt;
  }

  /** Returns the attempt of a task that is assigned to the program, or 0. */
  attemptOf(id: string): number {
    const known: Known | undefined = this.#open.get(id);
    return known?.assigned ? known.attempt : 0;
  }

  /** Forgets an assignment that the task handler has taken over. */
  release(id: string): void {
    const known: Known | undefined = this.#open.get(id);
    if (known?.assigned) this.record(id, known.attempt, known.state, { assigned: false });
  }

  /** Waits for the running tasks that the program has claimed, except the launch of this process, until `signal` aborts. */
  async awaitClaimed(launchId: string | undefined, signal: AbortSignal): Promise<void> {
    const claimed = (selected: (known: Known) => boolean): string[] =>
      [...this.#open].filter(([id, known]) => known.assigned && known.claimed && !known.launch && id !== launchId && selected(known)).map(([id]) => id);
    let reconciled: boolean = false; // a resume has no notice
    void this.reconcile(claimed(waits)).then((): void => {
      reconciled = true;
    });
    let logged: boolean = false;
    while (!signal.aborted) {
      const running: string[] = claimed((known: Known): boolean => !waits(known));
      const claiming: boolean = [...this.#operating].some((o): boolean => o.claims);
      if (reconciled && !claiming && running.length === 0) return;
      if (running.length > 0 && !logged) {
        logged = true;
        const ids: string = running.slice(0, maxLoggedTasks).join(", ");
        console.warn(`aether: closing waits for ${running.length} task(s) that the program has claimed (${ids}); closeTimeoutMs limits the wait`);
      }
      await sleep(this.parts.clock, drainCheckMs);
    }
  }

  /** Whether the program may be working on a task. */
  mayBeAssigned(id: string): boolean {
    return this.#incomplete || this.#open.get(id)?.assigned === true;
  }

  /** Records the gateway's notice about a task; false if a reconciliation has reported it. */
  heard(u: ProgressUpdate): boolean {
    const noticed: TaskState | undefined = noticedState(u);
    if (!noticed) return true;
    const { attempt } = noticed;
    if (this.#reported.has(`${u.taskId} ${attempt}`)) return false;
    this.record(u.taskId, attempt, u.state);
    return true;
  }

  /** Executes a frame, and records its effect on a task. */
  async call(frame: Frame, execute: (frame: Frame) => Promise<DownstreamMessage[]>): Promise<DownstreamMessage[]> {
    if (frame.case !== "taskOp" && frame.case !== "createTask") return execute(frame);
    const link: Link | undefined = this.#link;
    const operation = { taskId: "", claims: frame.case === "taskOp" && frame.value.op === Op.CLAIM };
    let attempt: number = 0;
    const op: Op = frame.case === "taskOp" ? (frame.value.op ?? Op.RETRY) : Op.RETRY;
    if (frame.case === "taskOp") {
      operation.taskId = frame.value.taskId ?? "";
      const known: Known | undefined = this.#open.get(operation.taskId);
      const claimed: number | undefined = op === Op.COMPLETE || op === Op.FAIL ? this.#claims.get(operation.taskId) : undefined;
      attempt = frame.value.attempt || claimed || (known?.assigned && attemptEnds.includes(op) ? known.attempt : 0);
      frame = { ...frame, value: { ...frame.value, attempt } };
    }
    this.#operating.add(operation);
    try {
      const replies: DownstreamMessage[] = await execute(frame);
      for (const { payload } of replies) {
        if (payload.case === "taskOp" && payload.value.success && payload.value.task) this.operated(op, attempt, payload.value.task);
        if (payload.case !== "createTask" || !payload.value.success) continue;
        operation.taskId = payload.value.taskId;
        const known: Known | undefined = this.#open.get(operation.taskId);
        this.record(operation.taskId, known?.attempt ?? 1, known?.state ?? "queued", { created: true });
      }
      return replies;
    } finally {
      this.#operating.delete(operation);
      // The reconciliation of a session that began meanwhile has skipped this task.
      if (this.#link !== link && this.#open.has(operation.taskId)) void this.reconcile([operation.taskId]);
    }
  }

  /** Records the answer to an operation. `ended` is the attempt that the operation named. */
  private operated(op: Op, ended: number, task: TaskInfo): void {
    const known: Known | undefined = this.#open.get(task.taskId);
    let role: Partial<Known> = { assigned: task.assignedTo === this.parts.self() };
    if (op === Op.CLAIM) role = { ...role, claimed: true };
    if (op === Op.RETRY) role = { created: true };
    // The assignment of the next attempt may have overtaken this answer.
    if (attemptEnds.includes(op)) role = { assigned: known?.assigned === true && known.attempt > ended };
    this.record(task.taskId, task.attempt, stateOf(task.status), role);

    if (op === Op.CLAIM) this.#claims.set(task.taskId, task.attempt);
    if (attemptEnds.includes(op) && (this.#claims.get(task.taskId) ?? 0) <= ended) this.#claims.delete(task.taskId);
    const [oldest] = this.#claims.keys();
    if (oldest !== undefined && this.#claims.size > maxTracked) this.#claims.delete(oldest);
  }

  /** Stores the state of a task, unless a later one is known. It forgets a task that no longer concerns the program. */
  private record(id: string, attempt: number, state: string, role: Partial<Known> = {}): void {
    const known: Known | undefined = this.#open.get(id);
    if (this.#ended.has(`${id} ${attempt}`) || (known && known.attempt > attempt)) return;
    const next: Known = { assigned: false, ...(known?.attempt === attempt && known), attempt, state, created: known?.created ?? false, ...role };
    if (finalStates.includes(state)) this.#ended.add(`${id} ${attempt}`);
    if (finalStates.includes(state) || (!next.assigned && !next.created)) return void this.#open.delete(id);
    this.#open.set(id, next);
    if (waits(next)) void this.poll();
    const [oldest] = this.#open.keys();
    if (oldest === undefined || this.#open.size <= maxTracked) return;
    this.#open.delete(oldest);
    this.#incomplete = true;
  }

  /** Polls the worker's waiting tasks, because the gateway sends no notice when one resumes. */
  private async poll(): Promise<void> {
    const link: Link | undefined = this.#link;
    if (!link || this.#polling === link) return;
    this.#polling = link;
    const waiting = (): string[] => [...this.#open].filter(([, known]) => waits(known)).map(([id]) => id);
    while (link.alive && waiting().length > 0) {
      await sleep(this.parts.clock, pollMs);
      if (link.alive) await this.reconcile(waiting());
    }
    if (this.#polling === link) this.#polling = undefined;
  }

  /** Compares tasks with the gateway. It retries until the session ends; the next one starts again. */
  private async reconcile(ids: string[]): Promise<void> {
    const link: Link | undefined = this.#link;
    if (!link) return;
    while (ids.length > 0 && link.alive) {
      const page: string[] = ids.slice(0, pageSize);
      const before: (Known | undefined)[] = page.map((id: string) => this.#open.get(id));
      let found: Map<string, TaskInfo>;
      try {
        found = await this.list(page);
      } catch {
        if (link.alive) await sleep(this.parts.clock, retryMs);
        continue;
      }
      // A task that changed meanwhile is compared again, because the answer may be older than the change.
      const changed: string[] = page.filter((id: string, i: number): boolean => this.#open.has(id) && this.#open.get(id) !== before[i]);
      for (const id of page) if (!changed.includes(id)) this.compare(id, found.get(id));
      ids = [...ids.slice(pageSize), ...changed];
    }
  }

  /** Returns those of at most {@link pageSize} tasks that this principal can see. */
  async list(taskIds: string[]): Promise<Map<string, TaskInfo>> {
    const found = new Map<string, TaskInfo>();
    let pageToken: string = "";
    do {
      const answer: TaskQueryResponse = await this.parts.list({ taskIds, limit: pageSize, pageToken });
      for (const task of answer.tasks) found.set(task.taskId, task);
      pageToken = answer.nextPageToken;
    } while (pageToken !== "");
    return found;
  }

  /** Reports a change that the program missed. `task` is undefined if this principal can no longer see it. */
  private compare(id: string, task: TaskInfo | undefined): void {
    const known: Known | undefined = this.#open.get(id);
    // The answer to an operation in flight gives the program the state.
    if (!known || [...this.#operating].some((o): boolean => o.taskId === id)) return;
    if (!task) {
      this.#open.delete(id);
      if (known.assigned) this.parts.missed(missedNotice(id, task));
      return;
    }
    const state: string = stateOf(task.status);
    const assigned: boolean = known.assigned && known.attempt === task.attempt && task.assignedTo === this.parts.self();
    this.record(id, task.attempt, state, { assigned });
    if (finalStates.includes(state)) this.#reported.add(`${id} ${task.attempt}`);
    if (state !== known.state || task.attempt !== known.attempt || assigned !== known.assigned) this.parts.missed(missedNotice(id, task));
  }
}

function waits({ assigned, state }: Known): boolean {
  return assigned && state.startsWith("waiting_");
}

/** A notice in the form of the gateway's notices about a task. */
function missedNotice(taskId: string, task: TaskInfo | undefined): Progress {
  const state: string = task ? stateOf(task.status) : "queued";
  return {
    source: task ? task.assignedTo || task.creatorActorId : "",
    taskId,
    state,
    completion: state === "completed" ? 1 : 0,
    summary: task ? task.error : "the task is no longer assigned to this worker",
    step: undefined,
    kind: "task",
    metadata: { status: state, ...(task && { task_type: task.taskType, attempt: String(task.attempt), started_at_ms: String(task.startedAt * 1000n) }) },
    workspace: task?.workspace ?? "",
    timestamp: new Date(),
  };
}
