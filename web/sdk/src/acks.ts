import type { MessageInitShape } from "@bufbuild/protobuf";
import { clampMs } from "./errors.js";
import type { DeliveryAckSchema } from "./gen/aether/v1/messaging_pb.js";
import type { Prefetch } from "./connection/prefetch.js";
import { diagnostic } from "./base/text.js";

type Ack = MessageInitShape<typeof DeliveryAckSchema>;

/** What becomes of a delivery. A released job returns to its pool and costs no attempt. An unhandled one waits for a newer worker. */
export type Verdict = "acked" | "requeued" | "unhandled" | "dead-lettered" | "dropped" | "released";

const perFrame = 1000;
/** Bounds the characters of the reasons in one frame; each takes up to three bytes. */
const reasonsPerFrame = 256 << 10;

/**
 * What one session was given to acknowledge, and how far it is: cumulatively up to the
 * oldest open delivery, singly beyond it. Bounded by what the gateway gives unacknowledged.
 */
export class AckLog {
  /** The session supports reports of failed tries. */
  reportsTries: boolean = false;
  #tries: Ack[] = [];
  #open = new Set<bigint>(); // rising, as they came
  #last = 0n;
  #told = 0n;
  #singles: bigint[] = [];
  #nacks: { deliveryId: bigint; reason: string; requeue: boolean; retryAfterMs?: bigint; deadLetter?: boolean; unhandled?: boolean; chosen: boolean }[] = [];
  #released: bigint[] = [];
  #wanted: Prefetch | undefined;
  #sent: Prefetch | undefined;

  /** Notes a delivery; false if its id does not rise. */
  received(id: bigint): boolean {
    if (id <= this.#last) return false;
    this.#last = id;
    this.#open.add(id);
    return true;
  }

  /** Ends a delivery; false if it was not open. `thrown` marks a reason that the program has not chosen for the sender, and `tries` are those of `inOrder`. */
  settle(id: bigint, verdict: Verdict, reason = "", retryAfterMs = 0, thrown: boolean = false, tries: number = 1): boolean {
    if (!this.#open.delete(id)) return false;
    if (verdict === "acked" || verdict === "released") {
      (verdict === "acked" ? this.#singles : this.#released).push(id);
      return true;
    }
    const deadLetter: boolean = verdict === "dead-lettered";
    const unhandled: boolean = verdict === "unhandled";
    const requeue = verdict === "requeued" || deadLetter || unhandled;
    const delay = requeue ? Math.ceil(clampMs(retryAfterMs)) : 0;
    this.#nacks.push({ deliveryId: id, reason: diagnostic(reason), requeue, chosen: !thrown, ...(delay > 0 && { retryAfterMs: BigInt(delay) }), ...(deadLetter && { deadLetter }), ...(unhandled && { unhandled }) });
    // The gateway keeps only the latest report, so the nack shares its frame.
    if (this.reportsTries && deadLetter && tries > 1) this.#tries.push({ failedTry: { deliveryId: id, tries }, nack: this.#nacks.splice(-1) });
    return true;
  }

  /** Records the failed tries of an open delivery. */
  tried(id: bigint, tries: number, reason: string): void {
    if (this.reportsTries) this.#tries.push({ failedTry: { deliveryId: id, tries, reason } });
  }

  /** Sets a pool worker's prefetch. The next flush sends it if it has changed. */
  prefetch(wanted: Prefetch): void {
    this.#wanted = wanted;
  }

  /** How much there is to tell. */
  get settled(): number {
    return this.#tries.length + this.#singles.length + this.#nacks.length + this.#released.length;
  }

  /** Whether there is something to tell. */
  get due(): boolean {
    return this.settled > 0 || this.prefetchChanged();
  }

  private prefetchChanged(): boolean {
    return this.#wanted?.jobs !== this.#sent?.jobs || this.#wanted?.onePerSender !== this.#sent?.onePerSender;
  }

  /**
   * The frames that tell what is settled. Nacks and released jobs go first, in frames of their own, so that
   * a cumulative acknowledgement never passes over a delivery whose failure the gateway
   * does not know yet.
   */
  flush(): Ack[] {
    const frames: Ack[] = this.#tries.splice(0);
    for (const nack of chunks(this.#nacks, (n) => n.reason.length)) frames.push({ nack });
    for (const released of chunks(this.#released)) frames.push({ released });
    let upTo = this.#last;
    for (const oldest of this.#open) {
      upTo = oldest - 1n;
      break;
    }
    const beyond = this.#singles.filter((id) => id > upTo).sort((a, b) => (a < b ? -1 : 1));
    if (beyond.length < this.#singles.length && upTo > this.#told) {
      this.#told = upTo;
      frames.push({ upTo });
    }
    for (const ids of chunks(beyond)) frames.push({ ids });
    // It goes first, so that the gateway does not refill the slots that these frames free.
    if (this.#wanted && this.prefetchChanged()) frames[0] = { ...frames[0], prefetch: this.#wanted } as Ack;
    this.#sent = this.#wanted;
    this.#nacks = [];
    this.#released = [];
    this.#singles = [];
    return frames;
  }
}

function chunks<T>(all: T[], textOf: (item: T) => number = () => 0): T[][] {
  const out: T[][] = [];
  let text = 0;
  for (const item of all) {
    const last = out.at(-1);
    text += textOf(item);
    if (last && last.length < perFrame && text <= reasonsPerFrame) {
      last.push(item);
    } else {
      out.push([item]);
      text = textOf(item);
    }
  }
  return out;
}
