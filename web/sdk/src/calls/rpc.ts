import type { MessageInitShape } from "@bufbuild/protobuf";
import { diagnostic } from "../base/text.js";
import type { CallOptions, Calls } from "../calls.js";
import { requestPrefix } from "../calls.js";
import type { Clock } from "../clock.js";
import { Backoff, sleep } from "../clock.js";
import { editsExtension, resultsExtension, supports } from "../connection/extensions.js";
import type { ResponseKind, ResponseOf } from "../connection/responses.js";
import { rejection, responseOf } from "../connection/responses.js";
import { AetherError } from "../errors.js";
import type { TaskOperationSchema } from "../gen/aether/v1/task_pb.js";
import { randomId } from "../ids.js";
import type { Link } from "../link.js";
import type { Frame } from "../uplink.js";
import { Pieces } from "./live.js";

/** The fields of a task operation. */
export type Operation = Exclude<MessageInitShape<typeof TaskOperationSchema>, { $typeName: string }>;

/** The options of a request. */
export interface RpcOptions extends CallOptions {
  /** Retries until `signal` aborts or the session closes, whatever the timeout and `failFast`. */
  patient?: boolean;
  /** Is called with the session and the frame of each try, and returns whether the request may be sent again; default true. */
  repeat?: (link: Link, frame: Frame) => boolean;
}

/** Sends the requests about calls and tasks. All of them are idempotent. */
export class Rpc {
  /** The largest payload of the last session. */
  maxPayload: number = 1_000_000;
  /** The URL of the last session. */
  url: string = "";
  /** The live output of the last session. */
  pieces: Pieces | undefined;
  /** Whether the gateway of the last session checks the option `lastSeen`. */
  checksEdits: boolean = false;
  /** Whether the gateway of the last session keeps the results of tasks. */
  keepsResults: boolean = true;
  #requests: number = 0;

  constructor(
    readonly clock: Clock,
    private readonly calls: Calls,
    /** Only a service has end users. */
    readonly isService: boolean,
    /** Returns the credential in use. */
    readonly token: () => string,
  ) {}

  /** A session has begun. */
  begin(link: Link): void {
    this.maxPayload = Number(link.ack.maxPayloadBytes);
    this.pieces = new Pieces(link);
    this.url = link.url;
    this.checksEdits = supports(link.ack, editsExtension);
    this.keepsResults = supports(link.ack, resultsExtension);
  }

  /** Sends a frame with a new request id, and returns its response. */
  async request<K extends ResponseKind>(frame: Frame, response: K, o: RpcOptions = {}): Promise<ResponseOf<K>> {
    const { repeat = true } = o;
    const send = async (options: CallOptions): Promise<ResponseOf<K>> => {
      const replies = await this.calls.execute({ ...frame, value: { ...frame.value, requestId: requestPrefix + ++this.#requests } } as Frame, { ...options, repeat });
      return responseOf(replies, response);
    };
    return o.patient ? this.persist(send, o.signal) : send(o);
  }

  /** Applies a task operation once. A rejection by the gateway has the detail `rejected`. */
  async operate(operation: Operation, o: RpcOptions): Promise<void> {
    const frame: Frame = { case: "taskOp", value: { ...operation, operationId: randomId(), omitTask: true, reason: diagnostic(operation.reason ?? "") } };
    const send = async (options: CallOptions): Promise<void> => {
      const { success, error } = await this.request(frame, "taskOp", options);
      if (!success) throw rejection(error);
    };
    return o.patient ? this.persist(send, o.signal) : send(o);
  }

  /** Repeats `send` after each retryable error, until `signal` aborts. */
  async persist<T>(send: (options: CallOptions) => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    const pauses: Backoff = new Backoff(this.clock, 100, 2000);
    for (;;) {
      signal?.throwIfAborted();
      try {
        return await send(signal ? { signal } : {});
      } catch (e) {
        signal?.throwIfAborted();
        if (!(e instanceof AetherError && e.retryable) || this.calls.closed) throw e;
        await sleep(this.clock, pauses.next(e.retryAfterMs), signal);
      }
    }
  }
}
