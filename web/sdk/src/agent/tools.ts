import type { ModelMessage, ToolApprovalConfiguration, ToolApprovalStatus, ToolResultPart, ToolSet } from "ai";
import type { Call } from "../call.js";
import { reasonOf } from "../errors.js";
import type { Step } from "../steps.js";
import { diagnostic } from "../text.js";
import { decode, encode } from "./codec.js";

type Rules = ToolApprovalConfiguration<ToolSet, Record<string, unknown>>;
type Rule = Extract<Rules, (...args: never[]) => unknown>;
type Execute = NonNullable<ToolSet[string]["execute"]>;

/** The result of a tool's step. The model reads a tool's error, so that is a result too. */
interface Outcome {
  output?: unknown;
  thrown?: unknown;
  error?: { name: string; message: string };
}

const maxReport: number = 64 << 10;

/** Returns a value for a tool event; a long one becomes the start of its text. The model gets all of it. */
export function excerpt(value: unknown): unknown {
  const text: string = typeof value === "string" ? value : (JSON.stringify(value) ?? "");
  return text.length > maxReport ? diagnostic(text, maxReport) : value;
}

/** Runs the tools of a call and their approval rules as steps. */
export class ToolSteps {
  /** Why a step could not be stored. The AI SDK would give that to the model as the tool's error. */
  failure: unknown;
  readonly #counts = new Map<string, number>();
  /** The ids of the results that steps have reported, and that `reportOthers` has not yet met. */
  readonly #reported = new Set<string>();
  #resultsMet: number = 0;

  constructor(private readonly call: Call) {}

  wrap(tools: ToolSet): ToolSet {
    const entries = Object.entries(tools).map(([name, tool]) => {
      const execute: Execute = (input, options) => this.#execute(name, options.toolCallId, () => tool.execute?.(input as never, options));
      return [name, tool.execute ? { ...tool, execute } : tool];
    });
    return Object.fromEntries(entries) as ToolSet;
  }

  /** Stores each verdict of the rules. A denied tool would otherwise run if its limit rose before a replay. */
  wrapRules(rules: Rules | undefined): Rule {
    return async (options): Promise<ToolApprovalStatus> => {
      const { toolName, toolCallId } = options.toolCall;
      const verdict = await this.call.step(this.#stepName(`rule ${toolName}`, toolCallId), () => applyRules(rules, options));
      return (verdict ?? undefined) as ToolApprovalStatus;
    };
  }

  /** Reports the results that no step has: of denied and invalid tool calls, and of a provider's tools. It takes all messages of the call. */
  async reportOthers(messages: readonly ModelMessage[]): Promise<void> {
    const results: ToolResultPart[] = partsOf(messages).filter((part) => part.type === "tool-result");
    for (const { toolCallId, output } of results.slice(this.#resultsMet)) {
      const reported: boolean = this.#reported.delete(toolCallId);
      if (!reported) await this.call.toolResult(toolCallId, reportOf(output));
    }
    this.#resultsMet = results.length;
  }

  async #execute(name: string, id: string, execute: () => unknown): Promise<unknown> {
    const stored: Uint8Array = await this.call
      .step(this.#stepName(`tool ${name}`, id), async (step: Step): Promise<Uint8Array> => encode(await runTool(step, id, execute)))
      .catch((error: unknown): never => {
        this.failure ??= error;
        throw error;
      });
    this.#reported.add(id);
    const outcome: Outcome = decode(stored);
    if (outcome.error) throw Object.assign(new Error(), outcome.error);
    if ("thrown" in outcome) throw outcome.thrown;
    return outcome.output;
  }

  /** Concurrent tool calls start in any order, so each id counts its own steps. */
  #stepName(kind: string, id: string): string {
    const prefix: string = diagnostic(`${kind} ${id}`, 240);
    const count: number = (this.#counts.get(prefix) ?? 0) + 1;
    this.#counts.set(prefix, count);
    return `${prefix} ${count}`;
  }
}

/** Returns the parts of all messages. */
export function partsOf(messages: readonly ModelMessage[]): Exclude<ModelMessage["content"], string>[number][] {
  return messages.flatMap(({ content }) => (typeof content === "string" ? [] : [...content]));
}

async function runTool(step: Step, id: string, execute: () => unknown): Promise<Outcome> {
  let output: unknown;
  try {
    output = await execute();
    // A generator's last value is its result.
    if (Symbol.asyncIterator in Object(output)) for await (const value of output as AsyncIterable<unknown>) output = value;
  } catch (error) {
    step.signal.throwIfAborted();
    await step.toolResult(id, new Error(diagnostic(reasonOf(error), maxReport)));
    return error instanceof Error ? { error: { name: error.name, message: error.message } } : { thrown: error ?? null };
  }
  await step.toolResult(id, excerpt(output));
  return { output };
}

/** Follows the AI SDK's order, which it does not export: the agent's rule, its rule for the tool, and the tool's own. */
async function applyRules(rules: Rules | undefined, options: Parameters<Rule>[0]): Promise<ToolApprovalStatus> {
  if (typeof rules === "function") return rules(options);
  const { toolCall: { toolName, toolCallId, input }, tools, toolsContext, messages, runtimeContext } = options;
  const context = (toolsContext as Record<string, never> | undefined)?.[toolName] as never;
  const rule = rules && Object.hasOwn(rules, toolName) ? rules[toolName] : undefined;
  if (typeof rule === "function") return rule(input as never, { toolCallId, messages, toolContext: context, runtimeContext });
  if (rule) return rule;
  const own = tools?.[toolName]?.needsApproval;
  const needed: boolean | undefined = typeof own === "function" ? await own(input as never, { toolCallId, messages, context }) : own;
  return needed ? "user-approval" : "not-applicable";
}

function reportOf(output: ToolResultPart["output"]): unknown {
  if (output.type === "execution-denied") return new Error(output.reason ?? "The tool call was denied.");
  const value: unknown = excerpt(output.value);
  if (!output.type.startsWith("error")) return value;
  return new Error(typeof value === "string" ? value : JSON.stringify(value));
}
