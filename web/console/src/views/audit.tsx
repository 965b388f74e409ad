import type { AuditRecord } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { exact, line } from "../format.ts";
import { anyOf, Choice, List, Period, Search, sinceMs, useRows } from "../list.tsx";
import { find, once, useLoad } from "../load.ts";
import { Facts, type Link, Page, Related, Status, text, type ViewProps } from "../page.tsx";
import { href, positionOf } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Address, Badge, Panel, Time } from "../ui.tsx";

const outcomeBadge = (r: AuditRecord): JSX.Element => <Badge tone={r.outcome === "ok" ? "green" : "red"}>{r.outcome}</Badge>;

/** The audit log, the newest first. */
export function Audit({ admin, route }: ViewProps): JSX.Element {
  const { kind, actor, page: token } = route.query;
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.listAudit({ ...paging, kind, actor, sinceMs: sinceMs(route) }, { signal });
    return { rows: r.records.map((record, index) => ({ record, index })), next: r.nextPageToken };
  });
  const layout: Layout<{ record: AuditRecord; index: number }> = {
    id: "audit", label: "Audit records", keyOf: ({ index }) => String(index),
    // A record has no id. Its URL has its fields, and the page at which the search for it starts.
    linkOf: ({ record: r }) => href(["audit", r.atMs.toString()], { kind: r.kind, actor: r.actor, action: r.action, target: r.target, outcome: r.outcome, after: token }),
    columns: [
      { title: "Time", cell: ({ record: r }) => <Time ms={r.atMs} /> },
      { title: "Actor", cell: ({ record: r }) => (r.actor ? <Address text={r.actor} /> : text("")) },
      { title: "Action", cell: ({ record: r }) => text(r.action) },
      { title: "Target and details", class: "wide", cell: ({ record: r }) => text(line([r.target, r.reason, r.detail].filter(Boolean).join(" · "))) },
      { title: "Outcome", cell: ({ record: r }) => outcomeBadge(r) },
      { title: "Count", class: "number", cell: ({ record: r }) => exact(r.count) },
    ],
  };
  return (
    <Page id="audit" title="Audit log" about="Connections, denials and operator actions, the newest first.">
      <List route={route} page={page} layout={layout} empty="No record matches.">
        <Choice route={route} name="kind" label="Kind" options={anyOf(["connect", "refusal", "grant", "rule", "operator", "task", "cleanup", "audit"])} />
        <Search route={route} name="actor" label="Actor" placeholder="all" />
        <Period route={route} label="Within" unset="any time" />
      </List>
    </Page>
  );
}

/** One audit record. */
export function AuditPage({ admin, route }: ViewProps): JSX.Element {
  const { kind, actor, action = "", target = "", outcome, after } = route.query;
  const loaded = useLoad(async (signal) => {
    const at = positionOf(route.path[1] ?? "");
    const matches = (r: AuditRecord): boolean => r.atMs === at && r.action === action && r.target === target && r.outcome === outcome;
    return await find("This record", (pageToken) => admin.listAudit({ kind, actor, sinceMs: at, pageToken }, { signal }), (r) => r.records.find(matches), after);
  }, once, href([], route.query));
  const r = loaded.value;
  const links: Link[] = [["Records of this actor", href(["audit"], { actor })]];
  if (kind === "refusal" && action === "send") links.push(["Explain this send", href(["rules"], { identity: actor, address: target })]);
  return (
    <Page id="audit-record" parent={["Audit log", href(["audit"])]} title="Audit record">
      <Status of={loaded} />
      {r ? (
        <Panel title="Record">
          <Facts facts={[
            ["First occurrence", new Date(Number(r.atMs)).toISOString()], ["Occurrences", exact(r.count)], ["Kind", r.kind], ["Actor", r.actor], ["Action", r.action],
            ["Target", r.target], ["Outcome", outcomeBadge(r)], ["Reason", r.reason], ["Details", r.detail], ["Gateway", r.gateway],
          ]} />
          <Related links={links} />
        </Panel>
      ) : null}
    </Page>
  );
}
