import type { MessageInitShape } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { Backoff } from "./clock.js";
import type { Clock } from "./clock.js";
import { Upload } from "./connection/upload.js";
import { AetherError, refusal, statusError } from "./errors.js";
import type { BrowserReply } from "./gen/aether/v1/browser_pb.js";
import type { DownstreamMessage, UpstreamMessageSchema } from "./gen/aether/v1/gateway_pb.js";

/** The content of a frame to the gateway. */
export type Frame = NonNullable<MessageInitShape<typeof UpstreamMessageSchema>["payload"]>;

/** One call of Send. */
export type Call = (sequence: bigint, frame: Frame | Frame[], signal: AbortSignal, received: () => void) => Promise<BrowserReply>;

/**
 * The way up of one session: numbers the frames, which the gateway executes in that order
 * and each once, and repeats calls whose answer was lost, as long as the session lasts.
 *
 * Who hands frames over bounds how many are under way: sends are by the outbox, all others
 * one at a time for each kind. The gateway lets 64 be ahead.
 */
export class Uplink {
  #sequence = 0n;
  readonly #own = new Set<Upload>(); // one for each frame, oldest first, all of which end with the session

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
   * the error's code. After `abandoned` has aborted, the frame no longer delays later ones.
   */
  async send(frame: Frame | Frame[], bytes: number = 0, abandoned?: AbortSignal): Promise<DownstreamMessage[]> {
    return this.upload(++this.#sequence, frame, bytes, abandoned);
  }

  private async upload(sequence: bigint, frame: Frame | Frame[], bytes: number, abandoned?: AbortSignal): Promise<DownstreamMessage[]> {
    const own: Upload = new Upload(this.clock, bytes);
    const abandon = (): void => own.abandon();
    if (this.signal.aborted) own.abort();
    abandoned?.addEventListener("abort", abandon);
    this.#own.add(own);
    try {
      return await this.execute(sequence, frame, own);
    } finally {
      this.#own.delete(own);
      abandoned?.removeEventListener("abort", abandon);
    }
  }

  private async execute(sequence: bigint, frame: Frame | Frame[], upload: Upload): Promise<DownstreamMessage[]> {
    const pauses = new Backoff(this.clock, 100, 2000);
    for (;;) {
      while (upload.mustWait(this.#own) && !upload.stopped) await upload.pause();
      if (this.signal.aborted) throw ended();
      if (upload.stopped) {
        await this.giveUp(sequence);
        throw new AetherError("CLIENT_UNKNOWN_OUTCOME", "the sender has given up", { retryable: true });
      }
      let replies: DownstreamMessage[];
      try {
        replies = (await upload.request((signal, received) => this.call(sequence, frame, signal, received))).replies;
      } catch (reason) {
        if (this.signal.aborted) throw ended();
        const e = statusError(reason);
        const code = ConnectError.from(reason).code;
        if (code === Code.NotFound) {
          this.gone(e);
          throw ended();
        }
        if (e.terminal && code !== Code.Unauthenticated) {
          if (frame !== filler) void this.giveUp(sequence);
          throw e;
        }
        upload.retried = true;
        await upload.pause(pauses.next(e.retryAfterMs));
        continue;
      }
      const early = replies.find((r) => r.payload.case === "error" && r.payload.value.details["frame"] === "sequence");
      if (early?.payload.case === "error") {
        // What goes before is still on its way; or this one was executed, and its answer has
        // been forgotten.
        const expected = Number(early.payload.value.details["expected"]);
        if (!(expected < Number(sequence))) throw forgotten();
        upload.retried = true;
        await upload.pause(pauses.next());
        continue;
      }
      for (const r of replies) {
        if (r.payload.case === "error") throw refusal(r.payload.value);
      }
      return replies;
    }
  }

  /** Fills the place of a frame that will never arrive, so that those behind it do not wait. */
  private async giveUp(sequence: bigint): Promise<void> {
    // The gateway rejects the filler if the frame has arrived after all.
    await this.upload(sequence, filler, 0).catch(() => undefined);
  }
}

const filler: Frame = { case: "heartbeat", value: {} };

/** The code of what {@link Uplink.send} throws when the session ended first. */
export const broken = "CLIENT_CONNECTION";

function ended(): AetherError {
  return new AetherError(broken, "the session ended before the gateway responded", { retryable: true });
}

function forgotten(): AetherError {
  return new AetherError("CLIENT_UNKNOWN_OUTCOME", "the gateway no longer has the response cached", { retryable: true });
}
