// A React page that chats with an agent through useChat, with approvals, edits, Stop and a stored history.
import { connect } from "@aether-gateway/sdk";
import { AetherChatTransport, type CallMessage } from "@aether-gateway/sdk/ai";
import { Chat, useChat } from "@ai-sdk/react";
import { getToolName, isToolUIPart, lastAssistantMessageIsCompleteWithApprovalResponses } from "ai";
import { type ReactNode, useEffect, useState } from "react";
import { createRoot } from "react-dom/client";

interface Conversation {
  chat: Chat<CallMessage>;
  transport: AetherChatTransport;
  /** Set if the conversation has earlier messages. */
  firstCursor: string | undefined;
}

async function open(form: FormData): Promise<Conversation> {
  const field = (name: string): string => String(form.get(name));
  const session = await connect({ url: field("url"), user: field("user"), token: field("token") });
  // With replace, the agent forgets the old text of an edited message.
  const transport = new AetherChatTransport({ session, to: field("to"), replace: true });
  const id = `react-chat ${field("to")}`;
  const messages = await transport.history(id);
  const chat = new Chat({ id, transport, messages, sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses });
  return { chat, transport, firstCursor: messages.cursor };
}

function App(): ReactNode {
  const [conversation, setConversation] = useState<Conversation>();
  const [error, setError] = useState<Error>();
  if (conversation) return <Messages {...conversation} />;
  return (
    <form action={(form) => open(form).then(setConversation, setError)}>
      <label>Gateway <input name="url" defaultValue="http://127.0.0.1:8080" required /></label>
      <label>Agent <input name="to" defaultValue="tb::demo::planner" required /></label>
      <label>User <input name="user" defaultValue="alice" required /></label>
      <label>Token <input name="token" type="password" required /></label>
      <button type="submit">Sign in</button>
      <p role="alert">{error?.message}</p>
    </form>
  );
}

function Messages({ chat, transport, firstCursor }: Conversation): ReactNode {
  const { messages, setMessages, sendMessage, status, error } = useChat({ chat, resume: true });
  const [cursor, setCursor] = useState(firstCursor);
  const [problem, setProblem] = useState<Error>();
  // The answer continues when a manager, another tab or a timeout closes its question.
  useEffect(() => transport.follow(chat), [transport, chat]);

  const showEarlier = async (): Promise<void> => {
    setCursor(undefined);
    const earlier = await transport.history(chat.id, { cursor });
    setMessages((shown) => [...earlier, ...shown]);
    setCursor(earlier.cursor);
  };
  // The handler finds the body in call.metadata["ai.body"].
  const send = (form: FormData): void => void sendMessage({ text: String(form.get("text")) }, { body: { language: navigator.language } });
  const busy = status === "submitted" || status === "streaming";
  return (
    <>
      {cursor && <button type="button" onClick={() => void showEarlier().catch(setProblem)}>Show earlier messages</button>}
      <ol>{messages.map((message) => <Message key={message.id} message={message} chat={chat} busy={busy} />)}</ol>
      <p role="alert">{(error ?? problem)?.message}</p>
      <form action={send}>
        <label>Message <input name="text" autoComplete="off" required /></label>
        <button type="submit" disabled={busy}>Send</button>
        <button type="button" onClick={() => void transport.cancel(chat.id).catch(setProblem)}>Stop</button>
      </form>
    </>
  );
}

function Message({ message, chat, busy }: { message: CallMessage; chat: Chat<CallMessage>; busy: boolean }): ReactNode {
  const { status, queueReason, held, approvers, choices } = message.metadata ?? {};
  // A rejected reply stays in the chat, after its question.
  const asks = status === "waiting_input" && message.id === chat.messages.findLast(({ role }) => role === "assistant")?.id;
  const edit = (): void => {
    const text = prompt("The new message");
    if (text) void chat.sendMessage({ text, messageId: message.id });
  };
  return (
    <li className={message.role}>
      {message.parts.map((part, i) => <Part key={i} part={part} chat={chat} />)}
      {status === "queued" && <p>Waiting for the agent: {queueReason}</p>}
      {held && <p>The call waits for a fix of the agent, and will then continue.</p>}
      {status === "cancelled" && <p>Stopped.</p>}
      {asks && approvers && <p>Waiting for {approvers.join(" or ")}.</p>}
      {asks && choices?.map((text) => <button key={text} type="button" onClick={() => void chat.sendMessage({ text })}>{text}</button>)}
      {message.role === "user" && <button type="button" disabled={busy} onClick={edit}>Edit</button>}
    </li>
  );
}

function Part({ part, chat }: { part: CallMessage["parts"][number]; chat: Chat<CallMessage> }): ReactNode {
  if (part.type === "text") return <p>{part.text}</p>;
  if (part.type === "file") return <p><a href={part.url} download>{part.filename ?? part.mediaType}</a></p>;
  if (!isToolUIPart(part)) return null;
  const tool = <p><code>{getToolName(part)}({JSON.stringify(part.input)})</code>: {part.state}</p>;
  if (part.state !== "approval-requested") return tool;
  const respond = (approved: boolean): void => void chat.addToolApprovalResponse({ id: part.approval.id, approved });
  return (
    <>
      {tool}
      <button type="button" onClick={() => respond(true)}>Approve</button>
      <button type="button" onClick={() => respond(false)}>Deny</button>
    </>
  );
}

createRoot(document.querySelector("main") as HTMLElement).render(<App />);
