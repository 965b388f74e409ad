import { create } from "@bufbuild/protobuf";
import { checkKey } from "../base/emptyoptions.js";
import * as known from "../base/known.js";
import type { Branch } from "../base/lifetime.js";
import { never } from "../base/lifetime.js";
import type { CallOptions } from "../calls.js";
import type { AnswerEvent, ReadOptions } from "../calls/answer.js";
import { Answer } from "../calls/answer.js";
import type { Content } from "../calls/content.js";
import { encodeContent } from "../calls/content.js";
import type { Cursor } from "../calls/feeds.js";
import { InputRequired } from "../calls/question.js";
import { parsed } from "../calls/toolevents.js";
import { AetherError } from "../errors.js";
import type { TaskEventBatch } from "../gen/aether/v1/call_pb.js";
import { TaskEventBatchSchema } from "../gen/aether/v1/call_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as Kind } from "../gen/aether/v1/task_pb.js";
import type { Child } from "../journal/child.js";
import { digest } from "../journal/digests.js";
import type { Engine } from "../journal/engine.js";
import { Reads } from "../journal/reads.js";
import { invalid } from "../options.js";
import type { Run } from "./run.js";

/** Reads a child. It relays the output, and passes a question up if the parent is resumable. After the handler has returned, it is like any other answer. */
export class ChildAnswer extends Answer {
  declare id: string;
  readonly #run: Run;
  readonly #child: Child;
  /** The call whose events were read. A replay may begin with one that a new attempt has replaced. */
  #source: string;
  #asksForTool: boolean = false;

  constructor(run: Run, child: Child, live: boolean = false) {
    // A relay copies only stored events, which a replay finds by their seq.
    super(child.id, run.host.rpc, run.host.feeds, { endUser: child.endUser, live: live && !child.relay });
    this.#run = run;
    this.#child = child;
    this.#source = child.id;
  }

  /** Follows the retry or the replacement of a child that the handler already has. */
  restart(id: string): void {
    const child: Child = this.#child;
    this.id = id;
    child.id = id;
    child.inherited = true;
    child.stop = undefined;
    if (id === this.#source || this.cursor.afterSeq > 0n) return; // a reader that has got events gets a reset
    if (child.relay) child.voidRelayed(this.#source, 0n);
    this.#source = id;
    this.#reach();
  }

  override async *events(options: ReadOptions = {}): AsyncGenerator<AnswerEvent, void> {
    known.check(options, known.readOptions);
    const run: Run = this.#run;
    if (run.over && !run.released) return yield* super.events(options);
    if (this.#child.afterEnd) throw invalid("a child with afterEnd starts only when this call has ended");
    const engine: Engine | undefined = run.engineOutsideSteps;
    const branch: Branch = run.life.branch(engine ? undefined : options.signal);
    // A timer may fire at another event in a replay, so it takes effect only at the next read.
    const stop = (): void => {
      if (!engine?.state.records || engine.state.reaction.prompt) branch.abort(options.signal?.reason);
    };
    options.signal?.addEventListener("abort", stop);
    this.#reach();
    try {
      yield* this.consume(engine ? this.#operations(engine, options) : this.batches(branch.signal), { ...options, signal: branch.signal });
      this.#child.settled = true;
    } catch (e) {
      if (run.released) await never();
      throw this.#named(e);
    } finally {
      options.signal?.removeEventListener("abort", stop);
      branch.done();
    }
  }

  async *#operations(engine: Engine, { signal, onQueued }: ReadOptions): AsyncGenerator<TaskEventBatch, void> {
    const cursorOf = (callId: string): Cursor => (callId === this.#source ? this.cursor : { afterSeq: 0n, live: this.cursor.live ?? false });
    const reads: Reads = new Reads(engine, this.#child, cursorOf, onQueued);
    try {
      while (!engine.state.closed || engine.state.over) {
        const batch: TaskEventBatch = await reads.next(signal);
        if (batch.taskId !== this.#source) {
          if (this.cursor.afterSeq > 0n) yield create(TaskEventBatchSchema, { events: [{ kind: Kind.RESET, seq: this.cursor.afterSeq + 1n }] });
          this.cursor = cursorOf(batch.taskId);
          this.#source = batch.taskId;
          this.#reach();
        }
        yield batch;
      }
    } finally {
      reads.close();
    }
    yield* this.batches(signal);
  }

  #reach(): void {
    if (this.#child.relay) this.#run.engine?.state.transcript.reachChild(this.#source);
  }

  /** Adds the child's id and address to the error of its outcome. */
  #named(e: unknown): unknown {
    const [id, { to }] = [this.#source, this.#child];
    const ended: boolean = e instanceof AetherError && (e.code === "CLIENT_CALL_FAILED" || e.code === "CLIENT_CALL_CANCELLED");
    this.#child.settled ||= ended || e instanceof InputRequired;
    if (!ended) return e;
    const { code, message } = e as AetherError;
    const verb: string = code === "CLIENT_CALL_FAILED" ? "failed" : "was cancelled";
    return new AetherError(code, `the call ${id} to ${to} ${verb}: ${message}`, { details: { callId: id, to, reason: message } });
  }

  protected override complete(event: StoredEvent, batch: TaskEventBatch, options: ReadOptions): Promise<StoredEvent> {
    const engine: Engine | undefined = this.#run.engineOutsideSteps;
    const note = (whole: StoredEvent): StoredEvent => {
      if (engine?.state.holdsErrors) engine.state.followsApproval ||= this.#showsApproval(whole);
      return whole;
    };
    const completed: Promise<StoredEvent> = this.#relay(event, batch).then(() => {
      const whole: StoredEvent | Promise<StoredEvent> = super.complete(event, batch, options);
      return whole instanceof Promise ? whole.then(note) : note(whole);
    });
    engine?.suspend(completed);
    return completed;
  }

  /** Whether an event is the approval of a tool call, or the result of an approved tool. */
  #showsApproval({ kind, data, question }: StoredEvent): boolean {
    if (kind === Kind.STATUS) this.#asksForTool = "tool_call" in Object(question && parsed(question.data));
    if (kind === Kind.INPUT) return this.#asksForTool && new TextDecoder().decode(data) === "approve";
    return kind === Kind.DATA && "aether/approver" in Object(Object(parsed(data))._meta);
  }

  async #relay(event: StoredEvent, { events }: TaskEventBatch): Promise<void> {
    const { output, over } = this.#run;
    if (!this.#child.relay || over || event.seq <= (output.relayed.get(this.#source) ?? 0n)) return;
    if (event.kind === Kind.RESET) this.#child.voidRelayed(this.#source, event.seq);
    if (event.kind !== Kind.TEXT && event.kind !== Kind.DATA) return;
    // Output that is already void would cost the parent's readers a reset.
    if (!events.some((later: StoredEvent): boolean => later.kind === Kind.RESET && later.seq > event.seq)) await output.relay(this.#source, event);
  }

  override async reply(content: Content, options: Parameters<Answer["reply"]>[1] = {}): Promise<void> {
    known.check(options, known.replyOptions);
    await this.#change("reply", options, (own) => super.reply(content, { ...options, ...own }));
    this.#child.settled = false;
  }

  override async send(content: Content, options: Parameters<Answer["send"]>[1] = {}): Promise<void> {
    known.check(options, known.followUpOptions);
    if (this.#run.released) return never();
    const engine: Engine | undefined = this.#run.engineOutsideSteps;
    if (!engine?.state.ordered || engine.state.over) return super.send(content, options);
    checkKey("a follow-up", options.key);
    const encoded = encodeContent(content);
    const id: string = engine.numbers.take(`send:${digest(this.#child.creation, encoded.mediaType, encoded.data)}`);
    // With this key, a run that repeats the request after a crash adds no second message.
    await engine.request(id, (signal) => super.send(encoded, { ...options, key: options.key || id, signal }), options.signal);
  }

  override async cancel(options: CallOptions = {}): Promise<void> {
    known.check(options, known.callOptions);
    await this.#change("cancel", options, (own) => super.cancel(own));
    this.#child.settled = true;
  }

  async #change(type: "reply" | "cancel", options: CallOptions, send: (options: CallOptions) => Promise<void>): Promise<void> {
    // A listener of the handler's signal must not change a child that the next turn still needs.
    if (this.#run.released) return never();
    const engine: Engine | undefined = this.#run.engineOutsideSteps;
    this.#child.stop = undefined;
    if (!engine?.state.ordered || engine.state.over) return send(options);
    await engine.request(engine.numbers.takeNext(`${type}:${this.#child.creation}`), (signal) => send({ ...options, signal }), options.signal);
  }
}
