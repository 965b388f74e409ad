// What a chat does when its user types a message at an open approval.
import type { CallOptions } from "../calls.js";
import { AetherError } from "../errors.js";
import type { Answer } from "./answer.js";
import type { Content } from "./content.js";
import { jsonType } from "./content.js";
import type { Question } from "./question.js";
import { InputRequired } from "./question.js";
import { toolApprovalOf } from "./toolevents.js";

/** After this many denials, the agent is taken to ask without end. */
const maxDenials: number = 20;

/** Reports whether the caller with this address may reply to a question of its call. */
export function mayReply({ approvers }: Question, address: string): boolean {
  return approvers.length === 0 || approvers.some((user: string): boolean => address.startsWith(`us::${user}::`));
}

/** Reports whether the agent has declared that it gives the note of a denial to its model. @internal */
export function readsNote({ data }: Question): boolean {
  return (Object(data) as Record<string, unknown>)["reads_note"] === true;
}

/** Returns the reply that selects a choice and comments on it. */
export function withNote(choice: string, note: string): Content {
  return { mediaType: jsonType, data: new TextEncoder().encode(JSON.stringify({ choice, note })) };
}

/** Returns false if the question is closed, or does not accept this reply. @internal */
export async function tryReply(answer: Answer, { id, token }: Question, content: Content, options: CallOptions = {}): Promise<boolean> {
  try {
    await answer.reply(content, { ...options, question: id, questionToken: token });
    return true;
  } catch (e) {
    if (e instanceof AetherError && ["ERR_INVALID_ARGUMENT", "ERR_STALE_QUESTION"].includes(e.code)) return false;
    throw e;
  }
}

/**
 * Denies a tool call, because the caller with `address` has sent a message instead of a choice. `text` is that message if it is only text.
 * If the agent reads notes, it gets the text with the denial, and the result is true. Otherwise this function reads the answer to its end,
 * denies the caller's further approvals, and returns false: send the message as a new call. `options` apply to the reply that has the text.
 */
export async function denyForMessage(answer: Answer, asked: Question, address: string, text: string | undefined, options: CallOptions = {}): Promise<boolean> {
  if (text && readsNote(asked)) {
    const delivered: boolean = await tryReply(answer, asked, withNote("deny", text), options);
    if (delivered) return true;
  }
  for (let denials = 0; denials < maxDenials; denials++) {
    const open: Question | undefined = await nextQuestion(answer);
    if (!open || !mayReply(open, address)) return false;
    if (!toolApprovalOf(open)) break;
    await tryReply(answer, open, "deny");
  }
  await answer.cancel();
  return false;
}

/** Returns undefined when the call has ended. */
async function nextQuestion(answer: Answer): Promise<Question | undefined> {
  try {
    await answer.text();
  } catch (e) {
    if (e instanceof InputRequired) return e;
    if (!(e instanceof AetherError && ["CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED"].includes(e.code))) throw e;
  }
  return undefined;
}
