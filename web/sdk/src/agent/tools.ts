import type { ModelMessage, ToolApprovalConfiguration, ToolApprovalStatus, ToolResultPart, ToolSet } from "ai";
import { diagnostic } from "../base/text.js";
import { AetherError, is, reasonOf } from "../errors.js";
import type { StepRun } from "../journal/steprun.js";
import type { Step } from "../journal/steps.js";
import { isDrop } from "../messages/retry.js";
import { Call } from "../worker/call.js";
import { decode, encode } from "./codec.js";
import type { Memory } from "./memory.js";
import { partsOf } from "./messages.js";
import { joined } from "./toolserver.js";

type Rules = ToolApprovalConfiguration<ToolSet, Record<string, unknown>>;
type Rule = Extract<Rules, (...args: never[]) => unknown>;
type Tool = ToolSet[string];
type Execute = NonNullable<Tool["execute"]>;

/** The result of a tool's step. The model reads a tool's error, so that is a result too. */
interface Outcome {
  output?: unknown;
  /** The text of a failure, which has one of the following. */
  reason?: string;
  thrown?: unknown;
  error?: { name: string; message: string };
  /** A joined tool was approved. A replay does not read its child again. */
  followsApproval?: boolean;
}

const maxReport: number = 64 << 10;
/** What the caller reads in place of a tool's exception, whose text can quote a secret. */
const toolFailed: string = "The tool has failed.";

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

  constructor(
    private readonly call: Call,
    private readonly memory: Memory,
  ) {}

  wrap(tools: ToolSet): ToolSet {
    const entries = Object.entries(tools).map(([name, tool]) => {
      const execute: Execute = (input, options) => this.#execute(name, tool, input, options);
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

  /** Stores and then reports the results that no step has: of denied and invalid tool calls, and of a provider's tools. It takes all messages of the call. */
  async reportOthers(messages: readonly ModelMessage[]): Promise<void> {
    const results: ToolResultPart[] = partsOf(messages).filter((part) => part.type === "tool-result");
    const others: ToolResultPart[] = results.slice(this.#resultsMet).filter(({ toolCallId }) => !this.#reported.delete(toolCallId));
    if (others.length > 0 && this.call.contextId !== "") {
      await this.call.step(`results ${this.#resultsMet}`, async (): Promise<void> => {
        for (const result of others) await this.memory.saveResult(result);
      });
    }
    for (const { toolCallId, output } of others) await this.call.toolResult(toolCallId, reportOf(output));
    this.#resultsMet = results.length;
  }

  async #execute(name: string, tool: Tool, input: unknown, options: Parameters<Execute>[1]): Promise<unknown> {
    const id: string = options.toolCallId;
    const stepName: string = this.#stepName(`tool ${name}`, id);
    const fail = (error: unknown): never => {
      this.failure ??= error;
      throw error;
    };
    const run = async (): Promise<unknown> => tool.execute?.(input as never, joined in tool ? Object.assign({ [joined]: stepName }, options) : options);
    // A child may wait for days, so the step only stores its outcome. That also keeps a denial final.
    const child: Promise<unknown> | undefined = joined in tool && !Call.hasFinished(this.call, stepName) ? run() : undefined;
    if (child !== undefined) await child.catch((error: unknown) => is(error, AetherError) && fail(error));
    const { state } = Call.engineOf(this.call);
    const work = async (step: Step): Promise<Uint8Array> => {
      let isHidden: boolean = false;
      const caught = (error: unknown): void => {
        // A joined tool throws only its own result, which may be a denial.
        isHidden = !(joined in tool) && !isDrop(error);
        if (isHidden) console.error(`aether: the tool "${name}" of call ${this.call.id} has failed:`, error);
      };
      const outcome: Outcome = await runTool(step, () => child ?? run(), caught);
      const encoded: Uint8Array = encode({ ...outcome, ...(state.followsApproval && { followsApproval: true }) });
      // The AI SDK reports an error of toModelOutput when it calls that itself.
      const output = await modelOutput(tool, id, input, outcome).catch((): undefined => undefined);
      if (output) await this.memory.saveResult({ type: "tool-result", toolCallId: id, toolName: name, output });
      (step as StepRun).withholdOutput(); // Stop may follow the report, and the next call must then know the result.
      await step.toolResult(id, "output" in outcome ? excerpt(outcome.output) : new Error(isHidden ? toolFailed : outcome.reason));
      return encoded;
    };
    const stored: Uint8Array = await this.call.step(stepName, work).catch(fail);
    this.#reported.add(id);
    const outcome: Outcome = decode(stored);
    state.followsApproval ||= outcome.followsApproval ?? false;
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

/** Follows the AI SDK's conversion of a result, which it does not export. */
async function modelOutput(tool: Tool, toolCallId: string, input: unknown, { output, error, reason }: Outcome): Promise<ToolResultPart["output"]> {
  if (reason !== undefined) return { type: "error-text", value: error ? `${error.name}: ${error.message}` : reason };
  if (tool.toModelOutput) return tool.toModelOutput({ toolCallId, input, output } as never);
  return typeof output === "string" ? { type: "text", value: output } : { type: "json", value: JSON.parse(JSON.stringify(output ?? null)) };
}

async function runTool(step: Step, execute: () => unknown, caught: (error: unknown) => void): Promise<Outcome> {
  let output: unknown;
  try {
    output = await execute();
    // A generator's last value is its result.
    if (Symbol.asyncIterator in Object(output)) for await (const value of output as AsyncIterable<unknown>) output = value;
  } catch (error) {
    step.signal.throwIfAborted();
    caught(error);
    const reason: string = diagnostic(reasonOf(error), maxReport);
    return error instanceof Error ? { reason, error: { name: error.name, message: error.message } } : { reason, thrown: error ?? null };
  }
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
