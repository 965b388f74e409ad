import { AetherError } from "@aether-gateway/sdk";
import { useEffect, useState } from "preact/hooks";
import type { Operator } from "./admin.ts";
import { line } from "./format.ts";
import { Pane } from "./pane.tsx";
import { usePoll } from "./poll.ts";
import type { Talk } from "./talk.ts";
import { signIn, signOut } from "./credentials.ts";
import { Address, Badge, Field, Name, Trouble, useKept } from "./ui.tsx";
import { useDirectory } from "./usecalls.ts";

/** Redraws whenever the talk changes. */
function useTalk(talk: Talk): void {
  const [, redraw] = useState(0);
  useEffect(() => talk.listen(() => redraw((n) => n + 1)), [talk]);
}

const said: Record<Talk["link"]["state"], string> = { connecting: "connecting", connected: "connected", reconnecting: "reconnecting", closed: "not connected" };

/** Talking to agents as a user. */
export function Chat({ talk, admin }: { talk: Talk; admin: Operator | undefined }) {
  useTalk(talk);
  const [to, setTo] = useKept(`chat.to.${talk.credential.user}`, "");
  const agents = useAgents(admin, talk.workspace);
  const { directory, announce } = useDirectory(talk.session, talk.workspace);
  const other = to.trim();
  const others = [...new Set([...(directory?.conversations.map((c) => c.address) ?? []), ...talk.history.others(), ...agents])];
  const { link } = talk;

  useEffect(() => {
    // Begin with the newest conversation, or else with a connected agent.
    if (to === "" && directory?.ready && others[0] !== undefined) setTo(others[0]);
  }, [others[0], directory?.ready]);

  return (
    <div class="view chat" data-testid="view-chat">
      <h1 class="sr">Chat</h1>
      <div class="chat-top">
        <p class="status-line" role="status" data-testid="chat-state">
          <i class={`dot tone-${link.state === "connected" ? "green" : link.state === "closed" ? "red" : "amber pulse"}`} />
          {link.state === "connected" ? <>connected as <Name text={talk.address} /></> : `${said[link.state]}${link.error ? `: ${line(link.error)}` : ""}`}
        </p>
        {link.state === "closed" ? (
          <span class="buttons">
            <button type="button" class="small" onClick={() => void talk.open()}>Reconnect</button>
            <button type="button" class="small" onClick={() => signOut("user")}>Use another token</button>
          </span>
        ) : null}
        <Workspace talk={talk} />
      </div>
      {talk.expiring ? <Renewal talk={talk} /> : null}
      <div class="chat-body">
        <nav class="talks" aria-label="Conversations">
          <p class="label">Conversations</p>
          {others.length === 0 ? <p class="note">No conversations yet. Enter an address below.</p> : null}
          <ul>
            {others.slice(0, 50).map((a) => (
              <li key={a}>
                <button type="button" class={a === other ? "talk here" : "talk"} aria-current={a === other ? "true" : undefined} onClick={() => setTo(a)}>
                  {admin ? <i class={`dot tone-${agents.includes(a) ? "green" : "grey"}`} title={agents.includes(a) ? "connected" : "not connected"} /> : null}
                  <Address text={a} />
                  {talk.unread.get(a) ? <span class="unread" aria-label={`${talk.unread.get(a)} new`}>{talk.unread.get(a)}</span> : null}
                </button>
              </li>
            ))}
          </ul>
        </nav>
        <Pane talk={talk} directory={directory} announce={announce} to={to} setTo={setTo} suggestions={others} />
      </div>
    </div>
  );
}

/** The agents that are connected, if an operator has signed in, too. */
function useAgents(admin: Operator | undefined, workspace: string): readonly string[] {
  const { value } = usePoll(
    async (signal) => {
      if (!admin || workspace === "") return [];
      const answer = await admin.listSessions({ workspace, kind: "agent", pageSize: 50 }, { signal });
      return answer.sessions.map((s) => s.identity);
    },
    5000,
    [admin, workspace],
  );
  return value ?? [];
}

/** What is said where no workspace is. */
function noWorkspace(talk: Talk) {
  if (talk.workspace !== "" || talk.link.state === "connecting") return null;
  return talk.address === "" ? <Badge tone="grey">not connected</Badge> : <Badge tone="amber">no workspace</Badge>;
}

function Workspace({ talk }: { talk: Talk }) {
  const [wanted, want] = useState("");
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  useEffect(() => want(talk.workspace), [talk.workspace]);
  const go = async (e: Event) => {
    e.preventDefault();
    const name = wanted.trim();
    if (name === "" || name === talk.workspace) return;
    setBusy(true);
    setError("");
    try {
      await talk.switchTo(name);
    } catch (x) {
      setError(x instanceof AetherError ? `${x.code}: ${x.message}` : String(x));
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
      <Trouble text={error} id="workspace-error" />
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
      setError(x instanceof Error ? x.message : String(x));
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
