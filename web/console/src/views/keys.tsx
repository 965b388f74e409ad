import type { Key } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { Action, type Input, Result, type Values } from "../action.tsx";
import type { Operator } from "../admin.ts";
import { Copyable } from "../content.tsx";
import { List, useRows } from "../list.tsx";
import { find, once, useLoad } from "../load.ts";
import { Facts, Page, Status, text, type ViewProps, when } from "../page.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Badge, Name, Panel } from "../ui.tsx";

function stateBadge(k: Key): JSX.Element {
  if (k.revokedAt > 0n) return <Badge tone="red">revoked</Badge>;
  return k.expiresAt > 0n && Number(k.expiresAt) * 1000 <= Date.now() ? <Badge tone="grey">expired</Badge> : <Badge tone="green">valid</Badge>;
}

const layout: Layout<Key> = {
  id: "keys", label: "API keys", keyOf: (k) => k.keyId, linkOf: (k) => href(["keys", k.keyId]),
  columns: [
    { title: "Name", cell: (k) => text(k.name || k.keyId) },
    { title: "State", cell: stateBadge },
    { title: "Kind", cell: (k) => text(k.kind) },
    { title: "Workspaces", class: "wide", cell: (k) => text(k.workspaces.join(", ")) },
    { title: "Last used", cell: (k) => when(k.usedAt) ?? "never" },
    { title: "Expires", cell: (k) => when(k.expiresAt) ?? "never" },
  ],
};

const lifetimes: Readonly<Record<string, number>> = { "in 30 days": 30, "in 1 day": 1, "in 365 days": 365, never: 0 };

/** The fields that each kind of credential needs. */
const kinds: Readonly<Record<string, readonly string[]>> = {
  agent: ["workspaces", "implementation", "specifier"], task: ["workspaces", "implementation"], user: ["user"], service: ["implementation", "specifier"],
  bridge: ["implementation", "specifier"], orchestrator: ["implementation", "specifier"], workflow_engine: ["specifier"], metrics_bridge: ["specifier"],
  viewer: ["workspaces"], operator: [],
};

const claim = (name: string, label: string, hint?: string): Input => ({ name, label, hint, required: (value: Values) => kinds[value("kind")]?.includes(name) ?? false });

const inputs: readonly Input[] = [
  { name: "name", label: "Name", required: true },
  { name: "kind", label: "Kind", options: Object.keys(kinds) },
  claim("workspaces", "Workspaces", "Separate them with spaces. * means all, except for an agent, a task, a user or a viewer."),
  claim("implementation", "Implementation"),
  claim("specifier", "Specifier", "* means all."),
  claim("user", "User", "Only for the kind user."),
  { name: "expires", label: "Expires", options: Object.keys(lifetimes) },
];

async function createKey(admin: Operator, value: Values): Promise<JSX.Element> {
  const days = lifetimes[value("expires")] ?? 0;
  const r = await admin.createKey({
    key: {
      name: value("name"), kind: value("kind"), workspaces: value("workspaces").split(/\s+/).filter(Boolean), implementation: value("implementation"),
      specifier: value("specifier"), user: value("user"), expiresAt: days > 0 ? BigInt(Math.floor(Date.now() / 1000) + days * 86_400) : 0n,
    },
  });
  return <Result title={`Created the key ${value("name")}`} warnings={r.warnings}><p>Copy it now. The gateway cannot show it again.</p><Copyable label="the key" text={r.apiKey} /></Result>;
}

/** The API keys, without their secrets. */
export function Keys({ admin, route }: ViewProps): JSX.Element {
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.listKeys(paging, { signal });
    return { rows: r.keys, next: r.nextPageToken };
  });
  return (
    <Page id="keys" title="API keys" actions={<Action label="Create key" question="Create an API key" inputs={inputs} run={(value) => createKey(admin, value)} />}>
      <List route={route} page={page} layout={layout} empty="There are no API keys."><h2>In order of creation</h2></List>
    </Page>
  );
}

/** One API key. */
export function KeyPage({ admin, route }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const loaded = useLoad((signal) => find(`The key ${id}`, (pageToken) => admin.listKeys({ pageToken }, { signal }), (r) => r.keys.find((k) => k.keyId === id)), once);
  const k = loaded.value;
  const revoke = k?.revokedAt === 0n && (
    <Action label="Revoke" question={`Revoke the key ${k.name || id}?`} destructive run={async () => void (await admin.revokeKey({ key: id }))}>
      Its sessions end on every gateway within two seconds. This cannot be undone.
    </Action>
  );
  return (
    <Page id="key" parent={["API keys", href(["keys"])]} title={<><Name text={k?.name || id} /> {k ? stateBadge(k) : null}</>} actions={revoke}>
      <Status of={loaded} />
      {k ? (
        <Panel title="Key">
          <Facts facts={[
            ["Id", k.keyId], ["Kind", k.kind], ["Workspaces", k.workspaces.join(", ")], ["Implementation", k.implementation], ["Specifier", k.specifier], ["User", k.user],
            ["Subject", k.subject], ["Roles", k.roles.join(", ")], ["Created", when(k.createdAt)], ["Created by", k.createdBy], ["Last used", when(k.usedAt) ?? "never"],
            ["Expires", when(k.expiresAt) ?? "never"], ["Revoked", when(k.revokedAt)], ["Revoked by", k.revokedBy],
          ]} />
        </Panel>
      ) : null}
    </Page>
  );
}
