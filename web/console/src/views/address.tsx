import type { StoredMessage, Topic } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { Pool } from "@aether-gateway/sdk/gen/aether/admin/v1/pools_pb";
import type { JSX } from "preact";
import { Action } from "../action.tsx";
import type { Operator } from "../admin.ts";
import { MessageDetail } from "../content.tsx";
import { counted, exact, rate } from "../format.ts";
import { List, useRows } from "../list.tsx";
import { live, once, useLoad } from "../load.ts";
import { age, type Fact, Facts, Page, Related, Status, text, type ViewProps } from "../page.tsx";
import { href, positionOf } from "../route.ts";
import type { Layout } from "../table.tsx";
import { preview } from "../tail.tsx";
import { Address, Empty, Panel, Time } from "../ui.tsx";
import { AddressCauses } from "./addresscauses.tsx";
import { consumerBadge } from "./addresses.tsx";
import { StoredState } from "./agentstate.tsx";

/** Matches the addresses that have a single consumer, and so a backlog of their own. */
const exclusive = /^(ag|tu|ta|us|sv|br|event)::/;

/** An address or a pool with its backlog. */
export function AddressPage({ admin, route }: ViewProps): JSX.Element {
  const address = route.path[1] ?? "";
  const loaded = useLoad(async (signal) => {
    // An address sorts before all others that begin with it.
    const first = { prefix: address, pageSize: 1 };
    const [{ topics }, pools] = await Promise.all([admin.listTopics(first, { signal }), address.startsWith("tb::") ? admin.listPools(first, { signal }) : undefined]);
    return { topic: topics.find((t) => t.topic === address), pool: pools?.pools.find((p) => p.address === address) };
  }, live);
  const { topic, pool } = loaded.value ?? {};
  const facts: Fact[] = [["Messages per second", rate(topic?.rate ?? 0)]];
  if (pool) {
    facts.unshift(
      ["Pending", `${exact(pool.backlog)}${pool.backlogExact ? "" : "+"}`], ["In flight", exact(pool.inFlight)], ["Retrying", exact(pool.retrying)],
      ["Queued tasks and calls", exact(pool.queuedTasks + pool.queuedCalls)], ["Running tasks and calls", exact(pool.runningTasks + pool.runningCalls)],
      ["Workers", exact(pool.workers)], ["Durable", pool.durable ? "yes" : "no"],
    );
  } else if (topic && exclusive.test(address)) {
    facts.unshift(["Pending", `${exact(topic.backlog)}${topic.backlogExact ? "" : "+"}`], ["Oldest", age(topic.oldestUnreadMs)], ["Consumer", consumerBadge(topic.connected)]);
  }
  const isEngine: boolean = address.startsWith("event::*/");
  const note: string = isEngine ? "These are the events that the workflow engine for all workspaces reads from one partition." : "This address has no backlog and no recent messages.";
  const actions = pool ? <DeletePool admin={admin} pool={pool} /> : topic && exclusive.test(address) && <PurgeBacklog admin={admin} topic={topic} />;
  return (
    <Page id="address" parent={["Addresses", href(["addresses"])]} title={<Address text={address} />} actions={actions}>
      <Status of={loaded} />
      {loaded.value ? (
        <section class="panel figures" aria-label="Summary" data-testid="summary">
          {topic || pool ? <Facts facts={facts} /> : <p class="note">{note}</p>}
          <Related links={[
            ["Dead letters", href(["dead-letters"], { address })], ["Tasks", href(["tasks"], tasksOf(address))],
            ["Sessions", href(["sessions"], { prefix: address.replace(/^tb::(.*)/s, "ta::$1::") })], ["Watch new messages", href(["tail"], { target: address })],
          ]} />
        </section>
      ) : null}
      {pool || exclusive.test(address) ? <AddressCauses admin={admin} address={address} hasBacklog={Boolean(topic?.backlog || pool?.backlog)} /> : null}
      {/^(ag|tu)::/.test(address) ? <StoredState admin={admin} address={address} /> : null}
      {exclusive.test(address) && !isEngine ? <Pending admin={admin} route={route} topic={topic} /> : null}
    </Page>
  );
}

const jobsOf = (pool: Pool | undefined): bigint => (pool ? pool.backlog + pool.retrying : 0n);

function DeletePool({ admin, pool }: { admin: Operator; pool: Pool }): JSX.Element {
  const { address } = pool;
  const changed = async (): Promise<string | false> => {
    const jobs: bigint = jobsOf((await admin.listPools({ prefix: address, pageSize: 1 })).pools.find((p) => p.address === address));
    return jobs > jobsOf(pool) && `The pool has ${counted(jobs, "pending job")} by now.`;
  };
  return (
    <Action label="Delete pool" question={`Delete the pool ${address}?`} destructive changed={changed} run={async () => void (await admin.deletePool({ address }))}>
      The gateway drops its {counted(jobsOf(pool), "pending job")}, and the pool is no longer durable. Its tasks and calls stay.
    </Action>
  );
}

/** Without the position at which the count ends, a purge could not spare later messages, so the button is then disabled. */
function PurgeBacklog({ admin, topic: { topic: address, backlog, backlogExact, endPosition } }: { admin: Operator; topic: Topic }): JSX.Element {
  return (
    <Action
      label="Purge backlog" question={`Purge the backlog of ${address}?`} destructive disabled={backlog === 0n || endPosition === undefined}
      run={async () => void (await admin.skipMail({ address, extent: { case: "toPosition", value: endPosition ?? 0n } }))}
    >
      Its {counted(backlog, "pending message")}{backlogExact ? "" : " or more"} will not be delivered. Messages that arrive from now on stay. Its consumer must be offline.
    </Action>
  );
}

function tasksOf(address: string): Record<string, string | undefined> {
  const [prefix, workspace, implementation] = address.split("::");
  return prefix === "tb" ? { workspace, implementation } : { identity: address };
}

function Pending({ admin, route, topic }: ViewProps & { topic: Topic | undefined }): JSX.Element {
  const address = route.path[1] ?? "";
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.peekMail({ ...paging, address }, { signal });
    return { rows: r.messages, next: r.nextPageToken, warning: r.incomplete ? "The gateway could not read the log to its end. Messages may be missing." : "" };
  });
  const layout: Layout<StoredMessage> = {
    id: "pending", label: "Pending messages", keyOf: (m) => m.position.toString(), linkOf: (m) => href(["addresses", address, m.position.toString()]),
    columns: [
      { title: "Sent", cell: (m) => <Time ms={m.timestampMs} /> },
      { title: "From", cell: (m) => <Address text={m.source} /> },
      { title: "Subject", cell: (m) => text(m.subject) },
      { title: "Payload", class: "wide", cell: (m) => text(preview(m)) },
    ],
  };
  const value = page.value && { ...page.value, total: topic?.backlog, atLeast: !topic?.backlogExact };
  return <List route={route} page={{ ...page, value }} layout={layout} empty="No message is pending."><h2>Pending messages, oldest first</h2></List>;
}

/** One pending message of an address. */
export function PendingPage({ admin, route }: ViewProps): JSX.Element {
  const [, address = "", position = ""] = route.path;
  const loaded = useLoad(async (signal) => {
    const at = positionOf(position);
    const r = await admin.peekMail({ address, pageSize: 1, pageToken: at > 0n ? String(at - 1n) : "" }, { signal });
    return { message: r.messages.find((m) => m.position === at), incomplete: r.incomplete };
  }, once);
  const message = loaded.value?.message;
  const back = href(["addresses", address]);
  const skip = message && (
    <Action
      label="Skip up to here" question="Skip this message and all older ones?" destructive done={() => { location.hash = back; }}
      run={async () => void (await admin.skipMail({ address, extent: { case: "toPosition", value: message.position } }))}
    >
      <Address text={address} /> will not receive them. Its consumer must be offline.
    </Action>
  );
  return (
    <Page id="pending" parent={[address, back]} title="Pending message" actions={skip}>
      <Status of={loaded} />
      {message ? <Panel title="Message"><MessageDetail message={message} /></Panel> : null}
      {loaded.value && !message ? <Empty title={loaded.value.incomplete ? "The gateway could not read the log up to this message." : "This message is not pending."} /> : null}
    </Page>
  );
}
