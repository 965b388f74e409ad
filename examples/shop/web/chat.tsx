// The chat. The gateway stores the conversations, so they survive a reload.
import type { Conversation, Session } from "@aether-gateway/sdk";
import { AetherChatTransport, type CallMessage } from "@aether-gateway/sdk/ai";
import { Chat, useChat } from "@ai-sdk/react";
import { lastAssistantMessageIsCompleteWithApprovalResponses } from "ai";
import { type KeyboardEvent, type MouseEvent, type ReactNode, useEffect, useRef, useState } from "react";
import type { Account } from "./backend";
import { Message } from "./message";

const maxRecent = 20;
const retryPrefix = "Try again, but repeat nothing that is already done: ";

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
  const id = wanted || recent[0]?.contextId || "first";
  const transport = new AetherChatTransport({ session, to: agent });
  const messages = await transport.history(id);
  const chat = new Chat({ id, transport, messages, sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses });
  return { chat, transport, firstCursor: messages.cursor, recent };
}

const switchTo = (id: string): void => location.assign(`?chat=${encodeURIComponent(id)}`);

/** Returns what the user reads about a failure, and what can help. */
function explain(reason: string): { text: string; remedy?: "retry" | "new chat" } {
  if (reason.includes("the model refused the request")) return { text: "The model refused the request. This chat may be too long.", remedy: "new chat" };
  if (!reason.includes("model tokens")) return { text: reason, remedy: "retry" };
  return reason.includes("today") ? { text: "You have reached today's limit. Please come back tomorrow." } : { text: "This chat is too long.", remedy: "new chat" };
}

/** A retry is a new message, so that the chat still shows the tools that the failed answer has run. */
function retryText(messages: CallMessage[]): string {
  const firstAnswer = messages.findIndex(({ metadata }) => metadata?.callId === messages.at(-1)?.metadata?.callId);
  const reminder = messages[firstAnswer]?.metadata?.schedule;
  if (reminder) return `${retryPrefix}deliver the reminder "${reminder}".`;
  const request = messages[firstAnswer - 1]?.parts.find((part) => part.type === "text")?.text ?? "";
  return request.startsWith(retryPrefix) ? request : retryPrefix + request;
}

export function ChatPage({ chat, transport, firstCursor, recent, account }: OpenChat & { account: Account }): ReactNode {
  // Resuming a failed answer would hide its Retry button for a moment.
  const [resume] = useState(chat.lastMessage?.metadata?.status !== "failed");
  const { messages, setMessages, sendMessage, status, error } = useChat({ chat, resume });
  const [cursor, setCursor] = useState(firstCursor);
  const [problem, setProblem] = useState<Error>();
  const input = useRef<HTMLTextAreaElement>(null);
  // The answer continues when a manager, another tab or a timeout closes its question.
  // The chat also gets the reminders, and the messages from her other tabs.
  useEffect(() => transport.follow(chat), [transport, chat]);

  async function showEarlier(): Promise<void> {
    setCursor(undefined);
    const earlier = await transport.history(chat.id, { cursor });
    setMessages((shown) => [...earlier, ...shown]);
    setCursor(earlier.cursor);
  }
  // The handler finds the body in call.metadata["ai.body"].
  const send = (text: string): void => void sendMessage({ text }, { body: { language: navigator.language, timezone: Intl.DateTimeFormat().resolvedOptions().timeZone } });
  const busy = status === "submitted" || status === "streaming";
  const last = messages.at(-1)?.metadata;
  const canStop = busy || last?.status === "waiting_input";
  const hasFailed = !busy && last?.status === "failed";
  const failure = explain((hasFailed ? last.reason : (error ?? problem)?.message) ?? "");

  function sendOnEnter(event: KeyboardEvent): void {
    if (event.key !== "Enter" || event.shiftKey || event.nativeEvent.isComposing) return;
    event.preventDefault();
    if (!busy) input.current?.form?.requestSubmit();
  }
  /** All buttons but Copy disappear or become disabled when they are pressed, and would lose the focus. */
  function keepFocus({ target }: MouseEvent): void {
    if (target instanceof Element && target.matches("button:not(.code *)")) input.current?.focus();
  }
  return (
    <main className="chat" onClickCapture={keepFocus}>
      <nav className="row" aria-label="Chats">
        <select aria-label="Chat" value={chat.id} onChange={(event) => switchTo(event.target.value)}>
          {!recent.some(({ contextId }) => contextId === chat.id) && <option value={chat.id}>This chat</option>}
          {recent.map(({ contextId, title }) => <option key={contextId} value={contextId}>{title || "Untitled chat"}</option>)}
        </select>
        <button type="button" onClick={() => switchTo(chat.generateId())}>New chat</button>
      </nav>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div className="scroller" role="log" aria-label="Conversation" tabIndex={0}>
        <div className="stack">
          {cursor && <button type="button" onClick={() => void showEarlier().catch(setProblem)}>Show earlier messages</button>}
          {messages.length === 0 && (
            <div className="card narrow">
              <h1>How can we help?</h1>
              <p className="note">{account.greeting}</p>
              {account.suggestions.map((text) => <button key={text} type="button" onClick={() => send(text)}>{text}</button>)}
            </div>
          )}
          {messages.map((message, i) => <Message key={message.id} message={message} previous={messages[i - 1]} chat={chat} user={account.user} busy={busy} />)}
          {busy && <p className="note">Working…</p>}
          <p role="alert">{failure.text}</p>
          {hasFailed && failure.remedy === "retry" && <button type="button" onClick={() => send(retryText(messages))}>Retry</button>}
          {failure.remedy === "new chat" && <button type="button" onClick={() => switchTo(chat.generateId())}>Begin a new chat</button>}
        </div>
      </div>
      <form className="row" action={(form) => send(String(form.get("text")))}>
        <textarea ref={input} name="text" rows={1} onKeyDown={sendOnEnter} aria-label="Message" placeholder="Write a message" required />
        {canStop && <button type="button" onClick={() => void transport.cancel(chat.id).catch(setProblem)}>Stop</button>}
        <button type="submit" className="primary" disabled={busy}>Send</button>
      </form>
    </main>
  );
}
