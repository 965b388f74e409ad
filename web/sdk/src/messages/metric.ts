import { fromBinary, toBinary } from "@bufbuild/protobuf";
import { BoundedCache } from "../base/boundedcache.js";
import { encodable } from "../frame.js";
import { MetricSchema } from "../gen/aether/v1/messaging_pb.js";
import { invalid } from "../options.js";

/** One measured quantity. The metrics bridge defines what `kind` means. */
export interface MetricEntry {
  name: string;
  qty: number;
  kind?: string;
}

/** The content of a message to the metrics bridges. */
export interface Metric {
  /** 1 to 1,024 quantities. */
  entries: MetricEntry[];
  /** At most 64 labels. The gateway sets `workspace`. */
  metadata?: Record<string, string>;
  traceId?: string;
}

/** The names of the entries that have recently had a warning. */
const warnedOf = new BoundedCache<true>(256);

function hasQuantity({ name, qty }: MetricEntry): boolean {
  if (qty !== undefined && qty !== null) return true;
  const hasWarned: boolean = warnedOf.take(name) ?? false;
  warnedOf.put(name, true, 1);
  if (!hasWarned) console.warn(`aether: the metric entry ${JSON.stringify(name)} has no qty and is left out`);
  return false;
}

/** Leaves out each entry without a quantity, which Protobuf would send as 0. Returns undefined if that leaves no entry. */
export function encodeMetric(metric: Metric): Uint8Array | undefined {
  const { message } = encodable(MetricSchema, metric);
  const measured: boolean[] = metric.entries?.map(hasQuantity) ?? [];
  const entries = message.entries.filter((_, index) => measured[index]);
  return measured.length > 0 && entries.length === 0 ? undefined : toBinary(MetricSchema, { ...message, entries });
}

export function decodeMetric(payload: Uint8Array): Required<Metric> {
  try {
    const { entries, metadata, traceId } = fromBinary(MetricSchema, payload);
    return { entries: entries.map(({ name, qty, kind }): MetricEntry => ({ name, qty, kind })), metadata, traceId };
  } catch {
    throw invalid("the payload is not a metric");
  }
}
