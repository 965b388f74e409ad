import type { ModelMessage, ToolApprovalRequestOutput, ToolApprovalResponse, ToolSet, UserContent } from "ai";
// A named import would fail on an old version, before serveAgent can name it.
import * as ai from "ai";
import { BoundedCache } from "../base/boundedcache.js";
import { jsonType } from "../calls/content.js";
import type { ChatMessage } from "../calls/history.js";
import { encodeQuestion } from "../calls/question.js";
import type { ToolInvocation } from "../calls/toolevents.js";
import { digest } from "../journal/digests.js";
import { drop } from "../messages/retry.js";
import { invalid, milliseconds } from "../options.js";
import type { Session } from "../session.js";
import type { Call } from "../worker/call.js";
import type { CallServer, ServeOptions } from "../worker/serve.js";
import { decode, encode } from "./codec.js";
import type { MemoryCache } from "./memory.js";
import { Memory } from "./memory.js";
import { closeToolCalls, notRun, outputAfter } from "./messages.js";
import { ModelSteps } from "./model.js";
import { readRequest } from "./request.js";
import { ToolSteps } from "./tools.js";
import { withServerTools } from "./toolserver.js";
import type { Intake } from "./unstored.js";
import { uncheckedHistory, unstoredMessages } from "./unstored.js";
import { requireSupportedVersion } from "./version.js";

const maxCacheBytes: number = 64 << 20;

/** In place of a list of approvers, lets the caller approve. */
export const CALLER: unique symbol = Symbol.for("aether.caller");
/** User ids, or end users such as "sv::web#maria". */
export type Approvers = readonly string[] | typeof CALLER;

/** The options of {@link serveAgent}. A function may be async, and runs again on a replay. */
export interface AgentOptions extends Omit<ServeOptions, "resumable" | "ordered" | "keepState" | "strict" | "onError"> {
  /** Holds a call whose tools a deploy has changed, or whose agent throws after a question. */
  strict?: boolean;
  /** Returns the text of a tool call's approval, or undefined for the default. The result is stored with the question. */
  approvalText?: (call: Call, toolCall: ToolInvocation) => string | undefined | Promise<string | undefined>;
  /** The time after which an unanswered approval fails the call. */
  questionTimeoutMs?: number;
  /** Returns the content of the user message. The default has the request's text and files. */
  input?: (call: Call) => UserContent | Promise<UserContent>;
  /** Returns the text of an earlier message that the caller has supplied, or null to drop it. */
  history?: (message: ChatMessage) => string | null | undefined | Promise<string | null | undefined>;
  /** Returns the agent's call options, as its `callOptionsSchema` describes them. */
  callOptions?: (call: Call) => unknown;
  /** Who may approve tool calls. The default is the caller. The result of a function is stored with the question. */
  approvers?: Approvers | ((call: Call, toolCall: ToolInvocation) => Approvers | Promise<Approvers>);
}

type Agent = ai.ToolLoopAgent<unknown, ToolSet>;
type Settings = Agent["settings"];
type Result = Awaited<ReturnType<Agent["stream"]>>;

/**
 * Answers the session's calls with a `ToolLoopAgent`. The conversation is its message history, and its approvals are questions.
 * Each model request and each tool is a step, so any replica continues a call without repeating a finished one.
 */
export async function serveAgent(session: Session, agent: { readonly settings: object }, options: AgentOptions = {}): Promise<CallServer> {
  requireSupportedVersion(ai.wrapLanguageModel);
  const settings = agent?.settings as Settings | undefined;
  if (!settings?.model) throw invalid("serveAgent takes a ToolLoopAgent");
  if ("streamRetries" in settings && settings.streamRetries) throw invalid("use the option attempts in place of the agent's streamRetries");
  const mapsInput: boolean = options.input !== undefined;
  const hasHooks: boolean = Boolean(settings.prepareCall ?? settings.prepareStep);
  const { input = readRequest, history = uncheckedHistory(mapsInput || hasHooks), callOptions: _, approvers, approvalText, questionTimeoutMs, ...serveOptions } = options;
  if (typeof history !== "function") throw invalid("history must be a function that takes a message");
  if (approvers && approvers !== CALLER && typeof approvers !== "function") encodeQuestion("", { approvers }); // checks them
  if (approvalText !== undefined && typeof approvalText !== "function") throw invalid("approvalText must be a function of the call and a tool call");
  if (questionTimeoutMs !== undefined) milliseconds("questionTimeoutMs", questionTimeoutMs);
  const cache: MemoryCache = new BoundedCache(maxCacheBytes);
  const handler = async (call: Call): Promise<void> => {
    const memory: Memory = await Memory.load(call, cache, session.maxPayloadBytes);
    await new AgentRun(call, memory, settings, options).answer(await input(call), { mapsInput, history });
  };
  return session.serve(handler, { ...serveOptions, onError: options.strict ? "hold" : "fail", resumable: true, ordered: false, keepState: true });
}

/** One run of a call's handler. */
class AgentRun {
  readonly #models: ModelSteps;
  readonly #tools: ToolSteps;
  readonly #agent: Agent;
  /** The messages of this call, up to the agent's last stop. */
  readonly #messages: ModelMessage[] = [];

  constructor(
    private readonly call: Call,
    private readonly memory: Memory,
    settings: Settings,
    private readonly options: AgentOptions,
  ) {
    this.#models = new ModelSteps(call, memory, options.strict ?? false);
    this.#tools = new ToolSteps(call, memory);
    // The agent's own prepareCall may replace its model and its tools.
    const prepareCall: Settings["prepareCall"] = async (given) => {
      const listed = await withServerTools(call, given);
      return this.#withSteps(await withServerTools(call, (await settings.prepareCall?.(listed)) ?? listed));
    };
    // The call reports an error, so the AI SDK need not print it.
    this.#agent = new ai.ToolLoopAgent({ onError: (): void => undefined, ...settings, prepareCall });
  }

  async answer(content: UserContent, intake: Intake): Promise<void> {
    const { call, memory } = this;
    const history: ModelMessage[] = await memory.history();
    const request: ModelMessage = { role: "user", content };
    const unstored = await call.step("request", async (): Promise<Uint8Array> => {
      const messages: ModelMessage[] = await unstoredMessages(call, memory, intake);
      await memory.save([...messages, request]);
      return encode(messages);
    });
    this.#messages.push(...decode<ModelMessage[]>(unstored), request);
    for (;;) {
      const result: Result = await this.#advance(history);
      const requests = (await result.content).filter((part) => part.type === "tool-approval-request").filter((part) => !part.isAutomatic);
      if (requests.length === 0) {
        if (this.#models.structured) await this.call.writeData(jsonType, JSON.stringify(await result.output));
        // A tool without `execute` ends the run.
        await call.step("end", () => memory.save(closeToolCalls(this.#messages, () => notRun)));
        return;
      }
      this.#messages.push({ role: "tool", content: await this.#decide(requests) });
    }
  }

  async #decide(requests: ToolApprovalRequestOutput<ToolSet>[]): Promise<ToolApprovalResponse[]> {
    const decisions: ToolApprovalResponse[] = [];
    const outputOf = (id: string) => outputAfter(decisions[requests.findIndex(({ toolCall }) => toolCall.toolCallId === id)], decisions.length === requests.length);
    const remember = (): Promise<null> => this.call.step(`decisions ${this.#models.requests} ${decisions.length}`, () => this.memory.save(closeToolCalls(this.#messages, outputOf)));
    await remember();
    for (const request of requests) {
      decisions.push(await this.#approve(request, decisions.length));
      await remember();
    }
    return decisions;
  }

  /** Runs the agent until it ends or needs an approval. */
  async #advance(history: readonly ModelMessage[]): Promise<Result> {
    const { call } = this;
    const options: unknown = await this.options.callOptions?.(call);
    const result: Result = await this.#agent.stream({ messages: [...history, ...this.#messages], options, abortSignal: call.signal });
    for await (const part of result.stream) {
      if (part.type === "error") throw part.error;
      if (part.type === "abort") throw new Error(part.reason ?? "the agent was aborted");
    }
    if (this.#tools.failure) throw this.#tools.failure;
    this.#messages.push(...(await result.responseMessages));
    await this.#tools.reportOthers(this.#messages);
    for (const file of await result.files) await call.writeData(file.mediaType, file.uint8Array);
    return result;
  }

  #withSteps<T extends object>(prepared: T): T {
    const own = prepared as Partial<Settings>;
    const prepareStep: Settings["prepareStep"] = async (step) => {
      if (this.#tools.failure) throw this.#tools.failure;
      const messages: ModelMessage[] = [...this.#messages, ...step.responseMessages];
      await this.#tools.reportOthers(messages);
      const changes = await own.prepareStep?.(step);
      return { ...changes, model: this.#models.wrap(changes?.model ?? step.model, messages) };
    };
    return { ...prepared, prepareStep, tools: own.tools && this.#tools.wrap(own.tools), toolApproval: this.#tools.wrapRules(own.toolApproval) };
  }

  /** Returns none for the caller. A replay must name the same approvers, or it would ask a new question. */
  async #approversOf(toolCall: ToolInvocation, position: number): Promise<readonly string[]> {
    const approvers = this.options.approvers ?? CALLER;
    if (typeof approvers !== "function") return approvers === CALLER ? [] : approvers;
    return this.call.step(`approvers ${this.#models.requests} ${digest(toolCall.id, String(position))}`, async (): Promise<string[]> => {
      const result: Approvers = await approvers(this.call, toolCall);
      try {
        return result === CALLER ? [] : encodeQuestion("", { approvers: result ?? [] }).approvers;
      } catch {
        throw drop("the option approvers must return CALLER or 1 to 64 names");
      }
    });
  }

  async #approve({ approvalId, toolCall, reason }: ToolApprovalRequestOutput<ToolSet>, position: number): Promise<ToolApprovalResponse> {
    const { toolCallId: id, toolName: name, input, providerExecuted } = toolCall;
    const approvers: readonly string[] = await this.#approversOf({ id, name, arguments: input }, position);
    // Some models repeat their ids, so the number of the request tells equal questions apart.
    const data = { tool_call: { id, name, arguments: input }, request: this.#models.requests, reads_note: true };
    const { approvalText, questionTimeoutMs: timeoutMs } = this.options;
    const worded = approvalText && (await this.call.step(`approval text ${this.#models.requests} ${position}`, () => approvalText(this.call, data.tool_call)));
    const reply = await this.call.ask((worded || reason) ?? `Run the tool ${name}?`, { data, choices: ["approve", "deny"], ...(approvers.length > 0 && { approvers }), ...(timeoutMs && { timeoutMs }) });
    const approved: boolean = reply.text === "approve";
    const denial = !approved && reply.note && { reason: `The tool call was denied. The ${approvers.length > 0 ? "approver" : "user"} said: ${reply.note}` };
    return { type: "tool-approval-response", approvalId, approved, ...denial, ...(providerExecuted && { providerExecuted }) };
  }
}
