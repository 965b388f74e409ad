// One message of the chat, with its tools and its open question.
import type { CallMessage } from "@aether-gateway/sdk/ai";
import { getToolName, isToolUIPart } from "ai";
import type { ReactNode } from "react";
import { nameOf } from "./backend";
import { Markdown } from "./markdown";
import { Edit, type Page } from "./send";
import { Arguments, labelOf, toolCallOf, wordingOf } from "./tool";

interface MessageProps {
  message: CallMessage;
  previous: CallMessage | undefined;
  next: CallMessage | undefined;
  page: Page;
}

/** A manager's reply has the role "user" too. It belongs to the call whose question was for other people. */
function authorOf(message: CallMessage, previous: CallMessage | undefined, user: string): string {
  const { approvers, callId } = previous?.metadata ?? {};
  const isManagers = message.role === "user" && approvers && !approvers.includes(user) && message.id.startsWith(`${callId}:`);
  return isManagers ? "manager" : message.role;
}

export function Message({ message, previous, next, page }: MessageProps): ReactNode {
  const { chat, transport, user, busy, run } = page;
  const author = authorOf(message, previous, user);
  const { status = "", held, approvers, choices, callId, schedule, approvalJson } = message.metadata ?? {};
  // An answered question keeps its status, so only the last message of its call can be open.
  const isOpen = ["queued", "running", "waiting_input"].includes(status) && message.id === chat.messages.findLast(({ metadata }) => metadata?.callId === callId)?.id;
  const asks = isOpen && status === "waiting_input";
  const isStreaming = busy && !next;
  // A reply continues the call before it, and cannot be edited.
  const nextCall = next?.metadata?.callId;
  const canEdit = message.role === "user" && nextCall && nextCall !== previous?.metadata?.callId;
  return (
    <article className={author}>
      {author === "manager" && <p className="note">The manager writes:</p>}
      {schedule && <p className="note">Reminder</p>}
      {message.parts.map((part, i) => <Part key={i} part={part} page={page} approvalJson={approvalJson} isMarkdown={message.role === "assistant"} />)}
      {status === "queued" && <p className="note">Waiting for the assistant.</p>}
      {held && <p className="waiting">We are fixing a problem, and will then continue with your request.</p>}
      {status === "failed" && <p className="failed">This answer failed.</p>}
      {status === "cancelled" && <p className="note">Stopped.</p>}
      {asks && approvers && !approvers.includes(user) && <p className="waiting">Waiting for {approvers.map(nameOf).join(" or ")} to decide. The answer will appear here.</p>}
      {asks && choices?.map((text) => <button key={text} type="button" disabled={busy} onClick={() => run(chat.sendMessage({ text }))}>{text}</button>)}
      {isOpen && !isStreaming && <button type="button" className="stop" onClick={() => run(transport.cancel(chat.id, callId))}>Stop</button>}
      {canEdit && <Edit key={nextCall} message={message} callId={nextCall} page={page} />}
    </article>
  );
}

interface PartProps {
  part: CallMessage["parts"][number];
  page: Page;
  approvalJson: string | undefined;
  isMarkdown: boolean;
}

function Part({ part, page: { chat, busy, run }, approvalJson, isMarkdown }: PartProps): ReactNode {
  if (part.type === "text") return isMarkdown ? <Markdown text={part.text} /> : <p>{part.text}</p>;
  if (part.type === "file") return <p><a href={part.url} download>{part.filename ?? part.mediaType}</a></p>;
  if (!isToolUIPart(part)) return null;
  // A user sees only the tools that need a decision.
  const name = labelOf(getToolName(part));
  if (part.state === "output-denied") return <p className="note">{name}: denied</p>;
  if (part.state === "approval-responded" && !busy) return <button type="button" onClick={() => run(chat.sendMessage())}>{name}: send your decision again</button>;
  if (part.state === "approval-responded") return <p className="note">{name}: sending your decision…</p>;
  if (part.approval?.approved) return <p className="note">{name}: approved</p>;
  if (part.state !== "approval-requested") return null;
  const respond = (approved: boolean): void => void chat.addToolApprovalResponse({ id: part.approval.id, approved });
  return (
    <>
      <b>{name}: needs your approval</b>
      <p>{wordingOf(getToolName(part), part.approval.requestReason)}</p>
      <Arguments values={toolCallOf(approvalJson)?.arguments} />
      <div className="row">
        <button type="button" className="primary" onClick={() => respond(true)}>Approve</button>
        <button type="button" onClick={() => respond(false)}>Deny</button>
      </div>
    </>
  );
}
