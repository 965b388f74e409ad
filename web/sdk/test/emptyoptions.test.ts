import assert from "node:assert/strict";
import { test } from "node:test";
import { Site } from "./sessions.js";

test("an empty key is an error, and an empty context id is logged once for a session", { timeout: 120_000 }, async (t) => {
  const site: Site = await Site.start();
  t.after(() => site.close());
  const warn = t.mock.method(console, "warn", () => undefined);
  const warned = (): string[] => warn.mock.calls.flatMap((call) => /^aether: (.*) is empty/.exec(String(call.arguments[0]))?.[1] ?? []);
  const [caller, parent] = [await site.agent("caller"), await site.agent("parent")];
  await (await site.replica("listener")).serve((call) => call.sleep(3_600_000), { resumable: true, messages: true });
  let options: { key?: string; contextId?: string } = {};
  await parent.serve(async (call) => (await call.call("tb::demo::listener", "", options)).send("more"), { resumable: true });
  const use = async (): Promise<void> => {
    await (await caller.call("tb::demo::listener", "", options)).send("more");
    await caller.createTask({});
    await (await caller.call(parent.address, "")).text();
  };
  await use();
  assert.deepEqual(warned(), []);
  options = { contextId: "" };
  await use();
  await use();
  assert.deepEqual(warned(), ["a call's contextId", "a call's contextId"]);

  options = { key: "" };
  const refusal = { code: "ERR_INVALID_ARGUMENT", message: /key is empty/ };
  await assert.rejects(caller.call("tb::demo::listener", "", options), refusal);
  await assert.rejects((await caller.call("tb::demo::listener", "")).send("more", options), refusal);
  await assert.rejects(caller.createTask(options), refusal);
  await assert.rejects((await caller.call(parent.address, "")).text(), /key is empty/);
});
