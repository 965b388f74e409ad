import type { Schedule } from "@aether-gateway/sdk/gen/aether/admin/v1/schedules_pb";
import type { JSX } from "preact";
import { Action } from "../action.tsx";
import { List, useRows } from "../list.tsx";
import { find, once, useLoad } from "../load.ts";
import { Facts, Page, Status, text, type ViewProps, when } from "../page.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Address, Name, Panel } from "../ui.tsx";

function note(s: Schedule): string {
  if (s.pausedReason) return `Paused: ${s.pausedReason}`;
  return s.skippedReason ? `Skipped: ${s.skippedReason}` : "";
}

const layout: Layout<Schedule> = {
  id: "schedules", label: "Schedules", keyOf: (s) => s.id, linkOf: (s) => href(["schedules", s.id]),
  columns: [
    { title: "Name", cell: (s) => text(s.name) },
    { title: "Owner", cell: (s) => text(s.owner) },
    { title: "Target", cell: (s) => <Address text={s.target} /> },
    { title: "Timing", cell: (s) => text(s.timing) },
    { title: "Next", cell: (s) => when(s.nextAt) },
    { title: "Note", class: "wide", cell: (s) => text(note(s)) },
  ],
};

/** The schedules of all callers. */
export function Schedules({ admin, route }: ViewProps): JSX.Element {
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.listSchedules(paging, { signal });
    return { rows: r.schedules, next: r.nextPageToken };
  });
  return (
    <Page id="schedules" title="Schedules" about="A schedule makes calls in the name of its owner.">
      <List route={route} page={page} layout={layout} empty="There are no schedules. A caller creates one over HTTP." />
    </Page>
  );
}

/** One schedule. */
export function SchedulePage({ admin, route }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const read = (signal?: AbortSignal): Promise<Schedule> => find(`Schedule ${id}`, (pageToken) => admin.listSchedules({ pageToken }, { signal }), (r) => r.schedules.find((x) => x.id === id));
  const loaded = useLoad(read, once);
  const s = loaded.value;
  const changed = async (): Promise<string | false> => {
    const { timing, target } = await read();
    return (timing !== s?.timing || target !== s.target) && "Its owner has changed the schedule meanwhile.";
  };
  const remove = s && (
    <Action
      label="Delete schedule" question="Delete this schedule?" destructive changed={changed} done={() => { location.hash = href(["schedules"]); }}
      run={async () => void (await admin.deleteSchedule({ id }))}
    >
      It makes no further call to <Address text={s.target} />. Its open call continues, and its owner can create it again.
    </Action>
  );
  return (
    <Page id="schedule" parent={["Schedules", href(["schedules"])]} title={<Name text={s?.name ?? id} />} actions={remove}>
      <Status of={loaded} />
      {s ? (
        <Panel title="Schedule">
          <Facts facts={[
            ["Owner", s.owner], ["Target", s.target], ["Timing", s.timing], ["Next", when(s.nextAt)], ["Note", note(s)],
            ["Last call", s.lastCallId && <a href={href(["calls", s.lastCallId])}>{s.lastCallId}</a>],
          ]} />
        </Panel>
      ) : null}
    </Page>
  );
}
