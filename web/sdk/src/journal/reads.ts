// How a resumable parent reads a child: as one operation for each batch of events.
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { eventOf } from "../calls/answer.js";
import type { Cursor } from "../calls/feeds.js";
import { AetherError } from "../errors.js";
import type { TaskEventBatch } from "../gen/aether/v1/call_pb.js";
import { TaskEventBatch_End as End, TaskEventBatchSchema } from "../gen/aether/v1/call_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { TaskStatus, WaitReason } from "../gen/aether/v1/task_pb.js";
import type { Child } from "./child.js";
import type { Engine } from "./engine.js";
import { Operation } from "./operation.js";
import type { Result } from "./order.js";
import { newResult } from "./order.js";

/** The bytes of a batch that the journal copies. A replay reads a larger one from the child. */
const maxInline: number = 32 << 10;

/** The reads of one iteration over a child's answer. It subscribes only when the journal has no more. */
export class Reads {
  #subscription: AsyncGenerator<TaskEventBatch, void> | undefined;
  readonly #stop: AbortController = new AbortController();
  /** The question that follows the last batch. */
  #question: StoredEvent | undefined;
  #rejected: bigint = 0n; // the last question that could not be passed up
  #batch: TaskEventBatch = create(TaskEventBatchSchema);

  /** `cursorOf` tells how far the reader is in the events of a call. */
  constructor(
    private readonly engine: Engine,
    private readonly child: Child,
    private readonly cursorOf: (callId: string) => Cursor,
    private readonly onQueued: ((reason: string) => void) | undefined,
  ) {}

  async next(signal: AbortSignal | undefined): Promise<TaskEventBatch> {
    const { engine, child } = this;
    const read: Operation = new Operation(engine.numbers.takeNext(`read:${child.creation}`), {
      passive: true,
      // A retry may replace the child after the read has begun.
      get childId(): string {
        return child.id;
      },
      perform: (own) => this.#perform(own, read).finally(() => this.#setBehind(read, false)),
      load: (result) => this.#load(result),
    });
    await engine.execute(read, signal);
    read.throwIfRejected();
    return this.#batch;
  }

  close(): void {
    this.#stop.abort(null);
  }

  async #perform(signal: AbortSignal, read: Operation): Promise<Result> {
    const { child } = this;
    const firstSeq: bigint = this.cursorOf(child.id).afterSeq;
    this.#setBehind(read, child.inherited);
    await child.look(signal);
    // The child may have got a reply since, so a question that the reader has passed is no news.
    const passed: boolean = child.stop !== undefined && isQuestion(child.stop) && child.stop.seq <= firstSeq;
    if (passed && child.stop?.seq === firstSeq) this.#question = child.stop;
    if (passed) child.stop = undefined;
    this.#setBehind(read, child.stop !== undefined);
    do {
      if (this.#question) await this.#passUp(read, this.#question, signal);
      this.#batch = await this.#receive();
    } while (this.#batch.events.length === 0 && !this.#batch.status);
    return this.engine.state.ordered ? this.#encode(firstSeq) : newResult();
  }

  async #receive(): Promise<TaskEventBatch> {
    const { engine, child } = this;
    this.#subscription ??= this.#subscribe();
    const batch = (await this.#subscription.next()).value as TaskEventBatch;
    if (batch.queueReason) this.onQueued?.(batch.queueReason);
    this.#question = batch.status && isQuestion(batch.status) && !engine.state.closed ? batch.status : undefined;
    const ending = batch.status && !this.#question && { end: batch.end, status: batch.status };
    return create(TaskEventBatchSchema, { taskId: child.id, events: batch.events, ...ending });
  }

  #subscribe(): AsyncGenerator<TaskEventBatch, void> {
    const { engine: { run }, child } = this;
    const { signal, done } = run.life.branch(this.#stop.signal);
    signal.addEventListener("abort", done);
    return run.host.feeds.read(child.id, child.endUser, () => this.cursorOf(child.id), signal);
  }

  /** Ends the turn with the child's question. It returns if that question has closed meanwhile. */
  async #passUp(read: Operation, question: StoredEvent, signal: AbortSignal): Promise<void> {
    this.#setBehind(read, false);
    try {
      await this.engine.waits.request(read, { reason: WaitReason.INPUT, childId: this.child.id, childQuestion: question.seq }, eventOf(question).reason, signal);
    } catch (e) {
      if (!(e instanceof AetherError && e.code === "ERR_INVALID_ARGUMENT") || this.#rejected === question.seq) throw e;
      this.#rejected = question.seq;
    }
  }

  /** Delays releases and old timers while the child has news from before this run. */
  #setBehind(read: Operation, behind: boolean): void {
    const { waits, work } = this.engine;
    if (behind) {
      waits.catchingUp.add(read);
      work.occupy(read);
    } else {
      waits.catchingUp.delete(read);
      work.vacate(read);
    }
  }

  #encode(firstSeq: bigint): Result {
    const { events, status, end } = this.#batch;
    const whole: Uint8Array = toBinary(TaskEventBatchSchema, this.#batch);
    const inline: boolean = whole.length <= maxInline || this.cursorOf(this.child.id).live === true;
    return newResult({
      data: inline ? whole : toBinary(TaskEventBatchSchema, { ...this.#batch, events: [] }),
      firstSeq,
      lastSeq: events.findLast((event) => event.seq > 0n)?.seq ?? firstSeq,
      last: end === End.TERMINAL,
      failed: status !== undefined && status.status !== TaskStatus.COMPLETED,
      atMs: (events.at(-1) ?? status)?.atMs ?? 0n,
    });
  }

  async #load({ data, firstSeq, lastSeq }: Result): Promise<void> {
    const { engine: { run }, child } = this;
    const batch: TaskEventBatch = fromBinary(TaskEventBatchSchema, data);
    if (child.relay) await child.look(run.life.signal);
    // Events before the batch are missing if a step has read them.
    const until: bigint = batch.events.length > 0 ? firstSeq : lastSeq;
    const { afterSeq } = this.cursorOf(batch.taskId);
    const missing: StoredEvent[] = [];
    if (afterSeq < until) {
      for await (const event of run.host.feeds.stored(batch.taskId, child.endUser, { afterSeq }, run.life.signal)) {
        if (event.seq <= until) missing.push(event);
        if (event.seq >= until) break;
      }
    }
    this.#batch = { ...batch, events: [...missing, ...batch.events] };
  }
}

function isQuestion(status: StoredEvent): boolean {
  return eventOf(status).question !== undefined;
}
