import type { OverviewResponse } from "@aether-gateway/sdk/gen/aether/admin/v1/console_pb";
import type { TotalsResponse } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import type { JSX } from "preact";
import { counted, exact, span } from "./format.ts";
import { slowDeliveries } from "./health.ts";
import { href } from "./route.ts";
import { type Layout, Table } from "./table.tsx";
import { Address, Badge, Panel } from "./ui.tsx";

interface Row {
  kind: "launch" | "unserved" | "retry" | "slow";
  address: string;
  problem: string;
  /** The page that has the cause. */
  link: string;
}

const tones: Readonly<Record<Row["kind"], string>> = { launch: "red", unserved: "amber", retry: "amber", slow: "blue" };

const shownSlow: number = 5;

const layout: Layout<Row> = {
  id: "failing", label: "Failing or slow addresses", keyOf: (r: Row): string => `${r.kind} ${r.address}`, linkOf: (r: Row): string => r.link,
  columns: [
    { title: "Address", class: "wide", cell: (r: Row): JSX.Element => <Address text={r.address} /> },
    { title: "Problem", cell: (r: Row): JSX.Element => <Badge tone={tones[r.kind]}>{r.problem}</Badge> },
  ],
};

/** The addresses whose launches fail, whose work has no worker, whose messages are retried, or whose handlers take long. */
export function Failing({ overview, totals: { failures, unserved, unservedCount } }: { overview: OverviewResponse; totals: TotalsResponse }): JSX.Element | null {
  const row = (kind: Row["kind"], address: string, problem: string, link: string = href(["addresses", address])): Row => ({ kind, address, problem, link });
  const slow = slowDeliveries(overview);
  const rows: Row[] = [
    ...(failures?.launches ?? []).map((l): Row => row("launch", l.address, "launch failed", href(["tasks", l.taskId]))),
    ...unserved.map((u): Row => row("unserved", u.address, `no worker or launcher; work has waited for ${span(Number(overview.atMs - u.oldestMs))}`)),
    ...(failures?.retried ?? []).map((r): Row => row("retry", r.address, `${counted(r.messages, "message")} being retried`)),
    ...slow.slice(0, shownSlow).map((d): Row => row("slow", d.address, `a message open for ${span(Number(d.openMs))}${d.failedTries > 0 ? `, after ${counted(d.failedTries, "failed try", "failed tries")}` : ""}`)),
  ];
  const more = (kind: Row["kind"], all: bigint | number, what: string): string[] => {
    const n: number = Number(all) - rows.filter((r: Row): boolean => r.kind === kind).length;
    return n > 0 ? [`${exact(n)} more ${what}`] : [];
  };
  const omitted: string[] = [
    ...more("launch", failures?.failingLaunches ?? 0, "with a failed launch"), ...more("unserved", unservedCount, "without a worker"),
    ...more("retry", failures?.retriedAddresses ?? 0, "with retries"), ...more("slow", slow.length, "with a slow message"),
  ];
  if (rows.length === 0) return null;
  return (
    <Panel title="Failing or slow" class="card-list" aside={omitted.length > 0 ? <span class="note" data-testid="omitted">and {omitted.join(", ")}</span> : null}>
      <Table layout={layout} rows={rows} />
    </Panel>
  );
}
