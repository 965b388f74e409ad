import type { Call } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import type { JSX } from "preact";
import { agentOf, explain, gist, stateOf, userOf } from "../calltree.ts";
import { elapsed, exact, line, plain } from "../format.ts";
import { anyOf, Choice, List, PeriodOrRange, rangeMs, Search, sinceMs, useRows } from "../list.tsx";
import { live, once } from "../load.ts";
import { Page, type ViewProps, when } from "../page.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Badge, Name } from "../ui.tsx";
import { statusBadge } from "./tasks.tsx";

const waiting = ["waiting_input", "waiting_authority", "waiting_dependency", "hibernated"];

/** Returns the start of a call's request, or else a description. */
export const titleOf = (c: Call): string => line(c.title, 100) || `Call to ${agentOf(c)}`;

/** Returns the time from a call's request to its end or to the present. */
export const took = (c: Call): string => elapsed((Number(c.endedAtMs) || Date.now()) - Number(c.createdAtMs));

/** Marks a call that an edit or a regeneration has removed from its chat. */
export const replacedBadge = (): JSX.Element => <Badge tone="violet">replaced</Badge>;

const layout: Layout<Call> = {
  id: "calls", label: "Calls", keyOf: (c) => c.callId, linkOf: (c) => href(["calls", c.callId]),
  columns: [
    {
      title: "Request", class: "wide",
      cell: (c) => <span class="stacked"><Name text={titleOf(c)} /><Name text={gist(explain(c))} class={c.status === "failed" || (c.status === "completed" && c.failedDescendant) ? "note why bad-text" : "note why"} /></span>,
    },
    { title: "State", cell: (c) => <span class="stacked">{statusBadge(stateOf(c))}{c.replaced ? replacedBadge() : null}</span> },
    { title: "User", cell: (c) => <Name text={userOf(c)} /> },
    { title: "Agent", cell: (c) => <span class="stacked"><Name text={agentOf(c)} /><Name class="note" text={c.parentId ? `${c.workspace} · sub-call` : c.workspace} /></span> },
    {
      title: "Tokens", class: "number",
      cell: (c) => c.inputTokens + c.outputTokens > 0n ? <span class="stacked"><span>{exact(c.inputTokens)} in</span><span class="note">{exact(c.outputTokens)} out</span></span> : null,
    },
    { title: "Created", cell: (c) => <span class="stacked">{when(c.createdAt)}<span class="note">{c.endedAtMs > 0n ? "took" : "for"} {took(c)}</span></span> },
  ],
};

function Match({ call }: { call: Call }): JSX.Element {
  const pieces = call.excerpt.map((piece, i) => (i % 2 === 1 ? <mark key={`${i}${piece}`}>{line(piece)}</mark> : plain(piece)));
  return <span class="stacked"><Name text={line(call.chatTitle, 100) || titleOf(call)} /><bdi class="name note why">{pieces}</bdi></span>;
}

/** The results of a search for words are chats. Each opens at its newest match. A replaced call is a result by itself. */
const matches: Layout<Call> = {
  ...layout, linkOf: (c) => href(["calls", c.callId, "transcript"]),
  columns: [{ title: "Chat", class: "wide", cell: (c) => <Match call={c} /> }, ...layout.columns.slice(1).filter((c) => c.title !== "Tokens")],
};

/** The calls of all users. A search by agent or by state also finds sub-calls. */
export function Calls({ admin, route }: ViewProps): JSX.Element {
  const { user, agent = "", state = "", workspace, context: contextId, search } = route.query;
  const page = useRows(route, search ? once : live, async (paging, signal) => {
    const filter = {
      user, endUsers: true, workspace, contextId, roots: !agent && !state && !contextId,
      sinceMs: stableSince(route.query["page"], rangeMs(route, "since") || sinceMs(route)), untilMs: rangeMs(route, "until"), open: state === "open",
      statuses: state === "waiting" ? waiting : [state].filter((s) => s && s !== "open" && s !== "held"), held: state === "held",
      ...(agent.includes("::") ? { target: agent } : { implementation: agent }),
    };
    const r = await admin.listCalls({ ...paging, pageToken: paging.pageToken.replace(/^\d+~/, ""), filter, search, chats: true, details: true }, { signal });
    return { rows: r.calls, next: r.nextPageToken && `${filter.sinceMs}~${r.nextPageToken}`, total: r.total, atLeast: !r.totalExact };
  });
  return (
    <Page id="calls" title="Calls" about="The audit log records your reads of requests and answers.">
      <div class="call-list">
        <List route={route} page={page} layout={search ? matches : layout} empty={search ? "No chat matches. Try fewer words, or a number without its spaces." : Object.keys(route.query).length > 0 ? "No call matches. The names of users, agents and workspaces are exact and case-sensitive." : "There are no calls yet."}>
          <Search route={route} name="search" label="Words" placeholder="order, name or call id" />
          <Search route={route} name="user" label="User" placeholder="id or end user" />
          <Search route={route} name="agent" label="Agent" placeholder="name or address" />
          <Search route={route} name="workspace" label="Workspace" placeholder="all" />
          <Search route={route} name="context" label="Conversation" placeholder="context id" />
          <Choice route={route} name="state" label="State" options={anyOf(["open", "running", "queued", "waiting", "held", "completed", "failed", "cancelled"])} />
          <PeriodOrRange route={route} label="Created in" unset="any period" />
        </List>
      </div>
    </Page>
  );
}

/** A page token is valid only with its own filter, so the URL's token begins with the first page's time. */
const stableSince = (token: string | undefined, current: bigint): bigint => BigInt(/^(\d{1,15})~/.exec(token ?? "")?.[1] ?? current);
