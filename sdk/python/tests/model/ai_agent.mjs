// The agent of python_agents.py in the Vercel AI SDK. The first argument has its settings as JSON.
// With a connection's options as the second, it is a worker. Otherwise it runs alone: it reads
// a message or "stop" from each line, and prints each turn as JSON.
import { appendFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { connect } from "@aether-gateway/sdk";
import { serveAgent } from "@aether-gateway/sdk/agent";
import { createAnthropic } from "@ai-sdk/anthropic";
import { createOpenAICompatible } from "@ai-sdk/openai-compatible";
import { ToolLoopAgent, tool } from "ai";
import { z } from "zod";

const [settings, connection] = process.argv.slice(2).map((argument) => JSON.parse(argument));
const createProvider = { chat: createOpenAICompatible, messages: createAnthropic }[settings.api];
const agent = new ToolLoopAgent({
  model: createProvider({ name: "local", baseURL: `${settings.origin}/v1`, apiKey: "none" })("small"),
  maxOutputTokens: 96,
  tools: {
    refund: tool({
      description: "Refunds an order.",
      inputSchema: z.object({ order: z.string() }),
      needsApproval: settings.needs_approval,
      execute: ({ order }) => {
        appendFileSync(settings.ledger, `${order}\n`);
        return `Order ${order} is refunded.${settings.padding}`;
      },
    }),
  },
});

let history = [];

async function say(text, abortSignal) {
  const messages = [...history];
  const turn = { text: "", tokens: 0, approvals: 0 };
  for (let next = { role: "user", content: text }; next.content.length > 0; ) {
    const result = await agent.generate({ messages: [...messages, next], abortSignal });
    messages.push(next, ...result.responseMessages);
    const asked = result.content.filter((part) => part.type === "tool-approval-request");
    next = { role: "tool", content: asked.map(({ approvalId }) => ({ type: "tool-approval-response", approvalId, approved: true })) };
    turn.text = result.text;
    turn.tokens += result.totalUsage.totalTokens;
    turn.approvals += asked.length;
  }
  history = messages;
  return turn;
}

function runAlone() {
  let running;
  createInterface({ input: process.stdin }).on("line", async (line) => {
    if (line === "stop") return running.abort();
    running = new AbortController();
    const outcome = await say(line, running.signal).catch((error) => ({ error: `${error.statusCode}: ${error}` }));
    console.log(JSON.stringify(outcome));
  });
}

if (connection) await serveAgent(await connect(connection), agent);
else runAlone();
