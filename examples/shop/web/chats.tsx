// The list of a person's chats. It marks those that have something new, such as a reminder.
import type { Conversation, Session } from "@aether-gateway/sdk";
import { type ReactNode, useEffect, useState } from "react";

const maxRecent = 20;
const pollMs = 10_000;

export const switchTo = (id: string): void => location.assign(`?chat=${encodeURIComponent(id)}`);

export async function recentChats(session: Session): Promise<Conversation[]> {
  const recent: Conversation[] = [];
  for await (const conversation of session.conversations()) {
    if (recent.push(conversation) === maxRecent) break;
  }
  return recent;
}

/** Records that she has read the open chat, and returns the unread ones. Those from before her first visit count as read. */
function findUnread(recent: Conversation[], user: string, openId: string): Conversation[] {
  const key = `read ${user}`;
  const read = JSON.parse(localStorage.getItem(key) ?? "null") ?? { all: recent[0]?.lastUsed.getTime() ?? 0, chats: {} };
  const open = recent.find(({ contextId }) => contextId === openId);
  if (open) read.chats[openId] = open.lastUsed.getTime();
  localStorage.setItem(key, JSON.stringify(read));
  return recent.filter(({ contextId, lastUsed }) => lastUsed.getTime() > (read.chats[contextId] ?? read.all));
}

interface ChatListProps {
  session: Session;
  user: string;
  openId: string;
  /** Changes with the open chat, so that what she has seen there does not count as unread. */
  version: string;
  beginChat: () => void;
}

export function ChatList({ session, user, openId, version, beginChat }: ChatListProps): ReactNode {
  const [{ recent, unread }, setChats] = useState<{ recent: Conversation[]; unread: Conversation[] }>({ recent: [], unread: [] });
  useEffect(() => {
    async function load(): Promise<void> {
      if (document.hidden || session.state !== "connected") return;
      const recent = await recentChats(session);
      setChats({ recent, unread: findUnread(recent, user, openId) });
    }
    const poll = (): void => void load().catch(console.warn);
    const timer = setInterval(poll, pollMs);
    document.addEventListener("visibilitychange", poll);
    poll();
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", poll);
    };
  }, [session, user, openId, version]);
  const titleOf = (chat: Conversation): string => chat.title || "Untitled chat";
  return (
    <nav aria-label="Chats">
      <div className="row">
        <select aria-label="Chat" value={openId} onChange={(event) => switchTo(event.target.value)}>
          {!recent.some(({ contextId }) => contextId === openId) && <option value={openId}>This chat</option>}
          {recent.map((chat) => <option key={chat.contextId} value={chat.contextId}>{unread.includes(chat) && "New: "}{titleOf(chat)}</option>)}
        </select>
        <button type="button" onClick={beginChat}>New chat</button>
      </div>
      <p className="note unread" aria-live="polite">{unread[0] && <a href={`?chat=${encodeURIComponent(unread[0].contextId)}`}>New in: {titleOf(unread[0])}</a>}</p>
    </nav>
  );
}
