// The application of main.go, with the TypeScript SDK.
import { appendFileSync } from "node:fs";
import { type Call, connect, InputRequired } from "@aether-gateway/sdk";

const address = "ag::acme::typescript::1";
const { AETHER_URL: url = "", AETHER_TOKEN: token = "", EFFECTS: effects = "", SLEEP_SECONDS: sleepSeconds } = process.env;

function record(call: Call, effect: string): void {
  appendFileSync(effects, `typescript: ${call.text}: ${effect}\n`);
}

async function wait(call: Call, receipt: { amount: number }): Promise<string> {
  if (call.text.startsWith("parent of ")) {
    const child = await call.call(address, call.text.replace("parent of ", "child's "), { files: call.files });
    return `(${await child.text()})`;
  }
  if (call.text.endsWith("sleep")) {
    await call.sleep(1000 * Number(sleepSeconds));
    return "slept";
  }
  const scan = await call.step("scan", () => {
    record(call, "scan");
    return new Uint8Array(1_100_000);
  });
  const reply = await call.ask("Ship?", { data: receipt, choices: ["yes", "no"] });
  return `${reply.by} said ${reply.text} to ${scan.length} bytes`;
}

async function handle(call: Call): Promise<void> {
  const receipt = await call.step("pay", async () => {
    record(call, "pay");
    await call.write("paying;");
    return { amount: 10 };
  });
  await call.write(`paid ${receipt.amount} €;`);
  await call.writeFile(new Blob(["a receipt"]), { name: "receipt.txt" });
  const outcome = await wait(call, receipt);
  const goods = await call.step("ship", () => {
    record(call, "ship");
    return call.files[0]?.text();
  });
  await call.write(`${outcome};shipped ${goods}`);
}

async function serve(): Promise<void> {
  const agent = await connect({ url, token, agent: { workspace: "acme", implementation: "typescript", specifier: "1" } });
  await agent.serve(handle, { resumable: true });
  console.log("connected");
}

async function order(): Promise<void> {
  const user = await connect({ url, token, user: "erin", workspace: "acme" });
  const answer = await user.call(address, "question", { files: [new File(["ten desks"], "order.txt")] });
  try {
    await answer.text();
  } catch (question) {
    if (!(question instanceof InputRequired)) throw question;
    console.log(question.message);
    await answer.reply("yes", { question: question.id });
  }
  console.log(await answer.text());
  console.log(await answer.files[0]?.text());
  await user.close();
}

await (process.argv[2] === "call" ? order() : serve());
