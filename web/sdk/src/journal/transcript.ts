// Compares a run's output with the stored output, and repairs that if they differ.
import { create } from "@bufbuild/protobuf";
import { sha256 } from "@noble/hashes/sha2";
import { concatBytes, toBytes } from "@noble/hashes/utils";
import { sameBytes } from "../calls/content.js";
import type { Output, OutputFilter, Piece } from "../calls/output.js";
import type { CallJournal } from "../gen/aether/v1/application_pb.js";
import type { JournalPage, OutputMark, OutputSource, OwnOutput } from "../gen/aether/v1/journal_pb.js";
import { OutputMarkSchema, OwnOutputSchema } from "../gen/aether/v1/journal_pb.js";
import { crc32 } from "./digests.js";
import type { Reaction } from "./numbers.js";

/** What a transcript reports to the engine above it. */
export interface TranscriptListener {
  /** The handler has written outside steps. */
  wrote(content: Uint8Array): void;
  /** A write waits for the gateway, so the handler must get no outcome until then. */
  suspend(until: Promise<unknown>): void;
}

/** Whether two runs have written the same. Concurrent writers may interleave differently. */
export function sameOutput(a: OutputMark | undefined, b: OutputMark | undefined): boolean {
  if (!a || !b) return false;
  return a.size === b.size && (sameBytes(a.digest, b.digest) || (a.pieces !== 0 && a.pieces === b.pieces));
}

/** Returns what the digests cover. A replay need not have a file, so they omit its bytes. */
function contentOf({ text, part }: Piece): Uint8Array {
  return part ? concatBytes(toBytes(`${part.mediaType} ${part.data.length} `), part.data) : toBytes(text ?? "file ");
}

/** The stored output of one name, as far as this run has not repeated it. */
class StoredOutput {
  #textBytes: number;
  #parts: number;
  readonly #textHash = sha256.create();
  readonly #partsHash = sha256.create();

  constructor(private readonly own: OwnOutput) {
    this.#textBytes = Number(own.written?.textBytes ?? 0);
    this.#parts = Number(own.written?.parts ?? 0);
  }

  get repeated(): boolean {
    return sameBytes(this.own.textSha256, this.#textHash.clone().digest()) && sameBytes(this.own.partsSha256, this.#partsHash.clone().digest());
  }

  /** Returns how many bytes of a piece's content are stored. */
  skip(piece: Piece, content: Uint8Array): number {
    if (piece.text === undefined) {
      if (this.#parts === 0) return 0;
      this.#parts--;
      this.#partsHash.update(content);
      return content.length;
    }
    const count: number = Math.min(this.#textBytes, content.length);
    this.#textBytes -= count;
    this.#textHash.update(content.subarray(0, count));
    return count;
  }
}

/**
 * Stands between the writers of a resumable call and its output, and skips what earlier runs have stored. Before
 * anything new follows, `settle` checks that this run accounts for all of that. A call without an order is not checked.
 */
export class Transcript implements OutputFilter {
  /** The bytes of text and the number of parts that the handler has written outside steps. */
  size: bigint = 0n;
  diverged: boolean = false;
  readonly #hash = sha256.create();
  #name: string = "";
  #pieces: number = 0;
  /** A write has followed a timer or I/O, so the order of the writes may vary. */
  #interleaved: boolean = false;
  readonly #own = new Map<string, StoredOutput>();
  #unreached: OutputSource[] = [];
  #moved: boolean = false;
  /** What a repair would write again; undefined if there is nothing to check. */
  #skipped: (Piece | OutputSource)[] | undefined;

  constructor(
    private readonly output: Output,
    private readonly reaction: Reaction,
    private readonly listener: TranscriptListener,
  ) {}

  restore({ own, sources }: JournalPage): void {
    for (const stored of own) this.#own.set(stored.written?.name ?? "", new StoredOutput(stored));
    for (const { childId, childSeq } of sources) if (childId) this.output.relayed.set(childId, childSeq);
    this.#unreached = sources;
    this.#skipped = [];
  }

  restoreUnordered(page: CallJournal): void {
    for (const written of page.written) this.#own.set(written.name, new StoredOutput(create(OwnOutputSchema, { written })));
    for (const [childId, seq] of Object.entries(page.relayed)) this.output.relayed.set(childId, seq);
  }

  mark(): OutputMark {
    return create(OutputMarkSchema, { size: this.size, digest: this.#hash.clone().digest().slice(0, 16), pieces: this.#interleaved ? this.#pieces : 0 });
  }

  add(piece: Piece): void {
    const content: Uint8Array = contentOf(piece);
    this.#note(piece, content);
    const stored: number = this.#own.get(piece.name)?.skip(piece, content) ?? 0;
    this.#skipped?.push(piece);
    if (stored === content.length) return;
    // A repair writes the whole piece.
    const intact: boolean = this.#onlyLacksOthers(piece.name) || this.settle();
    if (intact) piece.write(stored);
  }

  blocked(until: Promise<void>): void {
    this.listener.suspend(until);
  }

  /** Accounts for the output of a stored step, which returns if a repair has voided it. */
  reachStep(step: string): void {
    this.output.handlerWrote = true;
    const isValid: boolean = this.#reach((source) => source.step === step);
    if (isValid) return;
    this.settle();
    this.output.repair({ step });
  }

  reachChild(childId: string): void {
    this.#reach((source) => source.childId === childId);
  }

  /** Keeps a repair from restoring the output that a child has voided. */
  forgetChild(childId: string): void {
    this.#unreached = this.#unreached.filter((source) => source.childId !== childId);
    this.#skipped = this.#skipped?.filter((item) => "write" in item || item.childId !== childId);
  }

  /** Makes the stored output that of this run. Returns whether it was that already. */
  settle(): boolean {
    const skipped = this.#skipped;
    if (!skipped) return true;
    const repeated: boolean = [...this.#own.values()].every((stored) => stored.repeated);
    this.#skipped = undefined;
    this.#own.clear();
    if (repeated && this.#unreached.length === 0 && !(this.#moved && this.diverged)) return true;
    this.output.repair(undefined);
    for (const { childId } of this.#unreached.splice(0)) this.output.relayed.delete(childId);
    for (const item of skipped) {
      if ("write" in item) item.write(0);
      else this.output.repair(item);
    }
    return false;
  }

  /** Whether the check can wait, because only outputs of other names are not yet repeated. */
  #onlyLacksOthers(name: string): boolean {
    if (!this.#skipped || this.#unreached.length > 0) return false;
    const lacking: string[] = [...this.#own].filter(([, stored]) => !stored.repeated).map(([other]) => other);
    return lacking.length > 0 && !lacking.includes(name);
  }

  #reach(matches: (source: OutputSource) => boolean): boolean {
    const index: number = this.#unreached.findIndex(matches);
    const source: OutputSource | undefined = this.#unreached[index];
    if (!source) return false;
    this.#unreached.splice(index, 1);
    this.#moved ||= index > 0 || source.ownBefore !== this.size;
    this.#skipped?.push(source);
    return true;
  }

  #note({ name, text }: Piece, content: Uint8Array): void {
    if (name !== this.#name) this.#hash.update(Uint8Array.of(0xff, ...toBytes(name), 0xff));
    this.#name = name;
    this.#hash.update(content);
    this.#pieces = (this.#pieces + crc32(content, crc32(name))) >>> 0;
    this.size += text === undefined ? 1n : BigInt(content.length);
    this.#interleaved ||= !this.reaction.prompt;
    this.listener.wrote(content);
  }
}
