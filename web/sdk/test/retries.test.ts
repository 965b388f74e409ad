import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { TestContext } from "node:test";
import type { Deferred } from "../src/events.js";
import { deferred } from "../src/events.js";
import { connect, retryAfter } from "../src/index.js";
import type { DeadLetter, Message, Session } from "../src/index.js";
import { Condition, Gateway, hangGuardMs, Network } from "./server.js";

// Retries, dead letters and pools without workers, against the gateway's own program.

let gateway: Gateway;

before(async (): Promise<void> => {
  gateway = await Gateway.start();
});
after(() => gateway.close());

async function agent(t: TestContext, implementation: string): Promise<Session> {
  const identity = { workspace: "demo", implementation, specifier: "1" };
  const s: Session = await connect({ url: gateway.url, token: gateway.agent(implementation), agent: identity, connectTimeoutMs: 50_000, onListenerError: () => undefined });
  t.after(() => s.close());
  return s;
}

describe("retries", { concurrency: 8, timeout: hangGuardMs }, () => {
  test("a handler counts its attempts, and the sender learns of the dead letter", async (t: TestContext) => {
    const [sender, failing] = await Promise.all([agent(t, "sender"), agent(t, "failing")]);
    const attempts: number[] = [];
    failing.on("message", (m: Message): void => {
      attempts.push(m.attempt);
      throw retryAfter(new Error(`\ud83d${"x".repeat(20_000)}`), 1);
    });
    const notice: Deferred<DeadLetter> = deferred();
    sender.on("deadLetter", notice.resolve);
    const { messageId } = await sender.send(failing.address, "job");
    const { lastError, ...letter } = await notice.promise;
    assert.deepEqual(attempts, Array.from({ length: 20 }, (_: unknown, i: number): number => i + 1));
    assert.deepEqual(letter, { messageId, topic: failing.address, reason: "rejected", attempts: 20, failedBy: failing.address });
    assert.match(lastError, /^\uFFFDx+ \[truncated\]$/);
  });

  test("closing an agent costs its backlog no attempt", async (t: TestContext) => {
    const sender: Session = await agent(t, "patient");
    await sender.send("ag::demo::redeployed::1", "job");
    for (let deploy: number = 0; deploy < 6; deploy++) {
      const identity = { workspace: "demo", implementation: "redeployed", specifier: "1" };
      const s: Session = await connect({ url: gateway.url, token: gateway.agent("redeployed"), agent: identity, ack: "manual", connectTimeoutMs: 50_000 });
      const attempts: number[] = [];
      const arrived: Condition = new Condition();
      s.on("message", (m: Message): void => {
        attempts.push(m.attempt);
        arrived.poke();
      });
      await arrived.until(() => attempts.length > 0);
      await s.close();
      assert.deepEqual(attempts, [1]);
    }
  });

  test("only the message that crashes an agent is dead-lettered", async (t: TestContext) => {
    const sender: Session = await agent(t, "unlucky");
    const notice: Deferred<DeadLetter> = deferred();
    sender.on("deadLetter", notice.resolve);
    const identity = { workspace: "demo", implementation: "fragile", specifier: "1" };
    const jobs: string[] = ["1", "poison", "2", "3"];
    for (const job of jobs) await sender.send("ag::demo::fragile::1", job, { messageId: job });
    const done = new Set<string>();
    while (done.size < jobs.length - 1) {
      const network: Network = await Network.to(gateway);
      const s: Session = await connect({ url: network.url, token: gateway.agent("fragile"), agent: identity, connectTimeoutMs: 50_000 });
      const over: Deferred<void> = deferred();
      s.on("message", async (m: Message): Promise<void> => {
        if (m.text() !== "poison") return done.add(m.text()).size === jobs.length - 1 ? over.resolve() : undefined;
        network.down(); // to the gateway, this is the death of the process
        over.resolve();
        await s.ended;
      });
      await over.promise;
      await s.close({ timeoutMs: 1 });
      network.close();
    }
    const { messageId, reason } = await notice.promise;
    assert.deepEqual([messageId, reason], ["poison", "crashed"]);
  });

  test("a receipt reports a pool without consumers", async (t: TestContext) => {
    const sender: Session = await agent(t, "lonely");
    await assert.rejects(sender.send("tb::demo::unserved", "job"), { code: "ERR_NOT_FOUND", details: { reason: "no_consumers" } });
    assert.equal((await sender.send("tb::demo::unserved", "job", { wait: "first" })).noConsumers, true);
    await assert.rejects(sender.request("tb::demo::unserved", "job"), { code: "CLIENT_NO_REPLY", details: { reason: "no_consumers" } });
    assert.equal((await sender.send("ag::demo::nobody::1", "message")).noConsumers, undefined);
  });
});
