import type { Clock } from "./clock.js";
import { AetherError, abortError, abortedEarly, refusal } from "./errors.js";
import type { Deferred } from "./events.js";
import { deferred } from "./events.js";
import type { Operation, SwitchOrder } from "./connection/switchorder.js";
import type { DownstreamMessage } from "./gen/aether/v1/gateway_pb.js";
import type { Link } from "./link.js";
import type { Outgoing, Receipt } from "./send.js";
import { resultOf } from "./send.js";
import type { Delayed } from "./messages/outage.js";
import { isOutage, outageError, outageLimitMs, outageTickMs, outwaited } from "./messages/outage.js";
import { Throttle, throttledFrom } from "./messages/throttle.js";
import { broken } from "./uplink.js";

interface Pending extends Delayed {
  result: Deferred<Receipt>;
  operation: Operation;
  /** Aborts when the send gives up. */
  abandoned: AbortController;
  /** Rises with each send; the gateway keeps throttled sends in this order. */
  sequence: bigint;
  /** The session to which it was handed, and has not ended. */
  link: Link | undefined;
  /** The workspace in which it last went to the gateway. */
  workspace?: string;
  cancel: () => void;
  /** Cancels the limit of its wait for room or for the end of throttling; undefined until it waits. */
  cancelWait: (() => void) | undefined;
  /** It has waited for `throttleMs`. */
  overdue: boolean;
  /** An outage has delayed it during that wait, which therefore begins again. */
  metOutage?: boolean;
  /** It is a post that has returned to its caller, although it waits for room. */
  buffered?: boolean;
}

/**
 * What is to be sent and is not answered: in order, over as many sessions as it takes, under
 * one message id each, so that it is stored once. Bounded in number and bytes; further sends
 * wait for room for a limited time, or are refused if they are fail-fast.
 */
export class Outbox {
  readonly #queued = new Set<Pending>(); // wait for room, oldest first
  readonly #blockedPosts = new Set<Pending>(); // the queued posts that an outage would buffer
  #bufferedBytes: number = 0;
  readonly #throttles = new Map<string, Throttle>(); // by address, in the current session
  #sequence = 0n;
  readonly #pending = new Map<string, Pending>(); // by request id, oldest first
  #bytes = 0;
  #flying = 0;
  #link: Link | undefined;
  #closed: AetherError | undefined;
  #cancelOutageTick: (() => void) | undefined;
  #idle: (() => void)[] = [];

  constructor(
    private readonly clock: Clock,
    private readonly maxPending: number,
    private readonly maxBytes: number,
    private readonly order: SwitchOrder,
    private readonly buffersPosts: boolean,
    private readonly workspace: () => string,
  ) {}

  /** Sends, now or when there is a session. */
  send(o: Outgoing, signal?: AbortSignal): Promise<Receipt> {
    const id = o.frame.messageId;
    if (this.#closed) return Promise.reject(this.#closed.of(id));
    if (signal?.aborted) return Promise.reject(abortedEarly(signal).of(id));
    const room = this.#queued.size === 0 && this.#pending.size < this.maxPending && this.#bytes + o.bytes <= this.maxBytes;
    if (!room && !this.waits(o)) return Promise.reject(this.full().of(id));
    const p: Pending = {
      ...o,
      result: deferred(),
      // A tracked send may wait for its receivers for an hour.
      operation: { isSwitch: false, mayBeFollowed: () => o.frame.tracking !== undefined && p.link?.alive === true },
      abandoned: new AbortController(),
      sequence: ++this.#sequence,
      tried: 0,
      calledAt: this.clock.now(),
      link: undefined,
      cancel: () => undefined,
      cancelWait: undefined,
      overdue: false,
    };
    const giveUp = (why: string) => {
      p.abandoned.abort();
      const code = p.tried ? "CLIENT_UNKNOWN_OUTCOME" : "CLIENT_NOT_SENT";
      const abort: AetherError | undefined = abortError(signal, p.tried ? "unknown" : "not_sent");
      if (abort) this.finish(p, abort);
      else if (p.buffered || (!p.link && this.throttleOf(p)?.outage)) this.finish(p, outageError(p));
      else this.finish(p, (p.tried ? undefined : this.obstacle(p)) ?? new AetherError(code, why, { retryable: true }));
      this.pump();
    };
    let cancel = this.clock.after(o.timeoutMs, () => {
      if (p.hasTimeout || !p.waitsForLog || p.outageSince === undefined) giveUp(`no response within ${o.timeoutMs} ms`);
      else cancel = this.clock.after(outageLimitMs, () => giveUp(`no response within ${o.timeoutMs + outageLimitMs} ms`));
    });
    const aborted = () => giveUp("no response before the signal timed out");
    signal?.addEventListener("abort", aborted);
    p.cancel = () => {
      cancel();
      signal?.removeEventListener("abort", aborted);
    };
    this.order.enter(p.operation);
    this.#queued.add(p);
    this.pump();
    if (this.#queued.has(p)) {
      this.limitWait(p);
      if (this.buffersPosts && p.admitted) this.#blockedPosts.add(p);
      this.bufferPosts();
    }
    return p.result.promise;
  }

  /** A session has begun: all that is not answered is sent again, in order. */
  begin(link: Link): void {
    this.#link = link;
    this.#flying = 0;
    for (const p of this.#pending.values()) p.link = undefined;
    this.pump();
  }

  /** The session has ended; what waits, waits for the next one. */
  end(link: Link): void {
    if (this.#link !== link) return;
    this.#link = undefined;
    this.#throttles.forEach((t) => t.stop());
    this.#throttles.clear();
    this.#cancelOutageTick?.();
    this.#cancelOutageTick = undefined;
    // The time without a connection does not count as throttling.
    for (const p of this.#pending.values()) {
      p.cancelWait?.();
      p.cancelWait = undefined;
      p.overdue = false;
    }
  }

  /** An answer that came on the stream; false if nothing waits for it. */
  answer(frame: DownstreamMessage): boolean {
    const { payload } = frame;
    if (payload.case !== "receipt" && payload.case !== "error") return false;
    const p = this.#pending.get(payload.value.requestId);
    if (!p) return false;
    const throttle = this.#throttles.get(p.frame.targetTopic);
    if (throttle && payload.case === "receipt") throttle.outage = false;
    if (payload.case === "receipt") this.finish(p, resultOf(p, payload.value, p.tried));
    else this.rejected(p, refusal(payload.value));
    this.pump();
    return true;
  }

  /** Resolves when nothing waits for an answer any more. */
  drained(): Promise<void> {
    return this.empty ? Promise.resolve() : new Promise((resolve) => this.#idle.push(resolve));
  }

  /** Refuses everything from now on. */
  refuse(why: AetherError): void {
    this.#closed ??= why;
  }

  /** Refuses everything, and gives up what waits. */
  close(why: AetherError): void {
    this.refuse(why);
    this.fail(why);
  }

  /** Fails all pending and queued sends with an error. */
  fail(why: AetherError): void {
    for (const p of [...this.#pending.values(), ...this.#queued]) {
      // Whoever sent it has to know whether it may have been stored.
      const code = p.tried ? "CLIENT_UNKNOWN_OUTCOME" : why.code;
      this.finish(p, new AetherError(code, why.message, { retryable: p.tried > 0, cause: why, details: why.details }));
    }
  }

  private get empty(): boolean {
    return this.#pending.size === 0 && this.#queued.size === 0;
  }

  /** Whether a send waits out throttling and a full queue. */
  private waits(o: Outgoing): boolean {
    return o.throttleMs > 0;
  }

  private full(): AetherError {
    return new AetherError("CLIENT_TOO_MANY_PENDING", `${this.#pending.size} sends with ${this.#bytes} bytes are already in flight`, { retryable: true });
  }

  private throttleOf(p: Pending): Throttle | undefined {
    return this.waits(p) ? this.#throttles.get(p.frame.targetTopic) : undefined;
  }

  /** The error that holds a send back, if one does. */
  private obstacle(p: Pending): AetherError | undefined {
    if (this.#queued.has(p)) return this.full();
    return p.link ? undefined : this.throttleOf(p)?.cause;
  }

  /** Fails a send that has been held back for too long, now or later. */
  private limitWait(p: Pending): void {
    p.cancelWait ??= this.clock.after(p.throttleMs, () => {
      if (p.metOutage) p.cancelWait = undefined;
      else p.overdue = true;
      p.metOutage = false;
      this.limitWait(p);
      this.pump();
    });
    const obstacle = p.overdue && !this.awaitsLog(p) && this.obstacle(p);
    if (!obstacle) return;
    this.finish(p, p.tried ? new AetherError("CLIENT_UNKNOWN_OUTCOME", obstacle.message, { retryable: true, cause: obstacle }) : obstacle);
  }

  /** Fails a send, or holds it for a retry if the gateway has kept its place in the order. */
  private rejected(p: Pending, error: AetherError): void {
    const from = throttledFrom(error);
    if (from === undefined || !p.link || !this.waits(p)) return this.finish(p, error);
    const throttle = this.throttleOf(p) ?? new Throttle(this.clock, () => this.pump());
    this.#throttles.set(p.frame.targetTopic, throttle);
    throttle.reject(from, error);
    p.link = undefined;
    // All copies that the log has not confirmed count as one.
    if (error.code !== "ERR_PUBLISH_FAILED" || p.tried > 1) p.tried--;
    if (!isOutage(error)) return this.limitWait(p);
    throttle.outage = true;
    this.#cancelOutageTick ??= this.clock.after(outageTickMs, () => this.limitOutages());
    if (!p.waitsForLog) this.finish(p, outageError(p));
  }

  /** Whether an outage of the log delays a send. A tracked send that is under way may be waiting for its receivers. */
  private awaitsLog(p: Pending): boolean {
    return this.throttleOf(p)?.outage === true && !(p.link && p.frame.tracking);
  }

  /** Fails the sends that an outage has delayed for too long, and runs again while one lasts. */
  private limitOutages(): void {
    this.#cancelOutageTick = undefined;
    if (!this.inOutage) return;
    const now = this.clock.now();
    // The sends that wait for the log may fill the queue.
    for (const p of [...this.#pending.values(), ...this.#queued]) {
      if (!this.#queued.has(p) && !this.awaitsLog(p)) continue;
      p.outageSince ??= now;
      p.metOutage = true;
      if (outwaited(p, now)) this.finish(p, outageError(p));
    }
    this.#cancelOutageTick = this.clock.after(outageTickMs, () => this.limitOutages());
    this.pump();
    this.bufferPosts();
  }

  /** Whether an outage of the log still delays an address. */
  get inOutage(): boolean {
    return [...this.#throttles.values()].some((t) => t.outage);
  }

  /** Lets the blocked posts return during an outage, while their bytes fit. They keep their places in the queue. */
  private bufferPosts(): void {
    if (!this.inOutage) return;
    for (const p of this.#blockedPosts) {
      if (this.#bytes + this.#bufferedBytes + p.bytes > this.maxBytes) return;
      this.#blockedPosts.delete(p);
      this.#bufferedBytes += p.bytes;
      p.buffered = true;
      p.outageSince ??= this.clock.now();
      p.cancelWait?.();
      p.cancelWait = undefined;
      p.admitted?.();
    }
  }

  /** Ends a send's wait for room; false if it was not waiting. */
  private dequeue(p: Pending): boolean {
    if (p.buffered) this.#bufferedBytes -= p.bytes;
    p.buffered = false;
    this.#blockedPosts.delete(p);
    return this.#queued.delete(p);
  }

  private admit(): void {
    for (const p of this.#queued) {
      if (this.#pending.size >= this.maxPending || (this.#pending.size > 0 && this.#bytes + p.bytes > this.maxBytes)) return;
      this.dequeue(p);
      this.#pending.set(p.frame.requestId, p);
      this.#bytes += p.bytes;
      p.admitted?.();
    }
  }

  /** The throttled addresses that must not resume yet. It forgets those without sends. */
  private held(): Set<Throttle> {
    const held = new Set<Throttle>();
    if (this.#throttles.size === 0) return held;
    const used = new Set<Throttle>();
    for (const p of this.#pending.values()) {
      const throttle = this.throttleOf(p);
      if (!throttle) continue;
      if (!p.link || this.awaitsLog(p)) used.add(throttle);
      // A send at or behind the throttled one will be rejected, and has to be repeated first.
      if (throttle.paused || (p.link && throttle.from !== undefined && p.sequence >= throttle.from)) held.add(throttle);
    }
    for (const [address, throttle] of this.#throttles) {
      if (!used.has(throttle) && !held.has(throttle) && !throttle.paused) this.#throttles.delete(address);
    }
    return held;
  }

  /** Hands the session all sends that may go now. */
  pump(): void {
    this.admit();
    const link = this.#link;
    if (!link?.alive) return;
    const held = this.held();
    for (const p of this.#pending.values()) {
      if (this.#flying >= link.sends) return;
      if (p.link === link) continue;
      const throttle = this.throttleOf(p);
      // Only a tracked send lets a switch pass it.
      if (p.frame.tracking && p.workspace !== undefined && p.workspace !== this.workspace()) this.finish(p, leftWorkspace(p));
      else if (throttle && held.has(throttle)) this.limitWait(p);
      else if (!this.order.allows(p.operation)) return;
      else void this.fly(p, link, throttle?.resume() ?? 0n);
    }
  }

  private async fly(p: Pending, link: Link, resumesFrom: bigint): Promise<void> {
    p.link = link;
    p.workspace = this.workspace();
    p.tried++;
    this.#flying++;
    this.order.notify();
    try {
      const flow = { sequence: this.waits(p) ? p.sequence : 0n, resumesFrom, awaitReply: p.awaitReply, reportDrop: p.awaitReply };
      const replies = await link.send({ case: "send", value: { ...p.frame, ...flow } }, p.bytes, p.abandoned.signal);
      // Without an answer the outcome comes later, on the stream.
      for (const r of replies) this.answer(r);
    } catch (reason) {
      const e = reason as AetherError;
      if (e.code === "CLIENT_UNKNOWN_OUTCOME" && link.alive) {
        p.link = undefined; // again, under its message id
      } else if (link.alive) {
        this.rejected(p, e);
      } else if (e.code !== broken && throttledFrom(e) === undefined) {
        this.finish(p, e);
      }
    } finally {
      if (this.#link === link) {
        this.#flying--;
        this.pump();
      }
    }
  }

  private finish(p: Pending, outcome: Receipt | AetherError): void {
    if (this.#pending.delete(p.frame.requestId)) this.#bytes -= p.bytes;
    else if (!this.dequeue(p)) return;
    this.order.leave(p.operation);
    p.cancel();
    p.cancelWait?.();
    p.link = undefined;
    if (outcome instanceof AetherError) p.result.reject(outcome.of(p.frame.messageId));
    else p.result.resolve(outcome);
    if (this.empty) this.#idle.splice(0).forEach((f) => f());
  }
}

/** The error of a send that the gateway would judge in another workspace if it went again. */
function leftWorkspace({ tried, workspace }: Pending): AetherError {
  return new AetherError(tried ? "CLIENT_UNKNOWN_OUTCOME" : "CLIENT_NOT_SENT", `the send is not retried, because the session has left its workspace "${workspace}"`);
}
