// Input into a running call: callbacks, and the further messages of the caller.
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import * as known from "../base/known.js";
import { decodeText, textOf } from "../calls/content.js";
import { checkLabel } from "../calls/output.js";
import { Reply } from "../calls/question.js";
import { AetherError } from "../errors.js";
import { InputPageSchema } from "../gen/aether/v1/input_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEventSchema } from "../gen/aether/v1/task_pb.js";
import { digest } from "../journal/digests.js";
import type { Engine } from "../journal/engine.js";
import { Operation } from "../journal/operation.js";
import type { Result } from "../journal/order.js";
import { newResult } from "../journal/order.js";
import { timeout } from "../journal/pauses.js";
import type { InputCodec } from "../journal/receive.js";
import { joinedCalls, Receive } from "../journal/receive.js";
import { invalid } from "../options.js";
import type { Run } from "./run.js";

/** The body of a POST to a callback. */
export interface CallbackBody {
  /** `data` as its byte order mark or the charset of its media type says, or else as UTF-8. */
  readonly text: string;
  readonly data: Uint8Array;
  /** The request's Content-Type, or "". */
  readonly mediaType: string;
  /** When the gateway got it. */
  readonly timestamp: Date;
  json(): unknown;
}

/** The options of {@link Callback.wait}. */
export interface CallbackWaitOptions {
  /** The time after which the wait throws CLIENT_TIMEOUT, also across releases. */
  timeoutMs?: number;
  /** Withdraws the wait. One that merely loses a `Promise.race` still takes the next body. */
  signal?: AbortSignal;
}

/** A URL by which another system continues a call. */
export interface Callback {
  readonly name: string;
  /** It takes a POST. It is the only credential, so keep it from the caller and out of logs. */
  readonly url: string;
  /** Resolves with the next body. Until there is one, the worker releases the call, and a new run of the handler continues. */
  wait(options?: CallbackWaitOptions): Promise<CallbackBody>;
}

/** The options of `call.messages`. */
export interface MessagesOptions {
  /** Waits for at least one message. Until then the worker releases the call, and a new run of the handler continues. */
  wait?: boolean;
  /** Withdraws the wait. One that merely loses a `Promise.race` still takes the next messages. */
  signal?: AbortSignal;
}

const firstBody: InputCodec = { encode: ([body]) => toBinary(StoredEventSchema, body) };
const encodePage = (inputs: StoredEvent[]): Uint8Array => toBinary(InputPageSchema, create(InputPageSchema, { inputs }));

/** How much input one run has given to its handler. Only the outcomes of operations move it. @internal */
export class Inputs {
  readonly #bodies = new Map<string, number>();
  #messages: number = 0;

  constructor(private readonly run: Run) {}

  async callback(name: string, repeats: boolean): Promise<Callback> {
    const { run } = this;
    const { engine } = run.durable("callback");
    checkLabel("the callback's name", name);
    if (!name) throw invalid("the callback has no name");
    if (!engine.state.ordered) throw new AetherError("ERR_NOT_IMPLEMENTED", "callback does not work in a framework adapter or a browser, nor in a call that is stored without the order of its operations");
    const perform = async (signal: AbortSignal): Promise<Result> => {
      const { url } = await run.request({ case: "openCallback", value: { ...run.fence, name, repeats } }, "callbackAddress", { signal });
      return newResult({ data: new TextEncoder().encode(url) });
    };
    const operation: Operation = new Operation(engine.numbers.take(`callback:${name}`), { perform });
    const { data } = await engine.execute(operation);
    operation.throwIfRejected();
    return { name, url: textOf("", data), wait: (options = {}) => this.#wait(name, options) };
  }

  async messages(options: MessagesOptions): Promise<Reply[]> {
    known.check(options, { wait: 0, signal: 0 });
    const { wait = false, signal } = options;
    const { run } = this;
    const { engine } = run.durable("messages");
    if (!run.readsMessages) throw invalid("messages needs the option messages of serve");
    if (wait && !run.assignment.call?.wakesForMessages) {
      throw new AetherError("ERR_NOT_IMPLEMENTED", 'the gateway allows no wait for messages until its upgrade is final; run "gateway migrate finalize"');
    }
    if (wait && !engine.state.ordered) throw new AetherError("ERR_NOT_IMPLEMENTED", "a wait for messages does not work in a browser, nor in a call that is stored without the order of its operations");
    if (!engine.state.ordered) return []; // a call without an order takes no messages
    for (;;) {
      const messages: Reply[] = await this.#nextMessages(engine, wait, signal);
      if (!wait || messages.length > 0) return messages;
    }
  }

  async #nextMessages(engine: Engine, wait: boolean, withdrawal: AbortSignal | undefined): Promise<Reply[]> {
    const { run } = this;
    const position: number = this.#messages;
    const events: StoredEvent[] = [];
    const load = async ({ data }: Result): Promise<void> => {
      for (const event of fromBinary(InputPageSchema, data.slice()).inputs) events.push(await run.fetch(event));
    };
    const perform = async (signal: AbortSignal): Promise<Result> => {
      const { inputs } = await run.request({ case: "readInput", value: { ...run.fence, after: position, joins: true } }, "inputPage", { signal });
      const result: Result = newResult({ data: encodePage(inputs), joined: joinedCalls(inputs) });
      await load(result);
      return result;
    };
    const operation: Operation = new Operation(engine.numbers.take(`messages:${position}`), wait ? new Receive(engine.state, engine.work, "", position, { encode: encodePage, load }) : { perform, load });
    await engine.execute(operation, withdrawal);
    operation.throwIfRejected();
    const unseen: StoredEvent[] = events.slice(this.#messages - position); // another branch may have got some
    this.#messages += unseen.length;
    return unseen.map((event) => new Reply(event, run.output.files));
  }

  async #wait(name: string, options: CallbackWaitOptions): Promise<CallbackBody> {
    known.check(options, known.callOptions);
    const { timeoutMs, signal } = options;
    const { engine } = this.run.durable("the wait for a callback");
    if (timeoutMs === undefined) return this.#nextBody(engine, name, signal);
    return timeout(engine, timeoutMs, (limit) => this.#nextBody(engine, name, limit), { key: digest("callback", name), ...(signal && { signal }) });
  }

  async #nextBody(engine: Engine, name: string, signal: AbortSignal | undefined): Promise<CallbackBody> {
    for (;;) {
      const position: number = this.#bodies.get(name) ?? 0;
      const operation: Operation = new Operation(engine.numbers.take(`receive:${position} ${name}`), new Receive(engine.state, engine.work, name, position, firstBody));
      const result: Result = await engine.execute(operation, signal);
      operation.throwIfRejected();
      if ((this.#bodies.get(name) ?? 0) !== position) continue; // another branch has got it
      this.#bodies.set(name, position + 1);
      const { data, mediaType, atMs } = fromBinary(StoredEventSchema, result.data.slice());
      const text: string = decodeText(mediaType, data);
      return { text, data, mediaType, timestamp: new Date(Number(atMs)), json: (): unknown => JSON.parse(text) };
    }
  }
}
