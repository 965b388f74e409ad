import type { Task, TaskProgress } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Block, metadataFacts, Payload } from "../content.tsx";
import { counted, elapsed, exact, line } from "../format.ts";
import { type Attempt, ended, History, type Part, type Step } from "../history.ts";
import { live, once, useLoad } from "../load.ts";
import { addressLink, Facts, itemLink, type Link, none, Page, Related, Status, text, type ViewProps, when } from "../page.tsx";
import { Reported, reportAge, reportText } from "../reports.tsx";
import { href } from "../route.ts";
import { type Layout, Table } from "../table.tsx";
import { Badge, Empty, Name, Panel, Time, Trouble } from "../ui.tsx";
import { duration, statusBadge, TaskAction, toneOf } from "./tasks.tsx";

/** A task with its attempts, its timeline and its output. */
export function TaskPage({ admin, route }: ViewProps): JSX.Element {
  const taskId = route.path[1] ?? "";
  const [history] = useState(() => new History());
  const loaded = useLoad(async (signal) => {
    const r = await admin.getTask({ taskId, includeEvents: true, afterSeq: history.seq }, { signal });
    for (const e of r.events) history.add(e);
    return r;
  }, live);
  useEffect(() => {
    if (loaded.value?.moreEvents) loaded.again();
  });
  const asCall = useLoad((signal) => admin.listCalls({ filter: { callId: taskId } }, { signal }), once);
  const input = useLoad((signal) => admin.getTask({ taskId, includeRequest: true }, { signal }), once);
  const request: Uint8Array | undefined = input.value?.request?.data;
  const task = loaded.value?.task;
  const attempt = history.attempts.find((a) => String(a.number) === route.query["attempt"]) ?? history.attempts.at(-1);
  return (
    <Page
      id="task" parent={["Tasks", href(["tasks"])]} title={<><Name text={task?.taskType || "Task"} /> {task ? statusBadge(task.status) : null}</>}
      about={<Name text={taskId} class="id" />} actions={task && <TaskAction admin={admin} task={task} />}
    >
      <Status of={loaded} />
      {task ? (
        <>
          {task.status === "running" && task.lastReport?.attempt === task.attempt ? <p class="reported"><Reported task={task} /></p> : null}
          <div class="split">
            <div class="stack">
              {task.status === "failed" && task.error ? <Panel title="Error"><Block label="Error of the task" text={task.error} /></Panel> : null}
              {loaded.value?.result.length ? <Panel title="Result"><Payload label="Result of the task" bytes={loaded.value.result} /></Panel> : null}
              {loaded.value?.resultError ? <Panel title="Completed without its result"><Block label="Why the task has no result" text={loaded.value.resultError} /></Panel> : null}
              <Trouble text={input.error} />
              {request?.length ? <Panel title="Request"><Payload label="Payload" bytes={request} /></Panel> : null}
              <Panel title="Attempts">{attempt ? <Table layout={attemptLayout(taskId, history.attempts)} rows={history.attempts} /> : <Empty title="This task has no stored events." />}</Panel>
              {attempt ? <Output attempt={attempt} superseded={attempt !== history.attempts.at(-1)} loading={loaded.value?.moreEvents === true} /> : null}
              {attempt ? <Timeline history={history} /> : null}
            </div>
            <Summary task={task} unkept={loaded.value?.unkeptReport} isCall={asCall.value?.calls.length === 1} />
          </div>
        </>
      ) : null}
    </Page>
  );
}

function lastReportOf({ lastReport: r }: Task): string {
  return r ? [`${Math.round(100 * r.completion)} %`, reportText(r), `${reportAge(r)}, in attempt ${r.attempt}`].filter(Boolean).join(" · ") : "";
}

function Summary({ task: t, unkept, isCall }: { task: Task; unkept: TaskProgress | undefined; isCall: boolean }): JSX.Element {
  const metadata = metadataFacts(t.metadata);
  const links: Link[] = [["Child tasks", href(["tasks"], { parent: t.taskId })]];
  if (isCall) links.unshift(["Call and its tree", href(["calls", t.taskId])]);
  if (t.contextId) links.push(["Conversation", href(["tasks"], { context: t.contextId })]);
  return (
    <div class="stack">
      <Panel title="Summary">
        <Facts facts={[
          ["Reason", t.status !== "failed" && t.error], ["Queue reason", t.queueReason], ["Workspace", itemLink("workspaces", t.workspace)], ["Creator", addressLink(t.creatorActorId)], ["Target", addressLink(t.targetTopic)],
          ["Viewer", t.viewer && <a href={href(["tasks"], { identity: t.viewer })}><Name text={t.viewer} /></a>], ["Watchers", t.watchers.join(", ")],
          ["Worker", addressLink(t.assignedTo)], ["Attempt", `${t.attempt} of ${Math.max(t.attempt, t.maxAttempts)}`], ["Created", when(t.createdAt)], ["Not before", when(t.startAtMs / 1000n)], ["Started", when(t.startedAt)],
          ["Paused", when(t.pausedAt)], ["Worker lost", when(t.disconnectedAt)], ["Ended", when(t.completedAt)], ["Duration", duration(t)],
          ["Last report", lastReportOf(t)], ["Later report", unkept ? `${reportAge(unkept)}; private, or not stored` : ""],
          ["Report timeout", t.reportTimeoutMs > 0n ? `${exact(Number(t.reportTimeoutMs) / 1000)} s` : ""],
          ["Parent", itemLink("tasks", t.parentTaskId)], ["On behalf of", t.subjectId], ["Grant", t.authorityGrantId], ["Correlation", t.correlationId],
        ]} />
        <Related links={links} />
      </Panel>
      {metadata.length > 0 ? <Panel title="Metadata"><Facts facts={metadata} /></Panel> : null}
    </div>
  );
}

function attemptLayout(taskId: string, all: readonly Attempt[]): Layout<Attempt> {
  const now = Date.now();
  const endOf = (a: Attempt): number => a.endedMs || Math.max(now, a.beganMs, a.startedMs);
  const first = all[0]?.beganMs ?? 0;
  const whole = Math.max(1, ...all.map((a) => endOf(a) - first));
  const bar = (from: number, to: number, tone: string): JSX.Element => (
    <span class={`tone-${tone}`} style={{ left: `${(100 * (from - first)) / whole}%`, width: `${(100 * (to - from)) / whole}%` }} />
  );
  return {
    id: "attempts", label: "Attempts", keyOf: (a) => String(a.number), linkOf: (a) => href(["tasks", taskId], { attempt: String(a.number) }),
    columns: [
      { title: "Attempt", cell: (a) => `Attempt ${a.number}` },
      { title: "Status", cell: (a) => statusBadge(a.status) },
      { title: "Queued", class: "number", cell: (a) => elapsed((a.startedMs || endOf(a)) - a.beganMs) },
      { title: "Ran", class: "number", cell: (a) => (a.startedMs ? elapsed(endOf(a) - a.startedMs) : none()) },
      { title: "Span", cell: (a) => <span class="gantt">{bar(a.beganMs, a.startedMs || endOf(a), "grey")}{a.startedMs ? bar(a.startedMs, endOf(a), toneOf(a.status)) : null}</span> },
      { title: "Reason", class: "wide", cell: (a) => text(line(a.reason)) },
    ],
  };
}

/** An operator reads a question, but only its caller or an approver may reply. */
function QuestionView({ part }: { part: Part }): JSX.Element {
  const label = `Question ${part.seq}`;
  return (
    <div class="stack tight" data-testid="task-question">
      <p class="label">{label}</p>
      <Block label={label} text={part.text} />
      {part.mediaType ? <Payload label={`Data of question ${part.seq}`} bytes={part.data} /> : null}
      {part.choices?.length ? <p class="buttons">Choices: {[...new Set(part.choices)].map((c) => <Badge key={c} tone="amber"><Name text={line(c, 40)} /></Badge>)}</p> : null}
      {part.approvers?.length ? <p>Approvers: <Name text={part.approvers.join(", ")} /></p> : null}
    </div>
  );
}

function PartView({ part }: { part: Part }): JSX.Element {
  if (part.kind === "question") return <QuestionView part={part} />;
  const label = [part.kind === "input" ? "Input" : "Output", part.name, part.mediaType].filter(Boolean).join(" · ");
  return (
    <div class="stack tight" data-testid={part.kind === "input" ? "task-input" : "task-output"}>
      <p class="label"><Name text={label} /></p>
      {part.kind === "text" ? <Block label={label} text={part.text} /> : <Payload label={label} bytes={part.data} />}
    </div>
  );
}

function Output({ attempt, superseded, loading }: { attempt: Attempt; superseded: boolean; loading: boolean }): JSX.Element {
  return (
    <Panel title={`Output of attempt ${attempt.number}`} aside={superseded ? <span class="note">A later attempt has replaced this output.</span> : null}>
      {attempt.parts.map((part) => <PartView key={`${part.seq} ${part.kind}`} part={part} />)}
      {attempt.parts.length === 0 && !loading ? <p class="note">{ended.has(attempt.status) ? "This attempt has no stored output." : "There is no output yet."}</p> : null}
      {loading ? <p class="note" role="status">Loading more events…</p> : null}
      {attempt.truncated ? <p class="note">The output is truncated. <code>gateway tasks show</code> prints all output of the last attempt.</p> : null}
    </Panel>
  );
}

function detailOf(step: Step): string {
  if (step.what === "input") return counted(step.bytes, "byte") + (step.reason && ` from ${line(step.reason)}`);
  return step.what === "output" ? `${counted(step.bytes, "byte")} in ${counted(step.events, "event")}` : line(step.reason, 500);
}

function Timeline({ history }: { history: History }): JSX.Element {
  const first = history.attempts[0]?.beganMs ?? 0;
  return (
    <Panel title="Timeline" aside={history.omitted > 0 ? <span class="note">The first {counted(history.omitted, "step is", "steps are")} not shown.</span> : null}>
      <ol class="timeline" data-testid="timeline">
        {history.steps.map((step) => (
          <li key={`${step.seq} ${step.attempt}`} class={`tone-${toneOf(step.what)}`} data-step={step.what}>
            <Time ms={step.atMs} />
            <span class="note number">+{elapsed(step.atMs - first)}</span>
            <span>{statusBadge(step.what)}</span>
            <span>{history.attempts.length > 1 ? <span class="note step-attempt">attempt {step.attempt}</span> : null}<Name text={detailOf(step)} /></span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}
