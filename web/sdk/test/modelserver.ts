// An HTTP server of Chat Completions with faults, and an agent that uses it through a real provider package.
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { createOpenAI } from "@ai-sdk/openai";
import { createOpenAICompatible } from "@ai-sdk/openai-compatible";
import type { wrapLanguageModel } from "ai";

export interface ChatRequest {
  stream?: boolean;
  stream_options?: object;
  messages: { role: string; content: string | null; tool_calls?: { function: { arguments: string } }[] }[];
}
export type Reply = (response: ServerResponse, request: ChatRequest) => unknown;
export type Package = "openai" | "openai-compatible";

const usage = { prompt_tokens: 10, completion_tokens: 1 };
export const event = (data: object): string => `data: ${JSON.stringify(data)}\n\n`;
/** Each chunk repeats the usage. */
export const chunk = (delta: object, reason: string | null = null): string => event({ choices: [{ index: 0, delta, finish_reason: reason }], usage });

const replies = (message: object, reason: string): Reply => (response, { stream }) =>
  response.end(stream ? chunk(message) + chunk({}, reason) : JSON.stringify({ choices: [{ index: 0, message, finish_reason: reason }], usage }));

export const says = (content: string, reason: string = "stop"): Reply => replies({ content }, reason);
/** Each tool call is an id, a name and its arguments. All have the index 0. */
export const calls = (uses: [string | undefined, string, string][], reason: string = "tool_calls"): Reply =>
  replies({ tool_calls: uses.map(([id, name, input]) => ({ index: 0, id, type: "function", function: { name, arguments: input } })) }, reason);
export const fails = (status: number, headers: Record<string, string> = {}): Reply => (response) =>
  response.writeHead(status, headers).end(JSON.stringify({ error: { message: `status ${status}` } }));

export class ModelServer {
  readonly requests: ChatRequest[] = [];
  /** Answers each request after the script. */
  otherwise: Reply = says("Done.");
  script: Reply[] = [];

  readonly #server = createServer(async (incoming, response): Promise<void> => {
    const request = (await json(incoming)) as ChatRequest;
    this.requests.push(request);
    (this.script.shift() ?? this.otherwise)(response, request);
  });

  async start(name: Package): Promise<ReturnType<typeof wrapLanguageModel>> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    const settings = { name, apiKey: "none", baseURL: `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}` };
    return name === "openai" ? createOpenAI(settings).chat("main") : createOpenAICompatible(settings)("main");
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }
}
