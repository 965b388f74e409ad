import { BoundedCache } from "../base/boundedcache.js";
import type { CallStep } from "../gen/aether/v1/application_pb.js";

const maxCacheBytes: number = 32 << 20;
/** The results that the cache keeps of one call. A replay reads the others when it needs them. */
const maxStepBytes: number = 4 << 20;
/** About the memory of a message beside its content. */
export const overhead: number = 512;

/** The records of a journal that the gateway has confirmed, and some results of steps. */
export class Confirmed {
  /** The running hash of the last record. */
  digest: Uint8Array = new Uint8Array();
  readonly records: Uint8Array[] = [];
  readonly steps = new Map<string, CallStep>();
  stepBytes: number = 0;

  get seq(): bigint {
    return BigInt(this.records.length);
  }

  /** Copies the data, which the handler may change, and which may be part of a larger buffer. */
  keep(step: CallStep): void {
    if (step.failed || this.stepBytes + step.data.length > maxStepBytes) return;
    this.steps.set(step.name, { ...step, data: step.data.slice() });
    this.stepBytes += step.data.length + overhead;
  }
}

/** The journals of the calls that a session has released. It drops the oldest. */
export class JournalCache {
  readonly #journals = new BoundedCache<Confirmed>(maxCacheBytes);

  take(callId: string): Confirmed {
    return this.#journals.take(callId) ?? new Confirmed();
  }

  /** Stores a copy, because a run continues if the gateway rejects its release. */
  put(callId: string, own: Confirmed): void {
    const journal: Confirmed = Object.assign(new Confirmed(), own, { records: [...own.records], steps: new Map(own.steps) });
    const size: number = own.records.reduce((sum, record) => sum + overhead + record.length, overhead + own.stepBytes);
    this.#journals.put(callId, journal, size);
  }
}
