import type { Agent } from "@aether-gateway/sdk/gen/aether/admin/v1/agents_pb";
import { AgentCard_Protocol } from "@aether-gateway/sdk/gen/aether/v1/card_pb";
import type { JSX } from "preact";
import { Block, Copyable } from "../content.tsx";
import { line } from "../format.ts";
import { List, Search, useRows } from "../list.tsx";
import { find, once, useLoad } from "../load.ts";
import { addressLink, Facts, itemLink, Page, Related, Status, Tabs, text, type ViewProps, when } from "../page.tsx";
import { href } from "../route.ts";
import type { Layout } from "../table.tsx";
import { Address, Badge, Name, Panel } from "../ui.tsx";
import { ReplicaList } from "./replicas.tsx";

/** An operator's card for all workspaces has no address. */
const idOf = (a: Agent): string => a.address || a.implementation;
const nameOf = (a: Agent): string => a.card?.name || a.implementation;
const isMcp = (a: Agent): boolean => a.card?.protocol === AgentCard_Protocol.MCP;

function originBadge(a: Agent): JSX.Element {
  if (a.operator) return <Badge tone="grey">set by an operator</Badge>;
  if (isMcp(a)) return <Badge tone="violet">joined MCP server</Badge>;
  return a.card?.protocol === AgentCard_Protocol.A2A ? <Badge tone="blue">joined A2A server</Badge> : <Badge tone="accent">SDK</Badge>;
}

const layout: Layout<Agent> = {
  id: "agents", label: "Agents", keyOf: (a) => `${idOf(a)} ${a.operator}`, attributesOf: (a) => ({ "data-id": idOf(a) }),
  linkOf: (a) => href(["agents", idOf(a)], { card: a.operator ? "operator" : "" }),
  columns: [
    { title: "Agent", cell: (a) => <span class="stacked"><Name text={nameOf(a)} /><span class="id">{a.address ? <Address text={a.address} /> : "all workspaces"}</span></span> },
    { title: "Description and URL", class: "wide", cell: (a) => <span class="stacked">{text(line(a.card?.description ?? ""))}<Name text={a.url} class="id" /></span> },
    { title: "Card", cell: originBadge },
    { title: "Skills", class: "number", cell: (a) => a.card?.skills.length ?? 0 },
  ],
};

/** The implementations with their replicas, or the agents that have a card. */
export function Agents(props: ViewProps): JSX.Element {
  const { show, workspace } = props.route.query;
  const cards = show === "cards";
  const tabs = <Tabs label="Lists of agents" current={cards ? "Cards" : "Replicas"} links={[["Replicas", href(["agents"], { workspace })], ["Cards", href(["agents"], { show: "cards", workspace })]]} />;
  return (
    <Page id="agents" title="Agents" actions={tabs} about={cards ? "Agents with a card. A2A and MCP clients reach them at their URLs." : "Implementations with their replicas, calls and tasks."}>
      {cards ? <CardList {...props} /> : <ReplicaList {...props} />}
    </Page>
  );
}

function CardList({ admin, route }: ViewProps): JSX.Element {
  const page = useRows(route, once, async (paging, signal) => {
    const r = await admin.listAgents({ ...paging, workspace: route.query["workspace"] }, { signal });
    return { rows: r.agents, next: r.nextPageToken };
  });
  return (
    <List route={route} page={page} layout={layout} empty="No agent has announced a card.">
      <Search route={route} name="workspace" label="Workspace" placeholder="all" />
    </List>
  );
}

/** The card of an agent, with its URLs. */
export function AgentPage({ admin, route }: ViewProps): JSX.Element {
  const id = route.path[1] ?? "";
  const operator = route.query["card"] === "operator";
  const loaded = useLoad((signal) => find(
    `The card of ${id}`, (pageToken) => admin.listAgents({ workspace: id.split("::")[1], pageToken }, { signal }),
    (r) => r.agents.find((a) => idOf(a) === id && a.operator === operator),
  ), once, String(operator));
  const a = loaded.value;
  const card = a?.card;
  return (
    <Page id="agent" parent={["Agents", href(["agents"], { show: "cards" })]} title={a ? <><Name text={nameOf(a)} /> {originBadge(a)}</> : <Name text={id} />} about={card && <Name text={card.description} />}>
      <Status of={loaded} />
      {a && card ? (
        <>
          <Panel title="Card">
            <Facts facts={[
              [isMcp(a) ? "MCP URL" : "A2A URL", a.url && <Copyable label="the URL" text={a.url} />],
              ["Card URL", a.url && !isMcp(a) && <Copyable label="the card's URL" text={`${a.url.replace(/\/$/, "")}/.well-known/agent-card.json`} />],
              ["MCP URL of its workspace", a.url && !isMcp(a) && <Copyable label="the MCP URL" text={a.url.replace(/\/a2a\/(?:ag|tu|tb)\/([^/]+)\/.*$/, "/mcp/ws/$1")} />],
              ["Address", addressLink(a.address)], ["Workspace", itemLink("workspaces", a.workspace) ?? "all"], ["Version", card.version],
              ["Visibility", a.public ? "public: the card can be read without a credential" : "the card needs a credential"],
              ["Input modes", card.inputModes.join(", ")], ["Output modes", card.outputModes.join(", ")], ["Attempts", card.maxAttempts > 0 && String(card.maxAttempts)],
              ["Updated", when(a.updatedAt)], ["Updated by", a.updatedBy],
            ]} />
            <Related links={[["Tasks", href(["tasks"], { workspace: a.workspace, implementation: a.implementation })], ["Sessions of its workspace", href(["sessions"], { workspace: a.workspace })]]} />
          </Panel>
          {card.skills.length > 0 ? (
            <Panel title="Skills">
              <ul class="skills">
                {card.skills.map((s) => (
                  <li key={s.id}>
                    <p><strong><Name text={s.name || s.id} /></strong> {s.tags.map((tag) => <Badge key={tag} tone="grey"><Name text={line(tag, 40)} /></Badge>)}</p>
                    <p><Name text={s.description} /></p>
                    {s.examples.map((example) => <p key={example} class="note">Example: <Name text={example} /></p>)}
                  </li>
                ))}
              </ul>
            </Panel>
          ) : null}
          {card.inputSchema ? <Panel title="Input schema"><Block label="Input schema" text={card.inputSchema} /></Panel> : null}
        </>
      ) : null}
    </Page>
  );
}
