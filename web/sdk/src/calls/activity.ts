// Writes the data events that describe an agent's work, and are not its answer.
import { mayGoUnawaited } from "../base/unawaited.js";
import { reasonOf } from "../errors.js";
import { invalid } from "../options.js";
import { clampedCompletion } from "./completion.js";

const toolCallType = "application/vnd.aether.tool-call+json";
const toolResultType = "application/vnd.aether.tool-result+json";
const usageType = "application/vnd.aether.usage+json";
export const reportType: string = "application/vnd.aether.report+json";

/** Reports whether a media type is that of a tool call, a tool result, a token count or a report. */
export const isActivity = (mediaType: string): boolean => [toolCallType, toolResultType, usageType, reportType].includes(mediaType);

/** The reports of a call or a step. They are not part of the answer's text or of `history`. */
export abstract class ActivityWriter {
  abstract writeData(mediaType: string, data: Uint8Array | string): Promise<void>;

  /** Reports that the agent uses a tool. The id is unique in the call, and the arguments are a JSON value. */
  toolCall(id: string, name: string, args?: unknown): Promise<void> {
    return mayGoUnawaited((): Promise<void> => {
      return this.writeData(toolCallType, encode({ id: label("the tool call's id", id), name: label("the tool's name", name), arguments: args ?? {} }));
    });
  }

  /** Reports the result of a tool call: a JSON value, or an Error if the tool has failed. */
  toolResult(id: string, result?: unknown): Promise<void> {
    return mayGoUnawaited((): Promise<void> => {
      const outcome: object = result instanceof Error ? { error: result.message } : { result: result ?? null };
      return this.writeData(toolResultType, encode({ id: label("the tool call's id", id), ...outcome }));
    });
  }

  /** Reports the tokens of one model request. The reports of a call add up. */
  usage(model: string, inputTokens: number, outputTokens: number): Promise<void> {
    return mayGoUnawaited((): Promise<void> => {
      return this.writeData(usageType, encode({ model: label("the model", model), input_tokens: count(inputTokens), output_tokens: count(outputTokens) }));
    });
  }

  /** Shows the call's readers how far the work is, from 0 to 1; another number is clamped. They read it with `reportOf`. */
  report(completion: number, summary: string = ""): Promise<void> {
    return mayGoUnawaited((): Promise<void> => {
      if (typeof completion !== "number") throw invalid("the completion must be a number from 0 to 1");
      if (typeof summary !== "string") throw invalid("the summary must be a string");
      return this.writeData(reportType, encode({ completion: clampedCompletion(completion), summary }));
    });
  }
}

function label(what: string, value: string): string {
  if (typeof value !== "string" || value === "") throw invalid(`${what} must be a string that is not empty`);
  return value;
}

function count(value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) throw invalid("a token count must be an integer that is not negative");
  return value;
}

function encode(fields: object): string {
  try {
    return JSON.stringify(fields);
  } catch (error) {
    throw invalid(`the value cannot be encoded as JSON: ${reasonOf(error)}`);
  }
}
