import type { Conversation } from "@aether-gateway/sdk";
import type { ComponentChildren, JSX } from "preact";
import { type Agent, agentName, type Directory, personName } from "./directory.ts";
import { line } from "./format.ts";
import type { Talk } from "./talk.ts";
import { Address, Badge, Name, Trouble } from "./ui.tsx";
import type { Selection } from "./useselection.ts";

interface Props {
  talk: Talk;
  agents: readonly Agent[] | undefined;
  directory: Directory | undefined;
  /** Why a list could not be loaded. */
  error: string;
  selection: Selection;
  /** The context ids of the conversations that have something new. */
  news: ReadonlySet<string>;
  showMore: () => void;
  /** Called after the user has chosen an entry. */
  chosen: () => void;
}

/** The addresses with plain messages that are listed. */
const maxPeers: number = 50;

function day(at: Date): string {
  const today: boolean = at.toDateString() === new Date().toDateString();
  return at.toLocaleString(undefined, today ? { timeStyle: "short", hourCycle: "h23" } : { day: "numeric", month: "short" });
}

/** Lists the agents and the user's conversations. */
export function Sidebar({ talk, agents, directory, error, selection: s, news, showMore, chosen }: Props): JSX.Element {
  const conversations: readonly Conversation[] = directory?.conversations ?? [];
  const peers: readonly string[] = talk.history.others().slice(0, maxPeers);
  const entry = (key: string, here: boolean, open: () => void, content: ComponentChildren): JSX.Element => (
    <li key={key}>
      <button type="button" class={here ? "talk here" : "talk"} aria-current={here ? "true" : undefined} onClick={() => { open(); chosen(); }}>{content}</button>
    </li>
  );
  return (
    <>
      <Trouble text={error} />
      <nav class="agent-list" aria-label="Agents">
        <p class="label">Agents</p>
        {agents?.length === 0 ? <p class="note">This workspace has no agents yet.</p> : null}
        <ul>
          {agents?.map((a) => entry(a.address, s.calls && !s.conversation && a.address === s.address, () => s.open(a.address), (
            <>
              <span class="avatar" aria-hidden="true">{Array.from(line(a.name))[0]}</span>
              <span class="talk-text"><Name text={line(a.name)} /><Name class="note" text={line(a.description || (s.developer ? a.address : ""))} /></span>
            </>
          )))}
        </ul>
      </nav>
      <nav class="conversation-list" aria-label="Conversations">
        <p class="label">Conversations</p>
        {directory?.listed && conversations.length + peers.length === 0 ? <p class="note">No conversations yet.</p> : null}
        <ul>
          {peers.map((a) => entry(`messages ${a}`, !s.calls && a === s.address, () => s.openMessages(a), (
            <>
              <span class="talk-text">{s.developer ? <Address text={a} /> : <Name text={personName(a)} />}<span class="note">Plain messages in this tab</span></span>
              {talk.unread.get(a) ? <span class="unread">{talk.unread.get(a)}<span class="sr"> new</span></span> : null}
            </>
          )))}
          {conversations.map((c) => entry(`calls ${c.contextId}`, c === s.conversation, () => s.open(c.target, c.contextId), (
            <>
              <span class="talk-text"><Name text={line(c.title) || "Untitled"} /><Name class="note" text={`${agentName(agents, c.target)} · ${day(c.lastUsed)}`} /></span>
              {c.question ? <Badge tone="amber">Question</Badge> : null}
              {news.has(c.contextId) ? <span class="unread">New</span> : null}
            </>
          )))}
        </ul>
        {directory?.hasMore ? <button type="button" class="small quiet" onClick={showMore}>Show older conversations</button> : null}
      </nav>
    </>
  );
}
