// The snippets of the manual that are not whole programs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { compileFunction } from "node:vm";
import { AetherChatTransport } from "../src/ai/index.js";
import type { Answer, Call, Session } from "../src/index.js";
import { connect, drop, TaskStatus } from "../src/index.js";
import { root } from "./server.js";
import { Log, Site } from "./sessions.js";

/** Runs a snippet with these variables, which stand for its imports too. */
function run<T = void>(snippet: string, variables: Record<string, unknown>): Promise<T> {
  return compileFunction(`return (async () => {${snippet.replace(/^import .*$/gm, "")}})();`, Object.keys(variables))(...Object.values(variables));
}

function snippetsOf(page: string, language: string = "ts"): string[] {
  const text: string = readFileSync(join(root, page), "utf8");
  return [...text.matchAll(/^```(\w*)\n(.*?)^```$/gms)].filter((match) => match[1] === language).map((match) => match[2] ?? "");
}

test("the snippets of the guides, for two users", { timeout: 120_000 }, async (t) => {
  const [streaming, booking, rendering, ...untested] = snippetsOf("docs/build/typescript.md");
  const [messaging, following, chatting, ...untestedOfBrowsers] = snippetsOf("docs/build/browsers.md");
  assert.ok(streaming && booking && chatting && rendering && following && messaging);
  assert.deepEqual([...untested, ...untestedOfBrowsers], []);
  const site: Site = await Site.start();
  t.after(() => site.close());
  const users: Session[] = [await site.user("alice"), await site.user("bob")];
  const inDemo = (snippet: string): string => snippet.replaceAll("::shop::", "::demo::");

  await t.test("each user prints the answer twice", async () => {
    const [serving = "", calling = ""] = streaming.split("\n\n");
    await run(serving, { agent: await site.agent("billing"), model: { stream: (): string[] => ["Not", "hing."] } });
    for (const user of users) {
      const printed: string[] = [];
      const print = (text: string): number => printed.push(text);
      await run(calling, { user, process: { stdout: { write: print } }, console: { log: print } });
      assert.equal(printed.join(""), "Nothing.Nothing.");
    }
  });

  await t.test("the booking asks, books and cleans up", async () => {
    const hotel = { holdRoom: () => "80", holdSchema: { parse: (price: string) => ({ price: Number(price) }) }, book: (hold: unknown) => ({ booked: hold }) };
    await run(booking, { agent: await site.replica("booking"), drop, ...hotel });
    for (const user of users) {
      const answer: Answer = await user.call("tb::demo::booking", "Oslo");
      await assert.rejects(answer.text(), { message: "Book for 80?" });
      await answer.reply("yes");
      assert.deepEqual(await answer.json(), { booked: { price: 80 } });
    }

    const [rooms, cleanUps] = [await site.replica("free-room"), new Log<Call>()];
    await rooms.serve(cleanUps.add);
    assert.deepEqual((await cleanUps.first(2)).map((call) => call.parentStatus), ["completed", "completed"]);
  });

  await t.test("each page shows the reply to its message", async () => {
    (await site.agent("support")).on("message", async (message) => void (await message.reply("On its way.")));
    for (const user of ["alice", "bob"]) {
      const shown = new Log<string>();
      const fetch = async (): Promise<Response> => new Response(site.gateway.user(user));
      const session: Session = await run(`${messaging}return session;`, { connect, fetch, url: site.gateway.url, user, showMessage: shown.add });
      assert.deepEqual(await shown.first(1), ["On its way."]);
      await session.close();
    }
  });

  await t.test("each user follows a task to its end", async () => {
    for (const [i, session] of users.entries()) {
      const [summaries, ends] = [new Log<string>(), new Log<TaskStatus>()];
      // A follower gets no further report once the task has ended.
      const draw = (_: Uint8Array, frame: number): unknown => frame > 0 && summaries.first(1);
      await run(rendering, { worker: await site.worker(`render${i}`), draw });
      const taskId: string = await session.createTask({ pool: `render${i}` });
      const showStatus = (status: TaskStatus): unknown => status !== TaskStatus.QUEUED && status !== TaskStatus.RUNNING && ends.add(status);
      await run(following, { session, taskId, showProgress: summaries.add, showStatus });
      assert.deepEqual([await summaries.first(1), await ends.first(1)], [["Rendering"], [TaskStatus.COMPLETED]]);
    }
  });

  await t.test("the chat has only its user's history", async () => {
    for (const session of users) {
      await (await session.call("ag::demo::billing::1", session.address, { contextId: "chat-1" })).text();
      const messages: { parts: { text?: string }[] }[] = await run(`${inDemo(chatting)}\nreturn messages;`, { session, AetherChatTransport });
      assert.deepEqual(messages.map(({ parts }) => parts.map(({ text }) => text ?? "").join("")), [session.address, "Nothing."]);
    }
  });
});

test("the manual encodes a user's name as the gateway does", async () => {
  const [encoding] = snippetsOf("docs/operate/identity-providers.md", "js");
  assert.equal(await run(`${encoding}return userId;`, { name: "jö\u3000%20:*>\0" }), "jö%E3%80%80%2520%3A%2A%3E%00");
});
