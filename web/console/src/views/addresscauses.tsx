import type { ExplainAddressResponse, OpenMessage } from "@aether-gateway/sdk/gen/aether/admin/v1/totals_pb";
import type { JSX } from "preact";
import type { Operator } from "../admin.ts";
import { Block } from "../content.tsx";
import { type Loaded, useLoad } from "../load.ts";
import { href } from "../route.ts";
import { type Layout, Table } from "../table.tsx";
import { Address, Name, Panel, Trouble } from "../ui.tsx";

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

/** Why the messages of an address are not done. An offline consumer matters only if the address has a backlog. */
export function AddressCauses({ admin, address, hasBacklog }: { admin: Operator; address: string; hasBacklog: boolean }): JSX.Element {
  const { value, error }: Loaded<ExplainAddressResponse> = useLoad((signal: AbortSignal) => admin.explainAddress({ address }, { signal }), refreshMs);
  return (
    <>
      <Trouble text={error} />
      {value?.offlineReason && hasBacklog ? <Panel title="No consumer"><Block label="Why there is no consumer" text={value.offlineReason} /></Panel> : null}
      {value?.incomplete ? <p class="banner tone-amber">A gateway did not report its open deliveries.</p> : null}
      {value?.messages.length ? (
        <Panel title="Open and retried messages" class="card-list" aside={<span class="note">up to ten of each</span>}><Table layout={layout} rows={value.messages} /></Panel>
      ) : null}
    </>
  );
}
