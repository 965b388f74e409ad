// Displays what clients have written. All of it stays text.
import type { StoredMessage } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import type { JSX } from "preact";
import { count, payload, plain } from "./format.ts";
import { Scrollable } from "./markdown.tsx";
import { addressLink, type Fact, Facts, itemLink } from "./page.tsx";
import { CopyButton, Name, Time } from "./ui.tsx";

/** A text of several lines. */
export function Block({ label, text }: { label: string; text: string }): JSX.Element {
  return <div class="block"><Scrollable label={label}><pre><bdi>{plain(text)}</bdi></pre></Scrollable></div>;
}

/** Bytes, as text if they are text. */
export function Payload({ label, bytes }: { label: string; bytes: Uint8Array }): JSX.Element {
  const p = payload(bytes);
  return (
    <>
      <Block label={label} text={p.text} />
      {p.binary ? <p class="note">The content is binary and is shown as bytes.</p> : null}
      {p.cut ? <p class="note">The content is truncated. It has {count(bytes.length)} bytes.</p> : null}
    </>
  );
}

/** Returns metadata in the order of its keys. */
export const metadataFacts = (metadata: Readonly<Record<string, string>>): Fact[] =>
  Object.entries(metadata).sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, value]) => [key, value || "–"]);

/** A message with its fields, its metadata and its payload. */
export function MessageDetail({ message: m }: { message: StoredMessage }): JSX.Element {
  const metadata = metadataFacts(m.metadata);
  return (
    <div class="detail" data-testid="message-detail">
      <Facts facts={[
        ["Message", itemLink("messages", m.messageId)], ["From", addressLink(m.source)], ["To", addressLink(m.topic)], ["Subject", m.subject],
        ["Type", m.messageType], ["Workspace", m.workspace], ["Sent", <Time key="sent" ms={m.timestampMs} />],
        ["Expires", m.expiresAtMs > 0n && <Time ms={m.expiresAtMs} />], ["Position", m.position.toString()], ["Size", `${count(m.payload.length)} bytes`],
      ]} />
      <div class="stack tight">
        {m.progress ? (
          <p>{Math.round(m.progress.completion * 100)} % <Name text={m.progress.state} /> <Name text={m.progress.summary} /> {itemLink("tasks", m.progress.taskId)}</p>
        ) : <><p class="label">Payload</p><Payload label="Payload" bytes={m.payload} /></>}
        {metadata.length > 0 ? <><p class="label">Metadata</p><Facts facts={metadata} /></> : null}
      </div>
    </div>
  );
}

/** A value that belongs in another program. */
export function Copyable({ label, text }: { label: string; text: string }): JSX.Element {
  return <span class="copyable"><code>{plain(text)}</code><CopyButton label={label} text={text} /></span>;
}
