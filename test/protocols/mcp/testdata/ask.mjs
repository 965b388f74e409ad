// Asks the agent "billing" with the official client, answers its question, and prints each result.
//
//   node ask.mjs URL legacy|auto     with the credential in TOKEN
import { Client, StreamableHTTPClientTransport } from "@modelcontextprotocol/client";

const [url, mode] = process.argv.slice(2);
const client = new Client({ name: "test-host", version: "1" }, { versionNegotiation: { mode } });
const requestInit = { headers: { Authorization: `Bearer ${process.env.TOKEN}` } };
await client.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit }));
console.log(client.getNegotiatedProtocolVersion());

// After this list, the client checks each result against its tool's output schema.
const { tools } = await client.listTools();
console.log(tools.map((tool) => tool.name).join(" "));

const call = (name, args) => client.callTool({ name, arguments: args });
if (tools.some((tool) => tool.name === "ask")) {
  const { agents } = (await call("list_agents", {})).structuredContent;
  const asked = (await call("ask", { agent: agents[0].address, message: "What do I owe?" })).structuredContent;
  console.log(asked.state, asked.question);
  const answered = (await call("ask", { task_id: asked.task_id, message: "Savings" })).structuredContent;
  console.log(answered.state, answered.output);
} else {
  console.log((await call("whoami", {})).content[0].text);
}
await client.close();
