import type { ExplainSendResponse, Rule } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { Action, type Input, Result, type Values } from "../action.tsx";
import type { Operator } from "../admin.ts";
import { List, useRows } from "../list.tsx";
import { find, live, once, useLoad } from "../load.ts";
import { Facts, Page, Status, text, type ViewProps, when } from "../page.tsx";
import { filter, href } from "../route.ts";
import { type Layout, Table } from "../table.tsx";
import { Address, Badge, Field, Name, Panel } from "../ui.tsx";

const effectBadge = (r: Rule): JSX.Element => <Badge tone={r.effect === "deny" ? "red" : "green"}>{r.effect}</Badge>;

const layout: Layout<Rule> = {
  id: "rules", label: "Rules", keyOf: (r) => r.id.toString(), linkOf: (r) => href(["rules", r.id.toString()]),
  columns: [
    { title: "Rule", cell: (r) => `Rule ${r.id}` },
    { title: "Effect", cell: effectBadge },
    { title: "Principal", cell: (r) => <Address text={r.principal} /> },
    { title: "Action", cell: (r) => text(r.action) },
    { title: "Address", cell: (r) => <Address text={r.address} /> },
    { title: "Note", class: "wide", cell: (r) => text(r.note) },
  ],
};

const inputs: readonly Input[] = [
  { name: "effect", label: "Effect", options: ["deny", "allow"] },
  { name: "principal", label: "Principal", hint: "A pattern over identities, such as us::alice::*", required: true },
  { name: "action", label: "Action", options: ["send", "call", "observe", "kv:read", "kv:write", "task:manage", "grant:issue", "status:read"] },
  { name: "address", label: "Address", hint: "A pattern over addresses, such as ag::demo::*::*", required: true },
  { name: "grammar", label: "Grammar", options: ["strict", "subtree"] },
  { name: "note", label: "Note" },
];

async function addRule(admin: Operator, value: Values): Promise<JSX.Element> {
  const r = await admin.addRule({ rule: Object.fromEntries(inputs.map(({ name }) => [name, value(name)])) });
  return <Result title={r.created ? `Added rule ${r.rule?.id}` : `Rule ${r.rule?.id} is identical; nothing was added`} warnings={r.warnings.map((w) => w.text)} />;
}

/** The access rules, and the explanation of a decision. */
export function Rules({ admin, route }: ViewProps): JSX.Element {
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.listRules(paging, { signal });
    return { rows: r.rules, next: r.nextPageToken };
  });
  const add = <Action label="Add rule" question="Add a rule" inputs={inputs} run={(value) => addRule(admin, value)}>Every gateway applies it within two seconds.</Action>;
  return (
    <Page id="rules" title="Rules" about="Rules refine the default permissions. A deny rule always wins." actions={add}>
      <Explain admin={admin} route={route} />
      <List route={route} page={page} layout={layout} empty="There are no rules. The default permissions apply."><h2>All rules</h2></List>
    </Page>
  );
}

const verdict = (allowed: boolean, reason: string): JSX.Element => <span><Badge tone={allowed ? "green" : "red"}>{allowed ? "allowed" : "denied"}</Badge> <Name text={reason} /></span>;

function Decision({ decision: d }: { decision: ExplainSendResponse }): JSX.Element {
  return (
    <div class="stack" data-testid="decision" data-allowed={String(d.allowed)}>
      <Facts facts={[
        ["Decision", verdict(d.allowed, d.reason)], ["Without rules", verdict(d.allowedWithoutRules, d.reasonWithoutRules)],
        ["Workspace", d.workspaceFrom ? `${d.workspace}, from the ${d.workspaceFrom}` : "unknown; the decision may differ by workspace"],
        ["Matching rules", d.rules.length === 0 && "none"],
      ]} />
      {d.rules.length > 0 ? <Table layout={{ ...layout, id: "matching", label: "Matching rules" }} rows={d.rules} /> : null}
    </div>
  );
}

function Explain({ admin, route }: ViewProps): JSX.Element {
  const { identity = "", address = "", workspaces = "" } = route.query;
  const asked = identity !== "" && address !== "";
  const key = JSON.stringify([identity, address, workspaces]);
  const loaded = useLoad(
    async (signal) => (asked ? await admin.explainSend({ identity, address, workspaces: workspaces.split(/\s+/).filter(Boolean) }, { signal }) : null), live, key,
  );
  const submit = (e: JSX.TargetedSubmitEvent<HTMLFormElement>): void => {
    e.preventDefault();
    filter(Object.fromEntries([...new FormData(e.currentTarget)].map(([name, value]) => [name, String(value).trim()])));
    loaded.again();
  };
  return (
    <Panel title="Explain a send">
      <form class="bar-form" onSubmit={submit}>
        <Field label="Sender" name="identity" defaultValue={identity} placeholder="us::alice::cli" required />
        <Field label="Target address" name="address" defaultValue={address} placeholder="ag::demo::echo::1" required />
        <Field label="Workspaces of its credential" name="workspaces" defaultValue={workspaces} placeholder="optional" />
        <button type="submit" class="primary">Explain</button>
      </form>
      {asked ? <Status of={loaded} /> : null}
      {loaded.value && loaded.error === "" ? <Decision decision={loaded.value} /> : null}
    </Panel>
  );
}

/** One rule. */
export function RulePage({ admin, route }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const loaded = useLoad((signal) => find(`Rule ${id}`, (pageToken) => admin.listRules({ pageToken }, { signal }), (r) => r.rules.find((x) => x.id.toString() === id)), once);
  const r = loaded.value;
  const remove = r && (
    <Action label="Remove rule" question={`Remove rule ${id}?`} destructive done={() => { location.hash = href(["rules"]); }} run={async () => void (await admin.removeRule({ id: r.id }))}>
      Within two seconds, it no longer {r.effect === "deny" ? "denies" : "allows"} <Address text={r.principal} /> the action <Name text={r.action} /> on <Address text={r.address} />.
    </Action>
  );
  return (
    <Page id="rule" parent={["Rules", href(["rules"])]} title={<Name text={`Rule ${id}`} />} actions={remove}>
      <Status of={loaded} />
      {r ? (
        <Panel title="Rule">
          <Facts facts={[
            ["Effect", effectBadge(r)], ["Principal", r.principal], ["Action", r.action], ["Address", r.address], ["Grammar", r.grammar], ["Note", r.note],
            ["Created", when(r.createdAt)], ["Created by", r.createdBy],
          ]} />
        </Panel>
      ) : null}
    </Page>
  );
}
