import type { Progress } from "@aether-gateway/sdk";
import type { Entry, State } from "./conversation.ts";
import { explain } from "./failure.ts";
import { line, plain } from "./format.ts";
import { Address, Empty, Name, Time } from "./ui.tsx";

/** Shows the plain messages that this tab has exchanged with an address. */
export function MessageLog({ address, entries, progress, developer }: { address: string; developer: boolean; entries: readonly Entry[]; progress: Progress | undefined }) {
  return (
    <>
      {entries.length === 0 ? (
        <Empty title="No messages yet."><p>Your messages are stored until <Name text={address} /> receives them.</p></Empty>
      ) : null}
      {entries.map((e) => <Bubble key={`${e.state === "in" ? "<" : ">"}${e.id}`} entry={e} developer={developer} />)}
      {progress ? <ProgressReport progress={progress} /> : null}
    </>
  );
}

/** Shows an agent's progress report as a bar. */
export function ProgressReport({ progress }: { progress: { completion: number; summary: string; state?: string } }) {
  const percent = Math.round(Math.min(1, Math.max(0, progress.completion)) * 100);
  return (
    <div class="working" data-testid="chat-progress">
      <p><Name text={line(progress.summary || progress.state || "working")} /> <span class="note">{percent} %</span></p>
      <div class="progress" role="progressbar" aria-label="Progress" aria-valuemin={0} aria-valuemax={100} aria-valuenow={percent}>
        <div class="progress-fill" style={{ width: `${percent}%` }} />
      </div>
    </div>
  );
}

const marks: Record<State, string> = {
  in: "", sending: "sending…", stored: "stored ✓", delivered: "delivered ✓", acked: "read ✓✓", expired: "expired", refused: "rejected", unknown: "outcome unknown",
};

/** How many characters of a rejected message are shown. */
const maxRefused = 300;

function Bubble({ entry: e, developer }: { entry: Entry; developer: boolean }) {
  const out = e.state !== "in";
  // An oversized message must not hide the reason of its rejection.
  const text = e.state === "refused" && e.text.length > maxRefused ? Array.from(e.text.slice(0, maxRefused * 2)).slice(0, maxRefused).join("") : e.text;
  return (
    <div class={`bubble ${out ? "out" : "in"} state-${e.state}`} data-testid="bubble" data-dir={out ? "out" : "in"} data-state={e.state} data-id={e.id}>
      <p class={e.binary ? "bubble-text binary" : "bubble-text"}><bdi class="text">{plain(text)}</bdi>{e.cut || text !== e.text ? <span class="note"> (truncated)</span> : null}</p>
      {e.reason ? (
        <p class="refusal">{developer ? <><code>{plain(e.code)}</code> {plain(e.reason)}{e.hint ? <span class="hint"> {e.hint}</span> : null}</> : explain(e.code)}</p>
      ) : null}
      <p class="bubble-foot">
        {e.via ? <><Address text={e.via} /> · </> : null}
        <Time ms={e.at} />{out ? <span class="mark"> · {marks[e.state]}</span> : null}
      </p>
    </div>
  );
}
