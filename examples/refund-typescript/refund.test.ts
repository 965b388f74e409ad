import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { type TestContext, test } from "node:test";
import { connect, type Session } from "@aether-gateway/sdk";
import { refund } from "./refund.js";

const program = resolve("bin/gateway");

type Identity = { user: string } | { agent: { workspace: string; implementation: string } };
type Connect = (identity: Identity, ...tokenFlags: string[]) => Promise<Session>;

/** Moves the test to an empty directory, and runs a gateway there on free ports. */
async function startGateway(t: TestContext): Promise<Connect> {
  const directory = mkdtempSync(`${tmpdir()}/refund-`);
  process.chdir(directory);
  const env = {}; // The settings of your own gateway must not apply.
  const gateway = spawn(program, ["dev", "--grpc-addr=127.0.0.1:0", "--http-addr=127.0.0.1:0"], { env, stdio: ["ignore", "pipe", "ignore"] });
  const sessions: Session[] = [];
  t.after(async () => {
    for (const session of sessions) await session.close();
    gateway.kill();
    await once(gateway, "exit");
    rmSync(directory, { recursive: true });
  });
  const [ready] = await once(createInterface(gateway.stdout), "line");
  const url = `http://${ready.match(/http=(\S+)/)[1]}`;

  return async (identity, ...tokenFlags) => {
    const token = execFileSync(program, ["token", "create", "--workspace=demo", ...tokenFlags], { env });
    const session = await connect({ url, token: token.toString().trim(), ...identity });
    sessions.push(session);
    return session;
  };
}

void test("a deploy repeats no payment", async (t) => {
  const connectAs = await startGateway(t);
  async function startAgent(): Promise<Session> {
    const agent = await connectAs({ agent: { workspace: "demo", implementation: "refund" } }, "--kind=agent", "--impl=refund", "--spec=*");
    await agent.serve(refund, { resumable: true });
    return agent;
  }
  const oldAgent = await startAgent();
  const alice = await connectAs({ user: "alice" }, "--kind=user", "--user=alice");
  const answer = await alice.call("tb::demo::refund", "40 EUR");
  await assert.rejects(answer.text(), { message: "Refund 40 EUR?" });

  await oldAgent.close();
  await startAgent();
  await answer.reply("yes");

  assert.equal(await answer.text(), "I have refunded 40 EUR.");
  assert.equal(readFileSync("ledger.log", "utf8"), "reserved 40 EUR\nrefunded 40 EUR\n");
});
