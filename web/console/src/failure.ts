// Failures in a user's words. Only the developer tools show the protocol's codes and texts.
import { AetherError } from "@aether-gateway/sdk";

const offline: string = "You are offline, or the service does not respond.";
const unavailable: string = "The service is unavailable at the moment.";
const throttled: string = "There are too many requests at the moment.";
const ended: string = "The session has ended.";

const explanations: Readonly<Record<string, string>> = {
  CLIENT_CLOSED: ended,
  CLIENT_CONNECTION: offline,
  CLIENT_DISCONNECTED: ended,
  CLIENT_NOT_SENT: offline,
  CLIENT_TOO_MANY_TABS: "Too many tabs of this page are open. Close one of them.",
  CLIENT_UNKNOWN_OUTCOME: offline,
  ERR_BUDGET_EXCEEDED: "The usage limit has been reached.",
  ERR_CONVERSATION_BUSY: "The agent is still working on the last message.",
  ERR_CONVERSATION_CHANGED: "The conversation has changed in another window. Read it, and try again.",
  ERR_INVALID_ARGUMENT: "The service has not accepted it.",
  ERR_NOT_FOUND: "It no longer exists.",
  ERR_PAYLOAD_TOO_LARGE: "It is too large.",
  ERR_PERMISSION_DENIED: "You do not have permission for this.",
  ERR_PUBLISH_FAILED: unavailable,
  ERR_QUOTA_EXCEEDED: "A limit of your account or workspace has been reached.",
  ERR_RATE_LIMITED: throttled,
  ERR_STALE_QUESTION: "That question is closed, and the agent now asks another question. Read it before you reply.",
  ERR_UNAUTHENTICATED: "The token is incomplete, has expired, or was revoked.",
  ERR_UNAVAILABLE: unavailable,
  ERR_WORKSPACE_RATE_LIMITED: throttled,
};

/** A failure for a user, and what a developer reads beside it. */
export interface Failure {
  text: string;
  detail: string;
}

export const codeOf = (e: unknown): string => (e instanceof AetherError ? e.code : "");

/** Returns a sentence for an error code. */
export const explain = (code: string): string => explanations[code] ?? "Something went wrong.";

/** Describes an error after the sentence `action`, such as "The call failed." */
export function failureOf(action: string, e: unknown, explanation: string = explain(codeOf(e))): Failure {
  return { text: `${action} ${explanation}`.trim(), detail: e instanceof AetherError ? `${e.code}: ${e.message}` : String(e) };
}

export function wording(failure: Failure | undefined, developer: boolean): string {
  if (!failure) return "";
  return developer ? `${failure.text} (${failure.detail})` : failure.text;
}

/** Throws an error whose message is for a user. */
export function rethrow(e: unknown): never {
  throw new AetherError(codeOf(e), explain(codeOf(e)), { cause: e });
}

/** Reports whether an error leaves it open if a request has arrived, or if a retry would succeed. */
export function mayRetry(e: unknown): boolean {
  return e instanceof AetherError && (e.retryable || e.code.startsWith("CLIENT_") || e.code === "ERR_UNAUTHENTICATED");
}
