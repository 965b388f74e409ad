import type { Task } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { TaskQueue } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import type { JSX } from "preact";
import { Action } from "../action.tsx";
import type { Operator } from "../admin.ts";
import { gist } from "../calltree.ts";
import { exact, line, span } from "../format.ts";
import { ended } from "../history.ts";
import { anyOf, Choice, List, Search, useRows } from "../list.tsx";
import { live } from "../load.ts";
import { age, Page, Tabs, text, type ViewProps, when } from "../page.tsx";
import { Reported } from "../reports.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Address, Badge, Name } from "../ui.tsx";
import { otherAttempt, Retry, type ShownAttempt } from "./retry.tsx";

const tones: Readonly<Record<string, string>> = {
  queued: "grey", running: "accent", waiting_input: "amber", waiting_authority: "amber", waiting_dependency: "amber", hibernated: "violet",
  completed: "green", failed: "red", cancelled: "grey", rejected: "red",
};
const active = Object.keys(tones).filter((status) => !ended.has(status));

/** Returns the colour of a task's status, or of a held call. */
export const toneOf = (status: string): string => (status === "held" ? "amber" : (tones[status] ?? "blue"));

/** Returns the badge of a task's status. */
export const statusBadge = (status: string): JSX.Element => <Badge tone={toneOf(status)}>{status.replaceAll("_", " ")}</Badge>;

/** Returns how long a task has run or waited, or how long it took. */
export function duration(t: Task): string {
  return span((t.completedAt > 0n ? Number(t.completedAt) * 1000 : Date.now()) - Number(t.startedAt > 0n ? t.startedAt : t.createdAt) * 1000);
}

/** The button that cancels a task, or retries one that has ended without a result. */
export function TaskAction({ admin, task, small }: { admin: Operator; task: Task; small?: boolean }): JSX.Element | null {
  const { taskId, attempt } = task;
  const shown: ShownAttempt = { noun: "task", id: taskId, attempt };
  if (task.status === "completed") return null;
  if (ended.has(task.status)) {
    return <Retry admin={admin} shown={shown} question={`Retry the task ${taskId}?`} small={small}>A worker runs it again, and may repeat its side effects.</Retry>;
  }
  return (
    <Action
      label="Cancel" confirm="Cancel the task" question={`Cancel the task ${taskId}?`} destructive small={small} inputs={[{ name: "reason", label: "Reason" }]}
      changed={() => otherAttempt(admin, shown)}
      run={async (value) => void (await admin.moveTask({ taskId, action: "cancel", ifAttempt: attempt, reason: value("reason") || "cancelled in the console" }))}
    >
      The gateway notifies its worker and its creator.
    </Action>
  );
}

/** The progress of a running task, or else why it waits or has ended. */
export function Outcome({ task }: { task: Task }): JSX.Element {
  if (task.status === "running") return <span class="reported"><Reported task={task} /></span>;
  if (task.queueReason) return <Name class="note why" text={[task.queueReason, task.error].filter(Boolean).map(gist).join(" · ")} />;
  return <span class={toneOf(task.status) === "red" ? "bad-text" : ""}>{text(line(task.error))}</span>;
}

function TaskList({ admin, route }: ViewProps): JSX.Element {
  const { workspace, state = "", identity: who = "", type: taskType, parent: parentTaskId, context: contextId, implementation } = route.query;
  const identity: string = who === "" || who.includes("::") ? who : `us::${who}`;
  const page = useRows(route, live, async (paging, signal) => {
    const statuses = state === "active" ? active : [state].filter(Boolean);
    const withoutReplicas: boolean = !route.query["replicas"] && taskType !== "replica";
    const r = await admin.listTasks({ ...paging, withoutReplicas, workspace, statuses, identity, includeViewed: true, taskType, parentTaskId, contextId, implementation }, { signal });
    return { rows: r.tasks, next: r.nextPageToken, total: r.total, atLeast: !r.totalExact };
  });
  const layout: Layout<Task> = {
    id: "tasks", label: "Tasks", keyOf: (t) => t.taskId, linkOf: (t) => href(["tasks", t.taskId]),
    attributesOf: (t) => ({ "data-testid": "task", "data-status": t.status }),
    columns: [
      { title: "Task", cell: (t) => <span class="stacked"><Name text={t.taskType || "task"} /><span class="id">{t.taskId}</span>{t.viewer ? <Name class="note" text={`viewer: ${t.viewer}`} /> : null}</span> },
      { title: "Status", cell: (t) => <span class="stacked">{statusBadge(t.status)}{t.attempt > 1 ? <span class="note">attempt {t.attempt}</span> : null}</span> },
      { title: "Worker", cell: (t) => (t.assignedTo || t.targetTopic ? <Address text={t.assignedTo || t.targetTopic} /> : <span class="faint">unassigned in <Name text={t.workspace} /></span>) },
      { title: "Progress or reason", class: "wide", cell: (t) => <Outcome task={t} /> },
      { title: "Created", cell: (t) => <span class="stacked">{when(t.createdAt)}<span class="note">{ended.has(t.status) ? "took" : "for"} {duration(t)}</span></span> },
      { title: "Action", cell: (t) => <TaskAction admin={admin} task={t} small /> },
    ],
  };
  return (
    <List route={route} page={page} layout={layout} empty={Object.keys(route.query).length > 0 ? "No task matches." : "There are no tasks."}>
      <Choice route={route} name="state" label="State" options={anyOf(["active", "waiting", ...Object.keys(tones)])} />
      <Search route={route} name="workspace" label="Workspace" placeholder="all" />
      <Search route={route} name="type" label="Type" placeholder="all" />
      <Search route={route} name="identity" label="User or identity" placeholder="all" />
      <Choice route={route} name="replicas" label="Launchers' replicas" options={[["", "hidden"], ["shown", "shown"]]} />
      {implementation ? <Search route={route} name="implementation" label="Implementation" /> : null}
      {parentTaskId ? <Search route={route} name="parent" label="Parent task" /> : null}
      {contextId ? <Search route={route} name="context" label="Conversation" /> : null}
    </List>
  );
}

/** The table of task queues. A row opens the queue's tasks. */
export const queueLayout: Layout<TaskQueue> = {
  id: "queues", label: "Task queues", keyOf: (q) => [q.workspace, q.mode, q.target, q.implementation].join(" "),
  linkOf: (q) => href(["tasks"], { state: "queued", replicas: q.mode === "start" ? "shown" : "", workspace: q.workspace, identity: q.target, implementation: q.target ? "" : q.implementation }),
  columns: [
    { title: "Waiting for", class: "wide", cell: (q) => <Address text={q.target || `tb::${q.workspace}::${q.implementation}`} /> },
    { title: "Mode", cell: (q) => (q.mode === "start" ? "launch" : q.mode) },
    { title: "Tasks", class: "number", cell: (q) => exact(q.tasks) },
    { title: "Oldest", class: "number", cell: (q) => age(q.oldestMs) },
  ],
};

function QueueList({ admin, route }: ViewProps): JSX.Element {
  const page = useRows(route, live, async (paging, signal) => {
    const r = await admin.listTaskQueues({ ...paging, workspace: route.query["workspace"] }, { signal });
    return { rows: r.queues, next: r.nextPageToken, total: r.totalQueues };
  });
  return (
    <List route={route} page={page} layout={queueLayout} empty="No task is queued.">
      <Search route={route} name="workspace" label="Workspace" placeholder="all" />
    </List>
  );
}

/** The tasks and calls, the newest first, or the queues in which they wait. */
export function Tasks(props: ViewProps): JSX.Element {
  const queues = props.route.query["show"] === "queues";
  return (
    <Page id="tasks" title="Tasks" actions={<Tabs label="Show" current={queues ? "Queues" : "Newest"} links={[["Newest", href(["tasks"])], ["Queues", href(["tasks"], { show: "queues" })]]} />}>
      {queues ? <QueueList {...props} /> : <div class="card-list"><TaskList {...props} /></div>}
    </Page>
  );
}
