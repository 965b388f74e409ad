import type { AssistantContent, LanguageModel, ModelMessage } from "ai";
import { APICallError, gateway, wrapLanguageModel } from "ai";
import { reasonOf } from "../errors.js";
import { HoldCall } from "../journal/hold.js";
import type { StepRun } from "../journal/steprun.js";
import type { Step } from "../journal/steps.js";
import { drop } from "../messages/retry.js";
import type { Call } from "../worker/call.js";
import { decode, encode } from "./codec.js";
import type { Memory } from "./memory.js";
import { closeToolCalls, outcomeUnknown } from "./messages.js";
import { validParts, withPrefix } from "./thinking.js";
import { faultsOf } from "./toolfit.js";
import { excerpt } from "./tools.js";

type Model = ReturnType<typeof wrapLanguageModel>;
type StreamResult = Awaited<ReturnType<Model["doStream"]>>;
type Tools = NonNullable<Parameters<Model["doStream"]>[0]["tools"]>;
type StreamPart = StreamResult["stream"] extends ReadableStream<infer P> ? P : never;

/** The result of a model's step. A request that failed before any output has no parts. */
interface Recording {
  parts?: StreamPart[];
  wroteText?: boolean;
  /** The tools that the model has called, as far as the agent had them. */
  tools?: string[];
  /** The model's own mistakes in the arguments of those tools. Release 0.5.0 stored none. */
  faults?: string[];
}

/** Stands between the texts of two model responses in the main output. */
const separator: string = "\n\n";
const warnedOf = new Set<string>(); // providers without token counts

/** Runs each model request of a call as a step, which streams the tokens to the caller. */
export class ModelSteps {
  /** The number of requests so far. */
  requests: number = 0;
  /** The last request asked for structured output. */
  structured: boolean = false;
  #hasText: boolean = false;

  constructor(
    private readonly call: Call,
    private readonly memory: Memory,
    private readonly strict: boolean,
  ) {}

  /** `messages` are those of this call that precede the request. */
  wrap(named: LanguageModel, messages: readonly ModelMessage[]): Model {
    const model = typeof named === "string" ? (globalThis.AI_SDK_DEFAULT_PROVIDER ?? gateway).languageModel(named) : named;
    return wrapLanguageModel({
      model: withUsage(model),
      middleware: {
        wrapStream: async ({ doStream, params }): Promise<StreamResult> => {
          this.structured = params.responseFormat?.type === "json";
          return { stream: streamOf(await this.#request(model, messages, params.tools ?? [], doStream)) };
        },
      },
    });
  }

  /**
   * A failure before any output is stored as a result, so that the AI SDK can retry it and no later run of the call repeats it.
   * A repeated request could propose a finished tool call again, under another id.
   *
   * A broken stream gets a second try. That streams too, because a guard may be a middleware that sees only streams.
   */
  async #request({ modelId, provider }: Pick<Model, "modelId" | "provider">, messages: readonly ModelMessage[], offered: Tools, open: () => PromiseLike<StreamResult>): Promise<StreamPart[]> {
    for (;;) {
      let failure: { error: unknown } | undefined;
      const stored: Uint8Array = await this.call.step({ name: `model ${++this.requests}`, attempts: 2, backoffMs: 0 }, async (step: Step): Promise<Uint8Array> => {
        const recorder: Recorder = new Recorder(step, modelId, this.structured, this.#hasText ? separator : "");
        let parts: StreamPart[];
        let opened: StreamResult | undefined;
        try {
          opened = await open();
          parts = withPrefix(await recorder.read(opened), this.memory.historyDigest);
          requireWhole(parts, provider);
        } catch (error) {
          const sdkDecides: boolean = !opened || isRefusal(error) || (APICallError.isInstance(error) && error.isRetryable);
          if (recorder.wrote || !sdkDecides || step.signal.aborted) throw error;
          (step as StepRun).mayRetry = false;
          failure = { error };
          // A message that the model refuses would make it refuse the rest of the conversation.
          await this.memory.save(isRefusal(error) && messages.at(-1)?.role === "user" ? messages.slice(0, -1) : messages);
          return encode({ reason: reasonOf(error) });
        }
        warnIfUncounted(parts, provider, modelId);
        (step as StepRun).mayRetry = false; // The memory cannot undo a write.
        await this.memory.save(closeToolCalls([...messages, ...responseOf(parts)], () => outcomeUnknown));
        const tools: string[] = offered.map(({ name }) => name).filter((name) => parts.some((part) => part.type === "tool-call" && part.toolName === name));
        return encode({ parts, wroteText: recorder.wroteText, tools, faults: faultsIn(parts, offered) } satisfies Recording);
      });
      if (failure) throw failure.error;
      const recording: Recording = decode(stored);
      this.#requireFit(recording, offered);
      this.#hasText ||= recording.wroteText ?? false;
      if (recording.parts) return validParts(recording.parts, this.memory.historyDigest);
    }
  }

  /** Throws if a deploy has changed a tool that a stored response calls. */
  #requireFit({ parts = [], tools = [], faults }: Recording, offered: Tools): void {
    const removed: string | undefined = tools.find((name) => !offered.some((tool) => tool.name === name));
    if (removed) {
      const reason: string = `the agent no longer has the tool ${removed}, which its model has called`;
      throw this.strict ? new HoldCall(reason) : drop(reason);
    }
    const added: string[] = this.strict && faults ? faultsIn(parts, offered).filter((fault) => !faults.includes(fault)) : [];
    if (added.length > 0) throw new HoldCall(added.join("; "));
  }
}

/** Reads one response, and writes it to the output of its step. */
class Recorder {
  wrote: boolean = false;
  wroteText: boolean = false;
  readonly #parts: StreamPart[] = [];

  constructor(
    private readonly step: Step,
    private readonly modelId: string,
    private readonly structured: boolean,
    private readonly beforeText: string,
  ) {}

  async read({ stream }: StreamResult): Promise<StreamPart[]> {
    const write = async (part: StreamPart): Promise<void> => {
      if (part.type === "error") throw part.error;
      this.#keep(part);
      const writing: Promise<void> | undefined = this.#write(part);
      this.wrote ||= writing !== undefined;
      await writing;
    };
    await stream.pipeTo(new WritableStream({ write }), { signal: this.step.signal });
    return this.#parts;
  }

  #keep(part: StreamPart): void {
    const last: StreamPart | undefined = this.#parts.at(-1);
    if (last?.type === part.type && "delta" in last && "delta" in part && last.id === part.id && !part.providerMetadata) last.delta += part.delta;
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
        return step.write(part.delta, { name: "reasoning" });
      case "tool-call":
        return step.toolCall(part.toolCallId, part.toolName, excerpt(argumentsOf(part.input)));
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

/** The Messages and Responses APIs must send their end event. Other servers may never mark an end. */
function requireWhole(parts: readonly StreamPart[], provider: string): void {
  const ended: boolean = parts.some((part) => part.type === "finish" && (!["other", "interrupted"].includes(part.finishReason.unified) || part.finishReason.raw));
  if (ended) return;
  if (/\.(messages|responses)$/.test(provider)) throw new Error("the model's stream has stopped before its end event");
  const uses = parts.filter((part) => part.type === "tool-call");
  const begun: number = parts.filter((part) => part.type === "tool-input-start").length;
  // The AI SDK runs no tool of an interrupted response, so the call would end without it.
  const interrupted: boolean = parts.some((part) => part.type === "finish" && part.finishReason.unified === "interrupted");
  if (begun > uses.length || uses.some(({ input }) => interrupted || input === "" || typeof argumentsOf(input) === "string")) {
    throw new Error("the model's stream has stopped inside a tool call");
  }
}

function faultsIn(parts: readonly StreamPart[], offered: Tools): string[] {
  return parts.flatMap((part) => {
    if (part.type !== "tool-call") return [];
    const tool = offered.find(({ name }) => name === part.toolName);
    const faults: string[] = tool?.type === "function" ? faultsOf(argumentsOf(part.input), tool.inputSchema) : [];
    return faults.map((fault) => `the model has called the tool ${part.toolName}, which ${fault}`);
  });
}

function isRefusal(error: unknown): boolean {
  return APICallError.isInstance(error) && [400, 413, 415, 422].includes(error.statusCode ?? 0);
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
