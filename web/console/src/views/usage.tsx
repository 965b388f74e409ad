import type { Usage } from "@aether-gateway/sdk/gen/aether/admin/v1/users_pb";
import type { JSX } from "preact";
import { useCredential } from "../credentials.ts";
import { exact, size } from "../format.ts";
import { Choice, List, type Option, Search, useRows } from "../list.tsx";
import { once } from "../load.ts";
import { Facts, Page, text, type ViewProps } from "../page.tsx";
import type { Layout } from "../table.tsx";
import { Panel } from "../ui.tsx";

const dayMs: number = 86_400_000;
const groupings: readonly Option[] = [["", "day"], ["user", "user"], ["agent", "agent"], ["model", "model"], ["workspace", "workspace"]];
const periods: readonly Option[] = [["1", "today"], ["", "the last 7 days"], ["30", "the last 30 days"]];
const measures = [["Calls", "calls", exact], ["Input tokens", "inputTokens", exact], ["Output tokens", "outputTokens", exact], ["Stored", "storedBytes", size]] as const;

const tokensOf = (u: Usage): number => Number(u.inputTokens + u.outputTokens);

/** Adds daily totals to the sums of their names. */
export function addUsage(sums: Map<string, Usage>, daily: readonly Usage[], nameOf: (u: Usage) => string): void {
  for (const usage of daily) {
    const sum = { ...usage, name: nameOf(usage) };
    for (const [, key] of measures) sum[key] += sums.get(sum.name)?.[key] ?? 0n;
    sums.set(sum.name, sum);
  }
}

/** The calls, model tokens and storage of a period. */
export function UsagePage({ admin, route, viewer }: ViewProps): JSX.Element {
  const own: readonly string[] = useCredential("operator")?.workspaces ?? [];
  const { by, days, workspace = viewer ? own[0] : "" } = route.query;
  const page = useRows(route, once, async ({ pageSize, pageToken: first }, signal) => {
    const sinceMs = BigInt(Date.now() - ((Number.parseInt(days ?? "", 10) || 7) - 1) * dayMs);
    const sums = new Map<string, Usage>();
    let pageToken = "";
    do {
      const r = await admin.listUsage({ by: by || "workspace", workspace, sinceMs, pageToken }, { signal });
      addUsage(sums, r.usage, (u) => (by ? u.name : u.day));
      pageToken = r.nextPageToken;
    } while (pageToken !== "");
    const all = by ? [...sums.values()].sort((a, b) => tokensOf(b) - tokensOf(a) || Number(b.calls - a.calls)) : [...sums.values()].reverse();
    const end = Number(first) + pageSize;
    return { rows: all.slice(Number(first), end), next: end < all.length ? String(end) : "", total: BigInt(all.length) };
  });
  const layout: Layout<Usage> = {
    id: "usage", label: "Usage", keyOf: (u) => u.name,
    columns: [
      { title: by ? "Name" : "Day", class: "wide", cell: (u) => text(u.name.replace(/^us::/, "")) },
      ...measures.map(([title, key, format]) => ({ title, class: "number" as const, cell: (u: Usage) => format(u[key]) })),
    ],
  };
  const totals = measures.map(([title, key, format]) => [title, format((page.value?.rows ?? []).reduce((sum, u) => sum + u[key], 0n))] as const);
  return (
    <Page id="usage" title="Usage" about="Model tokens are as the agents have reported them. Days are in UTC.">
      <div class="usage-list">
        <List route={route} page={page} layout={layout} empty="There is no usage in this period.">
          <Choice route={route} name="by" label="Group by" options={groupings} />
          <Choice route={route} name="days" label="Period" options={periods} />
          {viewer
            ? <Choice route={route} name="workspace" label="Workspace" options={own.map((name, i) => [i === 0 ? "" : name, name])} />
            : <Search route={route} name="workspace" label="Workspace" placeholder="all" />}
        </List>
      </div>
      {page.value && !by ? <Panel title="Total" class="figures"><Facts facts={totals} /></Panel> : null}
    </Page>
  );
}
