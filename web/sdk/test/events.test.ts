import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { Message } from "../src/index.js";
import { AetherError } from "../src/index.js";
import { decodeMetric, encodeMetric } from "../src/messages/metric.js";
import { Outbox } from "../src/outbox.js";
import { hangGuardMs } from "./server.js";
import { Site } from "./sessions.js";
import { versionZero } from "./versionzero.js";

describe("events", { timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  test("an event and a metric need no type", async () => {
    const agent = await site.agent("scale");
    const metric = { entries: [{ name: "kg", qty: 2.5, kind: "gauge" }], metadata: { hall: "2" }, traceId: "t" };
    assert.equal((await agent.send("event::demo", "weighed")).status, "stored");
    assert.equal((await agent.sendMetric(metric)).status, "stored");
    await assert.rejects(agent.sendMetric({ entries: [] }), { code: "ERR_METRIC_EMPTY" });
    assert.deepEqual(decodeMetric(encodeMetric(metric) ?? assert.fail()), metric);
  });

  test("an entry of a metric without a quantity is left out", async (t) => {
    const agent = await site.agent("balance");
    const [warn, send] = [t.mock.method(console, "warn", () => undefined), t.mock.method(agent, "send")];
    const missing = JSON.parse('[{"name": "kg"}, {"name": "kg", "qty": null}]');
    const parcels = { name: "parcels", qty: 0, kind: "" };
    assert.equal((await agent.sendMetric({ entries: missing })).messageId, "");
    await agent.sendMetric({ entries: [...missing, parcels] });
    assert.deepEqual(send.mock.calls.map((call) => decodeMetric(call.arguments[1] as Uint8Array).entries), [[parcels]]);
    assert.equal(warn.mock.calls.filter((call) => /"kg"/.test(call.arguments[0])).length, 1);
  });

  test("an agent gets its configuration, and a user has none", async () => {
    await (await site.replica("configured")).keys().put("model", "small");
    const { workspaceKeys } = await (await site.agent("configured")).config();
    assert.equal(new TextDecoder().decode(workspaceKeys["model"]), "small");
    await assert.rejects((await site.user("ann")).config(), { code: "ERR_INVALID_PRINCIPAL" });
  });

  test("call.send waits out an outage, and keeps its worker only inside a step", async (t) => {
    const modes = ["strict", "version0", "nested"];
    const outage = (): Promise<never> => Promise.reject(new AetherError("ERR_UNAVAILABLE", "the log is down", { retryable: true }));
    const { send } = Outbox.prototype;
    const tried = new Set<string>();
    t.mock.method(Outbox.prototype, "send", function (this: Outbox, ...args: Parameters<Outbox["send"]>) {
      const { messageId } = args[0].frame;
      if (tried.has(messageId)) return send.apply(this, args);
      tried.add(messageId);
      return outage();
    });
    const play = async (mode: string): Promise<number> => {
      const [user, agent] = [await site.user(mode), await site.agent(mode)];
      const received = new Promise<Message>((resolve) => user.on("message", resolve));
      let runs = 0;
      await agent.serve(
        async (call) => {
          runs++;
          const announce = (): Promise<void> => call.send(user.address, { order: 7 }, { key: "paid" });
          await (mode === "nested" ? call.step("tool", announce) : announce());
        },
        { resumable: true, ...(mode === "version0" && versionZero) },
      );
      await (await user.call(agent.address, "pay")).text();
      assert.deepEqual((await received).json(), { order: 7 });
      return runs;
    };
    assert.deepEqual(await Promise.all(modes.map(play)), [2, 2, 1]);
  });
});
