import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import type { Answer, Call, Session } from "../src/index.js";
import { Site } from "./sessions.js";

test("a live reader gets unstored text once, and ends with the stored output", { timeout: 120_000 }, async (t) => {
  const site: Site = await Site.start();
  t.after(() => site.close());
  await (await site.agent("counter")).serve(async (call: Call): Promise<void> => {
    for (let i = 0; ; i++) {
      await call.write(`${i}é `);
      if (i % 9 === 8) await call.writeData("application/json", "1");
      await pause(10);
    }
  });
  const user: Session = await site.user("alice");
  const answer: Answer = await user.call("ag::demo::counter::1", "", { live: true });
  let shown: string = "";
  for (let pieces = 0; pieces < 12; ) {
    for await (const e of answer) {
      assert.notEqual(e.kind, "reset");
      shown += e.text;
      if (e.seq === 0 && ++pieces % 3 === 0) break; // the next subscription begins ahead of the store
    }
  }
  assert.ok(shown.trim().split(" ").every((word: string, i: number): boolean => word === `${i}é`), shown);

  await answer.cancel();
  const rest = async (reader: Answer, text: string): Promise<string> => {
    const read = async (): Promise<void> => {
      for await (const e of reader) text = e.kind === "reset" ? "" : text + e.text;
    };
    await assert.rejects(read, { code: "CLIENT_CALL_CANCELLED" });
    return text;
  };
  assert.equal(await rest(answer, shown), await rest(await user.attach(answer.id), ""));
});
