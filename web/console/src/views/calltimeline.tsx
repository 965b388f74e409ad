import type { Call, CallStep } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Operator } from "../admin.ts";
import { baseUrl } from "../base.ts";
import { agentOf, type Entry, type Node, Timeline } from "../calltree.ts";
import { Block, Payload } from "../content.tsx";
import { StoredFiles } from "../files.tsx";
import { counted, elapsed, line } from "../format.ts";
import { live, once, useLoad } from "../load.ts";
import { Status } from "../page.tsx";
import { href } from "../route.ts";
import { stepTitle } from "../stepname.ts";
import { Badge, Name, Panel, Trouble } from "../ui.tsx";
import { toneOf } from "./tasks.tsx";

/** The request, the events, the steps and the children of one call, in the order of their times. */
export function CallTimeline({ admin, node: { call, children }, viewer }: { admin: Operator; node: Node; viewer: boolean }): JSX.Element {
  const [timeline] = useState(() => new Timeline());
  const [withdrawn, showWithdrawn] = useState(false);
  const events = useLoad(async (signal) => {
    const first = timeline.seq < 0n;
    const r = await admin.getTask({ taskId: call.callId, includeEvents: true, includeRequest: first, afterSeq: first ? 0n : timeline.seq }, { signal });
    for (const e of r.request ? [r.request, ...r.events] : r.events) timeline.add(e);
    return r;
  }, live, call.status);
  useEffect(() => {
    if (events.value?.moreEvents) events.again();
  });
  const steps = useLoad((signal) => admin.listCallSteps({ callId: call.callId, includeData: !viewer }, { signal }), once, `${call.stepCount} ${call.status}`);
  const stored = steps.value ?? steps.previous;
  const entries: Entry[] = [
    ...timeline.entries.filter((e) => withdrawn || e.output !== "withdrawn"),
    ...(stored?.steps ?? []).map(stepEntry),
    ...(stored?.divergences ?? []).map((d, i) => ({ key: `divergence ${i}`, atMs: Number(d.atMs), label: "diverged", tone: "amber", title: d.operation, notes: [d.description] })),
    ...children.map((c) => ({ key: c.callId, atMs: Number(c.createdAtMs), label: "sub-call", tone: "blue", title: `${agentOf(c)}: ${c.title}`, link: href(["calls", c.callId]) })),
  ].sort((a, b) => a.atMs - b.atMs);
  const linkOf = async (fileId: string): Promise<string> => baseUrl + (await admin.linkCallFile({ callId: call.callId, fileId })).path;
  const toggle = <button type="button" class="small" onClick={() => showWithdrawn(!withdrawn)}>{withdrawn ? "Hide" : "Show"} withdrawn output</button>;
  return (
    <Panel title="Timeline" aside={timeline.entries.some((e) => e.output === "withdrawn") ? toggle : null}>
      <Status of={events} />
      <Trouble text={steps.error} />
      {timeline.omitted > 0 ? <p class="note">The first {counted(timeline.omitted, "event is", "events are")} not shown.</p> : null}
      {stored?.nextPageToken ? <p class="note">Some steps are not shown. <code>gateway calls steps</code> prints all.</p> : null}
      <ol class="call-events" data-testid="timeline">{entries.map((e) => <EntryView key={e.key} entry={e} call={call} linkOf={viewer ? undefined : linkOf} />)}</ol>
    </Panel>
  );
}

function stepEntry(s: CallStep): Entry {
  const durationMs = Number(s.durationMs);
  const title = stepTitle(s.name);
  return {
    key: `step ${s.name}`, atMs: Number(s.atMs) - durationMs, label: s.failed ? "step failed" : "step", tone: s.failed ? "red" : "pink", title, body: s.data, files: s.files,
    storedName: title === s.name ? "" : s.name,
    timing: s.tries > 0 ? { durationMs, tries: s.tries } : undefined,
  };
}

/** A step's bar within the time of its call, with its duration and its tries. */
function StepTiming({ entry: { atMs, timing, tone }, call }: { entry: Entry; call: Call }): JSX.Element | null {
  if (!timing) return null;
  const first = Number(call.createdAtMs);
  const percent = (ms: number): number => (100 * ms) / Math.max(1, (Number(call.endedAtMs) || Date.now()) - first);
  return (
    <span class="step-timing" data-testid="step-timing">
      <span class="note">{timing.tries > 1 ? `${timing.tries} tries · ` : ""}{elapsed(timing.durationMs)}</span>
      <span class="gantt"><span class={`tone-${tone}`} style={{ left: `${Math.min(98, percent(atMs - first))}%`, width: `${percent(timing.durationMs)}%` }} /></span>
    </span>
  );
}

function EntryView({ entry: e, call, linkOf }: { entry: Entry; call: Call; linkOf?: (fileId: string) => Promise<string> }): JSX.Element {
  const tone = e.tone || toneOf(e.label);
  const title = <Name text={line(e.title)} />;
  const label = `${e.label} ${e.key}`;
  const head = <><Badge tone={tone}>{e.label.replaceAll("_", " ")}</Badge> {e.link ? <a href={e.link}>{title}</a> : title} {e.output === "withdrawn" ? <Badge tone="grey">withdrawn</Badge> : null}<StepTiming entry={e} call={call} /></>;
  return (
    <li class={`tone-${tone}`} data-step={e.label}>
      <span class="note number">+{elapsed(e.atMs - Number(call.createdAtMs))}</span>
      <div>
        {e.body?.length ? (
          <details open={!["step", "tool call", "tool result", "data"].includes(e.label)}>
            <summary>{head}</summary>
            {e.storedName ? <p class="note">Stored as <Name text={e.storedName} /></p> : null}
            {typeof e.body === "string" ? <Block label={label} text={e.body} /> : <Payload label={label} bytes={e.body} />}
          </details>
        ) : head}
        {e.notes?.map((note) => <p key={note} class="note"><Name text={note} /></p>)}
        {linkOf
          ? <StoredFiles files={(e.files ?? []).map(({ id, name, size }) => ({ id, name, size: Number(size), link: () => linkOf(id) }))} />
          : e.files?.map((file) => <p key={file.id} class="note"><Name text={line(file.name)} /></p>)}
      </div>
    </li>
  );
}
