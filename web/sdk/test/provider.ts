// A provider behind the AI SDK's own clients. It rejects unpaired tool calls and results, and outdated thinking.
import { createHash } from "node:crypto";
import { createAnthropic } from "@ai-sdk/anthropic";
import { createOpenAI } from "@ai-sdk/openai";
import type { LanguageModel } from "ai";

export type Api = "messages" | "responses" | "chat";
interface Block {
  type: string;
  id?: string;
  tool_use_id?: string;
  signature?: string;
}

const usage = { input_tokens: 10, output_tokens: 1 };
const words: string[] = ["1", "250"];
const halves: string[] = ['{"amount":1', "250}"];
const signatureOf = (prefix: Block[]): string => createHash("sha256").update(JSON.stringify(prefix)).digest("hex");

/** Its model answers the message "Pay." with pay(1250), and all else with "1250". */
export class Provider {
  /** The first stream for each request has only so many events. */
  cut: number = Number.POSITIVE_INFINITY;
  readonly cutRequests = new Set<string>();
  /** The number of thinking blocks in each request. */
  readonly thinking: number[] = [];
  /** The blocks of the last request to the Messages API, without its thinking. */
  history: Block[] = [];
  readonly model: LanguageModel;
  #requests: number = 0;

  constructor(private readonly api: Api) {
    const settings = { apiKey: "none", baseURL: "http://127.0.0.1", fetch: async (_: unknown, init?: RequestInit) => this.#answer(String(init?.body)) };
    this.model = api === "messages" ? createAnthropic(settings)("claude-sonnet-4-5") : createOpenAI(settings)[api]("main");
  }

  #answer(body: string): Response {
    const { messages, input } = JSON.parse(body);
    const blocks: Block[] = this.api === "messages" ? messages.flatMap((message: { content: Block[] }) => message.content) : [];
    const message: string | undefined = rejectionOf(blocks);
    if (message) return Response.json({ type: "error", error: { type: "invalid_request_error", message } }, { status: 400 });
    this.thinking.push(blocks.filter(({ type }) => type === "thinking").length);
    this.history = blocks.filter(({ type }) => type !== "thinking");
    const id: string = JSON.stringify((messages ?? input).at(-1)).includes("Pay.") ? `call_${++this.#requests}` : "";
    const events: object[] = { messages: messageEvents, responses: responseEvents, chat: chatEvents }[this.api](id, signatureOf(blocks));
    if (this.cut < events.length && !this.cutRequests.has(body)) {
      this.cutRequests.add(body);
      events.length = this.cut;
    }
    return new Response(events.map((event) => `data: ${JSON.stringify(event)}\n\n`).join(""), { headers: { "Content-Type": "text/event-stream" } });
  }
}

function rejectionOf(blocks: Block[]): string | undefined {
  for (const [index, block] of blocks.entries()) {
    if (block.type === "thinking" && block.signature !== signatureOf(blocks.slice(0, index))) return "a block is bound to a different conversation";
    if (block.type === "tool_use" && blocks[index + 1]?.tool_use_id !== block.id) return "a tool call has no result";
    if (block.type === "tool_result" && blocks[index - 1]?.id !== block.tool_use_id) return "a result has no tool call";
  }
  return undefined;
}

function messageEvents(id: string, signature: string): object[] {
  const block = (index: number, start: object, deltas: object[]): object[] => [
    { type: "content_block_start", index, content_block: start },
    ...deltas.map((delta) => ({ type: "content_block_delta", index, delta })),
    { type: "content_block_stop", index },
  ];
  const use = block(1, { type: "tool_use", id, name: "pay", input: {} }, halves.map((half) => ({ type: "input_json_delta", partial_json: half })));
  const text = block(1, { type: "text", text: "" }, words.map((word) => ({ type: "text_delta", text: word })));
  return [
    { type: "message_start", message: { id: "msg", usage } },
    ...block(0, { type: "thinking", thinking: "" }, [{ type: "thinking_delta", thinking: "Hm." }, { type: "signature_delta", signature }]),
    ...(id ? use : text),
    { type: "message_delta", delta: { stop_reason: id ? "tool_use" : "end_turn" }, usage },
    { type: "message_stop" },
  ];
}

function responseEvents(id: string): object[] {
  const item = id ? { type: "function_call", id, call_id: id, name: "pay", arguments: halves.join(""), status: "completed" } : { type: "message", id: "msg" };
  const type: string = id ? "response.function_call_arguments.delta" : "response.output_text.delta";
  return [
    { type: "response.created", response: { id: "resp", created_at: 1, model: "main" } },
    { type: "response.output_item.added", output_index: 0, item: { ...item, arguments: "" } },
    ...(id ? halves : words).map((delta) => ({ type, item_id: item.id, output_index: 0, delta })),
    { type: "response.output_item.done", output_index: 0, item },
    { type: "response.completed", response: { usage } },
  ];
}

function chatEvents(id: string): object[] {
  const uses = [{ id, type: "function", function: { name: "pay", arguments: "" } }, ...halves.map((half) => ({ function: { arguments: half } }))];
  const deltas: object[] = id ? uses.map((use) => ({ tool_calls: [{ index: 0, ...use }] })) : words.map((content) => ({ content }));
  const choices: object[] = [...deltas.map((delta) => ({ delta })), { delta: {}, finish_reason: id ? "tool_calls" : "stop" }];
  return choices.map((choice) => ({ choices: [{ index: 0, ...choice }] }));
}
