import type { AgentState, AgentTimer } from "@aether-gateway/sdk/gen/aether/admin/v1/state_pb";
import { Code, ConnectError } from "@connectrpc/connect";
import type { JSX } from "preact";
import type { Operator } from "../admin.ts";
import { Block } from "../content.tsx";
import { type Loaded, once, useLoad } from "../load.ts";
import { Facts } from "../page.tsx";
import { type Layout, Table } from "../table.tsx";
import { Badge, Name, Panel, Time, Trouble } from "../ui.tsx";

/** An agent may take this long to fire a timer, in milliseconds. */
const overdueAfter: number = 10_000;

/** `readAt` is when the timers were read. One that is due later may have fired since. */
const layoutAt = (readAt: number): Layout<AgentTimer> => ({
  id: "timers", label: "Timers", keyOf: (t: AgentTimer): string => t.name,
  columns: [
    { title: "Timer", class: "wide", cell: (t: AgentTimer): JSX.Element => <Name text={t.name} /> },
    { title: "Due", cell: (t: AgentTimer): JSX.Element => <><Time ms={t.atMs} /> {readAt - Number(t.atMs) > overdueAfter ? <Badge tone="amber">overdue</Badge> : null}</> },
    { title: "Failures", class: "number", cell: (t: AgentTimer): number => t.failures },
  ],
});

/** Indents JSON without parsing it, because JavaScript would round its large numbers. */
function indented(json: string): string {
  let depth: number = 0;
  const newLine = (change: number): string => {
    depth += change;
    return `\n${"  ".repeat(Math.min(depth, 32))}`;
  };
  return json.replace(/"(?:[^"\\]+|\\.)*"|\{\}|\[\]|[{}[\],:]/g, (token: string): string => {
    if (token === "{" || token === "[") return token + newLine(1);
    if (token === "}" || token === "]") return newLine(-1) + token;
    if (token === ",") return token + newLine(0);
    return token === ":" ? ": " : token;
  });
}

/** The state and the timers that an agent has stored, if there are any. Each read is audited, so only Refresh repeats it. */
export function StoredState({ admin, address }: { admin: Operator; address: string }): JSX.Element {
  const { value, error }: Loaded<{ state: AgentState | undefined; readAt: number } | undefined> = useLoad(async (signal: AbortSignal) => {
    try {
      const readAt: number = Date.now();
      return { state: (await admin.getAgentState({ address }, { signal })).state, readAt };
    } catch (e: unknown) {
      if (ConnectError.from(e).code === Code.NotFound) return undefined;
      throw e;
    }
  }, once);
  if (!value?.state) return <Trouble text={error} />;
  const { state, readAt } = value;
  return (
    <>
      <Panel title="State" aside={<span class="note">as of <Time ms={readAt} /></span>}>
        <Trouble text={error} />
        <Facts facts={[["Revision", state.revision.toString()], ["Written", <Time key="written" ms={state.changedAtMs} />], ["In the scope of the user", state.user]]} />
        {state.json ? <Block label="State" text={indented(state.json)} /> : <p class="note">The state is the zero value.</p>}
      </Panel>
      {state.timers.length > 0 ? <Panel title="Timers" class="card-list"><Table layout={layoutAt(readAt)} rows={state.timers} /></Panel> : null}
    </>
  );
}
