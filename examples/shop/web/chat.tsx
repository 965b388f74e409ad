// The chat. The gateway stores the conversations, so they survive a reload.
import type { Session } from "@aether-gateway/sdk";
import { AetherChatTransport, type CallMessage } from "@aether-gateway/sdk/ai";
import { Chat, useChat } from "@ai-sdk/react";
import { lastAssistantMessageIsCompleteWithApprovalResponses } from "ai";
import { type FormEvent, type MouseEvent, type ReactNode, useEffect, useRef, useState } from "react";
import type { Account } from "./backend";
import { ChatList, recentChats, switchTo } from "./chats";
import { explain, explainFailure } from "./errors";
import { keep, recall } from "./kept";
import { Message } from "./message";
import { type Page, sendOptions, submitOnEnter, textOf, Unsent } from "./send";

const retryPrefix = "Try again, but repeat nothing that is already done: ";

interface OpenChat {
  chat: Chat<CallMessage>;
  transport: AetherChatTransport;
  /** Set if the conversation has earlier messages. */
  firstCursor: string | undefined;
}

/** Loads a conversation. The default is the one that this tab has shown last, or else the newest. */
export async function openChat(session: Session, { agent, user }: Account, wanted: string | null): Promise<OpenChat> {
  const id = wanted || recall([user, "chat"]) || (await recentChats(session))[0]?.contextId || "first";
  keep([user, "chat"], id);
  const transport = new AetherChatTransport({ session, to: agent });
  const messages = await transport.history(id);
  const chat = new Chat({ id, transport, messages, sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses });
  return { chat, transport, firstCursor: messages.cursor };
}

/** A retry is a new message, so that the chat still shows the tools that the failed answer has run. */
function retryText(messages: CallMessage[]): string {
  const firstAnswer = messages.findIndex(({ metadata }) => metadata?.callId === messages.at(-1)?.metadata?.callId);
  const reminder = messages[firstAnswer]?.metadata?.schedule;
  if (reminder) return `${retryPrefix}deliver the reminder "${reminder}".`;
  const request = textOf(messages[firstAnswer - 1]);
  return request.startsWith(retryPrefix) ? request : retryPrefix + request;
}

/** An answer follows each message as soon as the gateway has stored it. A reminder is no answer. */
function findUnsent(messages: CallMessage[]): CallMessage[] {
  return messages.filter(({ role }, i) => role === "user" && (messages[i + 1]?.role !== "assistant" || messages[i + 1].metadata?.schedule));
}

export function ChatPage({ chat, transport, firstCursor, session, account }: OpenChat & { session: Session; account: Account }): ReactNode {
  const { user } = account;
  // Resuming any other answer would disable the buttons for a moment, just as she begins to use them.
  const [resume] = useState(["queued", "running"].includes(chat.lastMessage?.metadata?.status ?? ""));
  const { messages, setMessages, sendMessage, status, error } = useChat({ chat, resume });
  const [cursor, setCursor] = useState(firstCursor);
  const [problem, setProblem] = useState<Error>();
  const [draft, setDraft] = useState(() => recall([user, "draft", chat.id]) ?? "");
  const input = useRef<HTMLTextAreaElement>(null);
  // The answer continues when a manager, another tab or a timeout closes its question.
  // The chat also gets the reminders, and follows what she does in her other tabs.
  useEffect(() => transport.follow(chat), [transport, chat]);

  // After a reload, an unsent message is a part of the draft again.
  const unsent = findUnsent(messages);
  const typed = [...unsent.map(textOf), draft].filter(Boolean).join("\n");
  useEffect(() => keep([user, "draft", chat.id], typed || null), [user, chat, typed]);
  // The list has no empty chat, so "New chat" leads back to that chat and its draft.
  const isEmpty = messages.length === 0;
  useEffect(() => {
    if (isEmpty || recall([user, "empty chat"]) === chat.id) keep([user, "empty chat"], isEmpty ? chat.id : null);
  }, [user, chat, isEmpty]);
  const beginChat = (): void => switchTo(recall([user, "empty chat"]) ?? chat.generateId());

  const busy = status === "submitted" || status === "streaming";
  const last = messages.at(-1)?.metadata;
  const failure = !busy && last?.status === "failed" ? explainFailure(last.code) : undefined;
  function run(action: Promise<void>): void {
    setProblem(undefined);
    action.catch(setProblem);
  }
  const page: Page = { chat, transport, user, busy, run };
  const send = (text: string): void => run(sendMessage({ text }, sendOptions));

  function sendDraft(event: FormEvent): void {
    event.preventDefault();
    if (busy) return;
    send(draft);
    setDraft("");
  }
  async function showEarlier(): Promise<void> {
    const earlier = await transport.history(chat.id, { cursor });
    setMessages((shown) => [...earlier.filter(({ id }) => !shown.some((message) => message.id === id)), ...shown]);
    setCursor(earlier.cursor);
  }
  /** All buttons but Copy disappear or become disabled when they are pressed, and would lose the focus. */
  function keepFocus({ target }: MouseEvent): void {
    if (target instanceof Element && target.matches("button:not(.code *)")) input.current?.focus();
  }
  return (
    <main className="chat" onClickCapture={keepFocus} onSubmit={() => input.current?.focus()}>
      <ChatList session={session} user={user} openId={chat.id} version={messages.map(({ metadata }) => metadata?.status).join()} beginChat={beginChat} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div className="scroller" role="log" aria-label="Conversation" tabIndex={0}>
        <div className="stack">
          {cursor && !isEmpty && <button type="button" onClick={() => run(showEarlier())}>Show earlier messages</button>}
          {isEmpty && (
            <div className="card narrow">
              <h1>How can we help?</h1>
              <p className="note">{account.greeting}</p>
              {account.suggestions.map((text) => <button key={text} type="button" onClick={() => send(text)}>{text}</button>)}
            </div>
          )}
          {messages.map((message, i) => unsent.includes(message)
            ? <Unsent key={message.id} message={message} page={page} takeBack={(text) => setDraft(`${text}\n${draft}`.trim())} />
            : <Message key={message.id} message={message} previous={messages[i - 1]} next={messages[i + 1]} page={page} />)}
          {busy && last && <p className="note">Working…</p>}
          <p role="alert">{explain(problem) || (failure?.text ?? explain(error))}</p>
          {failure?.remedy === "retry" && <button type="button" onClick={() => send(retryText(messages))}>Retry</button>}
          {failure?.remedy === "new chat" && <button type="button" onClick={beginChat}>Begin a new chat</button>}
        </div>
      </div>
      <form className="row" onSubmit={sendDraft}>
        <textarea ref={input} value={draft} onChange={(event) => setDraft(event.target.value)} rows={1} onKeyDown={submitOnEnter} aria-label="Message" placeholder="Write a message" required />
        {busy && last && <button type="button" onClick={() => run(transport.cancel(chat.id, last.callId))}>Stop</button>}
        <button type="submit" className="primary" disabled={busy}>Send</button>
      </form>
    </main>
  );
}
