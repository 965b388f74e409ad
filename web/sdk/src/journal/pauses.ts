// Questions, sleeps and time limits, as operations.
import { fromBinary } from "@bufbuild/protobuf";
import { never } from "../base/lifetime.js";
import { checkLabel } from "../calls/output.js";
import type { Asking, QuestionOptions, WaitOptions } from "../calls/question.js";
import { encodeQuestion, Reply } from "../calls/question.js";
import { AetherError } from "../errors.js";
import type { EndedWait } from "../gen/aether/v1/application_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEventSchema, WaitReason } from "../gen/aether/v1/task_pb.js";
import { invalid, milliseconds } from "../options.js";
import { dataLabel, digest, questionKey, seedlessQuestionKey } from "./digests.js";
import type { Engine } from "./engine.js";
import { Operation } from "./operation.js";
import type { WaitSpec } from "./waits.js";
import { maxWaitMs } from "./waits.js";

export async function ask(engine: Engine, text: string, options: QuestionOptions): Promise<Reply> {
  const { run, waits } = engine;
  const question: Asking = encodeQuestion(text, options);
  const timeoutMs: bigint = options.timeoutMs === undefined ? 0n : milliseconds("timeoutMs", options.timeoutMs);
  const name: string = keyOf(options);
  const shared: string = name ? digest(name, questionKey(text, question)) : questionKey(text, question);
  const seedless: string = name ? shared : seedlessQuestionKey(text, question);
  const spec: WaitSpec = { reason: WaitReason.INPUT, question, timeoutMs, key: engine.state.seed ? shared : seedless };
  let reply: StoredEvent | undefined;
  const operation: Operation = new Operation(engine.numbers.take(`ask:${shared}`), {
    passive: true,
    perform: (signal) => waits.request(operation, spec, text, signal),
    load: async ({ failed, data }): Promise<void> => {
      if (!failed) reply = await run.fetch(fromBinary(StoredEventSchema, data.slice()));
    },
  });
  operation.begin.key = name;
  operation.begin.label = name ? shared : dataLabel(question);
  // A call without an order may have stored its questions under either key.
  const ended: EndedWait | undefined = waits.takeEnded(shared) ?? waits.takeEnded(seedless);
  if (ended) reply = ended.reply && (await run.fetch(ended.reply));
  else await engine.execute(operation, options.signal);
  operation.throwIfRejected();
  if (!reply) throw new AetherError("CLIENT_QUESTION_EXPIRED", `the question got no reply in time: ${text}`);
  return new Reply(reply, run.output.files);
}

export async function sleep(engine: Engine, ms: number, options: WaitOptions): Promise<void> {
  const [durationMs, name] = [durationOf("a sleep", ms), keyOf(options)];
  const operation: Operation | undefined = engine.state.ordered ? timer(engine, `sleep:${name}`, durationMs) : unorderedSleep(engine, name, durationMs);
  if (!operation) return;
  await engine.execute(operation, options.signal);
  operation.throwIfRejected();
}

/** Returns undefined if the sleep is over. */
function unorderedSleep({ waits, numbers }: Engine, name: string, timeoutMs: bigint): Operation | undefined {
  const key: string = `sleep:${name ? digest(name) : timeoutMs}`;
  const ended: EndedWait | undefined = waits.takeEnded(key);
  if (ended || timeoutMs === 0n) return undefined;
  const spec: WaitSpec = { reason: WaitReason.HIBERNATION, timeoutMs, key };
  return new Operation(numbers.takeNext("wait:"), { passive: true, perform: (signal, operation) => waits.request(operation, spec, "", signal) });
}

export async function timeout<T>(engine: Engine, ms: number, work: (signal: AbortSignal) => T, options: WaitOptions): Promise<Awaited<T>> {
  const { run } = engine;
  if (typeof work !== "function") throw invalid("the timeout has no function");
  const limit: Operation = timer(engine, `timeout:${keyOf(options)}`, durationOf("a timeout", ms));
  const scope = run.life.branch();
  engine.durableSignals.add(scope.signal);
  let ended: boolean = false;
  // An enclosing limit, or the option's signal, cancels the timer and with it the work.
  limit.cancellation.signal.addEventListener("abort", (): void => {
    if (!ended) scope.abort(limit.cancellation.signal.reason);
  });
  const expire = async (): Promise<never> => {
    await engine.execute(limit, options.signal);
    if (ended) return never();
    scope.abort(new AetherError("CLIENT_TIMEOUT", `the time limit of ${ms} ms has passed`));
    // The handler continues after the operations that it has abandoned.
    await Promise.allSettled([...engine.state.open.values()].filter((operation) => operation.cancelled).map((operation) => operation.outcome.promise));
    throw scope.signal.reason;
  };
  try {
    return await Promise.race([expire(), run.host.context.run({ run, limit: scope.signal }, async () => work(scope.signal))]);
  } finally {
    ended = true;
    scope.done();
    engine.cancel(limit, null);
  }
}

/** Its first begin fixes when a timer is due. */
function timer(engine: Engine, prefix: string, durationMs: bigint): Operation {
  const operation: Operation = new Operation(engine.numbers.take(prefix, durationMs));
  Object.assign(operation.begin, { atMs: engine.state.nowMs(), durationMs });
  return operation;
}

function keyOf({ key = "" }: WaitOptions): string {
  checkLabel("the key", key);
  return key;
}

function durationOf(what: string, ms: number): bigint {
  if (!(typeof ms === "number" && ms <= maxWaitMs)) throw invalid(`the time of ${what} is ${String(ms)}, not a number of milliseconds up to 365 days`);
  return BigInt(Math.ceil(Math.max(ms, 0)));
}
