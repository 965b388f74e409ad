import type { ListSessionsResponse, Session } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { Action } from "../action.tsx";
import { anyOf, Choice, List, Search, useRows } from "../list.tsx";
import { live, useLoad } from "../load.ts";
import { addressLink, Facts, itemLink, Page, Related, Status, text, type ViewProps, when } from "../page.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Address, Badge, Empty, Panel, Trouble } from "../ui.tsx";

/** The kinds of principals, in the order in which the console shows them. */
export const kinds: readonly (readonly [kind: string, label: string, tone: string])[] = [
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

/** Returns the colour of a kind. */
export const toneOf = (kind: string): string => kinds.find(([k]) => k === kind)?.[2] ?? "grey";

const kindBadge = (s: Session): JSX.Element => <Badge tone={toneOf(s.kind)}>{s.kind.replaceAll("_", " ")}</Badge>;

/** The table of sessions. */
export const sessionLayout: Layout<Session> = {
  id: "sessions", label: "Sessions", keyOf: (s) => s.sessionId, linkOf: (s) => href(["sessions", s.identity]), attributesOf: (s) => ({ "data-id": s.identity }),
  columns: [
    { title: "Identity", class: "wide", cell: (s) => <Address text={s.identity} /> },
    { title: "Kind", cell: kindBadge },
    { title: "Workspace", cell: (s) => text(s.workspace) },
    { title: "Gateway", cell: (s) => text(s.gateway) },
    { title: "Since", cell: (s) => when(s.connectedAt) },
  ],
};

const unanswered = (r: ListSessionsResponse): string => (r.unanswered.length > 0 ? `Sessions may be missing: no response from ${r.unanswered.join(", ")}.` : "");

/** The sessions of all gateways. */
export function Sessions({ admin, route }: ViewProps): JSX.Element {
  const { prefix: identityPrefix, workspace, kind } = route.query;
  const filtered = Boolean(identityPrefix || workspace || kind);
  const page = useRows(route, live, async (paging, signal) => {
    const [r, overview] = await Promise.all([
      admin.listSessions({ ...paging, identityPrefix, workspace, kind }, { signal }), filtered ? undefined : admin.overview({}, { signal }),
    ]);
    return { rows: r.sessions, next: r.nextPageToken, total: overview?.gateways.reduce((n, g) => n + g.sessionCount, 0n), warning: unanswered(r) };
  });
  return (
    <Page id="sessions" title="Sessions">
      <List route={route} page={page} layout={sessionLayout} empty={filtered ? "No session matches." : "No clients are connected."}>
        <Search route={route} name="prefix" label="Identity (prefix)" placeholder="ag::demo::" />
        <Search route={route} name="workspace" label="Workspace" placeholder="all" />
        <Choice route={route} name="kind" label="Kind" options={anyOf(kinds.map(([k]) => k))} />
      </List>
    </Page>
  );
}

/** The sessions of one identity. Its URL outlasts a reconnect. */
export function SessionPage({ admin, route }: ViewProps): JSX.Element {
  const identity = route.path[1] ?? "";
  const loaded = useLoad((signal) => admin.listSessions({ identityPrefix: identity, pageSize: 50 }, { signal }), live);
  const sessions = loaded.value?.sessions.filter((s) => s.identity === identity);
  const shown: Session | undefined = sessions?.[0];
  const changed = async (): Promise<string | false> => {
    const now: ListSessionsResponse = await admin.listSessions({ identityPrefix: identity, pageSize: 50 });
    return now.unanswered.length === 0 && !now.sessions.some((s) => s.sessionId === shown?.sessionId) && "This session has ended meanwhile.";
  };
  const kick = shown ? (
    <Action
      label="Kick" question={`Disconnect ${identity}?`} destructive inputs={[{ name: "reason", label: "Reason", hint: "The client receives this text." }]} changed={changed}
      run={async (value) => void (await admin.kickSession({ target: shown.sessionId, reason: value("reason") }))}
    >
      Its credential stays valid, so the client can connect again. Its unacknowledged messages stay pending.
    </Action>
  ) : null;
  return (
    <Page id="session" parent={["Sessions", href(["sessions"])]} title={<Address text={identity} />} actions={kick}>
      <Status of={loaded} />
      <Trouble text={loaded.value ? unanswered(loaded.value) : ""} />
      {sessions?.length === 0 ? <Empty title="This identity is not connected." /> : null}
      {sessions?.map((s) => (
        <Panel key={s.sessionId} title="Session">
          <Facts facts={[
            ["Session", s.sessionId], ["Kind", kindBadge(s)], ["Address", addressLink(s.identity)], ["Workspace", itemLink("workspaces", s.workspace)],
            ["Gateway", s.gateway], ["Remote address", s.peer], ["Connected", when(s.connectedAt)], ["Credential expires", when(s.expiresAt) ?? "never"],
          ]} />
        </Panel>
      ))}
      <Related links={[["Tasks", href(["tasks"], { identity })], ["Audit records", href(["audit"], { actor: identity })], ["Explain a send", href(["rules"], { identity })]]} />
    </Page>
  );
}
