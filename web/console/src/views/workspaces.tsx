import type { Member, Workspace, WorkspaceStorage } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { Action, Result } from "../action.tsx";
import { counted, size } from "../format.ts";
import { List, useRows } from "../list.tsx";
import { find, once, useLoad } from "../load.ts";
import { Facts, none, Page, Related, Status, text, type ViewProps, when } from "../page.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Badge, Name } from "../ui.tsx";

const layout: Layout<Workspace> = {
  id: "workspaces", label: "Workspaces", keyOf: (w) => w.name, linkOf: (w) => href(["workspaces", w.name]),
  columns: [
    { title: "Workspace", class: "wide", cell: (w) => text(w.name) },
    { title: "Created by", cell: (w) => text(w.createdBy) },
    { title: "Created", cell: (w) => when(w.createdAt) ?? none() },
  ],
};

/** The workspaces, by name. */
export function Workspaces({ admin, route }: ViewProps): JSX.Element {
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.listWorkspaces(paging, { signal });
    return { rows: r.workspaces, next: r.nextPageToken };
  });
  const create = (
    <Action
      label="Create workspace" question="Create a workspace" inputs={[{ name: "name", label: "Name", required: true }]}
      run={async (value) => ((await admin.createWorkspace({ name: value("name") })).created ? undefined : <Result title={`The workspace ${value("name")} exists already`} />)}
      done={(value) => { location.hash = href(["workspaces", value("name")]); }}
    />
  );
  return (
    <Page id="workspaces" title="Workspaces" actions={create}>
      <List route={route} page={page} layout={layout} empty="There are no workspaces."><h2>By name</h2></List>
    </Page>
  );
}

/** A workspace with its storage and its members. */
export function WorkspacePage({ admin, route }: ViewProps): JSX.Element {
  const name = route.path[1] ?? "";
  const read = (signal?: AbortSignal): Promise<Workspace> =>
    find(`The workspace ${name}`, (pageToken) => admin.listWorkspaces({ pageToken, withStorage: true }, { signal }), (r) => r.workspaces.find((w) => w.name === name));
  const loaded = useLoad(read, once);
  const w = loaded.value;
  const remove = w && (
    <Action
      label="Delete workspace" question={`Delete the workspace ${name}?`} destructive typed={name} done={() => { location.hash = href(["workspaces"]); }}
      changed={async () => (await read()).createdAt !== w.createdAt && "The workspace has been deleted meanwhile, and a new one has its name."}
      run={async () => {
        const r = await admin.deleteWorkspace({ name });
        return <Result title={`Deleted the workspace ${name}`} warnings={r.warnings}><p>The gateway revoked {counted(r.revokedKeys.length, "API key")}.</p></Result>;
      }}
    >
      This ends its sessions, removes its members, revokes the API keys scoped only to it, and discards its messages. It cannot be undone.
    </Action>
  );
  return (
    <Page id="workspace" parent={["Workspaces", href(["workspaces"])]} title={<Name text={name} />} actions={remove}>
      <Status of={loaded} />
      {w ? (
        <>
          <section class="panel" aria-label="Summary">
            <Facts facts={[["Created", when(w.createdAt)], ["Created by", w.createdBy]]} />
            <Related links={[
              ["Sessions", href(["sessions"], { workspace: name })], ["Agents", href(["agents"], { workspace: name })], ["Tasks", href(["tasks"], { workspace: name })],
              ["Agents' backlogs", href(["addresses"], { prefix: `ag::${name}::` })], ["Watch new messages", href(["tail"], { target: name })],
            ]} />
          </section>
          {w.storage ? <Storage of={w.storage} /> : null}
          <Members admin={admin} route={route} />
        </>
      ) : null}
    </Page>
  );
}

function Storage({ of: s }: { of: WorkspaceStorage }): JSX.Element {
  return (
    <section class="panel" aria-label="Storage">
      <h2>Storage</h2>
      <Facts facts={[
        ["Stored", size(s.total)], ["Quota", s.quota > 0n ? size(s.quota) : "no limit"], ["Messages", size(s.messages)], ["Dead letters", size(s.deadLetters)],
        ["Tasks and calls", size(s.tasks)], ["Task events", size(s.taskEvents)], ["Keys", size(s.keys)], ["Cards", size(s.cards)], ["Grants", size(s.grants)], ["Files", size(s.files)],
      ]} />
    </section>
  );
}

const overrides: Readonly<Record<string, string>> = { in: "added by an operator", out: "excluded by an operator" };

function Members({ admin, route }: ViewProps): JSX.Element {
  const workspace = route.path[1] ?? "";
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.listMembers({ ...paging, workspace }, { signal });
    return { rows: r.members, next: r.nextPageToken };
  });
  const override = async (user: string, ruling: string): Promise<undefined> => void (await admin.ruleMember({ workspace, user, ruling }));
  const changed = async ({ user, ruling }: Member): Promise<string | false> => {
    const now: Member = await find(`The member ${user}`, (pageToken) => admin.listMembers({ workspace, pageToken }), (r) => r.members.find((m) => m.user === user));
    return now.ruling !== ruling && `The override has changed meanwhile, and is now: ${overrides[now.ruling] ?? "none"}.`;
  };
  const actions = (m: Member): JSX.Element => (
    <span class="row-actions">
      {m.ruling === "out" ? null : (
        <Action label="Exclude" question={`Exclude ${m.user} from ${workspace}?`} small destructive changed={() => changed(m)} run={() => override(m.user, "out")}>
          This ends their sessions in the workspace. They cannot return, whatever their credential says.
        </Action>
      )}
      {overrides[m.ruling] ? (
        <Action label="Clear override" question={`Clear the override for ${m.user}?`} small changed={() => changed(m)} run={() => override(m.user, "none")}>
          Their credential then decides whether they are a member.
        </Action>
      ) : null}
    </span>
  );
  const members: Layout<Member> = {
    id: "members", label: "Members", keyOf: (m) => m.user, linkOf: (m) => href(["sessions"], { prefix: `us::${m.user}::` }),
    columns: [
      { title: "User", class: "wide", cell: (m) => text(m.user) },
      { title: "Member", cell: (m) => <Badge tone={m.member ? "green" : "grey"}>{m.member ? "yes" : "no"}</Badge> },
      { title: "Override", cell: (m) => overrides[m.ruling] ?? none() },
      { title: "Credential until", cell: (m) => when(m.until) ?? none() },
      { title: "Actions", cell: actions },
    ],
  };
  return (
    <List route={route} page={page} layout={members} empty="This workspace has no members.">
      <h2>Members</h2>
      <Action label="Add member" question={`Add a member to ${workspace}`} small inputs={[{ name: "user", label: "User", required: true }]} run={(value) => override(value("user"), "in")}>
        The user becomes a member, whatever their credential says.
      </Action>
    </List>
  );
}
