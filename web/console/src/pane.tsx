import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { CallLog } from "./calllog.tsx";
import { kept } from "./credentials.ts";
import { type Conversation, type Directory, firstContext, newContext } from "./directory.ts";
import { line, time } from "./format.ts";
import { MessageLog } from "./messagelog.tsx";
import { useScroll } from "./scroll.ts";
import type { Talk } from "./talk.ts";
import type { FollowedCall, Question } from "./thread.ts";
import { Empty, Field, Name, Trouble } from "./ui.tsx";
import { useThread } from "./usecalls.ts";

type Mode = "calls" | "messages";

/** Reports whether an address, or the start of one, can take calls. */
const takesCalls = (address: string): boolean => !address.includes("::") || /^(?:ag|tu|tb)::/.test(address);

/** Keeps a choice for this tab, under a name that may change between drawings. It is "" until the user chooses. */
function useChoice(name: string): [string, (value: string) => void] {
  const [, redraw] = useState(0);
  const key = `aether.console.chat.${name}`;
  return [kept.get(key), (value) => {
    kept.set(key, value);
    redraw((n) => n + 1);
  }];
}

interface Props {
  talk: Talk;
  directory: Directory | undefined;
  /** Notifies the directory and the other tabs of a change. */
  announce: () => void;
  /** The address as it was typed. */
  to: string;
  setTo: (to: string) => void;
  suggestions: readonly string[];
}

/** Shows the calls or the messages with one address, and the form that adds to them. */
export function Pane({ talk, directory, announce, to, setTo, suggestions }: Props) {
  const address = to.trim();
  const entries = talk.history.entries.filter((e) => e.with === address);
  const conversations = directory?.conversations.filter((c) => c.address === address) ?? [];

  const [chosenMode, chooseMode] = useChoice(`mode ${talk.credential.user} ${address}`);
  const usualMode = entries.length > 0 && conversations.length === 0 ? "messages" : "calls";
  const calls = takesCalls(address) && (chosenMode || usualMode) === "calls";

  const [chosenContext, chooseContext] = useChoice(`context ${talk.credential.user} ${address}`);
  const first = useMemo(() => firstContext(address), [address]);
  const contextId = chosenContext || (conversations[0]?.contextId ?? first);
  const thread = useThread(talk.session, directory, calls ? address : "", contextId);

  const [text, setText] = useState("");
  const box = useRef<HTMLTextAreaElement>(null);
  /** The question that was shown when the user began to type. */
  const draftFor = useRef<Question>();
  const log = useScroll(`${calls} ${contextId}`, thread?.calls[0]?.id);

  useEffect(() => {
    talk.turnTo(calls ? "" : address);
    return () => talk.turnTo("");
  }, [talk, address, calls]);

  const closed = talk.link.state === "closed";
  const canSend = address !== "" && text.trim() !== "" && !closed && (!calls || thread !== undefined);
  const canStop = !closed && (thread?.open.length ?? 0) > 0;
  const question = thread?.question;

  const send = async () => {
    if (!canSend) return;
    setText("");
    box.current?.focus();
    log.toEnd();
    chooseMode(calls ? "calls" : "messages");
    if (!thread) {
      await talk.send(address, text);
      return;
    }
    const begun = draftFor.current;
    draftFor.current = undefined;
    const answered = begun && thread.calls.includes(begun.call) ? begun : question;
    // The text returns to the form after a failure, for a correction or a retry.
    if (!(await thread.send(text, answered))) setText((typed) => (typed === "" ? text : `${text}\n${typed}`));
    announce();
  };
  const choose = async (asked: Question, choice: string) => {
    box.current?.focus();
    log.toEnd();
    await thread?.send(choice, asked);
    announce();
  };
  const stop = async () => {
    box.current?.focus();
    await thread?.stop();
    announce();
  };
  const sendAsMessage = async (call: FollowedCall) => {
    box.current?.focus();
    if (!(await thread?.stop([call]))) return;
    chooseMode("messages");
    await talk.send(address, call.transcript.passages[0]?.text ?? "");
  };
  const loadEarlier = async () => {
    await thread?.loadEarlier();
    // The button has gone.
    if (!thread?.hasEarlier) log.ref.current?.focus({ preventScroll: true });
  };
  const begin = () => {
    chooseContext(newContext());
    box.current?.focus();
  };

  const content = () => {
    if (address === "") {
      return <Empty title="Choose a recipient."><p>Enter an agent’s address in “To”, such as <code>ag::demo::greeter::1</code>.</p></Empty>;
    }
    if (!calls) return <MessageLog address={address} entries={entries} progress={talk.progress.get(address)} />;
    if (!thread || !(thread.loaded || thread.sending.length > 0)) return closed || thread?.error ? null : <Empty title="Loading…" />;
    return (
      <CallLog
        thread={thread} progress={[...talk.progress.values()]} loadEarlier={() => void loadEarlier()} sendAsMessage={(c) => void sendAsMessage(c)}
        choose={closed || thread.sending.length > 0 ? undefined : (asked, choice) => void choose(asked, choice)}
      />
    );
  };

  return (
    <div class="talking">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard scrolls only what has the focus */}
      <div class="chat-log" role="log" aria-label={address ? `Conversation with ${address}` : "Conversation"} data-testid="chat-log" tabIndex={0} ref={log.ref}>
        {content()}
      </div>
      <form
        class="compose"
        onSubmit={(e) => {
          e.preventDefault();
          void send();
        }}
      >
        <div class="compose-to">
          <Field label="To" value={to} maxLength={256} placeholder="ag::demo::greeter::1" list="agents" onInput={(e) => setTo(e.currentTarget.value)} />
          <datalist id="agents">{suggestions.map((a) => <option key={a} value={a} />)}</datalist>
          <Modes mode={calls ? "calls" : "messages"} choose={chooseMode} takesCalls={takesCalls(address)} unread={talk.unread.get(address) ?? 0} />
          <div class="compose-actions">
            {calls ? <Conversations all={conversations} current={contextId} choose={chooseContext} /> : null}
            {thread?.calls.length ? <button type="button" class="small quiet" onClick={begin}>New conversation</button> : null}
            {!calls && entries.length > 0 ? <button type="button" class="small quiet" onClick={() => talk.forget(address)}>Clear conversation</button> : null}
          </div>
        </div>
        <Trouble text={thread?.error ?? ""} id="call-error" />
        {question === undefined ? null : <p class="replying" id="replying">Replying to: <Name text={line(question.text)} /></p>}
        <div class="compose-text">
          <label class="field grow">
            <span class="label">Message</span>
            <textarea
              ref={box} rows={2} value={text} aria-describedby={question === undefined ? undefined : "replying"}
              placeholder={canStop ? "Enter to send, Esc to stop" : "Enter to send, Shift+Enter for a new line"}
              onInput={(e) => {
                if (text === "") draftFor.current = question;
                setText(e.currentTarget.value);
              }}
              onKeyDown={(e) => {
                if (e.isComposing) return;
                if (e.key === "Escape" && canStop) void stop();
                if (e.key !== "Enter" || e.shiftKey) return;
                e.preventDefault();
                void send();
              }}
            />
          </label>
          {canStop ? <button type="button" onClick={() => void stop()}>Stop</button> : null}
          <button type="submit" class="primary" disabled={!canSend}>{question === undefined ? "Send" : "Reply"}</button>
        </div>
      </form>
    </div>
  );
}

function Modes(p: { mode: Mode; choose: (mode: Mode) => void; takesCalls: boolean; unread: number }) {
  return (
    <fieldset class="modes" aria-label="Mode">
      <button type="button" class="small" aria-pressed={p.mode === "calls"} disabled={!p.takesCalls} title="Streamed answers, stored by the gateway" onClick={() => p.choose("calls")}>
        Calls
      </button>
      <button type="button" class="small" aria-pressed={p.mode === "messages"} title="Plain messages, kept in this tab" onClick={() => p.choose("messages")}>
        Messages{p.unread > 0 ? <span class="unread">{p.unread}<span class="sr"> new</span></span> : null}
      </button>
    </fieldset>
  );
}

/** Chooses among the conversations with one address, if there is another than the current one. */
function Conversations({ all, current, choose }: { all: readonly Conversation[]; current: string; choose: (contextId: string) => void }) {
  if (all.every((c) => c.contextId === current)) return null;
  return (
    <select aria-label="History" value={current} onChange={(e) => choose(e.currentTarget.value)}>
      {all.some((c) => c.contextId === current) ? null : <option value={current}>New</option>}
      {all.map((c) => <option key={c.contextId} value={c.contextId}>Last used {time(c.at)}</option>)}
    </select>
  );
}
