import type { DeadLetter } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { Code, ConnectError } from "@connectrpc/connect";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { Action, Result } from "../action.tsx";
import { type Operator, reasonOf } from "../admin.ts";
import { Block, MessageDetail } from "../content.tsx";
import { counted, line } from "../format.ts";
import { anyOf, Choice, List, Period, Search, sinceMs, useRows } from "../list.tsx";
import { once, useLoad } from "../load.ts";
import { addressLink, Facts, itemLink, Page, Related, Status, text, type ViewProps } from "../page.tsx";
import { href, positionOf } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Address, Badge, Panel, Time } from "../ui.tsx";

const reasons: Readonly<Record<string, string>> = {
  rejected: "Its consumer nacked the last attempt.",
  unfinished: "A pool worker nacked the last attempt.",
  crashed: "Its consumer lost its session during the last attempt.",
  trigger: "A trigger could make no call of it.",
  unclaimed: "No worker claimed it in time.",
};

const layout: Layout<DeadLetter> = {
  id: "dead-letters", label: "Dead letters", keyOf: (d) => d.position.toString(), linkOf: (d) => href(["dead-letters", d.position.toString()]),
  columns: [
    { title: "Dead-lettered", cell: (d) => <Time ms={d.givenUpAtMs} /> },
    { title: "To", cell: (d) => <Address text={d.message?.topic ?? ""} /> },
    { title: "From", cell: (d) => <Address text={d.message?.source ?? ""} /> },
    { title: "Reason", cell: (d) => <Badge tone="red">{d.reason}</Badge> },
    { title: "Attempts", class: "number", cell: (d) => d.attempts },
    { title: "Last error", class: "wide", cell: (d) => text(line(d.lastError)) },
  ],
};

/** Replays dead letters, the oldest first, and reports those that the gateway did not replay. */
async function replayAll(admin: Operator, list: readonly DeadLetter[]): Promise<JSX.Element> {
  const failures = new Map<string, number>();
  let replayed = 0;
  for (const { position } of list.toSorted((a, b) => Number(a.position - b.position))) {
    try {
      await admin.replayDeadLetter({ position });
      replayed++;
    } catch (e) {
      failures.set(reasonOf(e), (failures.get(reasonOf(e)) ?? 0) + 1);
    }
  }
  return <Result title={`Replayed ${replayed} of ${counted(list.length, "dead letter")}`} warnings={[...failures].map(([why, n]) => `${n} not replayed: ${why}`)} />;
}

/** The dead-letter queue, the newest first. */
export function DeadLetters({ admin, route }: ViewProps): JSX.Element {
  const { address, prefix, source, reason, error: errorContains, hours } = route.query;
  const filtered = Boolean(address || prefix || source || reason || errorContains || hours);
  const page = useRows(route, once, async (paging, signal) => {
    const [r, totals] = await Promise.all([
      admin.listDeadLetters({ ...paging, newestFirst: true, address, prefix, source, reason, errorContains, sinceMs: sinceMs(route) }, { signal }),
      // The list is useful without its total.
      filtered ? undefined : admin.totals({}, { signal, timeoutMs: 1000 }).catch(() => undefined),
    ]);
    // A gateway of 1.0.0 ignores the address.
    return { rows: r.deadLetters.filter((d) => !address || d.message?.topic === address), next: r.nextPageToken, total: totals?.deadLetters };
  });
  const rows = page.value?.rows ?? [];
  const actions = (
    <>
      <Action label="Replay this page" question={`Replay the ${counted(rows.length, "dead letter")} on this page?`} disabled={rows.length === 0} run={() => replayAll(admin, rows)}>
        The gateway sends each message again in its sender's name, and removes its dead letter.
      </Action>
      {filtered || route.query["page"] ? null : (
        <Action
          label="Purge all" question="Delete all dead letters?" destructive disabled={rows.length === 0}
          run={async () => <Result title={`Deleted ${counted((await admin.purgeDeadLetters({ extent: { case: "toPosition", value: rows[0]?.position ?? 0n } })).purged, "dead letter")}`} />}
        >
          This deletes the dead letters of all workspaces, on all pages, up to the newest one in this list. They cannot be replayed afterwards.
        </Action>
      )}
    </>
  );
  return (
    <Page id="dead-letters" title="Dead letters" about="Messages that failed their last attempt, the newest first." actions={actions}>
      <List route={route} page={page} layout={layout} empty={filtered ? "No dead letter matches." : "There are no dead letters."}>
        {address ? <Search route={route} name="address" label="To (exactly)" /> : null}
        <Search route={route} name="prefix" label="To (prefix)" placeholder="ag::demo::" />
        <Search route={route} name="source" label="From (prefix)" placeholder="us::alice::" />
        <Search route={route} name="error" label="Error contains" />
        <Choice route={route} name="reason" label="Reason" options={anyOf(Object.keys(reasons))} />
        <Period route={route} label="Within" unset="any time" />
      </List>
    </Page>
  );
}

/** One dead letter with the cause of its failure. */
export function DeadLetterPage({ admin, route }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const [outcome, setOutcome] = useState<JSX.Element>();
  const loaded = useLoad(async (signal) => {
    try {
      return (await admin.getDeadLetter({ position: positionOf(id) }, { signal })).deadLetter ?? null;
    } catch (e) {
      if (ConnectError.from(e).code === Code.AlreadyExists) return null;
      throw e;
    }
  }, once);
  const d = loaded.value;
  const actions = d && !outcome && (
    <>
      <Action
        label="Replay" question="Replay this message?"
        run={async () => void setOutcome(<>Replayed as the message {itemLink("messages", (await admin.replayDeadLetter({ position: d.position })).messageId)}.</>)}
      >
        The gateway sends it to <Address text={d.message?.topic ?? ""} /> again in its sender's name, and removes the dead letter.
      </Action>
      <Action
        label="Purge" question="Delete this dead letter?" destructive done={() => setOutcome(<span>This dead letter was deleted.</span>)}
        run={async () => void (await admin.purgeDeadLetters({ extent: { case: "position", value: d.position } }))}
      >
        It cannot be replayed afterwards.
      </Action>
    </>
  );
  return (
    <Page id="dead-letter" parent={["Dead letters", href(["dead-letters"])]} title={<bdi>Dead letter {line(id, 20)}</bdi>} actions={actions}>
      {outcome || d === null ? <p class="banner tone-green" role="status" data-testid="outcome"><span>{outcome ?? "This dead letter was replayed."}</span></p> : <Status of={loaded} />}
      {d ? (
        <div class="columns">
          <Panel title="Why it failed">
            <Facts facts={[
              ["Reason", <span key="reason"><Badge tone="red">{d.reason}</Badge> {reasons[d.reason]}</span>], ["Attempts", String(d.attempts)],
              ["Last consumer", addressLink(d.failedBy)], ["Dead-lettered", <Time key="at" ms={d.givenUpAtMs} />],
            ]} />
            <p class="label">Last error</p>
            {d.lastError ? <Block label="Last error" text={d.lastError} /> : <p class="note">The consumer gave no reason.</p>}
            <Related links={[["Other dead letters of this address", href(["dead-letters"], { address: d.message?.topic })]]} />
          </Panel>
          {d.message ? <Panel title="Message"><MessageDetail message={d.message} /></Panel> : null}
        </div>
      ) : null}
    </Page>
  );
}
