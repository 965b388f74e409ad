import type { MessageInitShape } from "@bufbuild/protobuf";
import type { TopicFilterSchema } from "./gen/aether/v1/connection_pb.js";

/** Selects the messages of one kind of shared address. */
export interface Filter {
  /** The address prefix: a workspace's agents, its users, a user's windows in it, progress, events or metrics. */
  prefix: "ga" | "gu" | "uw" | "pg" | "event" | "metric" | "tb";
  /** Dotted patterns: `*` is one segment, a final `#` any number. Empty matches all. */
  subjects?: readonly string[];
  /** Use fair queuing across senders instead of arrival order. */
  fair?: boolean;
}

const prefixes = new Set(["ga", "gu", "uw", "pg", "event", "metric", "tb"]);
const maxSubjects = 256;

/** What is wrong with filters. Their grammar is the gateway's to judge. */
export function checkFilters(filters: readonly Filter[]): string[] {
  const wrong: string[] = [];
  let subjects = 0;
  for (const f of filters) {
    if (!prefixes.has(f.prefix)) wrong.push(`filter of ${String(f.prefix)}`);
    subjects += f.subjects?.length ?? 0;
  }
  if (subjects > maxSubjects || filters.length > maxSubjects) wrong.push(`more than ${maxSubjects} filters or subjects`);
  return wrong;
}

/** Filters as the gateway reads them. */
export function wireFilters(filters: readonly Filter[]): MessageInitShape<typeof TopicFilterSchema>[] {
  return filters.map((f) => ({ topicPrefix: f.prefix, subjects: [...(f.subjects ?? [])], fair: f.fair ?? false }));
}
