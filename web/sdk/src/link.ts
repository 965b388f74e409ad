import { Code, ConnectError } from "@connectrpc/connect";
import type { MessageInitShape } from "@bufbuild/protobuf";
import type { Clock } from "./clock.js";
import { sleep } from "./clock.js";
import { AckLog } from "./acks.js";
import { Batcher } from "./connection/batch.js";
import { AetherError, statusError } from "./errors.js";
import { deferred } from "./events.js";
import { requireExtensions } from "./connection/extensions.js";
import { reportsOutage } from "./connection/failures.js";
import { foreignError } from "./connection/foreign.js";
import type { Gateway } from "./connection/transport.js";
import { largeBytes } from "./connection/upload.js";
import type { BrowserReply } from "./gen/aether/v1/browser_pb.js";
import type { ConnectionAck, InitConnectionSchema } from "./gen/aether/v1/connection_pb.js";
import type { DownstreamMessage } from "./gen/aether/v1/gateway_pb.js";
import type { Frame } from "./uplink.js";
import { Uplink } from "./uplink.js";

/** How long a page that wakes up may take to read what has arrived. */
const catchUpMs: number = 1000;
/** How long acknowledgements wait for others to travel with. */
const ackDelayMs = 20;
/** So many go at once. */
const ackBatch = 32;
/** Beside the silence that the gateway allows itself. */
const graceMs = 5000;
/** Bounds a worker's unanswered heartbeats. One is too few, because it may have gone to a frozen gateway. */
const maxOpenHeartbeats: number = 4;

/** What a link tells its session. */
export interface LinkEvents {
  /** The gateway has accepted; no other frame was handed on before. */
  accepted(link: Link): void;
  frame(link: Link, frame: DownstreamMessage): void;
  /** The session is in this workspace now. */
  switched(workspace: string): void;
  /** This token of a call was refused. Resolves when it is worth trying again. */
  refused(link: Link, token: string): Promise<void>;
}

/** What a link needs to be made. */
export interface LinkParts {
  gateway: Gateway;
  /** Where the gateway is. */
  url: string;
  clock: Clock;
  /** The token to call with. */
  token(): string;
  events: LinkEvents;
  attemptTimeoutMs: number;
  /** The extensions without which the session must not begin. */
  required: readonly string[];
  /** The client has had a session before, so its URL is known to be right. */
  hadSession: boolean;
  /** How many sends may be under way at a time; the gateway lets 64 frames be ahead. */
  sends: number;
}

/** One session on one gateway: a stream down and calls up. Made by {@link Link.open}. */
export class Link {
  /** What is to be acknowledged here. */
  readonly acks = new AckLog();
  /** Resolves with the reason when it has ended. */
  readonly ended: Promise<AetherError>;
  ack!: ConnectionAck;
  /** When it began, by the clock. */
  readonly began: number;
  /** How often the gateway, its store or its log has been unavailable in this session. */
  outages: number = 0;
  readonly #abort = new AbortController();
  readonly #end = deferred<AetherError>();
  #why: AetherError | undefined;
  #uplink: Uplink;
  readonly #batcher: Batcher;
  #heard: number;
  #asked = false;
  #cancelWatch: () => void = () => undefined;
  #cancelCatchUp: (() => void) | undefined;
  /** A reply and the stream both confirm each switch, and either may lag behind the other. */
  readonly #switches: Record<"replied" | "streamed", number> = { replied: 0, streamed: 0 };
  #flushing: Promise<void> | undefined;
  #cancelFlush: (() => void) | undefined;
  #ackingNext = false;
  #openHeartbeats: number = 0;

  /** The base URL of the session's gateway. */
  get url(): string {
    return this.parts.url ?? "";
  }

  private constructor(private readonly parts: LinkParts) {
    this.ended = this.#end.promise;
    this.began = this.#heard = parts.clock.now();
    this.#uplink = new Uplink(
      parts.clock,
      (sequence, frame, signal, received) => this.call(sequence, frame, signal, received),
      this.#abort.signal,
      (e) => this.close(new AetherError("CLIENT_CONNECTION", `the session has ended: ${e.message}`, { retryable: true })),
    );
    this.#batcher = new Batcher(this.#uplink);
  }

  /** Subscribes; resolves when the gateway has accepted. */
  static async open(init: MessageInitShape<typeof InitConnectionSchema>, parts: LinkParts, signal: AbortSignal): Promise<Link> {
    const link = new Link(parts);
    const stop = () => link.close(new AetherError("CLIENT_CLOSED", "aborted", { terminal: true }));
    if (signal.aborted) stop();
    signal.addEventListener("abort", stop);
    const cancel = parts.clock.after(parts.attemptTimeoutMs, () =>
      link.close(
        new AetherError("CLIENT_CONNECTION", `the gateway did not respond within ${parts.attemptTimeoutMs} ms`, { retryable: true }),
      ),
    );
    const accepted = deferred<void>();
    void link.read(init, accepted.resolve);
    void link.ended.then(accepted.reject);
    try {
      await accepted.promise;
      link.watch();
      if (link.ack.pulseTicket) void link.proveLife();
      return link;
    } finally {
      cancel();
      signal.removeEventListener("abort", stop);
    }
  }

  /** How many sends may be under way at a time. */
  get sends(): number {
    return this.parts.sends;
  }

  /** Whether it lives. */
  get alive(): boolean {
    return this.#why === undefined;
  }

  /** Executes one frame; see {@link Uplink.send}. */
  send(frame: Frame, size: number = 0, abandoned?: AbortSignal): Promise<DownstreamMessage[]> {
    this.#batcher.flush(); // frames keep their order
    const sent: Promise<DownstreamMessage[]> = this.#uplink.send(frame, size, abandoned);
    if (frame.case === "switchWorkspace") sent.then(() => this.switched("replied", frame.value.newWorkspaceId ?? ""), () => undefined);
    return sent;
  }

  private switched(source: "replied" | "streamed", workspace: string): void {
    const known: number = Math.max(this.#switches.replied, this.#switches.streamed);
    this.#switches[source]++;
    if (this.#switches[source] >= known) this.parts.events.switched(workspace);
  }

  /** Executes a frame in a batch; see {@link Batcher.post}. */
  post(frame: Frame, size: number): Promise<DownstreamMessage[]> {
    return this.#batcher.post(frame, size);
  }

  /** Ends it, for this reason unless there is one already. */
  close(why: AetherError): void {
    if (this.#why) return;
    this.#why = why;
    this.#cancelWatch();
    this.#cancelCatchUp?.();
    this.#cancelFlush?.();
    this.#abort.abort();
    this.#end.resolve(why);
  }

  /** Tells the gateway soon what {@link acks} has settled. */
  ackSoon(): void {
    if (!this.alive || !this.acks.due) return;
    // Timers of a hidden tab are late: a gateway that waits for these is not.
    if (this.acks.settled >= ackBatch) void this.flush();
    if (this.#cancelFlush) return;
    this.#cancelFlush = this.parts.clock.after(ackDelayMs, () => void this.flush());
  }

  /** Flushes {@link acks} after the current microtasks, because the gateway assigns pool jobs only up to the prefetch. */
  ackNext(): void {
    if (this.#ackingNext || !this.acks.due) return;
    this.#ackingNext = true;
    void (this.#flushing ?? Promise.resolve()).then(() => {
      this.#ackingNext = false;
      return this.flush();
    });
  }

  /** Tells it now. Resolves when the gateway has heard of all, or the link has ended. */
  async flush(): Promise<void> {
    this.#cancelFlush?.();
    this.#cancelFlush = undefined;
    // One at a time: what is settled meanwhile travels together.
    while (this.#flushing) await this.#flushing;
    if (!this.alive || !this.acks.due) return;
    this.#flushing = this.flushNow().finally(() => (this.#flushing = undefined));
    await this.#flushing;
    this.ackSoon();
  }

  /** Tells it without waiting for what is being told, as when the page goes. */
  async flushNow(): Promise<void> {
    if (!this.alive) return;
    // What the gateway does not hear of comes again, and is recognised.
    await Promise.allSettled(this.acks.flush().map((value) => this.send({ case: "ack", value })));
  }

  /**
   * Announces an orderly end, which the gateway could not otherwise tell from a crash. Resolves
   * when the gateway has answered, or the link has ended. `retrying` says that the end interrupts a retry of `inOrder`.
   */
  async announceClose(retrying: boolean = false): Promise<void> {
    if (!this.alive) return;
    await Promise.allSettled([this.flushNow(), this.send({ case: "ack", value: { closing: true, retrying } })]);
  }

  /** Looks whether the stream has been silent for too long, as a tab may sleep and time out late. */
  check(): void {
    if (!this.alive) return;
    const silent = this.parts.clock.now() - this.#heard;
    const allowed = Number(this.ack.heartbeatIntervalMs) || 15_000;
    if (silent > 2 * allowed + graceMs) {
      this.close(new AetherError("CLIENT_CONNECTION", `no data from the gateway for ${Math.round(silent)} ms`, { retryable: true }));
    } else if (silent > 1.2 * allowed && !this.#asked) {
      // The gateway answers on the stream or in the reply; a session that has ended shows as well.
      this.#asked = true;
      void this.send({ case: "heartbeat", value: { sentAtMs: BigInt(Date.now()) } }).catch(() => undefined);
    }
  }

  /** After a sleep: what should have come meanwhile has, or the stream is dead. */
  wake(): void {
    this.#cancelCatchUp?.();
    if (!this.alive) return;
    const wokeAt: number = this.parts.clock.now();
    this.#cancelCatchUp = this.parts.clock.after(catchUpMs, () => {
      // If the page has slept again, it has not read yet.
      if (this.parts.clock.now() - wokeAt < graceMs) this.checkAfterSleep();
    });
  }

  private checkAfterSleep(): void {
    const silent = this.parts.clock.now() - this.#heard;
    const allowed = Number(this.ack.heartbeatIntervalMs) || 15_000;
    if (silent > allowed + graceMs) {
      this.close(new AetherError("CLIENT_CONNECTION", `no data from the gateway for ${Math.round(silent)} ms, possibly because the device slept`, { retryable: true }));
    }
  }

  private watch(mayExcuse: boolean = true): void {
    const allowed = Number(this.ack.heartbeatIntervalMs) || 15_000;
    const setAt: number = this.parts.clock.now();
    this.#cancelWatch = this.parts.clock.after(allowed / 2, () => {
      // After a browser was suspended or an event loop was blocked, timers run before the frames that have arrived are read.
      const excused: boolean = mayExcuse && this.parts.clock.now() - setAt > allowed;
      if (!excused) this.check();
      if (this.alive) this.watch(!excused || this.#heard >= setAt);
    });
  }

  /** Sends a heartbeat in every interval, by which the gateway knows that the worker's event loop runs. */
  private async proveLife(): Promise<void> {
    const answered = (): void => {
      this.#openHeartbeats--;
    };
    for (;;) {
      await sleep(this.parts.clock, Number(this.ack.heartbeatIntervalMs), this.#abort.signal);
      if (!this.alive) return;
      if (this.#openHeartbeats === maxOpenHeartbeats) continue;
      this.#openHeartbeats++;
      this.send({ case: "heartbeat", value: {} }).then(answered, answered);
    }
  }

  private async call(sequence: bigint, frame: Frame | Frame[], signal: AbortSignal, received: () => void): Promise<BrowserReply> {
    let replyBytes: number = 0;
    const count = (bytes: number): void => {
      received();
      replyBytes += bytes;
      // Over HTTP/2, the stream's heartbeats wait behind a large reply.
      if (replyBytes > largeBytes) this.hear();
    };
    const token = this.parts.token();
    try {
      const reply: BrowserReply = await this.parts.gateway.send(
        { sessionId: this.ack.sessionId, sequence, frame: Array.isArray(frame) ? { batch: frame.map((payload: Frame) => ({ payload })) } : { payload: frame } },
        { signal, token, received: count },
      );
      if (reply.replies.some(reportsOutage)) this.outages++;
      return reply;
    } catch (e) {
      if (ConnectError.from(e).code === Code.Unavailable) this.outages++;
      if (!signal.aborted && ConnectError.from(e).code === Code.Unauthenticated) await this.parts.events.refused(this, token);
      else {
        // A retry in this session could block all later frames, if a proxy rejects only this one.
        const foreign = foreignError(e);
        if (foreign) this.close(foreign);
      }
      throw e;
    }
  }

  private hear(): void {
    this.#heard = this.parts.clock.now();
    this.#asked = false;
  }

  private async read(init: MessageInitShape<typeof InitConnectionSchema>, accepted: () => void): Promise<void> {
    let why: AetherError;
    try {
      const stream = this.parts.gateway.subscribe({ init }, { signal: this.#abort.signal, token: this.parts.token(), received: () => this.hear() });
      for await (const message of stream) {
        for (const frame of message.batch.length > 0 ? message.batch : [message]) {
          if (!this.alive) return;
          this.hear();
          if (reportsOutage(frame)) this.outages++;
          if (frame.payload.case === "workspaceSwitched") this.switched("streamed", frame.payload.value.workspace);
          if (this.ack) {
            this.parts.events.frame(this, frame);
          } else if (frame.payload.case === "connectionAck") {
            requireExtensions(frame.payload.value, this.parts.required);
            this.ack = frame.payload.value;
            this.parts.events.accepted(this);
            accepted();
            // Listeners that are added as soon as there is a session miss nothing.
            await new Promise((resolve) => setTimeout(resolve, 0));
          } else {
            throw new AetherError("CLIENT_CONNECTION", "the gateway did not begin with a ConnectionAck", { retryable: true });
          }
        }
      }
      why = new AetherError("CLIENT_CONNECTION", "the gateway has ended the session", { retryable: true });
    } catch (reason) {
      const foreign = this.ack || this.parts.hadSession ? foreignError(reason) : undefined;
      why = foreign ?? statusError(reason, this.parts.url);
    }
    this.close(why);
  }
}
