import type { StoredProgress, Task } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Operator } from "./admin.ts";
import { follow } from "./poll.ts";
import { unhurried } from "./unhurried.ts";

/** The number of tasks whose last report is kept. The oldest report is dropped. */
const maxReports = 500;

/** Returns the last progress report of each task since the view was opened, and the error of their stream. */
export function useReports(admin: Operator): { reports: ReadonlyMap<string, StoredProgress>; error: string } {
  const reports = useRef(new Map<string, StoredProgress>());
  const [, redraw] = useState(0);
  const [error, setError] = useState("");
  useEffect(() => {
    const draw = unhurried(() => redraw((n) => n + 1));
    const stop = follow(
      (signal) => admin.tail({ onlyProgress: true }, { signal }),
      (r) => {
        const p = r.message?.progress;
        if (!p || p.taskId === "") return;
        reports.current.delete(p.taskId);
        reports.current.set(p.taskId, p);
        const [oldest] = reports.current.keys();
        if (reports.current.size > maxReports && oldest !== undefined) reports.current.delete(oldest);
        draw.soon();
      },
      (why, flows) => setError(flows ? "" : why),
    );
    return () => {
      stop();
      draw.stop();
    };
  }, [admin]);
  return { reports: reports.current, error };
}

/** Returns a task's progress from 0 to 1, or undefined if it has not reported any. */
export function completion(task: Pick<Task, "status">, report: Pick<StoredProgress, "completion"> | undefined): number | undefined {
  if (task.status === "completed") return 1;
  const x = report?.completion;
  return x === undefined || !(x >= 0) ? undefined : Math.min(x, 1);
}

/** The progress bar of a running task. */
export function Progress({ task, report }: { task: Task; report: StoredProgress | undefined }): JSX.Element {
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
export function reportText(report: StoredProgress | undefined): string {
  if (!report) return "";
  const step = report.step && report.totalSteps > 0 ? `${report.step} ${report.stepNumber} of ${report.totalSteps}` : report.step;
  return [report.summary, step].filter(Boolean).join(" · ");
}
