// Reads the standard data events. An agent can write any bytes under their media types, so each reader checks the shape.
import { reportType } from "./activity.js";
import type { AnswerEvent } from "./answer.js";
import { parseExact, textOf } from "./content.js";
import type { Question } from "./question.js";

/** An agent's use of a tool. */
export interface ToolInvocation {
  id: string;
  name: string;
  arguments: unknown;
}

/** The result or the error of the tool call with the same id. */
export interface ToolOutcome {
  id: string;
  result?: unknown;
  error?: string;
}

/** The content of a standard data event. */
export type StandardEvent =
  | ({ type: "tool-call" } & ToolInvocation)
  | ({ type: "tool-result" } & ToolOutcome)
  | { type: "usage"; model: string; inputTokens: number; outputTokens: number };

const fieldsOf = (value: unknown): Record<string, unknown> => Object(value) as Record<string, unknown>;

function invocationOf(value: unknown): ToolInvocation | undefined {
  const { id, name, arguments: given } = fieldsOf(value);
  return typeof id === "string" && typeof name === "string" ? { id, name, arguments: given ?? {} } : undefined;
}

/** Parses JSON, and returns undefined if it is malformed. @internal */
export function parsed(data: Uint8Array, parse: (json: string) => unknown = JSON.parse): unknown {
  try {
    return parse(textOf("", data));
  } catch {
    return undefined;
  }
}

/** Returns the tool call, tool result or token counts of an event; undefined for any other event. */
export function standardEventOf(event: AnswerEvent): StandardEvent | undefined {
  return readStandard(event, JSON.parse);
}

/** Is {@link standardEventOf} for display: the numbers of a tool's arguments and result keep their digits, as with `parseExact`. */
export function exactEventOf(event: AnswerEvent): StandardEvent | undefined {
  return readStandard(event, parseExact);
}

function readStandard({ kind, mediaType, data }: AnswerEvent, parse: (json: string) => unknown): StandardEvent | undefined {
  const type: string | undefined = /^application\/vnd\.aether\.(tool-call|tool-result|usage)\+json$/.exec(mediaType)?.[1];
  if (kind !== "data" || type === undefined) return undefined;
  const value: unknown = parsed(data, type === "usage" ? JSON.parse : parse);
  const { id, result, error, model, input_tokens: inputTokens, output_tokens: outputTokens } = fieldsOf(value);
  if (type === "tool-call") {
    const invocation: ToolInvocation | undefined = invocationOf(value);
    return invocation && { type, ...invocation };
  }
  if (type === "tool-result" && typeof id === "string") {
    return error === undefined || error === null ? { type, id, result: result ?? null } : { type, id, error: typeof error === "string" ? error : JSON.stringify(error) };
  }
  const counted = type === "usage" && typeof model === "string" && typeof inputTokens === "number" && typeof outputTokens === "number";
  return counted ? { type, model, inputTokens, outputTokens } : undefined;
}

/** How far the work of a call is. */
export interface CallReport {
  /** 0 to 1. */
  completion: number;
  summary: string;
}

/** Returns what a handler has passed to `call.report`; undefined for any other event. */
export function reportOf({ kind, mediaType, data }: AnswerEvent): CallReport | undefined {
  if (kind !== "data" || mediaType !== reportType) return undefined;
  const { completion, summary } = fieldsOf(parsed(data));
  return typeof completion === "number" && typeof summary === "string" ? { completion, summary } : undefined;
}

/** Returns the tool call that a question asks to approve or deny; undefined for any other question. */
export function toolApprovalOf({ data, choices }: Question): ToolInvocation | undefined {
  return choices.includes("approve") && choices.includes("deny") ? invocationOf(fieldsOf(data)["tool_call"]) : undefined;
}

/** Is {@link toolApprovalOf} for display: the numbers of the arguments keep their digits, as with `parseExact`. */
export function exactApprovalOf(question: Question): ToolInvocation | undefined {
  return toolApprovalOf(question.json ? { ...question, data: parseExact(question.json) } : question);
}
