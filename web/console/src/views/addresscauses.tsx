import type { Task } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { ExplainAddressResponse, OpenMessage } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import type { JSX } from "preact";
import type { Operator } from "../admin.ts";
import { Block } from "../content.tsx";
import { exact } from "../format.ts";
import { type Loaded, useLoad } from "../load.ts";
import { age } from "../page.tsx";
import { href } from "../route.ts";
import { type Layout, Table } from "../table.tsx";
import { Address, Name, Panel, Trouble } from "../ui.tsx";
import { Outcome } from "./tasks.tsx";

/** Each request may read the log, so it is repeated less often than other live data. */
const refreshMs: number = 5000;

const layout: Layout<OpenMessage> = {
  id: "open-messages", label: "Open and retried messages", keyOf: (m: OpenMessage): string => m.position.toString(),
  linkOf: (m: OpenMessage): string => href(["messages", m.messageId]),
  columns: [
    { title: "Message", cell: (m: OpenMessage): JSX.Element => <span class="stacked"><Name text={m.subject || "no subject"} /><Name class="id" text={m.messageId} /></span> },
    { title: "From", cell: (m: OpenMessage): JSX.Element => <Address text={m.source} /> },
    { title: "Why it is not done", class: "wide", cell: (m: OpenMessage): JSX.Element => <Name class="why" text={m.reason} /> },
  ],
};

const shownTasks: number = 5;

const taskLayout: Layout<Task> = {
  id: "queued-tasks", label: "Queued tasks and calls", keyOf: (t: Task): string => t.taskId, linkOf: (t: Task): string => href(["tasks", t.taskId]),
  columns: [
    { title: "Task", cell: (t: Task): JSX.Element => <span class="stacked"><Name text={t.taskType || "task"} /><Name class="id" text={t.taskId} /></span> },
    { title: "Why it waits", class: "wide", cell: (t: Task): JSX.Element => <Outcome task={t} /> },
    { title: "Age", class: "number", cell: (t: Task) => age(t.createdAt * 1000n) },
  ],
};

/** Why the messages and the tasks of an address are not done. An offline consumer matters only if work waits for it. */
export function AddressCauses({ admin, address, hasBacklog }: { admin: Operator; address: string; hasBacklog: boolean }): JSX.Element {
  const { value, error }: Loaded<ExplainAddressResponse> = useLoad((signal: AbortSignal) => admin.explainAddress({ address }, { signal }), refreshMs);
  const queued = useLoad(async (signal: AbortSignal) => (
    /^(ag|tu|tb)::/.test(address) ? await admin.listTasks({ target: address, statuses: ["queued"], pageSize: shownTasks }, { signal }) : undefined
  ), refreshMs);
  const { tasks = [], total = 0n, totalExact } = queued.value ?? {};
  return (
    <>
      <Trouble text={error || queued.error} />
      {value?.offlineReason && (hasBacklog || (value.unserved && tasks.length > 0)) ? <Panel title="No consumer"><Block label="Why there is no consumer" text={value.offlineReason} /></Panel> : null}
      {tasks.length > 0 ? (
        <Panel title="Queued tasks and calls" class="card-list" aside={<span class="note">the newest {tasks.length} of {exact(total)}{totalExact ? "" : " or more"}</span>}>
          <Table layout={taskLayout} rows={tasks} />
        </Panel>
      ) : null}
      {value?.incomplete ? <p class="banner tone-amber">A gateway did not report its open deliveries.</p> : null}
      {value?.messages.length ? (
        <Panel title="Open and retried messages" class="card-list" aside={<span class="note">up to ten of each</span>}><Table layout={layout} rows={value.messages} /></Panel>
      ) : null}
    </>
  );
}
