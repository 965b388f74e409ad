import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { AetherChatTransport } from "../src/ai/index.js";
import { deferred } from "../src/events.js";
import type { Answer, AskOptions, ChatMessage, Session } from "../src/index.js";
import { Chat } from "./chats.js";
import { bench } from "./gateway.js";
import { hangGuardMs } from "./server.js";
import { collect, Log, Site } from "./sessions.js";

const lines = (messages: ChatMessage[]): string => messages.map((m) => `${m.role}:${m.text}:${m.status}`).join("|");
const decode = (data: Uint8Array | undefined): string => new TextDecoder().decode(data);

test("bad options of a call are typed errors", async () => {
  const s: Session = await bench().connect();
  const options = [{ deadlineMs: 0 }, { deadlineMs: Number.POSITIVE_INFINITY }, { whenBusy: "toString" }, { priority: 40 }, { endUser: "" }] as AskOptions[];
  for (const o of options) await assert.rejects(s.call("tb::demo::a", "", o), { code: "ERR_INVALID_ARGUMENT", message: new RegExp(Object.keys(o).join()) });
  await s.close();
});

describe("conversations", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  test("a finished history alternates, and a replaced or failed call leaves no trace in the state", async () => {
    const [user, agent] = [await site.user("ann"), await site.agent("memory")];
    let seen: string[] = [];
    await agent.serve(async (call) => {
      seen = [lines(await call.history()), lines(await call.history({ finished: true }))];
      await call.state.put(`turn/${call.text}`, call.text);
      await call.state.delete("turn/mute");
      if (call.text === "fail") throw new Error("no model");
      if (call.text === "mute") return;
      await call.write((await collect(call.state.list("turn/"))).map((entry) => decode(entry.value)).join());
      if (call.text === "ask") throw call.needsInput("Which?");
      assert.equal(await call.state.get("absent"), undefined);
    });
    const say = (text: string, options: AskOptions = {}): Promise<Answer> => user.call(agent.address, text, { contextId: "chat", ...options });
    await assert.rejects((await say("fail")).text());
    await (await say("mute")).text();
    const asking: Answer = await say("ask");
    await assert.rejects(asking.text());
    await asking.reply("mute");
    await asking.text();
    const wrong: Answer = await say("paris");
    assert.equal(await wrong.text(), "ask,paris");
    assert.equal(await (await say("rome", { replaces: wrong.id })).text(), "ask,rome");
    assert.deepEqual(seen, [
      "caller:fail:failed|caller:mute:completed|caller:ask:completed|agent:ask:completed|agent:Which?:completed|caller:mute:completed",
      "caller:ask:completed|agent:ask\n\nWhich?:completed",
    ]);
  });

  test("a handler's own context id keeps its users apart, also after the handler's end", async () => {
    const [front, notes] = [await site.agent("front"), await site.agent("notes")];
    await notes.serve(async (call) => call.write((await call.history()).map((message) => message.text).join()));
    const remembered = new Log<string>();
    let ended = deferred<void>();
    await front.serve((call) => {
      void ended.promise.then(async () => remembered.add(await (await front.call(notes.address, call.text, { contextId: "notes" })).text()));
    });
    for (const [i, name] of ["ida", "joe"].entries()) {
      ended = deferred<void>();
      await (await (await site.user(name)).call(front.address, `the secret of ${name}`)).text();
      ended.resolve();
      await remembered.first(i + 1);
    }
    assert.deepEqual(remembered.items, ["", ""]);
  });

  test("the agent's whenBusy holds unless the call overrides it", async () => {
    const [user, agent] = [await site.user("bob"), await site.agent("busy")];
    const [started, gate] = [new Log<string>(), deferred<void>()];
    await agent.serve((call) => {
      started.add(call.text);
      return gate.promise;
    }, { whenBusy: "reject" });
    const first: Answer = await user.call(agent.address, "paris", { contextId: "chat" });
    await started.first(1);
    await assert.rejects(user.call(agent.address, "", { contextId: "chat" }), { code: "ERR_CONVERSATION_BUSY" });
    const second: Answer = await user.call(agent.address, "rome", { contextId: "chat", whenBusy: "interrupt" });
    await assert.rejects(first.text(), { code: "CLIENT_CALL_CANCELLED" });
    gate.resolve();
    await second.text();
    assert.deepEqual(started.items, ["paris", "rome"]);
  });

  test("replicas of a service share the conversations of each end user", async () => {
    const replica = (): Promise<Session> => site.open({ token: site.gateway.replicas("service", "web"), service: { implementation: "web" } });
    const [one, two, agent] = [await replica(), await replica(), await site.agent("desk")];
    assert.match(one.address, /^sv::web::\w+$/);
    await agent.serve((call) => {
      if (!call.resumed) throw call.needsInput(`${call.endUser}?`);
    });
    const [ann, bob] = [{ workspace: "demo", endUser: "ann" }, { workspace: "demo", endUser: "bob" }];
    const answer: Answer = await one.call(agent.address, "Hello", { contextId: "chat", endUser: "ann" });
    await assert.rejects((await two.attach(answer.id, { endUser: "ann" })).text(), { message: "ann?" });
    await assert.rejects(two.attach(answer.id, { endUser: "bob" }), { code: "ERR_NOT_FOUND" });
    await assert.rejects(two.attach(answer.id), { code: "ERR_NOT_FOUND", message: /endUser/ });
    await assert.rejects(two.file("id", { callId: answer.id }), { code: "ERR_NOT_FOUND", message: /endUser/ });
    for (const endUser of ["", undefined, null] as string[]) {
      const empty = { workspace: "demo", endUser };
      for (const use of [
        () => two.call(agent.address, "Hello", { contextId: "chat", endUser }),
        () => two.attach(answer.id, { endUser }),
        () => two.upload(new Blob(["x"]), empty),
        () => two.file("id", { endUser }),
        () => two.conversation("chat", empty),
        () => collect(two.conversations(empty)),
        () => collect(two.questions(empty)),
        () => two.renameConversation("chat", "Trip", empty),
        () => two.deleteConversation("chat", empty),
      ]) {
        await assert.rejects(use, { code: "ERR_INVALID_ARGUMENT", message: /endUser/ });
      }
    }
    assert.deepEqual([await collect(two.conversations(bob)), await collect(two.questions(bob))], [[], []]);
    await two.renameConversation("chat", "Trip", ann);
    const [listed] = await collect(two.conversations(ann));
    assert.deepEqual([listed?.contextId, listed?.title, listed?.target, listed?.question?.text], ["chat", "Trip", agent.address, "ann?"]);
    await listed?.question?.reply("yes");
    await answer.text();
    assert.equal((await two.conversation("chat", ann)).calls.length, 1);
    await one.deleteConversation("chat", ann);
    assert.deepEqual(await collect(two.conversations(ann)), []);
  });

  test("a backend's transport resends a stored file in the name of its end user", async () => {
    const web: Session = await site.open({ token: site.gateway.replicas("service", "web"), service: { implementation: "web" } });
    const agent: Session = await site.agent("filer");
    await agent.serve((call) => call.write(`${call.files.length} file`));
    const upload = await web.upload(new File(["x"], "a.txt"), { workspace: "demo", endUser: "cy" });
    const first: Answer = await web.call(agent.address, "Look.", { files: [upload], endUser: "cy" });
    const chat = new Chat(new AetherChatTransport({ session: web, to: agent.address, endUser: "cy" }), []);
    const providerMetadata = { aether: { id: upload.id, callId: first.id } };
    await chat.sendMessage({ text: "Again.", files: [{ type: "file", mediaType: "text/plain", url: "", providerMetadata }] });
    assert.deepEqual([chat.error, chat.lines.at(-1)], [undefined, "1 file (completed)"]);
  });
});
