import type { Topic } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { Backlog } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import type { JSX } from "preact";
import { exact, rate } from "../format.ts";
import { List, Search, useRows } from "../list.tsx";
import { live } from "../load.ts";
import { age, type Link, none, Page, Tabs, type ViewProps } from "../page.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Address, Badge } from "../ui.tsx";

/** Returns the badge of an address's consumer. */
export const consumerBadge = (connected: boolean): JSX.Element => (connected ? <Badge tone="green">connected</Badge> : <Badge tone="amber">offline</Badge>);

/** The table of backlogs. */
export const backlogLayout: Layout<Backlog> = {
  id: "backlogs", label: "Backlogs", keyOf: (b) => b.address, linkOf: (b) => href(["addresses", b.address]),
  columns: [
    { title: "Address", class: "wide", cell: (b) => <Address text={b.address} /> },
    { title: "Pending", class: "number", cell: (b) => <>{exact(b.messages)}{b.retrying > 0n ? <span class="note"> ({exact(b.retrying)} retrying)</span> : null}</> },
    { title: "Oldest", class: "number", cell: (b) => age(b.oldestMs) },
    { title: "Consumer", cell: (b) => consumerBadge(b.connected) },
  ],
};

const topicLayout: Layout<Topic> = {
  id: "topics", label: "Addresses", keyOf: (t) => t.topic, linkOf: (t) => href(["addresses", t.topic]),
  columns: [
    { title: "Address", class: "wide", cell: (t) => <Address text={t.topic} /> },
    { title: "Messages per second", class: "number", cell: (t) => rate(t.rate) },
    { title: "Pending", class: "number", cell: (t) => `${exact(t.backlog)}${t.backlogExact ? "" : "+"}` },
    { title: "Oldest", class: "number", cell: (t) => age(t.oldestUnreadMs) },
    { title: "Consumer", cell: (t) => (t.connected || t.backlog > 0n ? consumerBadge(t.connected) : none()) },
  ],
};

function BacklogList({ admin, route }: ViewProps): JSX.Element {
  const { prefix, order } = route.query;
  const page = useRows(route, live, async (paging, signal) => {
    const r = await admin.listBacklogs({ ...paging, prefix, order }, { signal });
    const warning = r.incomplete ? "This list is incomplete, because there are too many backlogs or replayed messages. Backlogs may be missing, or larger than shown." : "";
    return { rows: r.backlogs, next: r.nextPageToken, total: r.totalAddresses, warning };
  });
  return (
    <List route={route} page={page} layout={backlogLayout} empty={prefix ? "No address with this prefix has a backlog." : "No address has a backlog."}>
      <Search route={route} name="prefix" label="Prefix" placeholder="ag::demo::" />
    </List>
  );
}

function TopicList({ admin, route }: ViewProps): JSX.Element {
  const { prefix } = route.query;
  const page = useRows(route, live, async (paging, signal) => {
    const r = await admin.listTopics({ ...paging, prefix }, { signal });
    return { rows: r.topics, next: r.nextPageToken };
  });
  return (
    <List route={route} page={page} layout={topicLayout} empty={prefix ? "No address has this prefix." : "Nothing has been sent yet."}>
      <Search route={route} name="prefix" label="Prefix" placeholder="ag::demo::" />
    </List>
  );
}

const orders = [["", "Largest backlog"], ["age", "Oldest message"], ["name", "All by name"]] as const;

/** The addresses and pools, ranked by their backlog or listed by name. */
export function Addresses(props: ViewProps): JSX.Element {
  const { prefix, order } = props.route.query;
  const links = orders.map(([value, label]): Link => [label, href(["addresses"], { order: value, prefix })]);
  return (
    <Page id="addresses" title="Addresses" actions={<Tabs label="Order" links={links} current={(orders.find(([value]) => value === order) ?? orders[0])[1]} />}>
      {order === "name" ? <TopicList {...props} /> : <BacklogList {...props} />}
    </Page>
  );
}
