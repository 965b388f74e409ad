import type { AnswerEvent } from "./answer.js";
import { Answer } from "./answer.js";
import type { CallOptions } from "./calls.js";
import type { Content } from "./content.js";
import { binaryString } from "./content.js";
import type { AskOptions } from "./create.js";
import { createCall } from "./create.js";
import { AetherError } from "./errors.js";
import type { FilesOptions, WireContent } from "./files.js";
import type { TaskEventBatch } from "./gen/aether/v1/call_pb.js";
import type { StoredEvent } from "./gen/aether/v1/task_pb.js";
import { CallParent_Link as Link, StoredEvent_Kind as Kind, TaskOperation_OpType as Op, WaitReason } from "./gen/aether/v1/task_pb.js";
import { InputRequired } from "./question.js";
import type { ChildRead, Run } from "./run.js";
import { never } from "./run.js";

/** The options of `call.call`. */
export interface ChildOptions extends AskOptions {
  /** Copies the child's output into this call's output, while the handler reads the answer or after it has returned. */
  relay?: boolean;
  /** The child outlives this call, and does not inherit its deadline. */
  detached?: boolean;
}

/** What the readers of one child share. */
interface Child {
  id: string;
  to: string;
  /** The seq up to which events have been relayed; undefined without relay. */
  relayed: bigint | undefined;
  /** The parent's output may have events of this child. */
  copied: boolean;
  detached: boolean;
  /** The handler has seen the outcome, or has cancelled the child. */
  settled: boolean;
}

/** The children of one run. The gateway's limit on a tree bounds them. */
export class Children {
  readonly #ordinals = new Map<string, number>(); // by target and content
  readonly #children = new Map<string, Child>(); // by id

  constructor(private readonly run: Run) {}

  async call(to: string, content: Content, options: ChildOptions): Promise<Answer> {
    const { run } = this;
    const { relay = false, detached = false } = options;
    run.outsideStep("call.call");
    if (run.journal && run.stopping) return never();
    const ordinal = ({ mediaType, data, files }: WireContent): number => {
      const same: string = JSON.stringify([to, mediaType, files.map((f) => [binaryString(f.sha256), f.name, f.mediaType, f.content])]) + binaryString(data);
      const earlier: number = this.#ordinals.get(same) ?? 0;
      this.#ordinals.set(same, earlier + 1);
      return earlier;
    };
    const parent = { ...run.fence, link: detached ? Link.DETACHED : Link.CHILD, ordinal };
    const patient: boolean = options.timeoutMs === undefined;
    const { id } = await run.guard((signal: AbortSignal) => createCall(run.host.rpc, run.host.feeds, to, content, { ...options, signal, patient }, parent), options.signal);
    const stored: bigint | undefined = run.journal?.relayed.get(id);
    const child: Child = this.#children.get(id) ?? { id, to, relayed: undefined, copied: stored !== undefined, detached, settled: false };
    if (relay) child.relayed ??= stored ?? 0n;
    this.#children.set(id, child);
    return new ChildAnswer(run, child, options.endUser ?? "", options.live);
  }

  /** Reads the relayed children to their end, and throws if one of them does not complete. */
  async finish(): Promise<void> {
    for (const child of this.#children.values()) {
      if (child.relayed !== undefined && !child.detached && !child.settled) await new ChildAnswer(this.run, child, "").text();
    }
  }
}

/** Reads a child. It relays the output, and passes a question up if the parent is resumable. */
class ChildAnswer extends Answer {
  readonly #run: Run;
  readonly #child: Child;

  constructor(run: Run, child: Child, endUser: string, live: boolean = false) {
    // A relay copies only stored events, which a replay finds by their seq.
    super(child.id, run.host.rpc, run.host.feeds, { endUser, live: live && child.relayed === undefined });
    this.#run = run;
    this.#child = child;
  }

  override async *events(options: { signal?: AbortSignal } = {}): AsyncGenerator<AnswerEvent, void> {
    const [run, child] = [this.#run, this.#child];
    if (run.over && !run.released) return yield* super.events(options);
    // A release waits for the running steps, so a step cannot wait for a release.
    const inStep: boolean = run.step?.ended === false;
    const branch = run.life.branch(options.signal);
    const read: ChildRead = { childId: child.id, timed: options.signal !== undefined && options.signal !== run.life.signal };
    if (!inStep) run.reading.add(read);
    try {
      yield* super.events({ ...options, signal: branch.signal });
      child.settled = true;
      return;
    } catch (e) {
      if (e instanceof InputRequired && e.id > 0 && run.journal && !inStep) {
        run.release({ op: Op.WAIT_FOR, reason: e.text, waitSpec: { reason: WaitReason.INPUT, childId: child.id, childQuestion: BigInt(e.id) } });
      } else if (!run.released) {
        throw this.#named(e);
      }
    } finally {
      run.reading.delete(read);
      branch.done();
    }
    await never();
  }

  /** Adds the child's id and address to the error of its outcome. */
  #named(e: unknown): unknown {
    const { id, to } = this.#child;
    const ended: boolean = e instanceof AetherError && (e.code === "CLIENT_CALL_FAILED" || e.code === "CLIENT_CALL_CANCELLED");
    this.#child.settled ||= ended || e instanceof InputRequired;
    if (!ended) return e;
    const { code, message } = e as AetherError;
    const verb: string = code === "CLIENT_CALL_FAILED" ? "failed" : "was cancelled";
    return new AetherError(code, `the call ${id} to ${to} ${verb}: ${message}`, { details: { callId: id, to, reason: message } });
  }

  protected override received(e: StoredEvent, { events }: TaskEventBatch): Promise<void> | undefined {
    const [{ output, over }, child] = [this.#run, this.#child];
    if (child.relayed === undefined || e.seq <= child.relayed || over) return undefined;
    child.relayed = e.seq;
    if (e.kind === Kind.RESET && child.copied) {
      child.copied = false;
      return output.withdraw({ childId: child.id });
    }
    // Output that is already void would cost the parent's readers a reset.
    if ((e.kind !== Kind.TEXT && e.kind !== Kind.DATA) || events.some((later: StoredEvent): boolean => later.kind === Kind.RESET && later.seq > e.seq)) return undefined;
    child.copied = true;
    return output.relay(child.id, e);
  }

  override async reply(content: Content, options?: CallOptions & FilesOptions & { question?: number | undefined; questionToken?: string | undefined }): Promise<void> {
    await super.reply(content, options);
    this.#child.settled = false;
  }

  override async cancel(options?: CallOptions): Promise<void> {
    await super.cancel(options);
    this.#child.settled = true;
  }
}
