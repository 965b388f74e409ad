import type { StoredProgress, Task } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { useEffect, useRef, useState } from "preact/hooks";
import { reasonOf, type Operator } from "./admin.ts";
import { count, line, span } from "./format.ts";
import { follow, usePoll } from "./poll.ts";
import { unhurried } from "./unhurried.ts";
import { Address, Badge, Confirm, Empty, Field, Name, Panel, Time, Trouble, useKept } from "./ui.tsx";

const every = 2000;
/** Tasks of a page. */
const page = 50;
/** Of how many tasks the last report is remembered; the oldest goes. */
const maxReports = 500;

const tones: Record<string, string> = {
  queued: "grey", assigned: "blue", starting: "blue", running: "accent", completed: "green", failed: "red", cancelled: "grey", rejected: "red",
  waiting_input: "amber", waiting_authority: "amber", waiting_dependency: "amber", hibernated: "violet",
};

const over = new Set(["completed", "failed", "cancelled", "rejected"]);
const active = Object.keys(tones).filter((s) => !over.has(s) && s !== "assigned" && s !== "starting");
const states: readonly (readonly [value: string, label: string])[] = [
  ["", "all"], ["active", "active"], ...["queued", "running", "waiting_input", "waiting_authority", "waiting_dependency", "hibernated", "completed", "failed", "cancelled", "rejected"]
    .map((s) => [s, s.replaceAll("_", " ")] as const),
];

/** The last report on each task, as it comes. */
function useReports(admin: Operator, token: string): { reports: ReadonlyMap<string, StoredProgress>; error: string } {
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
  }, [token]);
  return { reports: reports.current, error };
}

/** Tasks, how far they are, and what an operator may do about them. */
export function Tasks({ admin, token }: { admin: Operator; token: string }) {
  const [workspace, setWorkspace] = useKept("tasks.workspace", "");
  const [state, setState] = useKept("tasks.state", "");
  const [pages, setPages] = useState(1);
  const [failed, setFailed] = useState("");
  const { reports, error: deaf } = useReports(admin, token);
  const { value, error, again } = usePoll(
    async (signal) => {
      const all: Task[] = [];
      let next = "";
      const statuses = state === "active" ? active : state === "" ? [] : [state];
      for (let n = 0; n < pages; n++) {
        const answer = await admin.listTasks({ workspace, statuses, pageSize: page, pageToken: next }, { signal });
        all.push(...answer.tasks);
        next = answer.nextPageToken;
        if (next === "") break;
      }
      return { tasks: all, more: next !== "", at: Date.now() };
    },
    every,
    [token, workspace, state, pages],
  );
  const move = async (taskId: string, action: "retry" | "cancel") => {
    try {
      setFailed("");
      await admin.moveTask({ taskId, action, reason: action === "cancel" ? "cancelled in the console" : "" });
    } catch (e) {
      setFailed(`${action} of ${taskId}: ${reasonOf(e)}`);
    }
    again();
  };
  const tasks = value?.tasks ?? [];
  return (
    <div class="view" data-testid="view-tasks">
      <h1 class="sr">Tasks</h1>
      <Panel
        title="Tasks"
        aside={
          <div class="filters">
            <Field label="Workspace" value={workspace} maxLength={128} placeholder="all" onInput={(e) => setWorkspace(e.currentTarget.value.trim())} />
            <label class="field">
              <span class="label">State</span>
              <select value={state} onChange={(e) => setState(e.currentTarget.value)}>
                {states.map(([v, label]) => <option key={v} value={v}>{label}</option>)}
              </select>
            </label>
          </div>
        }
      >
        <Trouble text={error} />
        <Trouble text={failed} id="task-error" />
        {deaf ? <p class="note" role="status">Live progress is unavailable: {line(deaf)}</p> : null}
        {value === undefined && error === "" ? <p class="loading">Loading…</p> : null}
        {value && tasks.length === 0 ? (
          <Empty title={workspace === "" && state === "" ? "There are no tasks." : "No task matches."}>
            <p>Create one: <code>gateway tasks create --type build --for ag::demo::echo::1</code></p>
          </Empty>
        ) : null}
        <ul class="tasks">
          {tasks.map((t) => <Row key={t.taskId} task={t} report={reports.get(t.taskId)} now={value?.at ?? 0} move={move} />)}
        </ul>
        {value?.more ? <button type="button" class="small" onClick={() => setPages(Math.min(pages + 1, 10))} disabled={pages >= 10}>{pages >= 10 ? "Choose a state or a workspace to see others" : "Show more"}</button> : null}
      </Panel>
    </div>
  );
}

/** How far a task is, 0 to 1; undefined if nobody said. */
export function completion(task: Pick<Task, "status">, report: Pick<StoredProgress, "completion"> | undefined): number | undefined {
  if (task.status === "completed") return 1;
  const x = report?.completion;
  return x === undefined || !(x >= 0) ? undefined : Math.min(x, 1);
}

function Row({ task: t, report, now, move }: { task: Task; report: StoredProgress | undefined; now: number; move: (id: string, action: "retry" | "cancel") => void }) {
  const done = completion(t, report);
  const running = t.status === "running";
  const seconds = Number(t.completedAt > 0n ? t.completedAt : BigInt(Math.floor(now / 1000))) - Number(t.startedAt > 0n ? t.startedAt : t.createdAt);
  const who = t.assignedTo || t.targetTopic;
  return (
    <li class={`task tone-${tones[t.status] ?? "grey"}`} data-testid="task" data-id={t.taskId} data-status={t.status}>
      <div class="task-head">
        <Badge tone={tones[t.status] ?? "grey"}>{t.status.replaceAll("_", " ")}</Badge>
        <strong class="task-type"><Name text={t.taskType || "task"} /></strong>
        <span class="note task-where">{who ? <Address text={who} /> : "unassigned"}</span>
        <span class="task-actions">
          {over.has(t.status) ? <button type="button" class="small" aria-label={`Retry ${t.taskId}`} disabled={t.status === "completed"} onClick={() => move(t.taskId, "retry")}>Retry</button> : null}
          {over.has(t.status) ? null : <Confirm label="Cancel" question="Cancel? yes" act={() => move(t.taskId, "cancel")} />}
        </span>
      </div>
      <div
        class={`progress ${running && done === undefined ? "unknown" : ""}`} role="progressbar" aria-label={`Progress of ${plainType(t)}`}
        aria-valuemin={0} aria-valuemax={100} {...(done === undefined ? {} : { "aria-valuenow": Math.round(done * 100) })}
      >
        <div class="progress-fill" style={{ width: `${Math.round((done ?? 0) * 100)}%` }} />
      </div>
      <p class="task-foot">
        <span class="task-said">
          {t.error ? <span class="bad-text"><Name text={line(t.error)} /></span>
            : report?.summary ? <Name text={line(report.summary)} />
              : <span class="faint">{over.has(t.status) ? "" : "no report yet"}</span>}
          {report?.step && !over.has(t.status) ? <span class="note"> · <Name text={line(report.step, 60)} />{report.totalSteps > 0 ? ` ${report.stepNumber} of ${report.totalSteps}` : ""}</span> : null}
        </span>
        <span class="note">
          {done === undefined ? "" : `${Math.round(done * 100)} % · `}
          <Name text={t.workspace} /> · attempt {count(t.attempt)}{t.maxAttempts > 0 ? ` of ${t.maxAttempts}` : ""} · {over.has(t.status) ? "took" : "for"} {span(seconds * 1000)} · <Time ms={t.createdAt * 1000n} />
        </span>
      </p>
      <p class="task-id"><Name text={t.taskId} /></p>
    </li>
  );
}

const plainType = (t: Task) => `${t.taskType || "task"} ${t.taskId}`.slice(0, 200);
