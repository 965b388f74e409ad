import { AetherError } from "./errors.js";
import type { EndedWait } from "./gen/aether/v1/application_pb.js";
import { TaskOperation_OpType as Op, WaitReason } from "./gen/aether/v1/task_pb.js";
import type { Journal } from "./journal.js";
import { digest } from "./journal.js";
import { milliseconds } from "./options.js";
import type { QuestionOptions } from "./question.js";
import { encodeQuestion, Reply } from "./question.js";
import type { Operation } from "./rpc.js";
import type { Run } from "./run.js";
import { never } from "./run.js";

/** The questions and sleeps of one run. */
export class Waits {
  /** Digests finish in any order. This keeps the order of the handler's calls. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(private readonly run: Run) {}

  async ask(text: string, options: QuestionOptions): Promise<Reply> {
    const journal: Journal = this.run.durable("ask");
    const { question, canonical } = encodeQuestion(text, options);
    const timeoutMs: bigint = options.timeoutMs === undefined ? 0n : milliseconds("timeoutMs", options.timeoutMs);
    const { reply } = await this.#wait(journal, digest(canonical), text, { reason: WaitReason.INPUT, question, timeoutMs });
    if (!reply) throw new AetherError("CLIENT_QUESTION_EXPIRED", `the question got no reply in time: ${text}`);
    return new Reply(await this.run.fetch(reply), this.run.output.files);
  }

  async sleep(ms: number): Promise<void> {
    const journal: Journal = this.run.durable("sleep");
    if (ms === 0) return;
    const timeoutMs: bigint = milliseconds("the time of a sleep", ms);
    await this.#wait(journal, `sleep:${timeoutMs}`, "", { reason: WaitReason.HIBERNATION, timeoutMs });
  }

  /** Returns the next ended wait with a key. If there is none, it releases the worker and never settles. */
  async #wait(journal: Journal, pending: Promise<string> | string, reason: string, spec: Exclude<Operation["waitSpec"], { $typeName: string }>): Promise<EndedWait> {
    const ordered: Promise<string> = this.#last.then((): Promise<string> | string => pending);
    this.#last = ordered;
    const key: string = await ordered;
    if (this.run.stopping) return never();
    this.run.life.signal.throwIfAborted();
    const ended: EndedWait | undefined = journal.takeWait(key);
    if (ended) return ended;
    this.run.release({ op: Op.WAIT_FOR, reason, waitSpec: { ...spec, key } });
    return never();
  }
}
