import { checkedCompletion } from "../calls/completion.js";
import { ProgressKind } from "../gen/aether/v1/progress_pb.js";
import type { TaskProgressEvent } from "../gen/aether/v1/task_pb.js";
import type { Progress } from "../notices.js";
import { invalid } from "../options.js";
import type { Frame } from "../uplink.js";
import { checkedAttempt } from "./taskops.js";

/** A progress report. An empty one reports that work has started. */
export interface Report {
  /** A task that this principal works on. */
  taskId?: string;
  /** The attempt of that task. The gateway rejects the report if this attempt has ended. Among users, only the task's creator and viewer get a report with an attempt. */
  attempt?: number;
  state?: string;
  /** It is repaired and truncated to 16 KiB, as is the step's `detail`. */
  summary?: string;
  /** 0 to 1. */
  completion?: number;
  step?: Partial<NonNullable<Progress["step"]>>;
  /** One agent, task or window, or `us::USER` for all windows of a user. The default is the task's creator, and either its viewer or the workspace. A handler's report reaches no other user. */
  recipient?: string;
  metadata?: Readonly<Record<string, string>>;
  kind?: "chat" | "app";
}

/** A report that the gateway has kept. */
export interface StoredReport extends Progress {
  /** The attempt that made the report. */
  attempt: number;
  /** How old the report was when the gateway sent it. */
  ageMs: number;
}

export function storedReportOf(taskId: string, workspace: string, event: TaskProgressEvent): StoredReport {
  const { source, state, progress: completion, message: summary, metadata, attempt, step: s } = event;
  const step: Progress["step"] = s && { name: s.name, detail: s.detail, sequence: s.sequence, total: s.totalSteps, type: s.stepType };
  return { taskId, workspace, source, state, completion, summary, step, kind: "", metadata, attempt, timestamp: new Date(Number(event.atMs)), ageMs: Number(event.ageMs) };
}

const kinds: ReadonlyMap<string | undefined, ProgressKind> = new Map([
  [undefined, ProgressKind.UNSPECIFIED],
  ["chat", ProgressKind.CHAT],
  ["app", ProgressKind.APP],
]);

/** Validates a report, and returns its frame. `broadcast` keeps the report's attempt from making it private. */
export function reportFrame(report: Report, broadcast: boolean = false): Frame {
  const { taskId = "", state = "", summary = "", recipient = "" } = report;
  const { name = "", detail = "", sequence = 0, total = 0, type = "" } = report.step ?? {};
  const kind: ProgressKind | undefined = kinds.get(report.kind);
  if (kind === undefined) throw invalid(`the kind is ${String(report.kind)}`);
  const completion: number = checkedCompletion(report.completion ?? 0);
  if (sequence < 0 || total < 0) throw invalid("the step numbers are negative");
  const attempt: number = checkedAttempt(report.attempt);
  if (attempt && !taskId) throw invalid("attempt needs a taskId");
  const step = report.step && { step: { name, detail, sequence, totalSteps: total, stepType: type } };
  return { case: "progress", value: { taskId, attempt, broadcast, state, summary, completion, recipient, kind, metadata: { ...report.metadata }, ...step } };
}
