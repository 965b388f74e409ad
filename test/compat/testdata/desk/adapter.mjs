// The agent of shop/adapters.py for the AI SDK, with its adapter.
// The fixtures hold a conversation of this agent, so do not change it.
import { appendFileSync } from "node:fs";
import { connect } from "@aether-gateway/sdk";
import { serveAgent } from "@aether-gateway/sdk/agent";
import { simulateReadableStream, ToolLoopAgent, tool } from "ai";
import { MockLanguageModelV4 } from "ai/test";
import { z } from "zod";

const nextTool = { buy: "pay", paid: "ship" };

function record(effect) {
  appendFileSync(process.env.EFFECTS, `aisdk: ${effect}\n`);
}

function finish(reason) {
  return { type: "finish", finishReason: { unified: reason }, usage: { inputTokens: {}, outputTokens: {} } };
}

function respond(prompt) {
  const parts = prompt.filter((message) => message.role !== "assistant").flatMap((message) => message.content);
  const seen = parts.map((part) => part.text ?? part.output.value);
  record(`model after ${seen.at(-1)}`);
  const name = nextTool[seen.at(-1)];
  if (name) return [{ type: "tool-call", toolCallId: name, toolName: name, input: "{}" }, finish("tool-calls")];
  return [{ type: "text-start", id: "1" }, { type: "text-delta", id: "1", delta: seen.join() }, { type: "text-end", id: "1" }, finish("stop")];
}

function recordedTool(name, result, options = {}) {
  const execute = () => {
    record(name);
    return result;
  };
  return tool({ inputSchema: z.object({}), execute, ...options });
}

const model = new MockLanguageModelV4({ doStream: async ({ prompt }) => ({ stream: simulateReadableStream({ chunks: respond(prompt) }) }) });
const tools = { pay: recordedTool("pay", "paid"), ship: recordedTool("ship", "shipped", { needsApproval: true }) };
const agent = { workspace: "acme", implementation: "aisdk", specifier: "1" };
const session = await connect({ url: process.env.AETHER_URL, token: process.env.AETHER_TOKEN, agent });
await serveAgent(session, new ToolLoopAgent({ model, tools }));
console.log("connected");
