import assert from "node:assert/strict";
import { test } from "node:test";
import { Site } from "./sessions.js";

test("each empty key or context id is logged once for a session", { timeout: 120_000 }, async (t) => {
  const site: Site = await Site.start();
  t.after(() => site.close());
  const warn = t.mock.method(console, "warn", () => undefined);
  const warned = (): string[] => warn.mock.calls.flatMap((call) => /^aether: (.*) is empty/.exec(String(call.arguments[0]))?.[1] ?? []);
  const [caller, parent] = [await site.agent("caller"), await site.agent("parent")];
  await (await site.replica("listener")).serve((call) => call.sleep(3_600_000), { strict: true, messages: true });
  let options: { key?: string; contextId?: string } = {};
  await parent.serve(async (call) => (await call.call("tb::demo::listener", "", options)).send("more", options), { strict: true });
  const use = async (): Promise<void> => {
    await (await caller.call("tb::demo::listener", "", options)).send("more", options);
    await caller.createTask(options);
    await (await caller.call(parent.address, "")).text();
  };
  await use();
  assert.deepEqual(warned(), []);
  options = { key: "", contextId: "" };
  await use();
  await use();
  const ofCalls: string[] = ["a call's key", "a call's contextId", "a follow-up's key"];
  assert.deepEqual(warned(), [...ofCalls, "a task's key", ...ofCalls]);
});
