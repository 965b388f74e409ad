import type { ModelMessage, ToolApprovalRequestOutput, ToolApprovalResponse, ToolSet, UserContent } from "ai";
// A named import would fail on an old version, before serveAgent can name it.
import * as ai from "ai";
import { BoundedCache } from "../base/boundedcache.js";
import * as known from "../base/known.js";
import { jsonType } from "../calls/content.js";
import type { ChatMessage } from "../calls/history.js";
import { encodeQuestion } from "../calls/question.js";
import type { ToolInvocation } from "../calls/toolevents.js";
import { digest } from "../journal/digests.js";
import { drop } from "../messages/retry.js";
import { invalid, milliseconds } from "../options.js";
import type { Session } from "../session.js";
import { Call } from "../worker/call.js";
import type { CallServer, ServeOptions } from "../worker/serve.js";
import { decode, encode } from "./codec.js";
import { Cooldowns } from "./cooldowns.js";
import { failOrWait } from "./failure.js";
import type { MemoryCache } from "./memory.js";
import { Memory } from "./memory.js";
import { closeToolCalls, notRun, outputAfter, shortened } from "./messages.js";
import type { ModelOptions } from "./model.js";
import { ModelSteps } from "./model.js";
import { isRefusal } from "./modelerrors.js";
import { mapRequest, readRequest } from "./request.js";
import { validMessages } from "./thinking.js";
import { ToolSteps } from "./tools.js";
import { withServerTools } from "./toolserver.js";
import type { Intake } from "./unstored.js";
import { defaultHistory, unstoredMessages } from "./unstored.js";
import { requireSupportedVersion } from "./version.js";

const maxCacheBytes: number = 64 << 20;

/** In place of a list of approvers, lets the caller approve. */
export const CALLER: unique symbol = Symbol.for("aether.caller");
/** User ids, or end users such as "sv::web#maria". */
export type Approvers = readonly string[] | typeof CALLER;

/** The options of {@link serveAgent}. A function may be async, and runs again on a replay. */
export interface AgentOptions extends Omit<ServeOptions, "resumable" | "ordered" | "keepState" | "strict" | "onError"> {
  /** Every agent is strict, so true has no effect, and false is rejected. */
  strict?: boolean;
  /** False asks the model for whole responses, so a middleware's `wrapGenerate` runs in place of its `wrapStream`. The default is true, but a model with a middleware has none. */
  stream?: boolean;
  /** Returns the text of a tool call's approval, or undefined for the default. The result is stored with the question. */
  approvalText?: (call: Call, toolCall: ToolInvocation) => string | undefined | Promise<string | undefined>;
  /** The time after which an unanswered approval fails the call. */
  questionTimeoutMs?: number;
  /** Returns the content of the user message. The default has the request's text and files. */
  input?: (call: Call) => UserContent | Promise<UserContent>;
  /**
   * Returns the text of an earlier message that the caller has supplied, or null to drop it. Without it, such messages
   * fail the call of an agent with `input`, `prepareCall` or `prepareStep`.
   */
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
 * A call is held if a deploy has changed its tools, or if its agent throws after a question.
 *
 * - A model request counts as one step towards `tasks.max_steps`, a tool call as two, and its approval as up to four more.
 *   In a conversation, a round with a denied or invalid tool call takes one more.
 * - The agent gets each model response only when it is complete, so a timeout between chunks must allow for the whole response.
 * - If a stream breaks, the request is repeated once, again as a stream. Set `stream: false` for a server that rejects streams,
 *   answers them with plain JSON, never sends a finish reason, or streams tool calls without a name.
 * - The adapter requests token counts from models of `@ai-sdk/openai-compatible`. It cannot do so behind `wrapLanguageModel`, or
 *   for a model of specification version 2 in a provider registry, so set `includeUsage: true` on those providers.
 * - `toModelOutput` runs once more, to store the messages that a step adds.
 * - If the model calls a tool without `execute`, the call ends, and the history says that the tool was not run.
 * - An approver can add a note, but cannot edit the tool's arguments.
 * - The model gets the content of a binary file other than a PDF only if the caller has declared its media type.
 *
 * Anthropic rejects a thinking block if you have since changed the system prompt or the tools. To avoid that, set its
 * `thinking.block_binding.prefix_mismatch_behavior` to `drop_block`.
 *
 * If a provider cuts or garbles a stream, the adapter withdraws its text, and repeats the request once. If the log
 * shows many repeats, turn `stream` off. If the provider cannot be reached, or returns 408, 429 or 5xx, the adapter
 * uses the call's `attempts`. After an approval, or in the call of a schedule or a trigger, it retries for up to an
 * hour.
 *
 * If the provider rejects a request with 400, 413, 415 or 422, as for a full context window, the adapter shortens the
 * earlier turns, and tries once more. The call then fails with "the model refused the request", or is held if it had an
 * approval. In `useChat`, `metadata.code` is then `MODEL_REFUSED`.
 *
 * If your model has a middleware, choose which half of it runs. With `stream: true`, only `wrapStream` runs, and with
 * `stream: false`, only `wrapGenerate`.
 *
 * `serveAgent` insists on that choice, unless `prepareCall`, `prepareStep` or a model's name supplies the wrapped
 * model.
 */
export async function serveAgent(session: Session, agent: { readonly settings: object }, options: AgentOptions = {}): Promise<CallServer> {
  known.check(options, { ...known.adapterOptions, stream: 0, approvalText: 0, questionTimeoutMs: 0, input: 0, history: 0, callOptions: 0, approvers: 0 });
  requireSupportedVersion(ai.wrapLanguageModel);
  const settings = agent?.settings as Settings | undefined;
  if (!settings?.model) throw invalid("serveAgent takes a ToolLoopAgent");
  if ("streamRetries" in settings && settings.streamRetries) throw invalid("use the option attempts in place of the agent's streamRetries");
  const mapsInput: boolean = options.input !== undefined;
  const hasHooks: boolean = Boolean(settings.prepareCall ?? settings.prepareStep);
  const { input = readRequest, history = defaultHistory(mapsInput || hasHooks), callOptions: _, approvers, approvalText, questionTimeoutMs, stream = true, ...serveOptions } = options;
  if (typeof stream !== "boolean") throw invalid("stream must be true or false");
  if (options.stream === undefined && hasMiddleware(settings.model)) {
    throw invalid("the model has a middleware, so set the option stream: with stream: true its wrapStream runs, and with stream: false its wrapGenerate");
  }
  if (typeof history !== "function") throw invalid("history must be a function that takes a message");
  if (approvers && approvers !== CALLER && typeof approvers !== "function") encodeQuestion("", { approvers }); // checks them
  if (approvalText !== undefined && typeof approvalText !== "function") throw invalid("approvalText must be a function of the call and a tool call");
  if (questionTimeoutMs !== undefined) milliseconds("questionTimeoutMs", questionTimeoutMs);
  const cache: MemoryCache = new BoundedCache(maxCacheBytes);
  const models: ModelOptions = { stream, withoutUsage: new Cooldowns(), withoutEnd: new Cooldowns() };
  const handler = async (call: Call): Promise<void> => {
    const memory: Memory = await Memory.load(call, cache, session.maxPayloadBytes);
    const request: UserContent = await mapRequest(call, input, !Call.hasFinished(call, "request"));
    await new AgentRun(call, memory, settings, options, models).answer(request, { mapsInput, history });
  };
  return session.serve(handler, { ...serveOptions, onError: "hold", resumable: true, ordered: false, keepState: true });
}

/** `wrapLanguageModel` hides its middleware, so only the code of the wrapper shows that there is one. */
function hasMiddleware(model: Settings["model"]): boolean {
  if (typeof model === "string") return false;
  return String(model.doStream) === String(ai.wrapLanguageModel({ model, middleware: {} }).doStream);
}

/** One run of a call's handler. */
class AgentRun {
  readonly #models: ModelSteps;
  readonly #tools: ToolSteps;
  readonly #agent: Agent;
  /** The messages of this call, up to the agent's last stop. */
  readonly #messages: ModelMessage[] = [];
  /** What the model reads: the conversation, which may be shortened, and then the messages of this call. */
  #prompt: ModelMessage[] = [];
  #isShort: boolean = false;

  constructor(
    private readonly call: Call,
    private readonly memory: Memory,
    settings: Settings,
    private readonly options: AgentOptions,
    models: ModelOptions,
  ) {
    this.#models = new ModelSteps(call, memory, models);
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
    this.#prompt = [...history, ...this.#messages];
    if (Call.hasFinished(call, "shortened")) await this.#shorten();
    for (;;) {
      const result: Result = await this.#advance().catch((error: unknown) => this.#recover(error));
      const requests = (await result.content).filter((part) => part.type === "tool-approval-request").filter((part) => !part.isAutomatic);
      if (requests.length === 0) {
        if (this.#models.structured) await this.call.writeData(jsonType, JSON.stringify(await result.output));
        // A tool without `execute` ends the run.
        await call.step("end", () => memory.save(closeToolCalls(this.#messages, () => notRun)));
        return;
      }
      this.#add({ role: "tool", content: await this.#decide(requests) });
    }
  }

  #add(...messages: ModelMessage[]): void {
    this.#messages.push(...messages);
    this.#prompt.push(...messages);
  }

  /** Keeps a refused first request from ending the conversation, whether its cause is an earlier turn or the new message. */
  async #recover(error: unknown): Promise<Result> {
    const { call, memory } = this;
    if (!this.#models.unanswered) throw error;
    if (isRefusal(error) && this.#models.requests === 0 && call.contextId !== "") {
      const changes: boolean = shortened(this.#prompt).some((message, index) => message !== this.#prompt[index]);
      if (changes && !this.#isShort) {
        await this.#shorten();
        return this.#advance().catch((again: unknown) => this.#recover(again));
      }
      await call.step("refused", () => memory.save(this.#messages.slice(0, -1)));
    }
    return failOrWait(Call.engineOf(call), this.#models.requests, error);
  }

  /** The step makes a replay shorten too. The stored conversation stays whole. */
  async #shorten(): Promise<void> {
    await this.call.step("shortened", (): void => undefined);
    this.#isShort = true;
    this.memory.historyDigest = digest(this.memory.historyDigest, "shortened");
    this.#prompt = validMessages(shortened(this.#prompt), this.memory.historyDigest);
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
  async #advance(): Promise<Result> {
    const { call } = this;
    const options: unknown = await this.options.callOptions?.(call);
    const result: Result = await this.#agent.stream({ messages: [...this.#prompt], options, abortSignal: call.signal });
    for await (const part of result.stream) {
      if (part.type === "error") throw part.error;
      if (part.type === "abort") throw new Error(part.reason ?? "the agent was aborted", { cause: this.#models.unanswered?.abortSignal?.reason });
    }
    if (this.#tools.failure) throw this.#tools.failure;
    this.#add(...(await result.responseMessages));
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
      // For an older provider, step.model is a proxy that ignores a request for token counts.
      const model = changes?.model && changes.model !== step.model ? changes.model : (own.model ?? step.model);
      return { ...changes, model: this.#models.wrap(model, messages) };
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
