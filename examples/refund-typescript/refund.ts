import { appendFile } from "node:fs/promises";
import type { Call } from "@aether-gateway/sdk";

/** Stands in for a payment service. */
function book(entry: string): Promise<void> {
  return appendFile("ledger.log", `${entry}\n`);
}

/** Runs again from its first line after the reply, so each side effect is a step. */
export async function refund(call: Call): Promise<void> {
  await call.step("reserve", () => book(`reserved ${call.text}`));
  const reply = await call.ask(`Refund ${call.text}?`, { key: "refund", choices: ["yes", "no"] });
  const outcome = reply.text === "yes" ? "refunded" : "released";
  await call.step("settle", () => book(`${outcome} ${call.text}`));
  await call.write(`I have ${outcome} ${call.text}.`);
}
