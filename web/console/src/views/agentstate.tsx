import type { AgentState, AgentTimer } from "@aether-gateway/sdk/gen/aether/admin/v1/state_pb";
import { Code, ConnectError } from "@connectrpc/connect";
import type { JSX } from "preact";
import type { Operator } from "../admin.ts";
import { Block } from "../content.tsx";
import { type Loaded, once, useLoad } from "../load.ts";
import { Facts } from "../page.tsx";
import { type Layout, Table } from "../table.tsx";
import { Name, Panel, Time, Trouble } from "../ui.tsx";

const layout: Layout<AgentTimer> = {
  id: "timers", label: "Timers", keyOf: (t: AgentTimer): string => t.name,
  columns: [
    { title: "Timer", class: "wide", cell: (t: AgentTimer): JSX.Element => <Name text={t.name} /> },
    { title: "Due", cell: (t: AgentTimer): JSX.Element => <Time ms={t.atMs} /> },
    { title: "Failures", class: "number", cell: (t: AgentTimer): number => t.failures },
  ],
};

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

/** The state and the timers that an agent has stored, if there are any. Each read is audited, so it is not repeated. */
export function StoredState({ admin, address }: { admin: Operator; address: string }): JSX.Element {
  const { value: state, error }: Loaded<AgentState | undefined> = useLoad(async (signal: AbortSignal) => {
    try {
      return (await admin.getAgentState({ address }, { signal })).state;
    } catch (e: unknown) {
      if (ConnectError.from(e).code === Code.NotFound) return undefined;
      throw e;
    }
  }, once);
  if (!state) return <Trouble text={error} />;
  return (
    <>
      <Panel title="State">
        <Facts facts={[["Revision", state.revision.toString()], ["Written", <Time key="written" ms={state.changedAtMs} />], ["In the scope of the user", state.user]]} />
        {state.json ? <Block label="State" text={indented(state.json)} /> : <p class="note">The state is the zero value.</p>}
      </Panel>
      {state.timers.length > 0 ? <Panel title="Timers" class="card-list"><Table layout={layout} rows={state.timers} /></Panel> : null}
    </>
  );
}
