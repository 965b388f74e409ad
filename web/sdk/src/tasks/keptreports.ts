import type { CallOptions, Calls } from "../calls.js";
import type { Clock } from "../clock.js";
import { sleep } from "../clock.js";
import { prepare } from "../connection/operations.js";
import { AetherError, abortedEarly } from "../errors.js";
import { encodable } from "../frame.js";
import { UpstreamMessageSchema } from "../gen/aether/v1/gateway_pb.js";
import type { Link } from "../link.js";
import type { Frame } from "../uplink.js";
import type { Report } from "./progress.js";
import { reportFrame } from "./progress.js";

/** Bounds the tasks with a kept report. Beyond it, the oldest report is dropped. */
const maxKept: number = 4096;
/**
 * Replaces a receipt: a report counts as stored if the gateway answers a heartbeat this much later. To repeat an older
 * report would make a worker that hangs look alive.
 */
const storedAfterMs: number = 2000;
/** The errors of a report that has met a lost connection or a gateway's restart. */
const breakCodes: readonly string[] = ["CLIENT_UNKNOWN_OUTCOME", "CLIENT_NOT_SENT", "ERR_UNAVAILABLE"];

interface Kept {
  readonly taskId: string;
  readonly frame: Frame;
  readonly attempt: number;
  cancelProbe?: () => void;
}

/** Keeps the newest report of each task, which the next session repeats if it may have been lost. */
export class KeptReports {
  readonly #kept = new Map<string, Kept>(); // by task id, oldest first
  #link: Link | undefined;

  constructor(
    private readonly clock: Clock,
    private readonly calls: Calls,
  ) {}

  /** A session has begun. The reports go first, so that they precede newer ones and the tasks' results. */
  begin(link: Link): void {
    this.#link = link;
    for (const kept of this.#kept.values()) {
      this.#probeLater(kept, link);
      link.send(kept.frame).catch((): void => undefined); // the attempt may have ended meanwhile
    }
  }

  /**
   * Sends a report now or in the next session. `attempt` is 0 if it is unknown. An invalid report throws at once, whereas the
   * gateway's error rejects the promise.
   */
  send(report: Report & { taskId: string }, attempt: number, options: CallOptions): Promise<void> {
    const frameOf = (r: Report, broadcast?: boolean): Frame => prepare(reportFrame(r, broadcast), Number(this.#link?.ack.maxPayloadBytes ?? 0));
    const frame: Frame = frameOf(report);
    encodable(UpstreamMessageSchema, { payload: frame });
    const kept: Kept = { taskId: report.taskId, frame: attempt ? frameOf({ ...report, attempt }, !report.attempt) : frame, attempt };
    if (options.signal?.aborted) throw abortedEarly(options.signal);
    this.#drop(this.#kept.get(report.taskId));
    this.#kept.set(report.taskId, kept);
    const [oldest] = this.#kept.values();
    if (this.#kept.size > maxKept) this.#drop(oldest);
    return this.#write(frame, kept, options);
  }

  /** Drops a task's report, unless it is for a later attempt than the one that has ended. */
  forget(taskId: string, ended: number): void {
    const kept: Kept | undefined = this.#kept.get(taskId);
    if (kept && ended > 0 && kept.attempt <= ended) this.#drop(kept);
  }

  close(): void {
    for (const kept of this.#kept.values()) this.#drop(kept);
  }

  #drop(kept: Kept | undefined): void {
    kept?.cancelProbe?.();
    if (kept && this.#kept.get(kept.taskId) === kept) this.#kept.delete(kept.taskId);
  }

  /** Drops a report once it counts as stored. */
  #probeLater(kept: Kept, link: Link): void {
    kept.cancelProbe?.();
    kept.cancelProbe = this.clock.after(storedAfterMs, (): void => {
      link.send({ case: "heartbeat", value: {} }).then((): void => this.#drop(kept), (): void => undefined);
    });
  }

  async #write(frame: Frame, kept: Kept, options: CallOptions): Promise<void> {
    // A handler that awaits nothing else must allow the reconnect.
    if (!this.#link?.alive && !this.calls.closed) return sleep(this.clock, 0);
    try {
      await this.calls.execute(frame, { ...options, repeat: false });
      if (this.#link && this.#kept.get(kept.taskId) === kept) this.#probeLater(kept, this.#link);
    } catch (error) {
      const isBreak: boolean = error instanceof AetherError && breakCodes.includes(error.code);
      if (isBreak && !options.signal?.aborted && !this.calls.closed) return;
      this.#drop(kept);
      throw error;
    }
  }
}
