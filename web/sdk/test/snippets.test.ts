// The snippets of the README that are not whole programs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { compileFunction } from "node:vm";
import type { Answer, Call, Session } from "../src/index.js";
import { drop } from "../src/index.js";
import { root } from "./server.js";
import { Site } from "./sessions.js";

/** Runs a snippet with these variables. */
function run(snippet: string, variables: Record<string, unknown>): Promise<void> {
  return compileFunction(`return (async () => {${snippet}})();`, Object.keys(variables))(...Object.values(variables));
}

test("the snippets of the README", { timeout: 120_000 }, async (t) => {
  const page: string = readFileSync(join(root, "web/sdk/README.md"), "utf8");
  const [streaming, booking, ...untested] = [...page.matchAll(/^```ts\n(.*?)^```$/gms)].map((match) => match[1]);
  assert.ok(streaming && booking);
  assert.deepEqual(untested, []);
  const site: Site = await Site.start();
  t.after(() => site.close());
  const user: Session = await site.user("alice");

  await t.test("the user prints the answer twice", async () => {
    const printed: string[] = [];
    const print = (text: string): number => printed.push(text);
    const model = { stream: (): string[] => ["Not", "hing."] };
    await run(streaming, { agent: await site.agent("billing"), user, model, process: { stdout: { write: print } }, console: { log: print } });
    assert.equal(printed.join(""), "Nothing.Nothing.");
  });

  await t.test("the booking asks, books and cleans up", async () => {
    const hotel = { holdRoom: () => "80", holdSchema: { parse: (price: string) => ({ price: Number(price) }) }, book: (hold: unknown) => ({ booked: hold }) };
    await run(booking, { agent: await site.replica("booking"), drop, ...hotel });
    const answer: Answer = await user.call("tb::demo::booking", "Oslo");
    await assert.rejects(answer.text(), { message: "Book for 80?" });
    await answer.reply("yes");
    assert.deepEqual(await answer.json(), { booked: { price: 80 } });

    const rooms: Session = await site.replica("free-room");
    const cleanUp: Call = await new Promise<Call>((resolve, reject) => void rooms.serve(resolve).catch(reject));
    assert.equal(cleanUp.parentStatus, "completed");
  });
});
