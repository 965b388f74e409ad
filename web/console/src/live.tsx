import type { GatewayState, OverviewResponse } from "@aether-gateway/sdk/gen/aether/admin/v1/console_pb";
import type { ListSessionsResponse } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { TotalsResponse } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { Bar, Spark, useTrail, type Part } from "./chart.tsx";
import { Failing } from "./failing.tsx";
import { count, counted, elapsed, exact, plain, rate, span } from "./format.ts";
import { findings, type Finding } from "./health.ts";
import { live, useLoad } from "./load.ts";
import { Status, type ViewProps } from "./page.tsx";
import { usePoll } from "./poll.ts";
import { href } from "./route.ts";
import { Table, type Layout } from "./table.tsx";
import { Address, Badge, Empty, Name, Panel, Time, Trouble } from "./ui.tsx";
import { backlogLayout } from "./views/addresses.tsx";
import { kinds, sessionLayout, toneOf } from "./views/sessions.tsx";
import { queueLayout } from "./views/tasks.tsx";

/** The rows of a ranking. */
const top = 5;
/** The gateway names this many of the busiest addresses. */
const maxBusiest: number = 20;

/** Within this time the gateway returns the counts that it has, so that a hung dependency does not hide its own status. */
const totalsTimeout = 4000;

interface Seen {
  overview: OverviewResponse;
  totals: TotalsResponse;
  sessions: ListSessionsResponse;
}

/** The deployment as it is now. */
export function Live({ admin }: ViewProps) {
  const { value, at, error } = usePoll<Seen>(
    async (signal) => {
      const [overview, totals, sessions] = await Promise.all([
        admin.overview({}, { signal }),
        admin.totals({ withWarnings: true }, { signal, timeoutMs: totalsTimeout }),
        admin.listSessions({ pageSize: 100 }, { signal }),
      ]);
      return { overview, totals, sessions };
    },
    live,
    [],
  );
  const found = value ? findings(value.overview, value.totals) : [];
  return (
    <div class={value && error !== "" ? "view stale" : "view"} data-testid="view-live">
      <h1 class="sr">Live</h1>
      <Trouble text={error} />
      {value && error !== "" ? <p class="as-of" data-testid="as-of">Last updated <Time ms={at} />. The data may be out of date.</p> : null}
      {value === undefined && error === "" ? <p class="loading">Loading…</p> : null}
      {value && error === "" ? <Health found={found} /> : null}
      {value ? (
        <>
          <Failing {...value} />
          <CallTiles {...value} found={found} />
          <TaskTiles {...value} found={found} />
          <Tiles {...value} found={found} />
          <div class="columns rankings">
            <Backlogs admin={admin} />
            <Queues admin={admin} />
          </div>
          <div class="columns rankings">
            <Gateways overview={value.overview} />
            <div class="stack">
              <Crowd overview={value.overview} />
              <Busiest overview={value.overview} />
            </div>
          </div>
          <Sessions sessions={value.sessions} all={sessionsOf(value.overview)} />
        </>
      ) : null}
    </div>
  );
}

function Health({ found }: { found: readonly Finding[] }) {
  const tone = found[0]?.tone ?? "green";
  return (
    <p class={`banner tone-${tone}`} data-testid="health" data-tone={tone}>
      <strong role="status">{found.length > 0 ? "Needs attention" : "Healthy"}</strong>
      {found.length === 0 ? <span>All gateways are ready. There is no failing work, large backlog or dead letter.</span> : null}
      {found.map((f) => (f.link ? <a key={f.text} href={f.link}>{f.text}</a> : <span key={f.text}>{f.text}</span>))}
    </p>
  );
}

const sessionsOf = (o: OverviewResponse) => o.gateways.reduce((n, g) => n + Number(g.sessionCount), 0);

function Tile({ id, title, value, note, trail, found, link }: { id: string; title: string; value: string; note: string; trail: readonly number[]; found: readonly Finding[]; link?: string }) {
  const alarm = found.find((f) => f.about === id)?.tone;
  return (
    <div class={alarm ? `tile alarm tone-${alarm}` : "tile"} data-testid={`tile-${id}`}>
      <div class="tile-text">
        <p class="tile-title">{link ? <a href={link}>{title}</a> : title}</p>
        <p class="value">{value}</p>
        <p class="note">{note}</p>
      </div>
      <Spark values={trail} tone={alarm ?? "accent"} />
    </div>
  );
}

function CallTiles({ overview, totals: { calls }, found }: Seen & { found: readonly Finding[] }) {
  const at = Number(overview.atMs);
  const times = overview.gateways.flatMap((g) => g.firstTokenMs.map(Number)).sort((a, b) => a - b);
  const percentile = (p: number): number => times[Math.ceil(p * times.length) - 1] ?? 0;
  const useCount = (state: "running" | "queued" | "waiting" | "failed", note: string) => ({
    id: `calls-${state}`, link: href(["calls"], { state }), found, trail: useTrail(Number(calls?.[state] ?? 0), at),
    value: calls ? exact(calls[state]) : "?", note: calls ? note : "could not be counted",
  });
  return (
    <div class="tiles">
      <Tile title="Running calls" {...useCount("running", "in a handler")} />
      <Tile title="Queued calls" {...useCount("queued", calls?.oldestQueuedMs ? `oldest ${span(at - Number(calls.oldestQueuedMs))}` : "for a worker")} />
      <Tile title="Waiting calls" {...useCount("waiting", "for a reply, time or child")} />
      <Tile title="Failed calls" {...useCount("failed", "in the last 15 min")} />
      <Tile
        id="first-token" title="Time to first token" found={found} trail={useTrail(percentile(0.5), at)}
        value={times.length > 0 ? elapsed(percentile(0.5)) : "–"} note={times.length > 0 ? `median; p95 ${elapsed(percentile(0.95))}` : "no output in 15 min"}
      />
    </div>
  );
}

const oldest = (at: number, ms: bigint): string => (ms > 0n ? `oldest ${span(at - Number(ms))}` : "");

/** Returns the texts of a tile for the count that `TotalsResponse.unavailable` calls `name`. */
function total(t: TotalsResponse, name: string, n: bigint, note: string, zero: string = note): { value: string; note: string } {
  return t.unavailable.includes(name) ? { value: "?", note: "could not be counted" } : { value: exact(n), note: n > 0n ? note : zero };
}

function TaskTiles({ overview, totals: t, found }: Seen & { found: readonly Finding[] }): JSX.Element {
  const at: number = Number(overview.atMs);
  const useCount = (n: bigint | undefined, note: string): { trail: readonly number[]; found: readonly Finding[]; value: string; note: string } => ({
    trail: useTrail(Number(n ?? 0), at), found, ...total(t, "failures", n ?? 0n, note),
  });
  const launch: string | undefined = t.failures?.launches[0]?.taskId;
  return (
    <div class="tiles">
      <Tile id="tasks-running" title="Running tasks" link={href(["tasks"], { state: "running" })} {...useCount(t.tasks?.running, "with a worker")} />
      <Tile
        id="queued" title="Queued tasks" link={href(["tasks"], { state: "queued" })} trail={useTrail(Number(t.queuedTasks), at)} found={found}
        {...total(t, "tasks", t.queuedTasks, oldest(at, t.oldestQueuedTaskMs), "none waiting")}
      />
      <Tile id="tasks-waiting" title="Waiting tasks" link={href(["tasks"], { state: "waiting" })} {...useCount(t.tasks?.waiting, "for input, a time or a task")} />
      <Tile id="tasks-failed" title="Failed tasks" link={href(["tasks"], { state: "failed" })} {...useCount(t.failures?.failedTasks, "in the last 15 min")} />
      <Tile id="launches" title="Failing launches" link={href(launch ? ["tasks", launch] : ["agents"])} {...useCount(t.failures?.failingLaunches, "in the last 15 min")} />
    </div>
  );
}

function Tiles({ overview, totals: t, found }: Seen & { found: readonly Finding[] }) {
  const at = Number(overview.atMs);
  const sessions = sessionsOf(overview);
  const ready = overview.gateways.filter((g) => g.ready).length;
  const broken = brokenParts(overview.gateways);
  const all = overview.gateways.length + overview.unanswered.length;
  return (
    <div class="tiles">
      <Tile
        id="waiting" title="Backlog" link={href(["addresses"])} trail={useTrail(Number(t.backlogMessages), at)} found={found}
        {...total(t, "backlog", t.backlogMessages, `${counted(t.backlogAddresses, "address", "addresses")}\n${oldest(at, t.oldestMessageMs)}`, "no pending messages")}
      />
      <Tile
        id="dead" title="Dead letters" link={href(["dead-letters"])} trail={useTrail(Number(t.deadLetters), at)} found={found}
        {...total(t, "dead_letters", t.deadLetters, "held until replayed or purged", "none held")}
      />
      <Tile id="rate" title="Messages/s" value={rate(overview.rate)} note={busiest(overview)} trail={useTrail(overview.rate, at)} found={found} />
      <Tile id="sessions" title="Sessions" link={href(["sessions"])} value={exact(sessions)} note={kindsNote(overview)} trail={useTrail(sessions, at)} found={found} />
      <Tile
        id="gateways" title="Gateways ready" value={`${ready} of ${all}`} trail={useTrail(ready, at)} found={found}
        note={broken > 0 ? `${counted(broken, "dependency", "dependencies")} unhealthy` : "dependencies healthy"}
      />
    </div>
  );
}

const brokenParts = (list: readonly GatewayState[]) => list.reduce((n, g) => n + g.dependencies.filter((d) => !d.ok).length, 0);

function busiest(o: OverviewResponse): string {
  const n = o.busiest.length;
  return n === 0 ? "no recent messages" : `to ${n}${n === maxBusiest ? " or more" : ""} ${n === 1 ? "address" : "addresses"}`;
}

function byKind(o: OverviewResponse): Map<string, Map<string, number>> {
  const spaces = new Map<string, Map<string, number>>();
  for (const g of o.gateways) {
    for (const s of g.sessions) {
      const space = spaces.get(s.workspace) ?? new Map<string, number>();
      spaces.set(s.workspace, space.set(s.kind, (space.get(s.kind) ?? 0) + Number(s.count)));
    }
  }
  return spaces;
}

function kindsNote(o: OverviewResponse): string {
  const sums = new Map<string, number>();
  for (const space of byKind(o).values()) for (const [kind, n] of space) sums.set(kind, (sums.get(kind) ?? 0) + n);
  const present = kinds.filter(([k]) => sums.has(k));
  const others = present.slice(3).reduce((n, [k]) => n + (sums.get(k) ?? 0), 0);
  const said = present.slice(0, 3).map(([k, label]) => `${count(sums.get(k) ?? 0)} ${sums.get(k) === 1 ? label.replace(/s$/, "") : label}`);
  if (others > 0) said.push(`${count(others)} more`);
  return said.length > 0 ? said.map((part) => part.replaceAll(" ", "\u00a0")).join(", ") : "no clients connected";
}

/** Who is connected, by workspace and kind. */
function Crowd({ overview }: { overview: OverviewResponse }) {
  const spaces = [...byKind(overview)].map(([space, counts]) => {
    const parts: Part[] = kinds.filter(([k]) => counts.has(k)).map(([k, label, tone]) => ({ label, tone, value: counts.get(k) ?? 0 }));
    return { space, parts, sum: parts.reduce((n, p) => n + p.value, 0) };
  });
  spaces.sort((a, b) => b.sum - a.sum || (a.space < b.space ? -1 : 1));
  const most = spaces[0]?.sum ?? 0;
  const used = kinds.filter(([k]) => spaces.some((s) => s.parts.some((p) => p.tone === toneOf(k))));
  return (
    <Panel title="Sessions by workspace">
      {spaces.length === 0 ? <Empty title="No clients are connected."><p>Connect an agent: <code>gateway connect --as ag::demo::echo::1</code></p></Empty> : null}
      <ul class="crowd">
        {spaces.slice(0, 12).map((s) => (
          <li key={s.space} data-id={s.space}>
            {s.space === "" ? <span class="faint">none</span> : <a class="name" href={href(["sessions"], { workspace: s.space })}><Name text={s.space} /></a>}
            <Bar parts={s.parts} most={most} label={s.parts.map((p) => `${p.value} ${p.label}`).join(", ")} />
            <span class="number">{count(s.sum)}</span>
          </li>
        ))}
      </ul>
      {spaces.length > 12 ? <p class="note">and {spaces.length - 12} more workspaces</p> : null}
      {used.length > 0 ? <p class="legend">{used.map(([k, label, tone]) => <span key={k} class="legend-item"><i class={`dot tone-${tone}`} />{label}</span>)}</p> : null}
    </Panel>
  );
}

/** Dependencies of one gateway, those that work counted where there are many alike. */
function partsOf(g: GatewayState): { name: string; ok: boolean; reason: string }[] {
  const list: { name: string; ok: boolean; reason: string }[] = [];
  let partitions = 0;
  for (const d of g.dependencies) {
    if (d.ok && d.name.startsWith("log partition ")) partitions++;
    else list.push({ name: d.name, ok: d.ok, reason: d.reason });
  }
  if (partitions > 0) list.push({ name: partitions === 1 ? "log" : `log, ${partitions} partitions`, ok: true, reason: "" });
  return list.sort((a, b) => Number(a.ok) - Number(b.ok));
}

/** Messages that each gateway stores a second, from two looks at its counter. */
function useFlow(o: OverviewResponse): Map<string, number> {
  const last = useRef<{ at: number; stored: Map<string, bigint>; flow: Map<string, number> }>({ at: 0, stored: new Map(), flow: new Map() });
  const at = Number(o.atMs);
  if (at !== last.current.at) {
    const seconds = (at - last.current.at) / 1000;
    const flow = new Map<string, number>();
    for (const g of o.gateways) {
      const before = last.current.stored.get(g.instance);
      if (before !== undefined && g.stored >= before && seconds > 0) flow.set(g.instance, Number(g.stored - before) / seconds);
    }
    last.current = { at, stored: new Map(o.gateways.map((g) => [g.instance, g.stored])), flow };
  }
  return last.current.flow;
}

function Gateways({ overview }: { overview: OverviewResponse }) {
  const flow = useFlow(overview);
  return (
    <Panel title="Gateways and dependencies">
      <ul class="gateways" data-testid="gateways">
        {overview.gateways.map((g) => (
          <li key={g.instance} data-id={g.instance}>
            <p class="gateway-head">
              <i class={`dot tone-${g.ready ? "green" : "red"}`} />
              <strong><Name text={g.instance} /></strong>
              <Badge tone={g.ready ? "green" : "red"}>{g.ready ? "ready" : "not ready"}</Badge>
              <span class="note">{plainVersion(g.version)} · up {span(Number(g.uptimeMs))}</span>
            </p>
            <p class="gateway-numbers">
              <span><b>{count(g.sessionCount)}</b> {Number(g.sessionCount) === 1 ? "session" : "sessions"}</span>
              <span><b>{rate(flow.get(g.instance) ?? 0)}</b>/s accepted</span>
              <span><b>{count(g.stored)}</b> stored</span>
              <span><b>{count(g.refused)}</b> rejected</span>
              <span><b>{count(g.redelivered)}</b> redelivered</span>
            </p>
            <ul class="parts" data-testid="dependencies">
              {partsOf(g).map((d) => (
                <li key={d.name} data-id={d.name} class={d.ok ? "part ok" : "part bad"}>
                  <i class={`dot tone-${d.ok ? "green" : "red"}`} />
                  <Name text={d.name} />
                  <span class="sr">{d.ok ? "healthy" : "unhealthy"}</span>
                  {d.reason ? <span class="reason"><Name text={d.reason} /></span> : null}
                </li>
              ))}
            </ul>
          </li>
        ))}
        {overview.unanswered.map((name) => (
          <li key={`?${name}`} data-id={name}>
            <p class="gateway-head"><i class="dot tone-red" /><strong><Name text={name} /></strong><Badge tone="red">no response</Badge></p>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

const plainVersion = (v: string) => (v === "" ? "unknown version" : v.slice(0, 40));

/** Says how much of a list is shown, and links to all of it. */
const more = (shown: number, all: number | bigint, link: string) => <a class="more-link" href={link}>{shown < all ? `${exact(shown)} of ${exact(all)}: show all` : "Show all"}</a>;

/** The rankings load by themselves, so that an outage of the store does not hide the gateways. */
function Backlogs({ admin }: Pick<ViewProps, "admin">) {
  const loaded = useLoad((signal) => admin.listBacklogs({ pageSize: top }, { signal }), live);
  const r = loaded.value;
  return (
    <Panel title="Largest backlogs" aside={r && more(r.backlogs.length, r.totalAddresses, href(["addresses"]))}>
      {loaded.error ? <p class="note bad-text">{plain(loaded.error)}</p> : <Status of={loaded} />}
      {r?.backlogs.length === 0 ? <Empty title="No address has a backlog." /> : r && <Table layout={backlogLayout} rows={r.backlogs} />}
    </Panel>
  );
}

function Queues({ admin }: Pick<ViewProps, "admin">) {
  const loaded = useLoad((signal) => admin.listTaskQueues({ pageSize: top }, { signal }), live);
  const r = loaded.value;
  return (
    <Panel title="Longest task queues" aside={r && more(r.queues.length, r.totalQueues, href(["tasks"], { show: "queues" }))}>
      {loaded.error ? <p class="note bad-text">{plain(loaded.error)}</p> : <Status of={loaded} />}
      {r?.queues.length === 0 ? <Empty title="No task is queued." /> : r && <Table layout={queueLayout} rows={r.queues} />}
    </Panel>
  );
}

const busyLayout: Layout<OverviewResponse["busiest"][number]> = {
  id: "busiest", label: "Busiest addresses", keyOf: (t) => t.topic, linkOf: (t) => href(["addresses", t.topic]),
  columns: [
    { title: "Address", class: "wide", cell: (t) => <Address text={t.topic} /> },
    { title: "Messages per second", class: "number", cell: (t) => rate(t.rate) },
  ],
};

function Busiest({ overview }: { overview: OverviewResponse }) {
  if (overview.busiest.length === 0) return null;
  const omitted: number = overview.busiest.length - top;
  return (
    <Panel title="Busiest addresses" aside={<a class="more-link" href={href(["addresses"], { order: "name" })}>All addresses</a>}>
      <Table layout={busyLayout} rows={overview.busiest.slice(0, top)} />
      {omitted > 0 ? <p class="note">and {overview.busiest.length === maxBusiest ? "at least " : ""}{omitted} more</p> : null}
    </Panel>
  );
}

function Sessions({ sessions, all }: { sessions: ListSessionsResponse; all: number }) {
  const list = sessions.sessions;
  if (list.length === 0) return null;
  return <Panel title="Connected clients" aside={more(list.length, all, href(["sessions"]))}><Table layout={sessionLayout} rows={list} /></Panel>;
}
