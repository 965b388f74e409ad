// A customer's chat. The gateway stores the conversations, so they survive a reload.
import type { Conversation, Session } from "@aether-gateway/sdk";
import { AetherChatTransport, type CallMessage } from "@aether-gateway/sdk/ai";
import { Chat, useChat } from "@ai-sdk/react";
import { lastAssistantMessageIsCompleteWithApprovalResponses } from "ai";
import { type ReactNode, useEffect, useState } from "react";
import { Message } from "./message";

const maxRecent = 20;

interface OpenChat {
  chat: Chat<CallMessage>;
  transport: AetherChatTransport;
  /** Set if the conversation has earlier messages. */
  firstCursor: string | undefined;
  recent: Conversation[];
}

/** Loads a conversation, by default the last one. */
export async function openChat(session: Session, agent: string, wanted: string | null): Promise<OpenChat> {
  const recent: Conversation[] = [];
  for await (const conversation of session.conversations()) {
    if (recent.push(conversation) === maxRecent) break;
  }
  const id = wanted ?? recent[0]?.contextId ?? "first";
  const transport = new AetherChatTransport({ session, to: agent, replace: true });
  const messages = await transport.history(id);
  const chat = new Chat({ id, transport, messages, sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses });
  return { chat, transport, firstCursor: messages.cursor, recent };
}

const switchTo = (id: string): void => location.assign(`?chat=${encodeURIComponent(id)}`);

function explain(error: Error | undefined): string | undefined {
  if (!error?.message.includes("model tokens")) return error?.message;
  return error.message.includes("today") ? "You have reached today's limit. Please come back tomorrow." : "This chat is too long. Please begin a new one.";
}

export function ChatPage({ chat, transport, firstCursor, recent, user }: OpenChat & { user: string }): ReactNode {
  const { messages, setMessages, sendMessage, status, error } = useChat({ chat, resume: true });
  const [cursor, setCursor] = useState(firstCursor);
  const [problem, setProblem] = useState<Error>();
  // The answer continues when a manager, another tab or a timeout closes its question.
  useEffect(() => transport.follow(chat), [transport, chat]);

  async function showEarlier(): Promise<void> {
    setCursor(undefined);
    const earlier = await transport.history(chat.id, { cursor });
    setMessages((shown) => [...earlier, ...shown]);
    setCursor(earlier.cursor);
  }
  // The handler finds the body in call.metadata["ai.body"].
  const send = (text: string): void => void sendMessage({ text }, { body: { language: navigator.language } });
  const busy = status === "submitted" || status === "streaming";
  const canStop = busy || messages.at(-1)?.metadata?.status === "waiting_input";
  return (
    <main className="chat">
      <nav className="row" aria-label="Chats">
        <select aria-label="Chat" value={chat.id} onChange={(event) => switchTo(event.target.value)}>
          {!recent.some(({ contextId }) => contextId === chat.id) && <option value={chat.id}>This chat</option>}
          {recent.map(({ contextId, title }) => <option key={contextId} value={contextId}>{title}</option>)}
        </select>
        <button type="button" onClick={() => switchTo(chat.generateId())}>New chat</button>
      </nav>
      <div className="scroller">
        <div className="stack" role="log" aria-label="Conversation">
          {cursor && <button type="button" onClick={() => void showEarlier().catch(setProblem)}>Show earlier messages</button>}
          {messages.length === 0 && (
            <div className="card narrow">
              <h1>How can we help?</h1>
              <p className="note">Ask about an order, a payment or a refund.</p>
              <button type="button" onClick={() => send("Show my orders")}>Show my orders</button>
            </div>
          )}
          {messages.map((message, i) => <Message key={message.id} message={message} previous={messages[i - 1]} chat={chat} user={user} busy={busy} />)}
          {busy && <p className="note">Working…</p>}
        </div>
      </div>
      <p role="alert">{explain(error ?? problem)}</p>
      <form className="row" action={(form) => send(String(form.get("text")))}>
        <input name="text" aria-label="Message" placeholder="Write a message" autoComplete="off" required />
        {canStop && <button type="button" onClick={() => void transport.cancel(chat.id).catch(setProblem)}>Stop</button>}
        <button type="submit" className="primary" disabled={busy}>Send</button>
      </form>
    </main>
  );
}
