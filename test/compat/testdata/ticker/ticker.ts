// The program of main.go, with the TypeScript SDK.
import { appendFileSync, existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type AetherError, connect, type Message } from "@aether-gateway/sdk";

const { AETHER_URL: url = "", AETHER_TOKEN: token = "", EFFECTS: effects = "", NAME: implementation = "" } = process.env;

for (const mode of ["post", "send", "try"]) {
  const record = (line: string): void => appendFileSync(effects + mode, `${line}\n`);
  const failed = (error: AetherError): void => record(error.code);
  const agent = await connect({ url, token, agent: { workspace: "acme", implementation, specifier: mode }, ...(mode === "try" && { waitForLog: false }) });
  agent.on("postFailed", failed);
  agent.on("message", async (message: Message): Promise<void> => {
    record("run");
    let count: number = 0;
    for (; !existsSync(message.text()); count++) {
      if (mode === "post") await agent.post(message.source, String(count));
      else await agent.send(message.source, String(count)).catch(failed);
      await sleep(100);
    }
    record(`end ${count}`);
  });
}
console.log("connected");
