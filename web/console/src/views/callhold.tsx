import type { Call } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import type { JSX } from "preact";
import { Block } from "../content.tsx";
import { addressLink, Facts, when } from "../page.tsx";
import { Panel } from "../ui.tsx";

/** What the last handler that has held a call did, and what it left out of the journal. */
export function CallHold({ call }: { call: Call }): JSX.Element | null {
  const { hold } = call;
  if (!hold) return null;
  return (
    <Panel title="The code does not fit the journal" aside={<span class="note">the call goes on after a rollback or a fix</span>}>
      <div data-testid="hold">
        <Facts facts={[
          ["Not repeated", hold.missingNames.join(", ")], ["Versions", `call ${call.version}, handler ${hold.handlerVersion}`],
          ["Last worker", hold.worker && addressLink(hold.worker)], ["Last try", when(hold.atMs / 1000n)],
        ]} />
        {hold.traceback ? <Block label="Traceback of the hold" text={hold.traceback} /> : null}
      </div>
    </Panel>
  );
}
