import type { Progress } from "@aether-gateway/sdk";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Action } from "./action.tsx";
import { Choices, Subject, wordingOf } from "./asking.tsx";
import { Data, structured } from "./data.tsx";
import { personName } from "./directory.ts";
import { changeDraft, dropDraft, type Outgoing, type QuestionName, useDraft } from "./drafts.ts";
import { Editor } from "./editor.tsx";
import { explain, wording } from "./failure.ts";
import { DraftFiles, FileNames, StoredFiles } from "./files.tsx";
import type { FollowedCall } from "./followedcall.ts";
import { plain } from "./format.ts";
import { Markdown, Scrollable } from "./markdown.tsx";
import { ProgressReport } from "./messagelog.tsx";
import type { Thread } from "./thread.ts";
import { ToolCard } from "./toolcard.tsx";
import type { Passage } from "./transcript.ts";
import { Name, Time } from "./ui.tsx";

interface Props {
  thread: Thread;
  developer: boolean;
  /** The last progress report of each source. */
  progress: readonly Progress[];
  loadEarlier: () => void;
  /** Replaces a queued call with a message. */
  sendAsMessage: (call: FollowedCall) => void;
  /** Replies to a question with one of its choices. It is absent while no reply can be sent. */
  choose: ((question: QuestionName, choice: string) => void) | undefined;
  /** Replaces a call and all later ones with a request. It is absent while none can be sent. */
  replace: ((call: FollowedCall, text: string) => void) | undefined;
  /** Cancels one call. It is absent while that cannot be done. */
  stop: ((call: FollowedCall) => void) | undefined;
  retry: (message: Outgoing) => void;
  discard: (message: Outgoing, toForm: boolean) => void;
}

/** Shows the calls of a conversation. */
export function CallLog({ thread, developer, progress, loadEarlier, sendAsMessage, choose, replace, stop, retry, discard }: Props) {
  return (
    <>
      {thread.hasEarlier ? <button type="button" class="small earlier" onClick={loadEarlier}>Show earlier calls</button> : null}
      {thread.calls.map((call) => (
        <Call
          key={call.id} thread={thread} call={call} progress={progress.find((p) => p.taskId === call.id)}
          sendAsMessage={() => sendAsMessage(call)} developer={developer} choose={choose} replace={replace} stop={stop}
        />
      ))}
      {thread.outgoing.map((message) => <Unconfirmed key={message.key} message={message} retry={retry} discard={discard} />)}
    </>
  );
}

/** Shows a message that is being sent, or that waits for Retry. */
function Unconfirmed({ message, retry, discard }: { message: Outgoing } & Pick<Props, "retry" | "discard">) {
  const { text, files, lostFiles, failure } = message;
  return (
    <div class={failure ? "bubble out state-refused" : "bubble out state-sending"} data-testid="unconfirmed">
      <p class="bubble-text"><bdi>{plain(text)}</bdi></p>
      <DraftFiles files={files} />
      <FileNames names={lostFiles} />
      {failure ? (
        <>
          <p class="refusal" role="alert">This message is not confirmed. {failure}</p>
          <div class="buttons">
            <button type="button" class="small" onClick={() => discard(message, false)}>Discard</button>
            {lostFiles.length > 0
              ? <button type="button" class="small primary" onClick={() => discard(message, true)}>Edit</button>
              : <button type="button" class="small primary" onClick={() => retry(message)}>Retry</button>}
          </div>
        </>
      ) : <p class="bubble-foot">{files.length > 0 ? "uploading…" : "sending…"}</p>}
    </div>
  );
}

interface CallProps extends Pick<Props, "thread" | "choose" | "replace" | "stop" | "developer"> {
  call: FollowedCall;
  progress: Progress | undefined;
  sendAsMessage: () => void;
}

function Call({ thread, call, developer, progress, sendAsMessage, choose, replace, stop }: CallProps) {
  const t = call.transcript;
  const report = t.report ?? (t.working ? progress : undefined);
  const editKey = thread.editKey(call);
  const edited = useDraft(editKey).text;
  const [editing, setEditing] = useState(edited !== "");
  const edit = (text: string | undefined): void => {
    setEditing(text !== undefined);
    if (text === undefined) dropDraft(editKey);
    else changeDraft(editKey, { text });
  };
  // Another application may have sent data, which the chat cannot send again.
  const request = t.passages[0]?.attachments.length === 0 ? t.passages[0].text : undefined;
  const editButton = request === undefined ? null : <button type="button" class="quiet" disabled={!replace} onClick={() => edit(request)}>Edit</button>;
  // The form's Stop turns to the next message, so a request that waits for an approver has a button of its own from the start.
  const hasOwnStop = !t.ended && (!thread.answering.includes(call) || t.passages.some((p) => p.asked?.approvers.length));
  return (
    // aria-busy keeps a screen reader from reading each token.
    <div class="call" data-testid="call" data-id={t.id} data-status={t.status} aria-busy={t.working}>
      {editing ? <Editor text={edited} setText={edit} warning={thread.warningFor(call)} save={replace && ((text) => replace(call, text))} cancel={() => edit(undefined)} /> : null}
      {t.passages.map((p, i) => editing && i === 0 ? null : p.tool ? <ToolCard key={`${i}${p.kind}`} tool={p.tool} transcript={t} /> : (
        <Bubble key={`${i}${p.kind}`} passage={p} action={i === 0 ? editButton : null}>
          {p === t.question && p.asked && thread.asksUser(call) ? <Choices asked={p.asked} choose={choose && ((choice) => choose({ callId: t.id, id: p.seq, token: p.asked?.token }, choice))} /> : null}
        </Bubble>
      ))}
      {report && !t.ended ? <ProgressReport progress={report} /> : null}
      {t.truncated ? (
        <p class="call-status">This answer is long, and its end is not loaded. <button type="button" class="small" onClick={() => void call.follow()}>Show all</button></p>
      ) : null}
      <Status call={call} developer={developer} sendAsMessage={sendAsMessage} />
      {hasOwnStop ? <button type="button" class="quiet" disabled={!stop} onClick={() => stop?.(call)}>Stop this request</button> : null}
      {call === thread.calls.at(-1) && t.ended && request !== undefined ? <Regenerate warning={thread.warningFor(call)} run={replace && (() => replace(call, request))} /> : null}
    </div>
  );
}

/** Asks first if there is a warning. `run` is absent while no request can be sent. */
function Regenerate({ warning, run }: { warning: string; run: (() => void) | undefined }) {
  if (warning === "") return <button type="button" class="quiet" disabled={!run} onClick={run}>Regenerate</button>;
  return <Action small label="Regenerate" question="Regenerate the answer?" disabled={!run} run={() => Promise.resolve(undefined)} done={() => run?.()}>{warning}</Action>;
}

export function Bubble({ passage: p, action, children }: { passage: Passage; action?: ComponentChildren; children?: ComponentChildren }) {
  const input = p.kind === "input";
  const text = p.asked ? wordingOf(p.asked) : p.text;
  // Markdown would drop characters from what the user decides on.
  const isLiteral = input || Boolean(p.asked?.choices.length || p.asked?.approvers.length);
  return (
    <div class={input && !p.approver ? "bubble out" : `bubble in ${p.kind}`} data-testid={p.kind}>
      {p.kind === "question" ? <p class="label">Question</p> : null}
      {p.approver ? <p class="label">Reply from <Name text={personName(p.approver)} /></p> : null}
      {isLiteral ? <p class="bubble-text"><bdi>{plain(text)}</bdi></p> : <Markdown text={text} />}
      {p.asked ? <Subject asked={p.asked} /> : null}
      {p.asked?.approvers.length ? <p class="note">Only these users may reply: <Name text={[...new Set(p.asked.approvers.map(personName))].join(", ")} /></p> : null}
      <StoredFiles files={p.files} />
      {p.attachments.map((a, i) => (
        <details key={`${i}${a.name}`} class="attachment">
          <summary><Name text={a.name || "Details"} />{a.cut ? " (truncated)" : ""}</summary>
          <Scrollable label="Content"><Data label="Content" value={structured(a.text)} /></Scrollable>
        </details>
      ))}
      {p.omitted > 0 ? <p class="note">Further parts are not shown: {p.omitted}.</p> : null}
      {children}
      <p class="bubble-foot">{action} <Time ms={p.at} /></p>
    </div>
  );
}

/** Returns the colour and the words for the status of a call. A completed call with output needs none. */
function statusOf({ transcript: t, disconnected, queueReason, error }: FollowedCall, developer: boolean): readonly [tone: string, text: string] | undefined {
  if (error) return ["red", wording(error, developer)];
  // An agent's reason can be an error of the protocol, with its code.
  const code = developer ? undefined : /\b(?:ERR|CLIENT)_[A-Z_]+/.exec(t.reason)?.[0];
  const reason = code === undefined ? t.reason : explain(code);
  if (t.held && !t.ended) return ["amber", "The call waits for a fix of the agent, and will then continue."];
  switch (t.status) {
    case "queued":
      if (t.attempt > 1 && t.reason !== "") return ["amber pulse", "The last attempt failed. Waiting for the next one."];
      if (developer && queueReason !== "") return ["amber pulse", `Waiting for the agent: ${queueReason}`];
      return t.started ? ["accent pulse", "Working…"] : ["amber pulse", "Waiting for the agent. It is offline, starting or busy."];
    case "hibernated":
    case "waiting_dependency":
      return ["accent pulse", "Working…"];
    case "running":
      if (disconnected) return ["amber pulse", "The agent lost its connection. Waiting for it to reconnect."];
      return ["accent pulse", t.attempt > 1 ? `Answering again (attempt ${t.attempt})…` : "Answering…"];
    case "completed":
      return t.passages.at(-1)?.kind === "output" || t.truncated ? undefined : ["grey", "The agent finished without an answer."];
    case "cancelled":
      return ["grey", reason === "" ? "Stopped." : `Stopped: ${reason}`];
    case "failed":
    case "rejected":
      return ["red", `Failed: ${reason || "the agent gave no reason"}`];
    case "waiting_input":
      return ["amber", t.question === undefined ? "Paused." : t.question.asked?.approvers.length ? "Waiting for an approver." : "Waiting for your reply."];
    default:
      return ["amber", `The call’s status is “${t.status.replaceAll("_", " ")}”.`];
  }
}

function Status({ call, developer, sendAsMessage }: Pick<CallProps, "call" | "developer" | "sendAsMessage">) {
  const status = statusOf(call, developer);
  if (!status) return null;
  const [tone, text] = status;
  const t = call.transcript;
  const queued = t.status === "queued" && !t.held;
  return (
    <div class={`call-status${queued ? " delayed" : ""}${tone === "red" ? " bad-text" : ""}`} data-testid="call-status">
      <p><i class={`dot tone-${tone}`} /><bdi>{plain(text)}</bdi></p>
      {developer && queued && !t.started && t.attempt === 1 && t.passages.length === 1 && t.passages[0]?.files.length === 0 && !/ is (launching|paused|at its limit)/.test(call.queueReason) ? (
        <p class="note">An agent that serves no calls never answers. <button type="button" class="small" onClick={sendAsMessage}>Use a message instead</button></p>
      ) : null}
    </div>
  );
}
