import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { CallLog } from "./calllog.tsx";
import { type Agent, agentName, type Directory } from "./directory.ts";
import { changeDraft, dropDraft, hasContent, readDraft, type Typed, untyped, useDraft } from "./drafts.ts";
import { wording } from "./failure.ts";
import { AttachButton, DraftFiles, maxFiles } from "./files.tsx";
import type { FollowedCall } from "./followedcall.ts";
import { line } from "./format.ts";
import { MessageLog } from "./messagelog.tsx";
import { useScroll } from "./scroll.ts";
import type { Talk } from "./talk.ts";
import { Empty, Field, Name, Trouble } from "./ui.tsx";
import { useThread } from "./usecalls.ts";
import { type Mode, type Selection, takesCalls } from "./useselection.ts";

interface Props {
  talk: Talk;
  directory: Directory | undefined;
  /** Notifies the directory and the other tabs of a change. */
  announce: () => void;
  selection: Selection;
  agents: readonly Agent[] | undefined;
}

/** For how long the log's buttons are disabled after a click, in milliseconds. The second tap of a double tap could hit the button of the next question. */
const settleMs = 600;

/** Shows the calls or the messages with one address, and the form that adds to them. */
export function Pane({ talk, directory, announce, selection, agents }: Props) {
  const { to, setTo, address, calls, contextId, draftKey, developer, setMode: chooseMode } = selection;
  const entries = talk.history.entries.filter((e) => e.with === address);
  const thread = useThread(talk.session, directory, { address: calls ? address : "", contextId, draftKey });

  // A draft follows the selection only until that names a recipient: while the chat loads, or while a developer corrects an address.
  const isKnown = !developer || !agents || selection.conversation !== undefined || entries.length > 0 || agents.some((a) => a.address === address);
  const provisional = address === "" || !(directory?.ready ? isKnown : selection.pinned);
  const draft = useDraft(draftKey, provisional);
  const { text, files, lostFiles } = draft;
  useLayoutEffect(() => {
    if (hasContent(draft) && directory?.listed && !provisional) selection.pin();
  }, [draftKey, hasContent(draft), directory?.listed, provisional]);
  const [settling, setSettling] = useState(false);
  /** The user has sent the draft before the chat was ready for it. */
  const [deferred, setDeferred] = useState(false);
  const [problem, setProblem] = useState("");
  const box = useRef<HTMLTextAreaElement>(null);
  const converted = useRef(new Set<string>()); // the calls that are being sent as messages
  const log = useScroll(`${calls} ${contextId}`, thread?.calls[0]?.id);

  useEffect(() => {
    talk.turnTo(calls ? "" : address);
    return () => talk.turnTo("");
  }, [talk, address, calls]);

  const closed = talk.link.state === "closed";
  const isSendable = (typed: Typed): boolean => typed.lostFiles.length === 0 && (typed.text.trim() !== "" || (calls && typed.files.length > 0));
  const ready = talk.session !== undefined && (!calls || thread !== undefined);
  /** The chat has not yet chosen its first recipient. */
  const choosing = !directory?.ready || (agents === undefined && talk.workspace !== "");
  const canStop = !closed && (thread?.answering.length ?? 0) > 0;
  const question = thread?.question;

  const send = async () => {
    const typed = readDraft(draftKey); // it may have moved here since this drawing
    const canSend = isSendable(typed);
    const obstacle = closed ? "The message was not sent, because the session has ended." : address === "" && !choosing ? "Choose an agent first." : "";
    setProblem(canSend ? obstacle : "");
    setDeferred(canSend && obstacle === "" && !ready);
    if (!canSend || obstacle !== "" || !ready) return;
    changeDraft(draftKey, thread ? untyped : { text: "" });
    box.current?.focus();
    log.toEnd();
    if (!thread) {
      chooseMode("messages");
      await talk.send(address, typed.text);
      return;
    }
    selection.open(address, contextId);
    const isShown = thread.calls.some((c) => c.id === typed.question?.callId);
    await thread.send({ ...typed, question: isShown ? typed.question : question });
    announce();
  };
  useEffect(() => {
    if (deferred && (ready || closed || agents?.length === 0)) void send();
  }, [deferred, ready, closed, choosing]);
  useLayoutEffect(() => {
    // A button has opened this conversation. On a touch screen the focus would cover it with the keyboard.
    if (document.activeElement?.matches("body, button") && matchMedia("(hover: hover)").matches) box.current?.focus();
  }, [contextId]);
  const attach = (added: FileList | null) => {
    const all = [...files, ...Array.from(added ?? [])];
    setProblem(all.length > maxFiles ? `A message can have at most ${maxFiles} files.` : "");
    if (all.length <= maxFiles) changeDraft(draftKey, { files: all, lostFiles: lostFiles.filter((name) => !all.some((f) => f.name === name)) });
    box.current?.focus();
  };
  /** Attaches dropped or pasted files. Text that is copied from a document may come with a picture of itself. */
  const receive = (e: Event, data: DataTransfer | null) => {
    if (!calls || !data?.files.length || (e.type === "paste" && data.types.includes("text/plain"))) return;
    e.preventDefault();
    attach(data.files);
  };
  /** Runs the action of a button in the log, which then disappears. */
  const act = async (run: () => Promise<unknown>, scroll: boolean = true): Promise<void> => {
    box.current?.focus();
    if (scroll) log.toEnd();
    setSettling(true);
    setTimeout(() => setSettling(false), settleMs);
    await run();
    announce();
  };
  const stop = async () => {
    box.current?.focus();
    await thread?.stop();
    announce();
  };
  const sendAsMessage = async (call: FollowedCall) => {
    box.current?.focus();
    // The button stays until the call has stopped, so a second tap can reach it.
    if (converted.current.has(call.id)) return;
    converted.current.add(call.id);
    if (!(await thread?.stop([call]))) {
      converted.current.delete(call.id);
      return;
    }
    chooseMode("messages");
    await talk.send(address, call.transcript.passages[0]?.text ?? "");
  };
  const loadEarlier = async () => {
    await thread?.loadEarlier();
    // The button has gone.
    if (!thread?.hasEarlier) log.ref.current?.focus({ preventScroll: true });
  };

  const content = () => {
    if (address === "") {
      return <Empty title="Choose an agent."><p>Select one from the list{developer ? <>, or enter an address in “To”, such as <code>ag::demo::greeter::1</code></> : null}.</p></Empty>;
    }
    if (!calls) return <MessageLog developer={developer} address={address} entries={entries} progress={talk.progress.get(address)} />;
    if (!thread || !(thread.loaded || thread.outgoing.length > 0)) return closed || thread?.error ? null : <Empty title="Loading…" />;
    if (thread.calls.length + thread.outgoing.length === 0) {
      if (thread.deleted) return <Empty title="This conversation was deleted."><p class="note">A message begins a new one.</p></Empty>;
      return (
        <Empty title={`Ask ${line(agentName(agents, address))}`}>
          <p><Name text={agents?.find((a) => a.address === address)?.description ?? ""} /></p>
          <p class="note">No calls yet. Your conversation is stored, so you can return to it from any device.</p>
        </Empty>
      );
    }
    const busy = closed || settling || thread.outgoing.some((o) => o.failure === "");
    return (
      <CallLog
        thread={thread} developer={developer} progress={[...talk.progress.values()]} loadEarlier={() => void loadEarlier()} sendAsMessage={(c) => void sendAsMessage(c)}
        choose={busy ? undefined : (asked, choice) => void act(() => thread.choose(asked, choice))}
        replace={busy ? undefined : (call, request) => void act(async () => (await thread.replace(call, request)) && dropDraft(thread.editKey(call)))}
        stop={closed || settling ? undefined : (call) => void act(() => thread.stop([call]), false)}
        retry={(message) => void act(() => thread.retry(message))} discard={(message, toForm) => void act(async () => thread.discard(message, toForm))}
      />
    );
  };

  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard scrolls only what has the focus */}
      <div class="chat-log" role="log" aria-label={address ? `Conversation with ${agentName(agents, address)}` : "Conversation"} data-testid="chat-log" tabIndex={0} ref={log.ref}>
        {content()}
      </div>
      <form
        class="compose" onDragOver={(e) => e.preventDefault()} onDrop={(e) => receive(e, e.dataTransfer)} onPaste={(e) => receive(e, e.clipboardData)}
        onSubmit={(e) => {
          e.preventDefault();
          void send();
        }}
      >
        {developer ? (
          <div class="compose-to">
            <Field label="To" value={to} maxLength={256} placeholder="ag::demo::greeter::1" list="agents" onInput={(e) => { setDeferred(false); setTo(e.currentTarget.value); }} />
            <datalist id="agents">{agents?.map((a) => <option key={a.address} value={a.address} />)}</datalist>
            <Modes mode={calls ? "calls" : "messages"} choose={chooseMode} takesCalls={takesCalls(address)} unread={talk.unread.get(address) ?? 0} />
          </div>
        ) : null}
        <Trouble text={problem || wording(thread?.error, developer)} id="call-error" />
        {question === undefined ? null : <p class="replying" id="replying">Replying to: <Name text={line(question.text)} /></p>}
        {calls ? <DraftFiles files={files} remove={(file) => changeDraft(draftKey, { files: files.filter((f) => f !== file) })} /> : null}
        {lostFiles.length > 0 ? (
          <p class="note" role="status">
            The page was reloaded. Attach these files again: <Name text={lostFiles.map((name) => line(name)).join(", ")} />{" "}
            <button type="button" class="small" onClick={() => { changeDraft(draftKey, { lostFiles: [] }); box.current?.focus(); }}>Leave them out</button>
          </p>
        ) : null}
        <div class="compose-text">
          {calls ? <AttachButton add={attach} /> : null}
          <label class="field grow">
            <span class="label">Message</span>
            <textarea
              ref={box} rows={1} enterkeyhint="send" value={text} aria-describedby={question === undefined ? undefined : "replying"}
              placeholder={question ? "Write a reply" : canStop ? "Esc to stop" : "Write a message"}
              // A draft answers the question that was shown when the user began to type.
              onInput={(e) => changeDraft(draftKey, { text: e.currentTarget.value, ...(text === "" && { question }) })}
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
          <button type="submit" class="primary" disabled={!isSendable(draft)}>{deferred ? "Sending…" : question === undefined ? "Send" : "Reply"}</button>
        </div>
      </form>
    </>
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
