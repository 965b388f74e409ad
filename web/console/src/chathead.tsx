import type { JSX } from "preact";
import { Action } from "./action.tsx";
import { lastUseOf } from "./directory.ts";
import { dropDraft } from "./drafts.ts";
import { rethrow } from "./failure.ts";
import { line } from "./format.ts";
import type { Link, Talk } from "./talk.ts";
import { Name } from "./ui.tsx";
import type { Selection } from "./useselection.ts";

interface Props {
  talk: Talk;
  selection: Selection;
  /** The agent's name. */
  name: string;
  /** Notifies the directory and the other tabs of a change. */
  announce: () => void;
  /** Another conversation has something new. */
  hasNews: boolean;
  /** Shows the lists, which a narrow window hides. */
  showLists: () => void;
}

const states: Record<Link["state"], string> = { connecting: "connecting", connected: "connected", reconnecting: "offline, reconnecting", closed: "not connected" };

/** Shows the title of the conversation, the state of the connection, and the conversation's actions. */
export function ChatHead({ talk, selection, name, announce, hasNews, showLists }: Props): JSX.Element {
  const { link, session } = talk;
  const { conversation, address, contextId, calls } = selection;
  const tone: string = link.state === "connected" ? "green" : link.state === "closed" ? "red" : "amber pulse";
  const rename = async (value: (field: string) => string): Promise<undefined> => {
    await session?.renameConversation(contextId, value("title")).catch(rethrow);
  };
  const hasChanged = async (): Promise<string | false> => {
    const now: Date | undefined = session && (await lastUseOf(session, contextId).catch(rethrow));
    announce(); // the next dialog must compare with the present state
    return conversation !== undefined && now !== undefined && now > conversation.lastUsed && "The conversation has a new message.";
  };
  const remove = async (): Promise<undefined> => {
    await session?.deleteConversation(contextId).catch(rethrow);
    dropDraft(selection.draftKey);
    selection.open(address);
    announce();
  };
  return (
    <header class="chat-head">
      <button type="button" class="icon narrow-only" aria-label="Agents and conversations" aria-describedby={hasNews ? "has-news" : undefined} onClick={showLists}>
        {hasNews ? <><i class="dot tone-accent" /><span class="sr" id="has-news">Another conversation has a new message.</span></> : null}
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 6h16M4 12h16M4 18h16" /></svg>
      </button>
      <div class="talk-text">
        <h2><Name text={line(conversation?.title || name || "Chat")} /></h2>
        <p class="status-line note" role="status" data-testid="chat-state">
          <i class={`dot tone-${tone}`} />
          <span>
            {states[link.state]}
            {selection.developer && link.state === "connected" ? <span class={calls ? "sr" : undefined}> as <Name text={talk.address} /></span> : null}
            {selection.developer && link.failure ? `: ${line(link.failure.detail)}` : null}
          </span>
        </p>
      </div>
      {conversation ? (
        <>
          <button type="button" class="small wide-only" onClick={() => selection.open(address)}>New conversation</button>
          <Action small label="Rename" question="Rename the conversation" inputs={[{ name: "title", label: "Title", required: true }]} run={rename} done={announce} />
          <Action small destructive label="Delete" question="Delete the conversation?" changed={hasChanged} run={remove}>It is deleted on all your devices, and cannot be restored. Open requests end at once, and the agent undoes nothing that it has done for them, so stop those first.</Action>
        </>
      ) : null}
      {!calls && talk.history.others().includes(address) ? <button type="button" class="small" onClick={() => talk.forget(address)}>Clear conversation</button> : null}
    </header>
  );
}
