import type { Task, TaskProgress } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { line, span } from "./format.ts";
import { Name } from "./ui.tsx";

/** Returns a task's progress from 0 to 1, or undefined if it has not reported any. */
export function completion(task: Pick<Task, "status">, report: Pick<TaskProgress, "completion"> | undefined): number | undefined {
  if (task.status === "completed") return 1;
  const x = report?.completion;
  return x === undefined || !(x >= 0) ? undefined : Math.min(x, 1);
}

/** The progress bar of a running task. */
function Progress({ task, report }: { task: Task; report: TaskProgress | undefined }): JSX.Element {
  const done = completion(task, report);
  const percent = done === undefined ? undefined : Math.round(done * 100);
  return (
    <span
      class={`progress tone-accent ${percent === undefined ? "unknown" : ""}`} role="progressbar" aria-label={`Progress of ${task.taskId}`}
      aria-valuemin={0} aria-valuemax={100} aria-valuenow={percent}
    >
      <span class="progress-fill" style={{ width: `${percent ?? 0}%` }} />
    </span>
  );
}

/** Returns a report as one text. */
export function reportText(report: TaskProgress): string {
  const step = report.step && report.totalSteps > 0 ? `${report.step} ${report.stepNumber} of ${report.totalSteps}` : report.step;
  return line([report.summary, step].filter(Boolean).join(" · ") || report.state);
}

/** Says how old a stored report is, by the gateway's clock. */
export const reportAge = (report: TaskProgress): string => `${span(Number(report.ageMs))} ago`;

/** The bar, the text and the age of the last report of a task's current attempt. */
export function Reported({ task }: { task: Task }): JSX.Element {
  const report = task.lastReport?.attempt === task.attempt ? task.lastReport : undefined;
  return (
    <>
      <Progress task={task} report={report} />
      {report ? <><Name text={reportText(report)} /><span class="note" data-testid="report-age">{reportAge(report)}</span></> : null}
    </>
  );
}
