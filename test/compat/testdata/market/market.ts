// The handler of main.go, with the TypeScript SDK.
import { appendFileSync } from "node:fs";
import { type Call, connect } from "@aether-gateway/sdk";

const { AETHER_URL: url = "", AETHER_TOKEN: token = "", EFFECTS: effects = "", REPLICA: specifier = "" } = process.env;

async function collect(call: Call, subject: string): Promise<void> {
  const events: string[] = [call.text];
  for (let n = 0; ; n++) {
    if (n === events.length) {
      const messages = await call.messages({ wait: true });
      events.push(...messages.map((message) => message.text));
    }
    const item: string = JSON.parse(events[n] ?? "").item;
    await call.step(`item-${n}`, () => appendFileSync(effects, `typescript: ${subject}: item ${n} is ${item}\n`));
    if (item === "last") return;
  }
}

async function refund(call: Call): Promise<void> {
  await call.send("ag::acme::ledger::1", "typescript", { key: "announce" });
  const result = await call.tool("ag::acme::till::1", "refund", { order: "typescript" });
  await call.write(String(result.content[0]?.text));
}

async function spend(call: Call): Promise<void> {
  for (const key of ["draft", "review"]) {
    await call.step(key, (step) => step.usage("large", Number(call.text), 0));
    await call.ask("Go on?", { key });
  }
  await call.write("done");
}

async function use(call: Call): Promise<void> {
  const [, tool = "", ...words] = call.text.split(" ");
  await call.writeData("application/json", JSON.stringify(await call.tool("ag::acme::till::1", tool, JSON.parse(words.join(" ")))));
}

function handle(call: Call): Promise<void> {
  if (call.trigger) return collect(call, call.trigger.subject);
  if (call.text.startsWith("use ")) return use(call);
  return call.text === "refund" ? refund(call) : spend(call);
}

const agent = await connect({ url, token, agent: { workspace: "acme", implementation: "typescript", specifier } });
await agent.serve(handle, { strict: true, messages: true });
console.log("connected");
