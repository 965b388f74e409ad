import type { MessagePlace } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { TriggerOutcome } from "@aether-gateway/sdk/gen/aether/admin/v1/events_pb";
import type { JSX } from "preact";
import { Period, sinceMs } from "../list.tsx";
import { once, useLoad } from "../load.ts";
import { addressLink, Facts, type Link, Page, Related, Status, type ViewProps } from "../page.tsx";
import { href } from "../route.ts";
import { Badge, Empty, Field, Name, Time } from "../ui.tsx";
import { statusBadge } from "./tasks.tsx";

const states: Readonly<Record<string, readonly [label: string, tone: string, meaning: string]>> = {
  stored: ["stored", "amber", "The log has it. No acknowledgement is recorded."],
  delivered: ["delivered", "blue", "Its consumer has it and has not acknowledged it yet."],
  acked: ["acknowledged", "green", "It is no longer pending."],
  dropped: ["dropped", "grey", "Its consumer nacked it without a requeue."],
  expired: ["expired", "grey", "It expired before it was delivered."],
  refused: ["refused", "red", "The gateway rejected it, or its dead letter was replayed or purged."],
  skipped: ["skipped", "grey", "An operator skipped it."],
  given_up: ["dead-lettered", "red", "It failed its last attempt."],
};

/** The call that a trigger has made of an event, or why there is none. */
function Outcome({ of: t }: { of: TriggerOutcome }): JSX.Element {
  const [label, tone] = states[t.state] ?? [t.state, "amber"];
  return (
    <span data-testid="trigger-outcome" data-state={t.state}>
      {t.callId ? statusBadge(t.state) : <Badge tone={tone}>{label}</Badge>} <Name text={t.reason} />{" "}
      {t.callId ? <a href={href(["calls", t.callId])}>Open the call</a> : null}
      {t.state === "given_up" ? <a href={href(["dead-letters", t.deadLetterPosition.toString()])}>Open the dead letter</a> : null}
    </span>
  );
}

function Place({ place: m }: { place: MessagePlace }): JSX.Element {
  const [label, tone, meaning] = states[m.state] ?? [m.state, "grey", ""];
  const links: Link[] = m.state === "given_up" ? [["Open the dead letter", href(["dead-letters", m.deadLetterPosition.toString()])]] : [];
  return (
    <section class="panel" aria-label="Status" data-testid="place" data-state={m.state}>
      <p><Badge tone={tone}>{label}</Badge> {m.state === "stored" && m.triggers.length > 0 ? "The log has it." : meaning}</p>
      <Facts facts={[
        ["Details", m.reason], ["From", addressLink(m.source)], ["To", addressLink(m.topic)], ["Sent", <Time key="sent" ms={m.timestampMs} />],
        ["Deliveries", m.deliveries > 0 && String(m.deliveries)], ["Position", m.position > 0n && m.position.toString()], ["Subject", m.subject],
        ...m.triggers.map((t) => [`Trigger ${t.trigger}`, <Outcome key={t.trigger} of={t} />] as const),
      ]} />
      {links.length > 0 ? <Related links={links} /> : null}
    </section>
  );
}

/** Looks up the status of a message by its id. */
export function Messages({ admin, route }: ViewProps): JSX.Element {
  const messageId = route.path[1] ?? "";
  const { hours } = route.query;
  const found = useLoad(async (signal) => (messageId === "" ? null : await admin.findMessage({ messageId, sinceMs: sinceMs(route) }, { signal })), once, hours);
  const submit = (e: JSX.TargetedSubmitEvent<HTMLFormElement>): void => {
    e.preventDefault();
    const id = String(new FormData(e.currentTarget).get("id")).trim();
    if (id === messageId) found.again();
    else location.hash = href(["messages", id], { hours });
  };
  const result = found.value;
  return (
    <Page id="messages" title="Messages" about="Find out what happened to a message. Its id is in the sender's receipt, or is that of a delivery to a hook.">
      <form class="panel toolbar" onSubmit={submit}>
        <span class="grow"><Field label="Message id" name="id" defaultValue={messageId} required /></span>
        <Period route={route} label="Search" unset="the whole log" />
        <button type="submit" class="primary">Look up</button>
      </form>
      {messageId === "" ? null : <Status of={{ ...found, previous: undefined }} />}
      {result?.messages.map((m) => <Place key={`${m.source} ${m.topic} ${m.position} ${m.timestampMs}`} place={m} />)}
      {result?.messages.length === 0 ? (
        <Empty title="No message with this id was found.">
          {hours ? <p>Select a longer period to search more of the log.</p> : null}
        </Empty>
      ) : null}
      {result?.incomplete && (hours || result.messages.length === 0) ? <p class="banner tone-amber">The search was incomplete, so a message may be missing. Select a period to scan that part of the log.</p> : null}
    </Page>
  );
}
