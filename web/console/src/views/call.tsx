import type { Call } from "@aether-gateway/sdk/gen/aether/admin/v1/calls_pb";
import { Code, ConnectError } from "@connectrpc/connect";
import type { JSX } from "preact";
import { Action, Result } from "../action.tsx";
import type { Operator } from "../admin.ts";
import { agentOf, explain, type Node, stateOf, treeOf, userOf } from "../calltree.ts";
import { counted, exact, line } from "../format.ts";
import { ended } from "../history.ts";
import { live, useLoad } from "../load.ts";
import { addressLink, Facts, type Link, Page, Related, Status, type ViewProps, when } from "../page.tsx";
import { href } from "../route.ts";
import { Name, Panel } from "../ui.tsx";
import { CallFailures } from "./callfailures.tsx";
import { CallHold } from "./callhold.tsx";
import { replacedBadge, titleOf, took } from "./calls.tsx";
import { CallTimeline } from "./calltimeline.tsx";
import { otherAttempt, Retry, type ShownAttempt } from "./retry.tsx";
import { statusBadge, toneOf } from "./tasks.tsx";

const maxCauses = 3;

/** Loads a call, its root and the newest page of the root's descendants. */
async function loadTree(admin: Operator, callId: string, signal: AbortSignal): Promise<{ nodes: Node[]; cut: boolean }> {
  const list = (filter: { callId?: string; ancestorId?: string }): ReturnType<Operator["listCalls"]> => admin.listCalls({ filter, details: true }, { signal });
  const [call] = callId ? (await list({ callId })).calls : [];
  if (!call) throw new ConnectError("The call does not exist. It may have expired or been erased.", Code.NotFound);
  const [below, root] = await Promise.all([list({ ancestorId: call.rootId }), call.rootId === callId ? undefined : list({ callId: call.rootId })]);
  return { nodes: treeOf([...(root?.calls ?? []), ...below.calls.filter((c) => c.link), call]), cut: below.nextPageToken !== "" };
}

/** A call within its tree. */
export function CallPage({ admin, route, viewer = false }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const loaded = useLoad((signal) => loadTree(admin, id, signal), live);
  const nodes = loaded.value?.nodes ?? [];
  const node = nodes.find((n) => n.call.callId === id);
  return (
    <Page
      id="call" parent={["Calls", href(["calls"])]} about={<Name text={id} class="id" />}
      title={node ? <><Name text={titleOf(node.call)} /> {statusBadge(stateOf(node.call))} {node.call.replaced ? replacedBadge() : null}</> : "Call"}
      actions={node && !viewer && <Actions admin={admin} call={node.call} nodes={nodes} />}
    >
      <Status of={loaded} />
      {node ? (
        <>
          <Causes nodes={nodes} />
          <Panel title="Tree" aside={<span class="note">{loaded.value?.cut ? "the newest " : ""}{counted(nodes.length, "call")} {tokens(nodes.map((n) => n.call), "· tokens: ")}</span>}>
            <Tree nodes={nodes} selected={id} />
          </Panel>
          <CallHold call={node.call} />
          {viewer ? null : <CallFailures admin={admin} calls={[...new Set([...(node.depth === 0 ? causesOf(nodes) : []), node])].map((n) => n.call)} />}
          <div class="split">
            <CallTimeline admin={admin} node={node} viewer={viewer} />
            <Summary call={node.call} viewer={viewer} />
          </div>
        </>
      ) : null}
    </Page>
  );
}

function tokens(calls: readonly Call[], prefix = ""): string {
  const input = calls.reduce((n, c) => n + c.inputTokens, 0n);
  const output = calls.reduce((n, c) => n + c.outputTokens, 0n);
  return input + output > 0n ? `${prefix}${exact(input)} in, ${exact(output)} out` : "";
}

/** Reports whether a call is a clean-up whose parent is still open. No other call waits for one before it has begun. */
const awaitsParent = (c: Call): boolean => c.link === "detached" && c.status === "waiting_dependency" && c.startedAtMs === 0n;

const attemptOf = (c: Call): ShownAttempt => ({ noun: "call", id: c.callId, attempt: c.attempt });

function Actions({ admin, call, nodes }: { admin: Operator; call: Call; nodes: readonly Node[] }): JSX.Element {
  const open = nodes.filter((n) => !ended.has(n.call.status) && !awaitsParent(n.call)).length;
  // The root does not end its detached and plain descendants.
  const independent: Call[] = nodes.map((n) => n.call).filter((c) => c.link !== "child" && !ended.has(c.status) && !awaitsParent(c));
  const changed = async (): Promise<string | false> => (await Promise.all(independent.map((c) => otherAttempt(admin, attemptOf(c))))).find(Boolean) ?? false;
  const cancel = async (reason: string): Promise<JSX.Element | undefined> => {
    let cancelled = 0n;
    for (const { callId } of independent) cancelled += (await admin.cancelCalls({ filter: { callId }, reason })).cancelled;
    return cancelled > 0n ? undefined : <Result title="Nothing was cancelled"><p>The calls have ended meanwhile.</p></Result>;
  };
  return (
    <>
      {ended.has(call.status) && call.status !== "completed" ? (
        <Retry admin={admin} shown={attemptOf(call)} question={`Retry the call to ${agentOf(call)}?`}>
          The handler runs again in the caller's name. It repeats every side effect that is not in a stored step.
        </Retry>
      ) : null}
      {open > 0 ? (
        <Action
          label="Cancel" confirm="Cancel the tree" question={`Cancel the tree with its ${counted(open, "open call")}?`} destructive changed={changed}
          inputs={[{ name: "reason", label: "Reason" }]} run={(value) => cancel(value("reason") || "cancelled by an operator")}
        >
          The gateway stops the handlers, also those of detached calls. The caller receives the reason, and waiting clean-ups start.
        </Action>
      ) : null}
    </>
  );
}

/** The deepest calls that hold up the tree, or that have made it fail. */
function causesOf(nodes: readonly Node[]): Node[] {
  const failed = nodes[0]?.call.status === "failed";
  const counts = (c: Call): boolean => (failed ? c.status === "failed" : !ended.has(c.status) && !awaitsParent(c));
  return nodes.filter((n) => counts(n.call) && (n.call.status === "queued" || n.call.held || !n.children.some(counts)) && explain(n.call)).slice(0, maxCauses);
}

function Causes({ nodes }: { nodes: readonly Node[] }): JSX.Element {
  const failed = nodes[0]?.call.status === "failed";
  return (
    <>
      {causesOf(nodes).map(({ call }) => {
        const [first = "", ...rest] = explain(call).split("\n");
        const launch = call.launch?.status === "completed" ? undefined : call.launch;
        const detail = rest.join("\n") || (launch && !first.includes(launch.reason) ? `Last launch: ${launch.reason}` : "");
        return (
          <div key={call.callId} class={`banner cause tone-${failed ? "red" : "amber"}`} data-testid="cause">
            <strong><Name text={agentOf(call)} /> {failed ? "failed" : call.held ? "is held" : call.status === "queued" ? "is queued" : "is waiting"}</strong>
            <Name text={first} />
            {launch ? <a href={href(["tasks", launch.taskId])}>Open the launch</a> : null}
            {detail ? <Name text={detail} class="cause-detail" /> : null}
          </div>
        );
      })}
    </>
  );
}

function Tree({ nodes, selected }: { nodes: readonly Node[]; selected: string }): JSX.Element {
  const now = Date.now();
  const first = Math.min(...nodes.map((n) => Number(n.call.createdAtMs)));
  const endOf = (c: Call): number => Number(c.endedAtMs) || now;
  const whole = Math.max(1, ...nodes.map((n) => endOf(n.call) - first));
  const bar = (from: number, to: number, tone: string): JSX.Element => (
    <span class={`tone-${tone}`} style={{ left: `${Math.min(99, (100 * (from - first)) / whole)}%`, width: `${(100 * (to - from)) / whole}%` }} />
  );
  return (
    <ol class="call-tree" data-testid="tree">
      {nodes.map(({ call: c, depth, children }) => (
        <li key={c.callId} data-id={c.callId} data-status={c.status}>
          <a href={href(["calls", c.callId])} aria-current={c.callId === selected ? "true" : undefined}>
            <span class={depth > 0 ? "tree-name nested" : "tree-name"} style={{ marginLeft: `${Math.min(Math.max(depth - 1, 0), 8) * 18}px` }}>
              <span><strong><Name text={agentOf(c)} /></strong> <Name text={line(c.title, 100)} /></span>
              <Name class="note" text={[c.link === "detached" && "detached", line(explain(c, children))].filter(Boolean).join(" · ")} />
            </span>
            <span>{statusBadge(stateOf(c))}</span>
            <span class="gantt">
              {bar(Number(c.createdAtMs), Number(c.startedAtMs) || endOf(c), "grey")}
              {c.startedAtMs > 0n ? bar(Number(c.startedAtMs), endOf(c), toneOf(c.status)) : null}
            </span>
            <span class="note number">{took(c)}</span>
          </a>
        </li>
      ))}
    </ol>
  );
}

function Summary({ call: c, viewer }: { call: Call; viewer: boolean }): JSX.Element {
  const links: Link[] = [["Calls of the user", href(["calls"], { user: c.caller })], ["Transcript", href(["calls", c.callId, "transcript"])]];
  if (!viewer) links.push(["Attempts and metadata", href(["tasks", c.callId])]);
  if (c.contextId) links.unshift(["Conversation", href(["calls"], { user: c.caller, workspace: c.workspace, context: c.contextId })]);
  return (
    <Panel title="Summary">
      <Facts facts={[
        ["User", userOf(c)], ["Agent", viewer ? c.target : addressLink(c.target)], ["Worker", viewer ? c.worker : addressLink(c.worker)], ["Attempt", `${c.attempt} of ${Math.max(c.attempt, c.maxAttempts)}`],
        ["Version", c.version ? String(c.version) : ""], ["Created", when(c.createdAt)], ["Ended", when(c.endedAtMs / 1000n)], ["Deadline", when(c.deadlineAtMs / 1000n)], ["Tokens", tokens([c])],
      ]} />
      <Related links={links} />
    </Panel>
  );
}
