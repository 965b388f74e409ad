import type { AgentControl } from "@aether-gateway/sdk/gen/aether/admin/v1/agents_pb";
import type { Replicas } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import type { JSX } from "preact";
import { gist } from "../calltree.ts";
import { counted, exact } from "../format.ts";
import { List, Search, useRows } from "../list.tsx";
import { live } from "../load.ts";
import { none, type ViewProps } from "../page.tsx";
import { href } from "../route.ts";
import type { Column, Layout } from "../table.tsx";
import { Badge, Name } from "../ui.tsx";

/** An implementation, with the pauses and limits of its pool and its agents. */
type Row = Replicas & { controls: AgentControl[] };

function Control({ of: c }: { of: AgentControl }): JSX.Element {
  const facts = [
    !c.address.startsWith("tb::") && c.address,
    c.address.startsWith("tb::*::") && "all workspaces together",
    c.pauseReason,
    c.paused && (c.pausesTasks ? "calls and tasks wait" : "only calls wait, and tasks go on"),
    c.running && `at most ${exact(c.running)} running`,
    c.perCaller && `${exact(c.perCaller)} per ${c.limitsTasks ? "caller or customer" : "caller"}`,
    (c.running || c.perCaller) && (c.limitsTasks ? "calls and tasks count" : "only calls count"),
    c.tokensPerCall && `${exact(c.tokensPerCall)} tokens per call`,
    c.tokensPerCallerDay && `${exact(c.tokensPerCallerDay)} tokens per caller and day`,
  ];
  return <p class="control"><Badge tone={c.paused ? "amber" : "blue"}>{c.paused ? "paused" : "limited"}</Badge> <Name class="note why" text={facts.filter(Boolean).join(" · ")} /></p>;
}

function covers(control: AgentControl, r: Replicas): boolean {
  const [, workspace, implementation] = control.address.split("::");
  return implementation === r.implementation && (workspace === r.workspace || workspace === "*");
}

function State({ of: r }: { of: Replicas }): JSX.Element {
  if (r.replicas > 0n) return <Badge tone="green">online</Badge>;
  if (!r.launch || ["completed", "cancelled"].includes(r.launch.status)) return <Badge tone="grey">{r.registered ? "starts on demand" : "offline"}</Badge>;
  const failed = r.launch.status === "failed";
  return <span class="stacked"><Badge tone={failed ? "red" : "amber"}>{failed ? "launch failed" : "launching"}</Badge><Name class="note why" text={gist(r.launch.reason)} /></span>;
}

const count = (title: string, of: (r: Replicas) => bigint | undefined): Column<Replicas> => ({ title, class: "number", cell: (r) => (of(r) ? exact(of(r) ?? 0) : none()) });

const tasksLink = (r: Replicas, state: string = ""): string => href(["tasks"], { workspace: r.workspace, implementation: r.implementation, state });

/** A column with the number of calls in a state, and a link to the tasks in it. */
function work(title: string, state: "running" | "queued" | "waiting" | "failed"): Column<Replicas> {
  const cell = (r: Replicas): JSX.Element => {
    const [calls, tasks] = [r.calls?.[state], r.tasks?.[state]];
    if (!calls && !tasks) return none();
    return <span class="stacked">{calls ? <span>{counted(calls, "call")}</span> : null}{tasks ? <a href={tasksLink(r, state)}>{counted(tasks, "task")}</a> : null}</span>;
  };
  return { title, class: "number", cell };
}

const layout: Layout<Row> = {
  id: "replicas", label: "Implementations", keyOf: (r) => `${r.workspace}::${r.implementation}`,
  linkOf: (r) => (r.calls || r.slots > 0n ? href(["calls"], { workspace: r.workspace, agent: r.implementation }) : tasksLink(r)),
  columns: [
    { title: "Implementation", cell: (r) => <span class="stacked"><Name text={r.implementation} /><Name class="note" text={r.workspace || "all workspaces"} /></span> },
    { title: "State", class: "wide", cell: (r) => <><State of={r} />{r.controls.map((c) => <Control key={c.address} of={c} />)}</> },
    { title: "Replicas", class: "number", cell: (r) => exact(r.replicas) },
    count("Slots", (r) => r.slots), work("Running", "running"), work("Queued", "queued"),
    work("Waiting", "waiting"), count("Held", (r) => r.calls?.held), work("Failed in 15 min", "failed"),
  ],
};

/** The implementations that are registered, connected or called. A row opens their calls, or else their tasks. */
export function ReplicaList({ admin, route }: ViewProps): JSX.Element {
  const page = useRows(route, live, async (paging, signal) => {
    const { workspace } = route.query;
    const [r, { controls }] = await Promise.all([admin.listReplicas({ ...paging, workspace }, { signal }), admin.listAgentControls({ workspace }, { signal })]);
    const rows = r.implementations.map((i): Row => ({
      ...i, controls: controls.filter((c) => covers(c, i)),
    }));
    return { rows, next: r.nextPageToken, warning: r.incomplete ? "A gateway did not report all its replicas." : "" };
  });
  return (
    <div class="replica-list">
      <List route={route} page={page} layout={layout} empty="No agent is registered or connected.">
        <Search route={route} name="workspace" label="Workspace" placeholder="all" />
      </List>
    </div>
  );
}
