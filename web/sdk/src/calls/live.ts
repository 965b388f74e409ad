import { afterPass } from "../connection/batch.js";
import type { LivePiece } from "../gen/aether/v1/live_pb.js";
import { Audience } from "../gen/aether/v1/live_pb.js";
import type { Link } from "../link.js";

/** The bytes of a turn's pieces between two appends. A faster writer's text waits for the next append. */
const budget: number = 16 << 10;
/** What a piece counts against the budget beside its text. */
const pieceCost: number = 128;
/** The most pieces that wait for the next frame. Further ones are dropped. */
const maxPieces: number = 256;
/** The most bytes that wait for the next frame. */
const maxBytes: number = 256 << 10;

type Piece = Omit<LivePiece, "$typeName">;

/** Sends the pieces of all turns of one session, with one frame in flight. */
export class Pieces {
  #queued: Piece[] = [];
  #bytes: number = 0;
  #sending: boolean = false;

  constructor(private readonly link: Link) {}

  /** Queues a piece, and reports whether it could. */
  put(piece: Piece): boolean {
    if (!this.link.alive || this.#queued.length === maxPieces || this.#bytes > maxBytes) return false;
    this.#queued.push(piece);
    this.#bytes += piece.text.length;
    if (!this.#sending) afterPass((): void => void this.send());
    this.#sending = true;
    return true;
  }

  /** Removes the queued pieces of a call. */
  drop(taskId: string): void {
    this.#queued = this.#queued.filter((piece: Piece): boolean => piece.taskId !== taskId);
    this.#bytes = this.#queued.reduce((sum: number, piece: Piece): number => sum + piece.text.length, 0);
  }

  private async send(): Promise<void> {
    while (this.#queued.length > 0) {
      const pieces: Piece[] = this.#queued.splice(0);
      this.#bytes = 0;
      // The text of a lost piece follows in an append.
      await this.link.send({ case: "liveOutput", value: { pieces } }).catch((): undefined => undefined);
    }
    this.#sending = false;
  }
}

/** Sends one turn's text to live readers before it is appended. */
export class LiveWriter {
  #audience: Audience = Audience.UNSPECIFIED;
  #outdated: boolean = false;
  #left: number = budget; // negative if some buffered output was not sent
  #events: bigint = 0n;
  #lastBytes: bigint = 0n;

  constructor(
    private readonly session: { readonly pieces: Pieces | undefined },
    private readonly taskId: string,
    private readonly turn: bigint,
  ) {}

  /** Whether all readers are live and have got the buffered output, so that the next append can wait. */
  get relaxed(): boolean {
    return this.#audience === Audience.LIVE && this.#left >= 0;
  }

  /** Takes each write, which has joined the last event or not. `text` is undefined unless it is plain text. */
  add(name: string, text: string | undefined, size: number, joined: boolean): void {
    const previousBytes: bigint = this.#lastBytes;
    const offset: bigint = joined ? previousBytes : 0n;
    if (!joined) this.#events++;
    this.#lastBytes = offset + BigInt(size);
    this.#left -= pieceCost + size;
    const wanted: boolean = text !== undefined && this.#audience !== Audience.STORED && this.#left >= 0;
    const place = { taskId: this.taskId, turn: this.turn, event: this.#events, offset, previousBytes, name };
    if (!wanted || !this.session.pieces?.put({ ...place, text: new TextEncoder().encode(text) })) this.#left = -1;
  }

  beginAppend(): void {
    this.#left = budget;
    this.#outdated = false;
  }

  endAppend(audience: Audience): void {
    if (!this.#outdated) this.#audience = audience;
  }

  /** Expects any reader, until the response to an append that begins later. */
  forgetAudience(): void {
    this.#audience = Audience.UNSPECIFIED;
    this.#outdated = true;
  }
}
