// The handler of teller.go without its reminders, written against the TypeScript SDK of 1.0.0.
import { appendFileSync } from "node:fs";
import { type Call, connect } from "@aether-gateway/sdk";

const { AETHER_URL: url = "", AETHER_TOKEN: token = "", EFFECTS: effects = "", UPGRADED: upgraded = "" } = process.env;

function record(request: string, effect: string): void {
  appendFileSync(effects, `typescript: ${request}: ${effect}\n`);
}

function step(call: Call, name: string): Promise<string> {
  return call.step(name, async (): Promise<string> => {
    if (name === "verify" && !upgraded) {
      record(call.text, "stall");
      await new Promise<never>(() => {});
    }
    record(call.text, name);
    return name;
  });
}

async function wait(call: Call): Promise<string> {
  if (call.text === "sleep") {
    await call.sleep(3_600_000);
    return "slept";
  }
  if (call.text === "crash") return await step(call, "verify");
  if (call.text === "parent") {
    const child = await call.call("ag::acme::typescript::1", "child");
    return `(${await child.text()})`;
  }
  const reply = await call.ask("Book it?");
  return reply.text;
}

async function handle(call: Call): Promise<void> {
  await step(call, call.text === "renamed" && upgraded ? "estimate" : "quote");
  const receipt = await step(call, "pay");
  const outcome = await wait(call);
  await step(call, "book");
  await call.write(`${receipt};${outcome}`);
}

const agent = await connect({ url, token, agent: { workspace: "acme", implementation: "typescript", specifier: "1" } });
await agent.serve(handle, { resumable: true });
console.log("connected");
