import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { ChatHead } from "./chathead.tsx";
import { agentName } from "./directory.ts";
import { codeOf, explain, failureOf, wording, type Failure } from "./failure.ts";
import { counted } from "./format.ts";
import { Inbox } from "./inbox.tsx";
import { useNews } from "./news.ts";
import { Pane } from "./pane.tsx";
import { ProviderButton } from "./providers.tsx";
import { href } from "./route.ts";
import { Sidebar } from "./sidebar.tsx";
import type { Talk } from "./talk.ts";
import { signIn, signOut } from "./credentials.ts";
import { Badge, Field, Trouble } from "./ui.tsx";
import { useAgents, useDirectory } from "./usecalls.ts";
import { useSelection } from "./useselection.ts";

/** Redraws whenever the talk changes. */
function useTalk(talk: Talk): void {
  const [, redraw] = useState(0);
  useEffect(() => talk.listen(() => redraw((n) => n + 1)), [talk]);
}

/** Talking to agents as a user. */
export function Chat({ talk, inbox, operates }: { talk: Talk; inbox: boolean; operates: boolean }) {
  useTalk(talk);
  const { value: agents, error: agentsError } = useAgents(talk);
  const { directory, error, announce } = useDirectory(talk.session, talk.workspace);
  const selection = useSelection(talk, directory, operates);
  const news = useNews(talk, directory, inbox ? undefined : selection.conversation?.contextId);
  const [listsShown, showLists] = useState(false);
  const usual = directory?.conversations[0]?.target ?? talk.history.others()[0] ?? agents?.[0]?.address;
  const connected = talk.link.state === "connected";

  useLayoutEffect(() => {
    // Begin with the newest conversation, or else with the first agent. A later effect could undo the user's first click.
    if (selection.to === "" && directory?.ready && usual !== undefined) selection.setTo(usual);
  }, [usual, directory?.ready]);

  if (inbox) {
    const trouble: string = talk.link.state === "reconnecting" ? "You are offline, so this list may be out of date." : connected ? error : "";
    return <Inbox user={talk.credential.user} directory={directory} agents={agents} announce={announce}><Notice talk={talk} /><Trouble text={trouble} /></Inbox>;
  }
  const { workspaces } = talk.credential;
  const hasOneWorkspace: boolean = workspaces.length === 1 && workspaces[0] === talk.workspace;
  return (
    <div class="view chat" data-testid="view-chat">
      <h1 class="sr">Chat</h1>
      <Notice talk={talk} />
      {directory?.requests.length ? <a class="requests" href={href(["inbox"])}>{counted(directory.requests.length, "request waits", "requests wait")} for your decision</a> : null}
      <div class={listsShown ? "chat-body lists-shown" : "chat-body"}>
        <div class="talks">
          <button type="button" class="small narrow-only" onClick={() => showLists(false)}>Back to the conversation</button>
          <Sidebar
            talk={talk} agents={agents} directory={directory} error={connected && talk.workspace !== "" ? error || agentsError : ""} selection={selection} news={news}
            showMore={() => { directory?.extend(); announce(); }} chosen={() => showLists(false)}
          />
          {selection.developer || !hasOneWorkspace ? <Workspace talk={talk} developer={selection.developer} /> : null}
          <label class="developer note"><input type="checkbox" checked={selection.developer} onChange={(e) => selection.setDeveloper(e.currentTarget.checked)} /> Developer tools</label>
        </div>
        <div class="talking">
          <ChatHead talk={talk} selection={selection} name={agentName(agents, selection.address)} announce={announce} hasNews={news.size > 0} showLists={() => showLists(true)} />
          <Pane talk={talk} directory={directory} announce={announce} selection={selection} agents={agents} />
        </div>
      </div>
    </div>
  );
}

/** Offers a way to continue when the session has ended or is about to end. */
function Notice({ talk }: { talk: Talk }) {
  const { provider } = talk.credential;
  const closed = talk.link.state === "closed";
  if (!closed && !talk.expiring) return null;
  if (!closed && !provider) return <Renewal talk={talk} />;
  return (
    <div class="renewal">
      <p>{closed ? talk.link.failure?.text ?? "The session has ended." : "Your sign-in expires soon."}</p>
      {closed ? <button type="button" class="small" onClick={() => talk.reconnect()}>Reconnect</button> : null}
      {provider ? <ProviderButton small issuer={provider.issuer} label="Sign in again" /> : <button type="button" class="small" onClick={() => signOut("user")}>Use another token</button>}
    </div>
  );
}

/** What is said where no workspace is. */
function noWorkspace(talk: Talk) {
  if (talk.workspace !== "" || talk.link.state === "connecting") return null;
  return talk.address === "" ? <Badge tone="grey">not connected</Badge> : <Badge tone="amber">no workspace</Badge>;
}

function Workspace({ talk, developer }: { talk: Talk; developer: boolean }) {
  const [wanted, want] = useState("");
  const [error, setError] = useState<Failure>();
  const [busy, setBusy] = useState(false);
  useLayoutEffect(() => want(talk.workspace), [talk.workspace]);
  const go = async (e: Event) => {
    e.preventDefault();
    const name = wanted.trim();
    if (name === "" || name === talk.workspace) return;
    setBusy(true);
    setError(undefined);
    try {
      await talk.switchTo(name);
    } catch (x) {
      setError(failureOf("The workspace could not be opened.", x));
    }
    setBusy(false);
  };
  return (
    <form class="workspace" onSubmit={(e) => void go(e)} data-workspace={talk.workspace}>
      <label class="inline">Workspace
        <input data-testid="chat-workspace" value={wanted} maxLength={128} list="workspaces" autocomplete="off" spellcheck={false} onInput={(e) => want(e.currentTarget.value)} />
      </label>
      <datalist id="workspaces">{talk.credential.workspaces.map((w) => <option key={w} value={w} />)}</datalist>
      <button type="submit" class="small" disabled={busy || wanted.trim() === "" || wanted.trim() === talk.workspace || talk.link.state !== "connected"}>Switch</button>
      {noWorkspace(talk)}
      <Trouble text={wording(error ?? talk.workspaceLoss, developer)} id="workspace-error" />
    </form>
  );
}

function Renewal({ talk }: { talk: Talk }) {
  const [token, setToken] = useState("");
  const [error, setError] = useState("");
  const renew = async (e: Event) => {
    e.preventDefault();
    try {
      await talk.renew(token.trim());
      signIn("user", token.trim(), talk.credential.user);
    } catch (x) {
      setError(explain(codeOf(x)));
    }
  };
  return (
    <form class="renewal" onSubmit={(e) => void renew(e)} data-testid="renewal">
      <p>Your credential expires soon. Enter a new token to keep the session.</p>
      <Field label="New token" type="password" value={token} onInput={(e) => setToken(e.currentTarget.value)} />
      <button type="submit" class="small" disabled={token.trim() === ""}>Renew</button>
      <Trouble text={error} />
    </form>
  );
}
