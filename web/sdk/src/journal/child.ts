import { isGone } from "../calls/files.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as Kind, TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { RunState } from "./runstate.js";
import type { Transcript } from "./transcript.js";

const working: readonly TaskStatus[] = [TaskStatus.QUEUED, TaskStatus.RUNNING, TaskStatus.HIBERNATED, TaskStatus.WAITING_DEPENDENCY];

/** What the readers of one child share. */
export class Child {
  readonly endUser: string;
  readonly detached: boolean;
  readonly afterEnd: boolean;
  relay: boolean = false;
  /** The handler has seen the outcome, or has cancelled the child. */
  settled: boolean = false;
  /** An earlier run may have made the child, and this one has not looked at it. */
  inherited: boolean = false;
  /** The end or the question that the child had reached at that look. */
  stop: StoredEvent | undefined;

  /** `creation` is the id of the operation that has made it. */
  constructor(
    private readonly run: RunState,
    private readonly transcript: Transcript | undefined,
    public id: string,
    readonly to: string,
    readonly creation: string,
    { endUser = "", detached = false, afterEnd = false }: { endUser?: string; detached?: boolean; afterEnd?: boolean },
  ) {
    this.endUser = endUser;
    this.detached = detached;
    this.afterEnd = afterEnd;
  }

  /** Finds out how far a child of an earlier run is. A relay skips the output that the child has voided, which would cost the readers a reset. */
  async look(signal: AbortSignal): Promise<void> {
    if (!this.inherited) return;
    let reset: bigint = 0n;
    try {
      for await (const event of this.run.host.feeds.stored(this.id, this.endUser, { afterSeq: 0n, skipOutput: true }, signal)) {
        if (event.kind === Kind.RESET) reset = event.seq;
        if (event.kind === Kind.STATUS) this.stop = working.includes(event.status) ? undefined : event;
      }
    } catch (e) {
      if (!isGone(e)) throw e; // the journal may have all that the handler reads
    }
    if (this.relay && reset > (this.run.output.relayed.get(this.id) ?? 0n)) this.voidRelayed(this.id, reset);
    this.inherited = false;
  }

  /** Withdraws what was relayed from a call, which has a reset at `seq`. */
  voidRelayed(childId: string, seq: bigint): void {
    const { output } = this.run;
    if (output.relayed.has(childId)) void output.withdraw({ childId });
    this.transcript?.forgetChild(childId);
    output.relayed.set(childId, seq);
  }
}
