// What a person reads about an error. The SDK's own texts are for programmers.
import { AetherError } from "@aether-gateway/sdk";

/** An error whose text is meant for the person. */
export class Notice extends Error {}

const unreachable = "The assistant cannot be reached. Check your connection, and try again.";
const changed = "This chat has changed in another window. Read it, and try again.";
const texts: Record<string, string> = {
  CLIENT_CONNECTION: unreachable,
  CLIENT_NOT_SENT: unreachable,
  CLIENT_UNKNOWN_OUTCOME: unreachable,
  CLIENT_TOO_MANY_TABS: "Too many tabs are open. Close one, and try again.",
  ERR_BUDGET_EXCEEDED: "You have reached today's limit. Please come back tomorrow.",
  ERR_CONVERSATION_CHANGED: changed,
  ERR_STALE_QUESTION: changed,
};

export function explain(error: Error | undefined): string {
  if (!error) return "";
  if (error instanceof Notice) return error.message;
  return (error instanceof AetherError && texts[error.code]) || "Something went wrong. Please try again.";
}

/** Explains the reason of a failed answer. A retry does not help if the chat is too long. */
export function explainFailure(reason = ""): { text: string; remedy?: "retry" | "new chat" } {
  if (reason.includes("the model refused the request")) return { text: "The model refused the request. This chat may be too long.", remedy: "new chat" };
  if (!reason.includes("model tokens")) return { text: "The assistant could not answer.", remedy: "retry" };
  return reason.includes("today") ? { text: texts.ERR_BUDGET_EXCEEDED } : { text: "This chat is too long.", remedy: "new chat" };
}
