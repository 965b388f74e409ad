import { clone } from "@bufbuild/protobuf";
import { Stop } from "./base/stop.js";
import type { Clock } from "./clock.js";
import { Backoff, sleep } from "./clock.js";
import type { Connection } from "./connection.js";
import { AetherError, abortError, abortedEarly, refusal } from "./errors.js";
import type { Deferred } from "./events.js";
import { deferred } from "./events.js";
import { failureCode } from "./connection/failures.js";
import type { Operation, SwitchOrder } from "./connection/switchorder.js";
import { largeBytes } from "./connection/upload.js";
import type { Place } from "./connection/window.js";
import { CreationWindow } from "./connection/window.js";
import { orderExtension, supports } from "./connection/extensions.js";
import { encodable } from "./frame.js";
import { UpstreamMessageSchema } from "./gen/aether/v1/gateway_pb.js";
import type { DownstreamMessage } from "./gen/aether/v1/gateway_pb.js";
import type { Link } from "./link.js";
import { invalid } from "./options.js";
import type { Frame } from "./uplink.js";
import { broken } from "./uplink.js";

/** How many calls may be under way; more wait, or are refused if they are fail-fast. */
const maxCalls = 32;
/** How long one may take, also while there is no connection. */
const defaultTimeoutMs = 30_000;

/** The options of `call`. */
export interface CallOptions {
  /** The timeout of the call, including retries and time without a connection; default 30 s. */
  timeoutMs?: number;
  /** Aborts the wait with CLIENT_ABORTED. The gateway may still apply the frame. */
  signal?: AbortSignal;
}

/** Whether a frame may be sent again after this session may have applied it. A function may adapt the frame to the session. */
type Repeat = boolean | ((link: Link, frame: Frame) => boolean);

/** The most bytes that a {@link Repeat} adds to a frame. */
const maxAdded: number = 64;

/** Begins the ids of the SDK's requests about calls and tasks, which travel in batches. */
export const requestPrefix: string = "sdk-call-";

interface Request extends Operation {
  /** The session that has got the frame last. */
  link?: Link;
  /** Is set if the frame creates a task. */
  place?: Place;
}

/** Frames that have an answer of their own, other than sends. */
export class Calls {
  #running = 0;
  readonly #queued = new Set<() => void>(); // wait for one of maxCalls, oldest first
  readonly #ends = new Set<(why: AetherError) => void>(); // one for each call
  readonly #waiting = new Map<string, Deferred<DownstreamMessage[]>>(); // by request id; bounded by maxCalls
  readonly #creations: CreationWindow = new CreationWindow();
  #closed: AetherError | undefined;

  constructor(
    private readonly clock: Clock,
    private readonly connection: Connection,
    private readonly failFast: boolean,
    private readonly order: SwitchOrder,
  ) {}

  /** Whether the client has ended. */
  get closed(): boolean {
    return this.#closed !== undefined;
  }

  /** The session has ended, so its stream brings no further answer. */
  end(): void {
    for (const w of this.#waiting.values()) w.reject(new AetherError(broken, "the session ended before the gateway responded", { retryable: true }));
  }

  /** Executes a frame. With `repeat` it retries after a lost connection, an outage of the gateway's store, or throttling. */
  async execute(frame: Frame, o: CallOptions & { repeat: Repeat }): Promise<DownstreamMessage[]> {
    if (this.#closed) throw this.#closed;
    // A copy, so that a retry sends the same frame.
    const { message, size } = encodable(UpstreamMessageSchema, { payload: frame });
    const copy: Frame = clone(UpstreamMessageSchema, message).payload;
    const timeoutMs = o.timeoutMs ?? defaultTimeoutMs;
    if (!(timeoutMs >= 1)) throw invalid(`timeoutMs is ${timeoutMs}`);
    if (o.signal?.aborted) throw abortedEarly(o.signal);
    if (this.#running >= maxCalls && this.failFast) {
      throw new AetherError("CLIENT_TOO_MANY_PENDING", `${maxCalls} calls are already in flight`, { retryable: true });
    }
    const late = deferred<never>();
    const over = new Stop();
    const giveUp = (why: string) => late.reject(abortError(o.signal, request.link ? "unknown" : "not_sent") ?? new AetherError("CLIENT_UNKNOWN_OUTCOME", why, { retryable: true }));
    const cancel = this.clock.after(timeoutMs, () => giveUp(`no response within ${timeoutMs} ms`));
    const aborted = (): void => giveUp("no response before the signal timed out");
    o.signal?.addEventListener("abort", aborted);
    const turn = deferred<void>();
    const queued = this.#running >= maxCalls;
    if (queued) this.#queued.add(turn.resolve);
    else this.#running++;
    this.#ends.add(late.reject);
    const request: Request = { isSwitch: frame.case === "switchWorkspace", mayBeFollowed: () => request.link?.alive === true };
    if (frame.case !== "reauthenticate") this.order.enter(request);
    if (copy.case === "createTask" && !copy.value.call) request.place = this.#creations.enter(copy.value.idempotencyKey ?? "", size);
    try {
      if (queued) await Promise.race([turn.promise, late.promise]);
      return await Promise.race([this.run(request, copy, size + maxAdded, o.repeat, timeoutMs, over), late.promise]);
    } finally {
      over.stop();
      o.signal?.removeEventListener("abort", aborted);
      cancel();
      this.#ends.delete(late.reject);
      this.order.leave(request);
      if (request.place) this.#creations.leave(request.place);
      if (!this.#queued.delete(turn.resolve)) this.passTurn();
    }
  }

  private passTurn(): void {
    const [next] = this.#queued;
    if (!next) return void this.#running--;
    this.#queued.delete(next);
    next();
  }

  /** An answer that came on the stream; false if the program should get it. */
  answer(frame: DownstreamMessage): boolean {
    const id: string = requestIdOf(frame.payload);
    const waiting = this.#waiting.get(id);
    if (!waiting) return id.startsWith(requestPrefix);
    // An error frame with the cause follows a failed KVResponse.
    if (frame.payload.case === "kv" && !frame.payload.value.success) return true;
    if (frame.payload.case === "error") waiting.reject(refusal(frame.payload.value));
    else waiting.resolve([frame]);
    return true;
  }

  close(why: AetherError): void {
    this.#closed = why;
    this.fail(why);
  }

  /** Ends the open calls. */
  fail(why: AetherError): void {
    this.#ends.forEach((end) => end(why));
  }

  /** Tries until it has an answer, or until `over` stops; the caller has its error by then. */
  private async run(request: Request, frame: Frame, size: number, repeat: Repeat, timeoutMs: number, over: Stop): Promise<DownstreamMessage[]> {
    const pauses = new Backoff(this.clock, 100, 2000);
    const { place } = request;
    while (!over.stopped) {
      await (place && this.#creations.turn(place)); // any other request waits as long as an admitted creation, so it cannot overtake one
      const link = await this.connection.connected(timeoutMs);
      if (over.stopped) break;
      if (!this.order.allows(request)) {
        await this.order.changed();
        continue;
      }
      request.link = link;
      this.order.notify();
      if (place && frame.case === "createTask") frame.value.followsKey = !this.failFast && supports(link.ack, orderExtension) ? place.follows : "";
      const again = typeof repeat === "boolean" ? repeat : repeat(link, frame);
      let hintMs = 0;
      try {
        const replies = await this.once(link, frame, size, over);
        if (!again || !replies.some((r) => this.transient(failureCode(r)))) return replies;
      } catch (reason) {
        const e = reason as AetherError;
        const lost = e.code === broken && !link.alive;
        if (lost && !again) throw new AetherError("CLIENT_UNKNOWN_OUTCOME", "the session ended before the response", { retryable: true, cause: e });
        if (lost) continue;
        if (!again || !(e.code === "CLIENT_UNKNOWN_OUTCOME" || this.transient(e.details["code"] ?? e.code))) throw e;
        hintMs = e.retryAfterMs;
      }
      if (place) place.admitted = false;
      await sleep(this.clock, pauses.next(hintMs), over.signal);
    }
    return [];
  }

  private async once(link: Link, frame: Frame, size: number, over: Stop): Promise<DownstreamMessage[]> {
    const id = requestIdOf(frame);
    const batched: boolean = frame.case === "unsubscribeTaskEvents" || id.startsWith(requestPrefix);
    const send = (): Promise<DownstreamMessage[]> => {
      if (size > largeBytes) return link.send(frame, size, over.signal);
      return batched ? link.post(frame, size) : link.send(frame, size);
    };
    if (!id) return send();
    const streamed = deferred<DownstreamMessage[]>();
    over.onStop = () => streamed.resolve([]);
    this.#waiting.set(id, streamed);
    try {
      const replies = await send();
      // What takes long is answered on the stream.
      return replies.length === 0 ? await streamed.promise : replies;
    } finally {
      if (this.#waiting.get(id) === streamed) this.#waiting.delete(id);
    }
  }

  /** Whether a rejection with this code passes by itself. */
  private transient(code: string): boolean {
    return code === "ERR_UNAVAILABLE" || (!this.failFast && (code === "ERR_RATE_LIMITED" || code === "ERR_WORKSPACE_RATE_LIMITED"));
  }
}

/** The request id of a frame, or "". */
function requestIdOf(frame: { case?: string | undefined; value?: unknown }): string {
  const value = frame.value as { requestId?: unknown; clientRequestId?: unknown } | undefined;
  const id = value?.requestId ?? value?.clientRequestId;
  return typeof id === "string" ? id : "";
}
