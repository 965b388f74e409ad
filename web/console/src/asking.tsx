import { exactApprovalOf, parseExact, type Question, toolApprovalOf } from "@aether-gateway/sdk";
import type { JSX } from "preact";
import { Payload } from "./content.tsx";
import { Data } from "./data.tsx";
import { line } from "./format.ts";
import { Name } from "./ui.tsx";

/** Returns a question's text without the tool call that LangChain appends to it, because {@link Subject} shows that. */
export function wordingOf(asked: Question): string {
  return toolApprovalOf(asked) ? asked.text.replace(/\n\nTool: \S+\nArgs: \{.*\}$/, "") : asked.text;
}

/** Shows the subject of a question: the tool call to approve, or its data. */
export function Subject({ asked }: { asked: Question }): JSX.Element | null {
  const tool = exactApprovalOf(asked);
  if (asked.data instanceof Uint8Array) return <Payload label="Data of the question" bytes={asked.data} />;
  if (!tool) return asked.data === undefined ? null : <Data label="Data of the question" value={asked.json ? parseExact(asked.json) : asked.data} />;
  return <><p class="note">Tool: <code><Name text={line(tool.name)} /></code></p><Data label="Arguments" value={tool.arguments} /></>;
}

/** Shows a button for each choice. `choose` is absent while no reply can be sent. */
export function Choices({ asked, choose }: { asked: Question; choose: ((choice: string) => void) | undefined }): JSX.Element | null {
  if (asked.choices.length === 0) return null;
  const approval: boolean = toolApprovalOf(asked) !== undefined;
  return (
    <fieldset class={approval ? "buttons choices approval" : "buttons choices"} aria-label="Choices">
      {[...new Set(asked.choices)].map((choice) => (
        <button key={choice} type="button" class={approval && choice === "approve" ? "primary" : undefined} disabled={!choose} onClick={() => choose?.(choice)}>
          <bdi>{line(choice, 256)}</bdi>
        </button>
      ))}
    </fieldset>
  );
}
