import { sha256 } from "@noble/hashes/sha2";
import { checkKey } from "../base/emptyoptions.js";
import * as known from "../base/known.js";
import type { Answer } from "../calls/answer.js";
import type { Content } from "../calls/content.js";
import { bytesType, encodeContent, textOf } from "../calls/content.js";
import type { AskOptions, Parent } from "../calls/create.js";
import { createCall } from "../calls/create.js";
import type { Attachment } from "../calls/files.js";
import { StoredFile } from "../calls/files.js";
import { checkLabel } from "../calls/output.js";
import { CallParent_Link as Link } from "../gen/aether/v1/task_pb.js";
import { Child } from "../journal/child.js";
import { digest } from "../journal/digests.js";
import type { Engine } from "../journal/engine.js";
import { Numbers } from "../journal/numbers.js";
import { Operation } from "../journal/operation.js";
import type { Result } from "../journal/order.js";
import { newResult, numberOf } from "../journal/order.js";
import { invalid } from "../options.js";
import { ChildAnswer } from "./childanswer.js";
import type { Run } from "./run.js";

/** The options of `call.call`. */
export interface ChildOptions extends AskOptions {
  /** Copies the child's output into this call's output, while the handler reads the answer or after it has returned. */
  relay?: boolean;
  /** The child outlives this call, and does not inherit its deadline. */
  detached?: boolean;
  /** A detached child that starts once, when this call has ended in any way, and sees `call.parentStatus`. This call cannot read it. */
  afterEnd?: boolean;
}

/** The children of one run. The gateway's limit on a tree bounds them. */
export class Children {
  readonly #numbers: Numbers;
  readonly #children = new Map<string, Child>(); // by id
  /** Files are read in the order of the handler's calls, so that equal children keep their numbers. */
  #describing: Promise<unknown> = Promise.resolve();

  constructor(private readonly run: Run) {
    this.#numbers = run.engine?.numbers ?? new Numbers();
  }

  async call(to: string, given: Content, givenOptions: ChildOptions): Promise<Answer> {
    known.check(givenOptions, { ...known.askOptions, relay: 0, detached: 0, afterEnd: 0 });
    const options: ChildOptions = { ...givenOptions };
    const { run } = this;
    const { relay = false, detached = false, afterEnd = false, files = [], key } = options;
    run.outsideStep("call.call");
    if (afterEnd && relay) throw invalid("a child with afterEnd starts too late to be relayed");
    checkKey("a call", key);
    if (key) checkLabel("the key", key);
    const content = encodeContent(given);
    const described: (string | Uint8Array)[] = files.length > 0 ? await this.#describe([...files]) : [];
    const byContent: string = this.#numbers.take(`child:${digest(to, content.mediaType, content.data, ...described)}`);
    const creation: string = key ? this.#numbers.take(`child:key ${key}`) : byContent;
    const isNew: boolean = run.engine?.state.order.begins.has(creation) !== true;
    const parent: Parent = { ...run.fence, link: detached || afterEnd ? Link.DETACHED : Link.CHILD, ordinal: numberOf(byContent), afterEnd };
    const patient: boolean = options.timeoutMs === undefined;
    const send = async (signal: AbortSignal): Promise<string> => (await createCall(run.host.rpc, run.host.feeds, to, content, { ...options, signal, patient }, parent)).id;
    let answer: ChildAnswer | undefined;
    const restarted = (callId: string): void => answer?.restart(callId);
    const id: string = await (run.engine ? createOnce(run.engine, creation, { send, restarted }, options.signal) : run.guard(send, options.signal));
    const child: Child = this.#children.get(id) ?? new Child(run, run.engine?.state.transcript, id, to, creation, options);
    child.relay ||= relay;
    child.inherited = run.assignment.call?.replay === true && (relay || !isNew);
    this.#children.set(id, child);
    answer = new ChildAnswer(run, child, options.live);
    return answer;
  }

  /** Reads the relayed children to their end, and throws if one of them does not complete. */
  async finish(): Promise<void> {
    for (const child of this.#children.values()) {
      if (child.relay && !child.detached && !child.settled) await new ChildAnswer(this.run, child).text();
    }
  }

  #describe(files: Attachment[]): Promise<(string | Uint8Array)[]> {
    const described = this.#describing.then(async () => (await Promise.all(files.map(describeFile))).flat());
    this.#describing = described.catch((): void => undefined);
    this.run.engine?.suspend(described);
    return described;
  }
}

interface ChildRequest {
  /** Resolves with the child's id. */
  send(signal: AbortSignal): Promise<string>;
  /** Gets the id after a new attempt has sent the request again. */
  restarted(id: string): void;
}

/** Makes a child as an operation, and returns its id. */
async function createOnce(engine: Engine, creation: string, { send, restarted }: ChildRequest, signal: AbortSignal | undefined): Promise<string> {
  let id: string = "";
  // The gateway retries or replaces a child that failed in an earlier attempt. If it refuses, the handler reads the child as it is.
  const restart = async (): Promise<void> => {
    id = await send(engine.run.life.signal).catch(() => id);
    restarted(id);
  };
  const operation: Operation = new Operation(creation, {
    hasEffect: true,
    async perform(own: AbortSignal): Promise<Result> {
      id = await send(own);
      return newResult({ data: new TextEncoder().encode(id) });
    },
    async load({ data }: Result): Promise<void> {
      id = textOf("", data);
      if (!engine.state.order.staleChildren.has(creation)) return;
      if (engine.state.fit) engine.state.fit.restarts.push(restart);
      else await restart();
    },
  });
  await engine.execute(operation, signal);
  operation.throwIfRejected();
  return id;
}

/** Is equal for files with the same content, although each upload has a new id. */
async function describeFile(file: Attachment): Promise<(string | Uint8Array)[]> {
  if (file instanceof StoredFile) return [file.ref.sha256, file.name, file.ref.mediaType];
  if (!(file instanceof Blob)) throw invalid("a file must be a Blob, a File or a StoredFile");
  const hash = sha256.create();
  await file.stream().pipeTo(new WritableStream({ write: (chunk: Uint8Array): void => void hash.update(chunk) }));
  return [hash.digest(), (file as File).name ?? "", file.type || bytesType];
}
