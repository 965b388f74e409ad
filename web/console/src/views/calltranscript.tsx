import { standardEventOf, type TaskInfo } from "@aether-gateway/sdk";
import type { ConversationEntry } from "@aether-gateway/sdk/gen/aether/v1/call_pb";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { eventOf } from "../../../sdk/src/calls/answer.ts";
import type { Operator } from "../admin.ts";
import { Bubble } from "../calllog.tsx";
import { agentName } from "../directory.ts";
import { exact } from "../format.ts";
import { once, useLoad } from "../load.ts";
import { Page, Status, type ViewProps } from "../page.tsx";
import { href } from "../route.ts";
import { ToolCard } from "../toolcard.tsx";
import { Transcript } from "../transcript.ts";
import { Name } from "../ui.tsx";
import { statusBadge } from "./tasks.tsx";

/** How far back the view looks for its call. */
const maxSearched = 1000;

/** Reads a conversation back to a call, and further until it has more than some number of calls. */
async function load(admin: Operator, callId: string, shown: number, signal: AbortSignal): Promise<{ calls: ConversationEntry[]; hasEarlier: boolean }> {
  const calls: ConversationEntry[] = [];
  const enough = (): boolean => calls.length > shown && (calls.length >= maxSearched || calls.some((c) => c.task?.taskId === callId));
  let pageToken = "";
  do {
    const page = await admin.getTranscript({ callId, pageToken }, { signal });
    calls.push(...page.entries);
    pageToken = page.nextPageToken;
  } while (pageToken !== "" && !enough());
  return { calls: calls.reverse(), hasEarlier: pageToken !== "" };
}

/** The conversation of a call, as its user has seen it. */
export function CallTranscript({ admin, route }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const [shown, setShown] = useState(0);
  const loaded = useLoad((signal) => load(admin, id, shown, signal), once, String(shown));
  const { calls = [], hasEarlier } = loaded.value ?? loaded.previous ?? {};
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
        {calls.map((c) => c.task && <StoredCall key={c.task.taskId} entry={c} task={c.task} selected={c.task.taskId === id} />)}
      </section>
    </Page>
  );
}

function StoredCall({ entry, task, selected }: { entry: ConversationEntry; task: TaskInfo; selected: boolean }): JSX.Element {
  const events = (entry.request ? [entry.request, ...entry.events] : entry.events).map((e) => eventOf(e));
  const t = Transcript.of({ task, events, messages: [], truncated: entry.truncated });
  const usage = events.map(standardEventOf).filter((e) => e?.type === "usage");
  const sum = (key: "inputTokens" | "outputTokens"): string => exact(usage.reduce((n, u) => n + u[key], 0));
  const notes = [usage.length > 0 && `tokens: ${sum("inputTokens")} in, ${sum("outputTokens")} out`, t.ended && t.reason, t.truncated && "its end is not shown"];
  return (
    <div class="call" data-testid="call" aria-current={selected ? "true" : undefined}>
      {t.passages.map((p, i) => p.tool ? <ToolCard key={`${i}${p.kind}`} tool={p.tool} transcript={t} /> : <Bubble key={`${i}${p.kind}`} passage={p} />)}
      <p class="note">{statusBadge(t.held ? "held" : t.status)} <Name text={notes.filter(Boolean).join(" · ")} /> <a href={href(["calls", t.id])}>Open the call</a></p>
    </div>
  );
}
