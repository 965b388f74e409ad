// An agent of the AI SDK with a scripted model.
import assert from "node:assert/strict";
import type { ModelMessage, ToolSet } from "ai";
import { APICallError, simulateReadableStream, ToolLoopAgent, tool } from "ai";
import { MockLanguageModelV4 } from "ai/test";
import { z } from "zod";
import type { Answer } from "../src/index.js";
import { InputRequired } from "../src/index.js";

type Stream = Awaited<ReturnType<MockLanguageModelV4["doStream"]>>["stream"];
type StreamPart = Stream extends ReadableStream<infer P> ? P : never;

/** A text, the amounts of parallel payments, or a function that fails or hangs. */
export type Response = string | number[] | (() => Promise<{ stream: Stream }>);

const usage = { inputTokens: { total: 10, noCache: 10, cacheRead: 0, cacheWrite: 0 }, outputTokens: { total: 1, text: 1, reasoning: 0 } };

/** A response with tool calls, each an id, a name and the text of its arguments. */
export const uses = (...calls: [string, string, string][]): Response => async () => {
  const chunks: StreamPart[] = calls.map(([toolCallId, toolName, input]) => ({ type: "tool-call", toolCallId, toolName, input }));
  chunks.push({ type: "finish", usage, finishReason: { unified: "tool-calls", raw: undefined } });
  return { stream: simulateReadableStream({ chunks, chunkDelayInMs: null }) };
};

function chunksOf(response: string | number[], request: number): StreamPart[] {
  const amounts: number[] = typeof response === "string" ? [] : response;
  const text: string = typeof response === "string" ? response : "Wait.";
  return [
    { type: "response-metadata", timestamp: new Date(0) },
    { type: "text-start", id: "t" },
    ...(text.length > 100 ? [text] : [...text]).map((delta): StreamPart => ({ type: "text-delta", id: "t", delta })),
    { type: "text-end", id: "t" },
    ...amounts.map((amount, i): StreamPart => ({ type: "tool-call", toolCallId: `${request}.${i}`, toolName: "pay", input: JSON.stringify({ amount }) })),
    { type: "finish", usage, finishReason: { unified: amounts.length > 0 ? "tool-calls" : "stop", raw: undefined } },
  ];
}

/** An agent that needs an approval above a limit. It rejects 0 as an input, and fails to pay 13. */
export class Bank {
  limit: number = 100;
  /** Runs after each payment. */
  receipt: (amount: number) => unknown = () => undefined;
  readonly paid: number[] = [];
  readonly model: MockLanguageModelV4;
  readonly agent: ToolLoopAgent<never, ToolSet>;

  constructor(script: readonly Response[] | (() => Response), settings: object = {}) {
    this.model = new MockLanguageModelV4({
      doStream: async () => {
        const request: number = this.model.doStreamCalls.length;
        const response: Response = typeof script === "function" ? script() : (script[request - 1] ?? assert.fail("one request too many"));
        return typeof response === "function" ? response() : { stream: simulateReadableStream({ chunks: chunksOf(response, request), chunkDelayInMs: null }) };
      },
    });
    const pay = tool({
      inputSchema: z.object({ amount: z.number().positive() }),
      needsApproval: ({ amount }) => amount > this.limit,
      execute: async ({ amount }) => {
        if (amount === 13) throw new RangeError("unlucky");
        this.paid.push(amount);
        return { paid: amount, receipt: await this.receipt(amount) };
      },
    });
    this.agent = new ToolLoopAgent({ model: this.model, tools: { pay } as ToolSet, ...settings });
  }

  get prompts(): unknown[] {
    return JSON.parse(JSON.stringify(this.model.doStreamCalls.map((request) => request.prompt)));
  }
}

/** The control. Returns the text of each answer. */
export async function playDirectly({ agent }: Bank, requests: readonly string[], approvals: boolean[]): Promise<string[]> {
  const messages: ModelMessage[] = [];
  const answers: string[] = [];
  for (const content of requests) {
    const texts: string[] = [];
    for (let next: ModelMessage = { role: "user", content }; next.content.length > 0; ) {
      messages.push(next);
      const result = await agent.stream({ messages: [...messages] });
      messages.push(...(await result.responseMessages));
      texts.push(...(await result.steps).map((step) => step.text));
      const asked = (await result.content).filter((part) => part.type === "tool-approval-request");
      next = { role: "tool", content: asked.map(({ approvalId }) => ({ type: "tool-approval-response", approvalId, approved: approvals.shift() === true })) };
    }
    answers.push(texts.join("\n\n"));
  }
  return answers;
}

export async function readWithApprovals(answer: Answer, approvals: boolean[]): Promise<string> {
  for (;;) {
    try {
      return await answer.text();
    } catch (e) {
      if (!(e instanceof InputRequired)) throw e;
      await answer.reply(approvals.shift() ? "approve" : "deny");
    }
  }
}

export const overloaded = (): Promise<never> =>
  Promise.reject(new APICallError({ message: "overloaded", url: "", requestBodyValues: {}, statusCode: 429, responseHeaders: { "retry-after-ms": "1" } }));

/** Streams the start of a text, and then nothing. */
export const stalls = (delta: string): Response => async () => {
  const start = (controller: ReadableStreamDefaultController<StreamPart>): void => {
    controller.enqueue({ type: "text-start", id: "t" });
    controller.enqueue({ type: "text-delta", id: "t", delta });
  };
  return { stream: new ReadableStream({ start }) };
};
