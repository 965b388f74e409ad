import type { Call } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import type { JSX } from "preact";
import type { Operator } from "../admin.ts";
import { agentOf } from "../calltree.ts";
import { Block } from "../content.tsx";
import { line } from "../format.ts";
import { once, useLoad } from "../load.ts";
import { Name, Panel, Time, Trouble } from "../ui.tsx";

/** The failed attempts of some calls, with their tracebacks. The first one is open, unless its call has recovered. */
export function CallFailures({ admin, calls }: { admin: Operator; calls: readonly Call[] }): JSX.Element {
  const failing = calls.filter((c) => c.status === "failed" || c.attempt > 1);
  const loaded = useLoad(
    (signal) => Promise.all(failing.map(async (call) => (await admin.listCallFailures({ callId: call.callId }, { signal })).failures.map((failure) => ({ call, failure })))),
    once, failing.map((c) => `${c.callId} ${c.attempt} ${c.status}`).join(),
  );
  const failures = (loaded.value ?? loaded.previous ?? []).flat();
  if (failures.length === 0) return <Trouble text={loaded.error} />;
  return (
    <Panel title="Tracebacks" aside={<span class="note">only operators see them</span>}>
      <div class="failures" data-testid="failures">
        {failures.map(({ call, failure: f }, i) => (
          <details key={`${call.callId} ${f.attempt}`} open={i === 0 && call.status !== "completed"}>
            <summary><strong><Name text={agentOf(call)} /></strong> <span class="note">attempt {f.attempt}, <Time ms={f.atMs} /></span> <Name text={line(f.cause)} /></summary>
            <Block label={`Traceback ${i + 1}`} text={f.traceback || f.cause} />
          </details>
        ))}
      </div>
    </Panel>
  );
}
