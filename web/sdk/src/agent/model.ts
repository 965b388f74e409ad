import type { AssistantContent, LanguageModel, ModelMessage } from "ai";
import * as ai from "ai";
import { HoldCall } from "../journal/hold.js";
import type { Step } from "../journal/steps.js";
import { drop, retryAfter } from "../messages/retry.js";
import type { Call } from "../worker/call.js";
import { decode, encode } from "./codec.js";
import type { Cooldowns } from "./cooldowns.js";
import type { Memory } from "./memory.js";
import { closeToolCalls, outcomeUnknown } from "./messages.js";
import { isRefusal, statusOf } from "./modelerrors.js";
import { validParts, withPrefix } from "./thinking.js";
import { faultsOf } from "./toolfit.js";
import { excerpt } from "./tools.js";

type Model = ReturnType<typeof ai.wrapLanguageModel>;
type StreamResult = Awaited<ReturnType<Model["doStream"]>>;
type Params = Parameters<Model["doStream"]>[0];
type Tools = NonNullable<Params["tools"]>;
type StreamPart = StreamResult["stream"] extends ReadableStream<infer P> ? P : never;

/** The result of a model's step. A stored one without parts stands for a failed request. */
interface Recording {
  parts?: StreamPart[];
  wroteText?: boolean;
  /** The tools that the model has called, as far as the agent had them. */
  tools?: string[];
  /** The model's own mistakes in the arguments of those tools. A stored result may lack the list, and is then not checked. */
  faults?: string[];
}

/** The response to a request, or its failure. `broken` means that the response had begun. */
type Outcome = { parts: StreamPart[] } | { error: unknown; broken: boolean };

/** What all calls of an agent share. */
export interface ModelOptions {
  stream: boolean;
  /** The models whose server rejects `stream_options`. */
  withoutUsage: Cooldowns;
  /** The models whose streams have no finish reason. */
  withoutEnd: Cooldowns;
}

/** Stands between the texts of two model responses in the main output. */
const separator: string = "\n\n";
const failedEnds: readonly string[] = ["error", "network_error", "failed", "abort", "insufficient_system_resource"];
const warnedOf = new Set<string>(); // providers without token counts

/** Runs each model request of a call as a step, which streams the tokens to the caller. */
export class ModelSteps {
  /** The number of stored requests so far. */
  requests: number = 0;
  /** The last request asked for structured output. */
  structured: boolean = false;
  /** The last request, unless it has a response. */
  unanswered: Params | undefined;
  #hasText: boolean = false;
  #lastWasUnended: boolean = false;

  constructor(
    private readonly call: Call,
    private readonly memory: Memory,
    private readonly options: ModelOptions,
  ) {}

  /** `messages` are those of this call that precede the request. */
  wrap(named: LanguageModel, messages: readonly ModelMessage[]): Model {
    const model = typeof named === "string" ? (globalThis.AI_SDK_DEFAULT_PROVIDER ?? ai.gateway).languageModel(named) : named;
    let mayRepeat: boolean = this.options.stream;
    const wrapStream = async ({ params }: { params: Params }): Promise<StreamResult> => {
      this.structured = params.responseFormat?.type === "json";
      this.unanswered = params;
      let outcome: Outcome = await this.#request(model, params, messages, mayRepeat);
      if ("error" in outcome && outcome.broken && mayRepeat && !params.abortSignal?.aborted) {
        // The repeat streams too, because a guard may be a middleware that sees only streams.
        console.warn(`aether: a stream of the model ${model.modelId} has failed, so the request is repeated (stream: false asks for none): ${Object(outcome.error).message ?? outcome.error}`);
        mayRepeat = false;
        outcome = await this.#request(model, params, messages, mayRepeat);
      }
      if ("parts" in outcome) this.unanswered = undefined;
      // The AI SDK makes an Error of a provider's error event, and applies its own retries.
      if ("error" in outcome && outcome.error instanceof Error) throw outcome.error;
      return { stream: streamOf("error" in outcome ? [{ type: "error", error: outcome.error }] : outcome.parts) };
    };
    return ai.wrapLanguageModel({ model, middleware: { wrapStream } });
  }

  /** Stores only a response. After a failure, the next request takes the same step. */
  async #request(model: Exclude<LanguageModel, string>, params: Params, messages: readonly ModelMessage[], mayRepeat: boolean): Promise<Outcome> {
    const { modelId, provider } = model;
    const offered: Tools = params.tools ?? [];
    let failure: Outcome | undefined;
    const work = async (step: Step): Promise<Uint8Array> => {
      const recorder: Recorder = new Recorder(step, modelId, this.structured, this.#hasText ? separator : "", this.options.stream);
      let parts: StreamPart[];
      let opened: StreamResult | undefined;
      try {
        opened = await this.#open(model, params);
        parts = withPrefix(await recorder.read(opened), this.memory.historyDigest);
        this.#requireWhole(model, parts, mayRepeat);
      } catch (error) {
        step.signal.throwIfAborted();
        failure = { error, broken: opened !== undefined || statusOf(error) === 200 };
        throw retryAfter(error, 0); // withdraws the step's output, and keeps the failure out of the journal
      }
      warnIfUncounted(parts, provider, modelId);
      await this.memory.save(closeToolCalls([...messages, ...responseOf(parts)], () => outcomeUnknown));
      const tools: string[] = offered.map(({ name }) => name).filter((name) => parts.some((part) => part.type === "tool-call" && part.toolName === name));
      return encode({ parts, wroteText: recorder.wroteText, tools, faults: faultsIn(parts, offered) } satisfies Recording);
    };
    for (;;) {
      const stored = await this.call.step(`model ${this.requests + 1}`, work).catch((error: unknown) => failure ?? Promise.reject(error));
      if (!(stored instanceof Uint8Array)) return stored;
      this.requests++;
      const recording: Recording = decode(stored);
      this.#requireFit(recording, offered);
      this.#hasText ||= recording.wroteText ?? false;
      if (recording.parts) return { parts: validParts(recording.parts, this.memory.historyDigest) };
    }
  }

  async #open(model: Exclude<LanguageModel, string>, params: Params): Promise<StreamResult> {
    const { stream, withoutUsage } = this.options;
    const send = (to: typeof model) => ai.wrapLanguageModel({ model: to, middleware: stream ? [] : ai.simulateStreamingMiddleware() }).doStream(params);
    const name: string = nameOf(model);
    const counting: typeof model = stream && !withoutUsage.isActive(name) ? withUsage(model) : model;
    try {
      const counted: StreamResult = await send(counting);
      if (counting !== model) withoutUsage.reset(name);
      return counted;
    } catch (error) {
      if (counting === model || !isRefusal(error)) throw error;
    }
    // Only a success shows that the cause was the option, and not one user's message.
    const opened: StreamResult = await send(model);
    withoutUsage.begin(name, "has rejected stream_options, so requests ask for no token counts");
    return opened;
  }

  /**
   * A stream must mark its end. Some servers of Chat Completions never do, so the text of a repeat may pass without one.
   * After two such streams in a row, so may a first text. A plain request would bypass a guard that sees only streams.
   */
  #requireWhole(model: Exclude<LanguageModel, string>, parts: readonly StreamPart[], mayRepeat: boolean): void {
    const { stream, withoutEnd } = this.options;
    const { unified = "other", raw } = parts.findLast((part) => part.type === "finish")?.finishReason ?? {};
    if (unified === "error" || failedEnds.includes(raw ?? "")) throw new Error("the model's response has ended with an error");
    const followsUnended: boolean = this.#lastWasUnended;
    this.#lastWasUnended = stream && !raw && ["other", "interrupted"].includes(unified);
    if (!this.#lastWasUnended) {
      withoutEnd.reset(nameOf(model));
      return;
    }
    const isText: boolean = parts.some((part) => part.type === "text-delta" && part.delta !== "") && !parts.some(({ type }) => type.startsWith("tool-"));
    const needsEnd: boolean = /\.(messages|responses)$/.test(model.provider) || (mayRepeat && !withoutEnd.isActive(nameOf(model)));
    if (!isText || needsEnd) throw new Error("the model's stream has stopped before its end event");
    if (followsUnended) withoutEnd.begin(nameOf(model), "sends no finish reason, so its texts pass without one");
  }

  /** Throws if a deploy has changed a tool that a stored response calls. A call of version 0 is never held, and checks only the names. */
  #requireFit({ parts = [], tools = [], faults }: Recording, offered: Tools): void {
    const isStrict: boolean = this.call.version > 0;
    const removed: string | undefined = tools.find((name) => !offered.some((tool) => tool.name === name));
    if (removed) {
      const reason: string = `the agent no longer has the tool ${removed}, which its model has called`;
      throw isStrict ? new HoldCall(reason) : drop(reason);
    }
    const added: string[] = isStrict && faults ? faultsIn(parts, offered).filter((fault) => !faults.includes(fault)) : [];
    if (added.length > 0) throw new HoldCall(added.join("; "));
  }
}

/** Reads one response, and writes it to the output of its step. */
class Recorder {
  wroteText: boolean = false;
  readonly #parts: StreamPart[] = [];

  constructor(
    private readonly step: Step,
    private readonly modelId: string,
    private readonly structured: boolean,
    private readonly beforeText: string,
    private readonly showsReasoning: boolean,
  ) {}

  async read({ stream }: StreamResult): Promise<StreamPart[]> {
    let invalidData: unknown;
    const write = async (part: StreamPart): Promise<void> => {
      if (part.type === "error") {
        // A provider reports a missing finish reason with this error, and the token counts after it.
        if (!ai.InvalidResponseDataError.isInstance(part.error)) throw part.error;
        invalidData = part.error;
      }
      if (part.type === "tool-call") part.toolCallId ||= ai.generateId();
      if (part.type === "finish" && part.finishReason.unified === "length") this.#invalidateCut();
      this.#keep(part);
      await this.#write(part);
    };
    await stream.pipeTo(new WritableStream({ write }), { signal: this.step.signal });
    if (invalidData) throw invalidData;
    return this.#parts;
  }

  /** The AI SDK takes missing arguments for an empty object, so an approved tool would run with its defaults. */
  #invalidateCut(): void {
    const last = this.#parts.findLast((part) => part.type === "tool-call");
    if (last && !last.providerExecuted && ["", "{}"].includes(last.input.trim())) last.input = "{";
  }

  #keep(part: StreamPart): void {
    const last: StreamPart | undefined = this.#parts.at(-1);
    if (last?.type === part.type && "delta" in last && "delta" in part && last.id === part.id && !part.providerMetadata) last.delta += part.delta;
    // The metadata of a whole response also has the raw body, which no guard has seen, and the headers.
    else if (part.type === "response-metadata") this.#parts.push(Object.assign({ ...part }, { body: undefined, headers: undefined }));
    else this.#parts.push({ ...part });
  }

  #write(part: StreamPart): Promise<void> | undefined {
    const { step } = this;
    switch (part.type) {
      case "text-delta": {
        if (this.structured || part.delta === "") return undefined;
        const text: string = this.wroteText ? part.delta : this.beforeText + part.delta;
        this.wroteText = true;
        return step.write(text);
      }
      case "reasoning-delta":
        return this.showsReasoning ? step.write(part.delta, { name: "reasoning" }) : undefined;
      case "tool-call":
        return step.toolCall(part.toolCallId, part.toolName || "unknown", excerpt(argumentsOf(part.input)));
      case "source":
        return part.sourceType === "url" ? step.writeData("text/uri-list", part.url) : undefined;
      case "finish":
        return step.usage(this.modelId || "unknown", part.usage.inputTokens.total ?? 0, part.usage.outputTokens.total ?? 0);
      default:
        return undefined;
    }
  }
}

/** A whole response has token counts, but a stream of `@ai-sdk/openai-compatible` only with this setting, which no request can override. */
function withUsage<M extends object>(model: M): M {
  const config: object = Object((model as { config?: unknown }).config);
  const unset: boolean = "includeUsage" in config && config.includeUsage === undefined;
  return unset ? Object.create(model, { config: { value: { ...config, includeUsage: true } } }) : model;
}

/** `gateway doctor` finds the same response by its report of no tokens. */
function warnIfUncounted(parts: readonly StreamPart[], provider: string, modelId: string): void {
  if (warnedOf.has(provider) || parts.some((part) => part.type === "finish" && (part.usage.inputTokens.total || part.usage.outputTokens.total))) return;
  warnedOf.add(provider);
  console.warn(`aether: the model ${modelId} gives no token counts, so no budget counts it; check its server, and its provider's includeUsage`);
}

function nameOf({ modelId, provider }: Exclude<LanguageModel, string>): string {
  return `${modelId} of ${provider}`;
}

function faultsIn(parts: readonly StreamPart[], offered: Tools): string[] {
  return parts.flatMap((part) => {
    if (part.type !== "tool-call") return [];
    const tool = offered.find(({ name }) => name === part.toolName);
    const faults: string[] = tool?.type === "function" ? faultsOf(argumentsOf(part.input), tool.inputSchema) : [];
    return faults.map((fault) => `the model has called the tool ${part.toolName}, which ${fault}`);
  });
}

/** Returns the assistant's message. The AI SDK makes its own only after the tools have run, and that then replaces this one. */
function responseOf(parts: readonly StreamPart[]): ModelMessage[] {
  const content = new Map<string, Exclude<AssistantContent, string>[number]>();
  for (const part of parts) {
    const metadata = "providerMetadata" in part && part.providerMetadata && { providerOptions: part.providerMetadata };
    const type = (["text", "reasoning"] as const).find((kind) => part.type.startsWith(`${kind}-`));
    if (type && "id" in part) {
      const before = content.get(`${type} ${part.id}`) as { text: string } | undefined;
      content.set(`${type} ${part.id}`, { ...before, type, text: (before?.text ?? "") + ("delta" in part ? part.delta : ""), ...metadata });
    } else if (part.type === "tool-call" && !part.providerExecuted) {
      const input: unknown = argumentsOf(part.input);
      content.set(`tool ${part.toolCallId}`, { type: "tool-call", toolCallId: part.toolCallId, toolName: part.toolName, input: typeof input === "object" ? input : {}, ...metadata });
    }
  }
  const kept = [...content.values()].filter((part) => part.type !== "text" || part.text !== "");
  return kept.length > 0 ? [{ role: "assistant", content: kept }] : [];
}

function argumentsOf(input: string): unknown {
  try {
    return JSON.parse(input || "{}");
  } catch {
    return input;
  }
}

function streamOf(parts: readonly StreamPart[]): ReadableStream<StreamPart> {
  return new ReadableStream({
    start(controller: ReadableStreamDefaultController<StreamPart>): void {
      for (const part of parts) controller.enqueue(part);
      controller.close();
    },
  });
}
