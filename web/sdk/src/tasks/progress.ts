import { ProgressKind } from "../gen/aether/v1/progress_pb.js";
import type { Progress } from "../notices.js";
import { invalid } from "../options.js";
import type { Frame } from "../uplink.js";

/** A progress report. An empty one reports that work has started. */
export interface Report {
  /** A task that this principal works on. */
  taskId?: string;
  state?: string;
  /** It is repaired and truncated to 16 KiB, as is the step's `detail`. */
  summary?: string;
  /** 0 to 1. */
  completion?: number;
  step?: Partial<NonNullable<Progress["step"]>>;
  /** One agent, task or window, or `us::USER` for all windows of a user. The default is the whole workspace. */
  recipient?: string;
  metadata?: Readonly<Record<string, string>>;
  kind?: "chat" | "app";
}

const kinds: ReadonlyMap<string | undefined, ProgressKind> = new Map([
  [undefined, ProgressKind.UNSPECIFIED],
  ["chat", ProgressKind.CHAT],
  ["app", ProgressKind.APP],
]);

/** Validates a report, and returns its frame. */
export function reportFrame(report: Report): Frame {
  const { taskId = "", state = "", summary = "", completion = 0, recipient = "" } = report;
  const { name = "", detail = "", sequence = 0, total = 0, type = "" } = report.step ?? {};
  const kind: ProgressKind | undefined = kinds.get(report.kind);
  if (kind === undefined) throw invalid(`the kind is ${String(report.kind)}`);
  if (!(completion >= 0 && completion <= 1)) throw invalid(`the completion is ${completion}; expected 0 to 1`);
  if (sequence < 0 || total < 0) throw invalid("the step numbers are negative");
  const step = report.step && { step: { name, detail, sequence, totalSteps: total, stepType: type } };
  return { case: "progress", value: { taskId, state, summary, completion, recipient, kind, metadata: { ...report.metadata }, ...step } };
}
