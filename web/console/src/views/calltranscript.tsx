import { standardEventOf, type TaskInfo } from "@aether-gateway/sdk";
import type { ConversationEntry } from "@aether-gateway/sdk/gen/aether/v1/call_pb";
import { type StoredEvent, StoredEvent_Kind } from "@aether-gateway/sdk/gen/aether/v1/task_pb";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { eventOf } from "../../../sdk/src/calls/answer.ts";
import type { Operator } from "../admin.ts";
import { baseUrl } from "../base.ts";
import { Bubble } from "../calllog.tsx";
import { agentName } from "../directory.ts";
import { StoredFiles } from "../files.tsx";
import { exact } from "../format.ts";
import { once, useLoad } from "../load.ts";
import { Page, Status, type ViewProps } from "../page.tsx";
import { href } from "../route.ts";
import { ToolCard } from "../toolcard.tsx";
import { Transcript } from "../transcript.ts";
import { Name } from "../ui.tsx";
import { replacedBadge } from "./calls.tsx";
import { statusBadge } from "./tasks.tsx";

/** How far back the view looks for its call. */
const maxSearched = 1000;

interface Conversation {
  calls: ConversationEntry[];
  /** The ids of the calls that the user has replaced. */
  replaced: string[];
  hasEarlier: boolean;
}

/** Reads a conversation back to a call, and further until it has more than some number of calls. */
async function load(admin: Operator, callId: string, shown: number, signal: AbortSignal): Promise<Conversation> {
  const calls: ConversationEntry[] = [];
  const replaced: string[] = [];
  const enough = (): boolean => calls.length > shown && (calls.length >= maxSearched || calls.some((c) => c.task?.taskId === callId));
  let pageToken = "";
  do {
    const page = await admin.getTranscript({ callId, pageToken }, { signal });
    calls.push(...page.entries);
    replaced.push(...page.replaced);
    pageToken = page.nextPageToken;
  } while (pageToken !== "" && !enough());
  return { calls: calls.reverse(), replaced, hasEarlier: pageToken !== "" };
}

/** The conversation of a call, as its user has seen it. */
export function CallTranscript({ admin, route, viewer }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const [shown, setShown] = useState(0);
  const loaded = useLoad((signal) => load(admin, id, shown, signal), once, String(shown));
  const { calls = [], replaced = [], hasEarlier } = loaded.value ?? loaded.previous ?? {};
  const first = calls[0]?.task;
  useEffect(() => document.querySelector(".call[aria-current]")?.scrollIntoView({ block: "nearest" }), [first === undefined]);
  return (
    <Page
      id="transcript" title="Transcript" parent={["Calls", href(["calls"])]} actions={<button type="button" onClick={loaded.again}>Refresh</button>}
      about={<Name text={[first?.user || first?.endUser, first && agentName(undefined, first.targetTopic), first?.contextId].filter(Boolean).join(" · ")} />}
    >
      <Status of={loaded} />
      <section class="panel transcript" aria-label="Conversation">
        {hasEarlier ? <button type="button" class="small earlier" onClick={() => setShown(calls.length)}>Show earlier calls</button> : null}
        {calls.map((c) => c.task && (
          <StoredCall key={c.task.taskId} entry={c} task={c.task} selected={c.task.taskId === id} replaced={replaced.includes(c.task.taskId)} admin={viewer ? undefined : admin} />
        ))}
      </section>
    </Page>
  );
}

/** Names some files of a call. Only an operator can download them. */
function Files({ label, events, callId, admin }: { label: string; events: readonly StoredEvent[]; callId: string; admin: Operator | undefined }): JSX.Element | null {
  const files = events.flatMap((e) => e.files);
  if (files.length === 0) return null;
  if (!admin) return <p class="note" data-testid="files">{label}: <Name text={files.map((f) => f.name || "a file without a name").join(", ")} /></p>;
  const linkOf = async (fileId: string): Promise<string> => baseUrl + (await admin.linkCallFile({ callId, fileId })).path;
  return (
    <div data-testid="files">
      <p class="note">{label}:</p>
      <StoredFiles files={files.map((f) => ({ id: f.id, name: f.name, size: Number(f.size), link: () => linkOf(f.id) }))} />
    </div>
  );
}

interface StoredCallProps {
  entry: ConversationEntry;
  task: TaskInfo;
  selected: boolean;
  replaced: boolean;
  /** It is absent for a viewer. */
  admin: Operator | undefined;
}

function StoredCall({ entry, task, selected, replaced, admin }: StoredCallProps): JSX.Element {
  const stored: readonly StoredEvent[] = entry.request ? [entry.request, ...entry.events] : entry.events;
  const isOnlyFile = (e: StoredEvent): boolean => e.kind === StoredEvent_Kind.DATA && e.files.length > 0 && !standardEventOf(eventOf(e));
  const events = stored.filter((e) => !isOnlyFile(e)).map((e) => eventOf(e));
  const t = Transcript.of({ task, events, messages: [], truncated: entry.truncated });
  const usage = events.map(standardEventOf).filter((e) => e?.type === "usage");
  const sum = (key: "inputTokens" | "outputTokens"): string => exact(usage.reduce((n, u) => n + u[key], 0));
  const notes = [usage.length > 0 && `tokens: ${sum("inputTokens")} in, ${sum("outputTokens")} out`, t.ended && t.reason, t.truncated && "its end is not shown"];
  return (
    <div class={replaced ? "call replaced" : "call"} data-testid="call" aria-current={selected ? "true" : undefined}>
      {replaced ? <p class="note">{replacedBadge()} The user no longer sees this call. What it has done was not undone.</p> : null}
      {t.passages.map((p, i) => p.tool ? <ToolCard key={`${i}${p.kind}`} tool={p.tool} transcript={t} /> : <Bubble key={`${i}${p.kind}`} passage={p} />)}
      <Files label="Files for the agent" events={stored.filter((e) => e.kind === StoredEvent_Kind.INPUT)} callId={t.id} admin={admin} />
      <Files label="Files from the agent" events={stored.filter((e) => e.kind !== StoredEvent_Kind.INPUT)} callId={t.id} admin={admin} />
      <p class="note">{statusBadge(t.held ? "held" : t.status)} <Name text={notes.filter(Boolean).join(" · ")} /> <a href={href(["calls", t.id])}>Open the call</a></p>
    </div>
  );
}
