// The handler of main.go, with the TypeScript SDK.
import { appendFileSync } from "node:fs";
import { type Call, connect } from "@aether-gateway/sdk";

const { AETHER_URL: url = "", AETHER_TOKEN: token = "", EFFECTS: effects = "" } = process.env;
const { REPLICA: specifier = "", VERSION: version, RENAMED: renamed = "" } = process.env;

async function step(call: Call, name: string): Promise<void> {
  await call.step(name, () => appendFileSync(effects, `typescript: ${call.text}: ${name}\n`));
}

async function wait(call: Call): Promise<string | undefined> {
  if (call.text === "message") {
    const messages = await call.messages({ wait: true });
    return messages[0]?.text;
  }
  const reply = await call.ask("Ship?", { key: "ship" });
  return reply.text;
}

async function handle(call: Call): Promise<void> {
  await step(call, renamed.split(" ").includes(call.text) ? "pay" : "charge");
  if (call.version >= 2) await step(call, "insure");
  const wish = await wait(call);
  await step(call, "ship");
  await call.write(`version ${call.version}: ${wish}`);
}

const agent = await connect({ url, token, agent: { workspace: "acme", implementation: "typescript", specifier } });
await agent.serve(handle, { resumable: true, strict: true, version: Number(version), messages: true });
console.log("connected");
