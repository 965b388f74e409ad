import type { GatewayState, OverviewResponse } from "@aether-gateway/sdk/gen/aether/admin/v1/console_pb";
import type { ListSessionsResponse, ListTopicsResponse, Topic } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { useRef, useState } from "preact/hooks";
import type { Operator } from "./admin.ts";
import { Bar, Spark, useTrail, type Part } from "./chart.tsx";
import { count, rate, span } from "./format.ts";
import { usePoll } from "./poll.ts";
import { Address, Badge, Empty, Name, Panel, Time, Trouble } from "./ui.tsx";

/** How often the view is brought up to date, in milliseconds. */
const every = 2000;

interface Seen {
  overview: OverviewResponse;
  topics: ListTopicsResponse;
  sessions: ListSessionsResponse;
}

/** The deployment as it is now. */
export function Live({ admin, token }: { admin: Operator; token: string }) {
  const [prefix, setPrefix] = useState("");
  const { value, at, error } = usePoll<Seen>(
    async (signal) => {
      const [overview, topics, sessions] = await Promise.all([
        admin.overview({}, { signal }),
        admin.listTopics({ prefix }, { signal }),
        admin.listSessions({ pageSize: 100 }, { signal }),
      ]);
      return { overview, topics, sessions };
    },
    every,
    [token, prefix],
  );
  return (
    <div class={value && error !== "" ? "view stale" : "view"} data-testid="view-live">
      <h1 class="sr">Live</h1>
      <Trouble text={error} />
      {value && error !== "" ? <p class="as-of" data-testid="as-of">Last updated <Time ms={at} />. The data may be out of date.</p> : null}
      {value === undefined && error === "" ? <p class="loading">Loading…</p> : null}
      {value ? <Tiles {...value} /> : null}
      {value ? (
        <div class="columns">
          <Crowd overview={value.overview} />
          <Gateways overview={value.overview} />
        </div>
      ) : null}
      {value || prefix !== "" ? <Topics topics={value?.topics} overview={value?.overview} prefix={prefix} setPrefix={setPrefix} /> : null}
      {value ? <Sessions sessions={value.sessions} all={sessionsOf(value.overview)} /> : null}
    </div>
  );
}

const sessionsOf = (o: OverviewResponse) => o.gateways.reduce((n, g) => n + Number(g.sessionCount), 0);

function Tile({ id, title, value, note, trail, tone }: { id: string; title: string; value: string; note: string; trail: readonly number[]; tone: string }) {
  return (
    <div class="tile" data-testid={`tile-${id}`}>
      <div class="tile-text">
        <p class="tile-title">{title}</p>
        <p class="value">{value}</p>
        <p class="note">{note}</p>
      </div>
      <Spark values={trail} tone={tone} />
    </div>
  );
}

function Tiles({ overview, topics }: Seen) {
  const at = Number(overview.atMs);
  const sessions = sessionsOf(overview);
  const waiting = topics.topics.reduce((n, t) => n + Number(t.backlog), 0);
  const oldest = topics.topics.reduce((ms, t) => (t.oldestUnreadMs > 0n && (ms === 0 || Number(t.oldestUnreadMs) < ms) ? Number(t.oldestUnreadMs) : ms), 0);
  const exact = topics.nextPageToken === "" && topics.topics.every((t) => t.backlogExact);
  const ready = overview.gateways.filter((g) => g.ready).length;
  const broken = brokenParts(overview.gateways);
  const all = overview.gateways.length + overview.unanswered.length;
  return (
    <div class="tiles">
      <Tile id="sessions" title="Sessions" value={count(sessions)} note={kindsNote(overview)} trail={useTrail(sessions, at)} tone="blue" />
      <Tile id="rate" title="Messages per second" value={rate(overview.rate)} note={busiest(overview)} trail={useTrail(overview.rate, at)} tone="accent" />
      <Tile
        id="waiting" title="Backlog" value={`${count(waiting)}${exact ? "" : "+"}`}
        note={oldest > 0 ? `oldest: ${span(at - oldest)}` : "no overdue messages"} trail={useTrail(waiting, at)} tone="amber"
      />
      <Tile
        id="gateways" title="Gateways ready" value={`${ready} of ${all}`}
        note={broken > 0 ? `${broken} ${broken === 1 ? "dependency" : "dependencies"} unhealthy` : "all dependencies healthy"}
        trail={useTrail(ready, at)} tone={ready < all || broken > 0 ? "red" : "green"}
      />
    </div>
  );
}

const brokenParts = (list: readonly GatewayState[]) => list.reduce((n, g) => n + g.dependencies.filter((d) => !d.ok).length, 0);

function busiest(o: OverviewResponse): string {
  const n = o.busiest.length;
  return n === 0 ? "no recent messages" : `to ${n}${n === 20 ? " or more" : ""} ${n === 1 ? "address" : "addresses"}`;
}

/** How the kinds are shown, in the order in which they are. */
const kinds: readonly (readonly [kind: string, label: string, tone: string])[] = [
  ["agent", "agents", "accent"],
  ["user", "users", "blue"],
  ["unique_task", "unique tasks", "violet"],
  ["non_unique_task", "tasks", "pink"],
  ["service", "services", "amber"],
  ["bridge", "bridges", "green"],
  ["orchestrator", "orchestrators", "brown"],
  ["workflow_engine", "workflow engines", "red"],
  ["metrics_bridge", "metrics bridges", "grey"],
];

const toneOf = (kind: string) => kinds.find(([k]) => k === kind)?.[2] ?? "grey";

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
  return said.length > 0 ? said.join(" · ") : "no clients connected";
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
            {s.space === "" ? <span class="faint">no workspace</span> : <Name text={s.space} />}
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
              <span><b>{count(g.refused)}</b> refused</span>
              <span><b>{count(g.redelivered)}</b> again</span>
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

type Order = "waiting" | "rate" | "name";

const orders: Record<Order, (a: Topic, b: Topic) => number> = {
  waiting: (a, b) => Number(b.backlog - a.backlog) || b.rate - a.rate || (a.topic < b.topic ? -1 : 1),
  rate: (a, b) => b.rate - a.rate || Number(b.backlog - a.backlog) || (a.topic < b.topic ? -1 : 1),
  name: (a, b) => (a.topic < b.topic ? -1 : 1),
};

function Topics({ topics, overview, prefix, setPrefix }: { topics: ListTopicsResponse | undefined; overview: OverviewResponse | undefined; prefix: string; setPrefix: (p: string) => void }) {
  const [order, setOrder] = useState<Order>("waiting");
  const list = [...(topics?.topics ?? [])].sort(orders[order]);
  const most = Math.max(1, ...list.map((t) => Number(t.backlog)));
  const fastest = Math.max(0.1, ...list.map((t) => t.rate));
  const at = Number(overview?.atMs ?? 0n);
  const head = (o: Order, label: string, name = "") => (
    <th scope="col" class={name} aria-sort={order === o ? (o === "name" ? "ascending" : "descending") : "none"}>
      <button type="button" class="sort" onClick={() => setOrder(o)}>{label}<span aria-hidden="true">{order === o ? (o === "name" ? " ↑" : " ↓") : ""}</span></button>
    </th>
  );
  return (
    <Panel
      title="Addresses"
      aside={<label class="inline">Prefix <input value={prefix} maxLength={256} placeholder="ag::demo" spellcheck={false} autocomplete="off" onInput={(e) => setPrefix(e.currentTarget.value.trim())} /></label>}
    >
      {list.length === 0 ? <Empty title={prefix === "" ? "Nothing has been sent yet." : "No address has this prefix."} /> : (
        <div class="scroll">
          <table data-testid="topics" aria-label="Addresses">
            <thead>
              <tr>{head("name", "Address")}{head("rate", "Rate (msg/s)", "number")}{head("waiting", "Backlog", "number")}<th scope="col">Oldest</th><th scope="col">Consumer</th></tr>
            </thead>
            <tbody>
              {list.map((t) => (
                <tr key={t.topic} data-id={t.topic}>
                  <td><Address text={t.topic} /></td>
                  <td class="number meter"><span class="meter-fill tone-accent" style={{ width: `${(100 * t.rate) / fastest}%` }} /><span class="meter-text">{rate(t.rate)}</span></td>
                  <td class="number meter"><span class="meter-fill tone-amber" style={{ width: `${(100 * Number(t.backlog)) / most}%` }} /><span class="meter-text">{count(t.backlog)}{t.backlogExact ? "" : "+"}</span></td>
                  <td>{t.oldestUnreadMs > 0n ? span(at - Number(t.oldestUnreadMs)) : <span class="faint">–</span>}</td>
                  <td>{t.connected ? <Badge tone="green">connected</Badge> : t.backlog > 0n ? <Badge tone="amber">offline</Badge> : <span class="faint">–</span>}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {topics && topics.nextPageToken !== "" ? <p class="note">Showing the first {list.length} by name. Enter a prefix to find others.</p> : null}
    </Panel>
  );
}

function Sessions({ sessions, all }: { sessions: ListSessionsResponse; all: number }) {
  const list = sessions.sessions;
  if (list.length === 0) return null;
  return (
    <Panel title="Connected clients">
      <div class="scroll">
        <table data-testid="sessions" aria-label="Sessions">
          <thead><tr><th scope="col">Identity</th><th scope="col">Kind</th><th scope="col">Workspace</th><th scope="col">Gateway</th><th scope="col">Since</th></tr></thead>
          <tbody>
            {list.map((s) => (
              <tr key={s.sessionId} data-id={s.identity}>
                <td><Address text={s.identity} /></td>
                <td><Badge tone={toneOf(s.kind)}>{s.kind.replaceAll("_", " ")}</Badge></td>
                <td>{s.workspace ? <Name text={s.workspace} /> : <span class="faint">–</span>}</td>
                <td><Name text={s.gateway} /></td>
                <td><Time ms={s.connectedAt * 1000n} /></td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {list.length < all ? <p class="note">The first {list.length} of {count(all)}; <code>gateway sessions list</code> shows all.</p> : null}
    </Panel>
  );
}
