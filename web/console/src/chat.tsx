import { AetherError } from "@aether-gateway/sdk";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Operator } from "./admin.ts";
import type { Entry, State } from "./conversation.ts";
import { line, plain } from "./format.ts";
import { usePoll } from "./poll.ts";
import type { Talk } from "./talk.ts";
import { signIn, signOut } from "./credentials.ts";
import { Address, Badge, Empty, Field, Name, Time, Trouble, useKept } from "./ui.tsx";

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
  const [text, setText] = useState("");
  const agents = useAgents(admin, talk.workspace);
  const log = useRef<HTMLDivElement>(null);
  const box = useRef<HTMLTextAreaElement>(null);
  const other = to.trim();
  const entries = talk.history.entries.filter((e) => e.with === other);
  const others = [...new Set([...talk.history.others(), ...agents])];
  const { link } = talk;

  useEffect(() => {
    talk.turnTo(other);
    return () => talk.turnTo("");
  }, [talk, other]);
  useEffect(() => {
    // Somebody to begin with: the one who is there.
    if (to === "" && others[0] !== undefined) setTo(others[0]);
  }, [others[0]]);
  useLayoutEffect(() => {
    log.current?.scrollTo({ top: log.current.scrollHeight });
  }, [other, entries.length, entries.at(-1)?.state]);

  const send = (e?: Event) => {
    e?.preventDefault();
    if (other === "" || text.trim() === "" || link.state === "closed") return;
    setText("");
    box.current?.focus();
    void talk.send(other, text);
  };
  const progress = talk.progress.get(other);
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
        <div class="talking">
          <div class="chat-log" role="log" aria-label={other ? `Conversation with ${other}` : "Conversation"} data-testid="chat-log" tabIndex={0} ref={log}>
            {entries.length === 0 ? (
              <Empty title={other === "" ? "Choose a recipient." : "No messages yet."}>
                {other === "" ? <p>Enter an agent’s address in “To”, such as <code>ag::demo::greeter::1</code>.</p> : <p>Your messages are stored until <Name text={other} /> receives them.</p>}
              </Empty>
            ) : null}
            {entries.map((e) => <Bubble key={`${e.state === "in" ? "<" : ">"}${e.id}`} entry={e} />)}
            {progress ? (
              <div class="working" data-testid="chat-progress">
                <p><Name text={line(progress.summary || progress.state || "working")} /> <span class="note">{Math.round(progress.completion * 100)} %</span></p>
                <div class="progress" role="progressbar" aria-label="Progress" aria-valuemin={0} aria-valuemax={100} aria-valuenow={Math.round(progress.completion * 100)}>
                  <div class="progress-fill" style={{ width: `${Math.round(Math.min(1, Math.max(0, progress.completion)) * 100)}%` }} />
                </div>
              </div>
            ) : null}
          </div>
          <form class="compose" onSubmit={send}>
            <div class="compose-to">
              <Field label="To" value={to} maxLength={256} placeholder="ag::demo::greeter::1" list="agents" onInput={(e) => setTo(e.currentTarget.value)} />
              <datalist id="agents">{others.map((a) => <option key={a} value={a} />)}</datalist>
              {entries.length > 0 ? <button type="button" class="small quiet" onClick={() => talk.forget(other)}>Clear conversation</button> : null}
            </div>
            <div class="compose-text">
              <label class="field grow">
                <span class="label">Message</span>
                <textarea
                  ref={box} rows={2} value={text} placeholder="Enter to send, Shift+Enter for a new line"
                  onInput={(e) => setText(e.currentTarget.value)}
                  onKeyDown={(e) => {
                    if (e.key === "Enter" && !e.shiftKey && !e.isComposing) send(e);
                  }}
                />
              </label>
              <button type="submit" class="primary" disabled={other === "" || text.trim() === "" || link.state === "closed"}>Send</button>
            </div>
          </form>
        </div>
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

const marks: Record<State, string> = {
  in: "", sending: "sending…", stored: "stored ✓", delivered: "delivered ✓", acked: "read ✓✓", expired: "expired", refused: "rejected", unknown: "outcome unknown",
};

/** How many characters of a refused message are shown. */
const maxRefused = 300;

function Bubble({ entry: e }: { entry: Entry }) {
  const out = e.state !== "in";
  // What was too large must not hide why it was refused.
  const text = e.state === "refused" && e.text.length > maxRefused ? Array.from(e.text.slice(0, maxRefused * 2)).slice(0, maxRefused).join("") : e.text;
  return (
    <div class={`bubble ${out ? "out" : "in"} state-${e.state}`} data-testid="bubble" data-dir={out ? "out" : "in"} data-state={e.state} data-id={e.id}>
      <p class={e.binary ? "bubble-text binary" : "bubble-text"}><bdi class="text">{plain(text)}</bdi>{e.cut || text !== e.text ? <span class="note"> (truncated)</span> : null}</p>
      {e.reason ? (
        <p class="refusal"><code>{plain(e.code)}</code> {plain(e.reason)}{e.hint ? <span class="hint"> {e.hint}</span> : null}</p>
      ) : null}
      <p class="bubble-foot">
        {e.via ? <><Address text={e.via} /> · </> : null}
        <Time ms={e.at} />{out ? <span class="mark"> · {marks[e.state]}</span> : null}
      </p>
    </div>
  );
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
