import type { LanguageModel } from "ai";
import { gateway, wrapLanguageModel } from "ai";
import type { Call } from "../call.js";
import { reasonOf } from "../errors.js";
import type { Step } from "../steps.js";
import { decode, encode } from "./codec.js";
import { excerpt } from "./tools.js";

type Model = ReturnType<typeof wrapLanguageModel>;
type StreamResult = Awaited<ReturnType<Model["doStream"]>>;
type StreamPart = StreamResult["stream"] extends ReadableStream<infer P> ? P : never;

/** The result of a model's step. A request that failed before any output has no parts. */
interface Recording {
  parts?: StreamPart[];
  wroteText?: boolean;
}

/** Stands between the texts of two model responses in the main output. */
const separator: string = "\n\n";

/** Runs each model request of a call as a step, which streams the tokens to the caller. */
export class ModelSteps {
  /** The number of requests so far. */
  requests: number = 0;
  /** The last request asked for structured output. */
  structured: boolean = false;
  #hasText: boolean = false;

  constructor(private readonly call: Call) {}

  wrap(named: LanguageModel): Model {
    const model = typeof named === "string" ? (globalThis.AI_SDK_DEFAULT_PROVIDER ?? gateway).languageModel(named) : named;
    return wrapLanguageModel({
      model,
      middleware: {
        wrapStream: async ({ doStream, params }): Promise<StreamResult> => {
          this.structured = params.responseFormat?.type === "json";
          return { stream: streamOf(await this.#request(model.modelId, doStream)) };
        },
      },
    });
  }

  /**
   * A failure before any output is stored as a result, so that the AI SDK can retry it and no later run of the call repeats it.
   * A repeated request could propose a finished tool call again, under another id.
   */
  async #request(modelId: string, open: () => PromiseLike<StreamResult>): Promise<StreamPart[]> {
    for (;;) {
      let failure: { error: unknown } | undefined;
      const stored: Uint8Array = await this.call.step(`model ${++this.requests}`, async (step: Step): Promise<Uint8Array> => {
        const recorder: Recorder = new Recorder(step, modelId, this.structured, this.#hasText ? separator : "");
        try {
          return encode(await recorder.read(await open()));
        } catch (error) {
          if (recorder.wrote || step.signal.aborted) throw error;
          failure = { error };
          return encode({ reason: reasonOf(error) });
        }
      });
      if (failure) throw failure.error;
      const { parts, wroteText = false } = decode<Recording>(stored);
      this.#hasText ||= wroteText;
      if (parts) return parts;
    }
  }
}

/** Reads one response, and writes it to the output of its step. */
class Recorder {
  wrote: boolean = false;
  #wroteText: boolean = false;
  readonly #parts: StreamPart[] = [];

  constructor(
    private readonly step: Step,
    private readonly modelId: string,
    private readonly structured: boolean,
    private readonly beforeText: string,
  ) {}

  async read({ stream }: StreamResult): Promise<Recording> {
    const write = async (part: StreamPart): Promise<void> => {
      if (part.type === "error") throw part.error;
      this.#keep(part);
      const writing: Promise<void> | undefined = this.#write(part);
      this.wrote ||= writing !== undefined;
      await writing;
    };
    await stream.pipeTo(new WritableStream({ write }), { signal: this.step.signal });
    return { parts: this.#parts, wroteText: this.#wroteText };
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
        const text: string = this.#wroteText ? part.delta : this.beforeText + part.delta;
        this.#wroteText = true;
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
