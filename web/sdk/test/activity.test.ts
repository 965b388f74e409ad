import assert from "node:assert/strict";
import { test } from "node:test";
import { collect, Site } from "./sessions.js";

test("tool and usage events reach the reader, and stay out of the text and the history", { timeout: 120_000 }, async (t) => {
  const site = await Site.start();
  t.after(() => site.close());
  const [user, agent] = [await site.user("ann"), await site.agent("tools")];
  await agent.serve(
    async (call) => {
      if (call.text === "history") return call.write((await call.history()).map((m) => m.role).join());
      await assert.rejects(call.toolCall("", "add"), /id/);
      await assert.rejects(call.toolResult("1", 1n), /JSON/);
      await assert.rejects(call.usage("m", -1, 0), /token count/);
      await call.toolCall("1", "add", { a: 1 });
      await call.step("add", (step) => step.toolResult("1", 2));
      await call.toolResult("2", new Error("broken"));
      await call.usage("m", 3, 4);
    },
    { resumable: true },
  );
  const answer = await user.call(agent.address, "work", { contextId: "chat" });
  const events = (await collect(answer)).filter((e) => e.kind === "data").map((e) => `${e.mediaType} ${new TextDecoder().decode(e.data)}`);
  assert.deepEqual(events, [
    'application/vnd.aether.tool-call+json {"id":"1","name":"add","arguments":{"a":1}}',
    'application/vnd.aether.tool-result+json {"id":"1","result":2}',
    'application/vnd.aether.tool-result+json {"id":"2","error":"broken"}',
    'application/vnd.aether.usage+json {"model":"m","input_tokens":3,"output_tokens":4}',
  ]);
  assert.equal(await answer.text(), "");
  assert.equal(await (await user.call(agent.address, "history", { contextId: "chat" })).text(), "caller");
});
