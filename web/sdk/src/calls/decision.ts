// Reads what has become of a question. An approver cannot read the call, so this uses a route of the HTTP API.
import type { CallOptions } from "../calls.js";
import { AetherError, abortError, messageOf } from "../errors.js";
import { binaryString } from "./content.js";
import type { Rpc } from "./rpc.js";

/** What has become of a question. */
export interface Decision {
  /** "closed": no reply is known. The question was withdrawn or reassigned, or has expired, or its call was deleted. */
  readonly status: "open" | "answered" | "closed";
  /** Who has replied: a user's id, or an end user such as "sv::web#maria"; otherwise "". */
  readonly by: string;
  /** The reply, if the question has choices; otherwise "". */
  readonly choice: string;
}

interface QuestionName {
  workspace: string;
  callId: string;
  id: number;
  token?: string | undefined;
  endUser: string;
}

interface Body extends Partial<Decision> {
  error?: { code: string; message: string; retryable: boolean };
}

export async function readDecision(rpc: Rpc, { workspace, callId, id, token = "", endUser }: QuestionName, { signal, timeoutMs = 30_000 }: CallOptions): Promise<Decision> {
  const path: string = ["v1", "ws", workspace, "calls", callId, "questions", `${id}-${token}`].map(encodeURIComponent).join("/");
  // A header carries bytes, and the gateway reads them as UTF-8.
  const headers = { authorization: `Bearer ${rpc.token()}`, ...(endUser && { "aether-end-user": binaryString(new TextEncoder().encode(endUser)) }) };
  const limit: AbortSignal = AbortSignal.any([AbortSignal.timeout(timeoutMs), ...(signal ? [signal] : [])]);
  let body: Body;
  try {
    const response: Response = await globalThis.fetch(`${rpc.url.replace(/\/$/, "")}/${path}`, { headers, credentials: "omit", cache: "no-store", signal: limit });
    // The status 405 comes from a gateway of 1.0.0.
    body = [404, 405].includes(response.status) ? { status: "closed" } : ((await response.json()) as Body);
  } catch (cause) {
    throw abortError(signal, "unknown") ?? new AetherError("CLIENT_CONNECTION", `the decision could not be read: ${messageOf(cause)}`, { retryable: true, cause });
  }
  const { status, by = "", choice = "", error } = body;
  if (!status) throw new AetherError(error?.code ?? "ERR_INTERNAL", error?.message ?? "the gateway returned no decision", { retryable: error?.retryable ?? true });
  return { status, by, choice };
}
