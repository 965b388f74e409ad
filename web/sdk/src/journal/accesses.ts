// Keeps an interrupted step from repeating a change of the state that a stored value includes.
// Two steps may each append to one key. If the second is stored first, its value has both items. So
// its result records how the first step has used the key, and the next run of that step follows this.
import { create, toBinary } from "@bufbuild/protobuf";
import { concatBytes } from "@noble/hashes/utils";
import type { IncludedChanges_Access as Access } from "../gen/aether/v1/journal_pb.js";
import { IncludedChanges_AccessSchema as AccessSchema, IncludedChangesSchema } from "../gen/aether/v1/journal_pb.js";
import { crc32 } from "./digests.js";
import type { Order } from "./order.js";

/** These two bound what one try remembers of one key. */
const maxAccesses: number = 1000;
const maxReadBytes: number = 256 << 10;
const checkedBytes: number = 4 << 10;
const maxIncludedBytes: number = 1 << 20;

/** How one try uses one key. It first repeats the accesses that the journal has. */
export class Accesses {
  readonly #all: { access: Access; time: number }[];
  #stored: number;
  #position: number = 0;
  #hasRead: boolean = false;
  #readBytes: number;

  constructor(
    order: Order,
    private readonly step: string,
    private readonly key: string,
  ) {
    const earlier: Access[] = order.included.get(step)?.get(key) ?? [];
    this.#all = earlier.map((access) => ({ access, time: 0 }));
    this.#stored = earlier.length;
    this.#readBytes = earlier.reduce((sum, { read }) => sum + (read?.value.length ?? 0), 0);
  }

  /** What the next read must show, if it repeats one. */
  get earlierRead(): Access["read"] {
    return this.#all[this.#position]?.access.read;
  }

  noteRead(value: Uint8Array | undefined, time: number): void {
    this.#hasRead = true;
    if (this.earlierRead) {
      this.#position++;
    } else if (this.#position === this.#all.length) {
      this.#readBytes += value?.length ?? 0;
      if (this.#readBytes <= maxReadBytes) this.#append(create(AccessSchema, { read: { key: this.key, value: value?.slice() ?? new Uint8Array(), delete: !value } }), time);
    }
  }

  /** Returns whether the change is new. After a read, a repeated one may have another value. */
  noteChange(value: Uint8Array, time: number): boolean {
    const [checksum, isDerived] = [crc32(value.subarray(0, checkedBytes)), this.#hasRead];
    const wholeChecksum: number = crc32(value.subarray(checkedBytes), checksum);
    this.#hasRead = false;
    while (this.earlierRead) this.#position++;
    const earlier: Access | undefined = this.#all[this.#position]?.access;
    // A stored access may have only the checksum of the first bytes.
    const isEqual: boolean = earlier?.checksum === checksum && (earlier.wholeChecksum ?? wholeChecksum) === wholeChecksum;
    if (earlier && (isDerived || isEqual)) {
      this.#position++;
      return false;
    }
    this.#all.length = this.#position;
    this.#stored = Math.min(this.#stored, this.#position);
    this.#append(create(AccessSchema, { checksum, wholeChecksum }), time);
    return true;
  }

  /** Returns the unstored accesses before a time as IncludedChanges, if one is a change. */
  encode(time: number): Uint8Array {
    const before: Access[] = this.#before(time);
    if (before.length <= this.#stored || before.every(({ read }) => read)) return new Uint8Array();
    const use = { step: this.step, key: this.key, offset: this.#stored, accesses: before.slice(this.#stored) };
    return toBinary(IncludedChangesSchema, create(IncludedChangesSchema, { keys: [use] }));
  }

  /** Extends an encoded IncludedChanges by the accesses before another branch's change. */
  include(encoded: Uint8Array, time: number): Uint8Array {
    const added: Uint8Array = this.encode(time);
    if (added.length === 0 || encoded.length + added.length > maxIncludedBytes) return encoded;
    this.#stored = this.#before(time).length;
    return concatBytes(encoded, added);
  }

  #before(time: number): Access[] {
    return this.#all.filter((made) => made.time < time).map(({ access }) => access);
  }

  #append(access: Access, time: number): void {
    if (this.#all.length < maxAccesses) this.#position = this.#all.push({ access, time });
  }
}
