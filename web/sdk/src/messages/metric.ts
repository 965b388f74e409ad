import { fromBinary, toBinary } from "@bufbuild/protobuf";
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

export function encodeMetric(metric: Metric): Uint8Array {
  const { message } = encodable(MetricSchema, metric);
  const missing = metric.entries?.find(({ qty }) => qty === undefined || qty === null); // Protobuf would send it as 0.
  if (missing) throw invalid(`the entry ${missing.name} has no qty`);
  return toBinary(MetricSchema, message);
}

export function decodeMetric(payload: Uint8Array): Required<Metric> {
  try {
    const { entries, metadata, traceId } = fromBinary(MetricSchema, payload);
    return { entries: entries.map(({ name, qty, kind }): MetricEntry => ({ name, qty, kind })), metadata, traceId };
  } catch {
    throw invalid("the payload is not a metric");
  }
}
