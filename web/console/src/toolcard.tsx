import type { JSX } from "preact";
import { Data, structured } from "./data.tsx";
import { line, maxShown } from "./format.ts";
import { Scrollable } from "./markdown.tsx";
import type { ToolUse, Transcript } from "./transcript.ts";
import { Name } from "./ui.tsx";

function stateOf(tool: ToolUse, t: Transcript): readonly [tone: string, text: string] {
  if (t.denied(tool)) return ["grey", "denied"];
  if (tool.outcome) return tool.outcome.error === undefined ? ["green", "done"] : ["red", "failed"];
  if (t.ended) return ["grey", "no result"];
  return t.question ? ["amber", "waiting"] : ["accent pulse", "running"];
}

function Value({ label, value }: { label: string; value: unknown }): JSX.Element {
  const text: string = typeof value === "string" ? value : JSON.stringify(value ?? null, null, 2);
  return <><p class="label">{label}{text.length > maxShown ? " (truncated)" : ""}</p><Scrollable label={label}><Data label={label} value={structured(text.slice(0, maxShown))} /></Scrollable></>;
}

/** Shows a tool call by its name and state, and opens to its arguments and result. */
export function ToolCard({ tool, transcript }: { tool: ToolUse; transcript: Transcript }): JSX.Element {
  const [tone, state] = stateOf(tool, transcript);
  const { outcome } = tool;
  return (
    <details class="tool-use" data-testid="tool" data-state={state}>
      <summary><span class="note">Tool</span> <Name class="tool-name" text={line(tool.name)} /> <i class={`dot tone-${tone}`} /> <span class="note">{state}</span></summary>
      <Value label="Arguments" value={tool.arguments} />
      {outcome ? <Value label={outcome.error === undefined ? "Result" : "Error"} value={outcome.error ?? outcome.result} /> : null}
    </details>
  );
}
