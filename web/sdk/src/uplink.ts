import type { MessageInitShape } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { Backoff, sleep } from "./clock.js";
import type { Clock } from "./clock.js";
import { AetherError, refusal, statusError } from "./errors.js";
import type { BrowserReply } from "./gen/aether/v1/browser_pb.js";
import type { DownstreamMessage, UpstreamMessageSchema } from "./gen/aether/v1/gateway_pb.js";

/** The content of a frame to the gateway. */
export type Frame = NonNullable<MessageInitShape<typeof UpstreamMessageSchema>["payload"]>;

/** One call of Send. */
export type Call = (sequence: bigint, frame: Frame | Frame[], signal: AbortSignal) => Promise<BrowserReply>;

/**
 * The way up of one session: numbers the frames, which the gateway executes in that order
 * and each once, and repeats calls whose answer was lost, as long as the session lasts.
 *
 * Who hands frames over bounds how many are under way: sends are by the outbox, all others
 * one at a time for each kind. The gateway lets 64 be ahead.
 */
export class Uplink {
  #sequence = 0n;
  readonly #own = new Set<AbortController>(); // one for each call, all of which end with the session

  constructor(
    private readonly clock: Clock,
    private readonly call: Call,
    /** Ends with the session. */
    private readonly signal: AbortSignal,
    /** The gateway does not know the session. */
    private readonly gone: (e: AetherError) => void,
  ) {
    signal.addEventListener("abort", () => this.#own.forEach((call) => call.abort()));
  }

  /**
   * Executes one frame or batch. The first error frame among the answers is thrown, as an AetherError
   * without `terminal`; so is what ended the session before an answer came: `broken` is then
   * the error's code.
   */
  async send(frame: Frame | Frame[]): Promise<DownstreamMessage[]> {
    const own = new AbortController();
    if (this.signal.aborted) own.abort();
    this.#own.add(own);
    try {
      return await this.execute(++this.#sequence, frame, own.signal);
    } finally {
      this.#own.delete(own);
    }
  }

  private async execute(sequence: bigint, frame: Frame | Frame[], signal: AbortSignal): Promise<DownstreamMessage[]> {
    const pauses = new Backoff(this.clock, 100, 2000);
    for (;;) {
      if (signal.aborted) throw ended();
      let replies: DownstreamMessage[];
      try {
        replies = (await this.call(sequence, frame, signal)).replies;
      } catch (reason) {
        if (signal.aborted) throw ended();
        const e = statusError(reason);
        const code = ConnectError.from(reason).code;
        if (code === Code.NotFound) {
          this.gone(e);
          throw ended();
        }
        if (e.terminal && code !== Code.Unauthenticated) {
          this.giveUp(sequence);
          throw e;
        }
        await sleep(this.clock, pauses.next(e.retryAfterMs), signal);
        continue;
      }
      const early = replies.find((r) => r.payload.case === "error" && r.payload.value.details["frame"] === "sequence");
      if (early?.payload.case === "error") {
        // What goes before is still on its way; or this one was executed, and its answer has
        // been forgotten.
        const expected = Number(early.payload.value.details["expected"]);
        if (!(expected < Number(sequence))) throw forgotten();
        await sleep(this.clock, pauses.next(), signal);
        continue;
      }
      for (const r of replies) {
        if (r.payload.case === "error") throw refusal(r.payload.value);
      }
      return replies;
    }
  }

  /** Fills the place of a frame that will never arrive, so that those behind it do not wait. */
  private giveUp(sequence: bigint): void {
    const heartbeat: Frame = { case: "heartbeat", value: {} };
    void this.call(sequence, heartbeat, this.signal).catch(() => undefined);
  }
}

/** The code of what {@link Uplink.send} throws when the session ended first. */
export const broken = "CLIENT_CONNECTION";

function ended(): AetherError {
  return new AetherError(broken, "the session ended before the gateway responded", { retryable: true });
}

function forgotten(): AetherError {
  return new AetherError("CLIENT_UNKNOWN_OUTCOME", "the gateway no longer has the response cached", { retryable: true });
}
