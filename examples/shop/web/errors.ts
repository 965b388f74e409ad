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

/** Explains the code of a failed answer. A retry does not help if the chat is too long. */
export function explainFailure(code: string | undefined): { text: string; remedy: "retry" | "new chat" } {
  if (code === "MODEL_REFUSED") return { text: "The model refused the request. This chat may be too long.", remedy: "new chat" };
  if (code === "ERR_BUDGET_EXCEEDED") return { text: "This request has reached a usage limit. This chat may be too long.", remedy: "new chat" };
  return { text: "The assistant could not answer.", remedy: "retry" };
}
