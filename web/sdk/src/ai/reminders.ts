// Keeps an approval usable after a reminder has passed it.
import type { UIMessage } from "ai";
import { metadataOf } from "./parts.js";

const isReminder = (message: UIMessage): boolean => metadataOf(message).schedule !== undefined;

const hasToolIn = ({ parts }: UIMessage, state: string): boolean => parts.some((part): boolean => "toolCallId" in part && part.state === state);

/** Moves the reminders that follow an open approval before its turn. The AI SDK sends a decision only if it is in the chat's last message. */
export function keepApprovalLast(messages: UIMessage[]): void {
  const asking: number = messages.findLastIndex((m: UIMessage): boolean => hasToolIn(m, "approval-requested"));
  if (asking < 0 || !messages.slice(asking + 1).every(isReminder)) return;
  const reminders: UIMessage[] = messages.splice(asking + 1);
  messages.splice(messages[asking - 1]?.role === "user" ? asking - 1 : asking, 0, ...reminders);
}

/** Whether the user has responded to an approval that cannot be last, because a reminder has asked for another. */
export function hasUnsentResponse(message: UIMessage, messages: readonly UIMessage[]): boolean {
  return message !== messages.at(-1) && hasToolIn(message, "approval-responded");
}

/** Whether `resumeStream` continues a message: it is the chat's last one, and no reminder has passed its call. The ids of calls ascend. */
export function isResumable(message: UIMessage, messages: readonly UIMessage[]): boolean {
  const idOf = (m: UIMessage): string => metadataOf(m).callId ?? "";
  return message === messages.at(-1) && !messages.some((m: UIMessage): boolean => isReminder(m) && idOf(m) > idOf(message));
}
