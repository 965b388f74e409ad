import assert from "node:assert/strict";
import { once } from "node:events";
import type { TestContext } from "node:test";
import { after, before, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Interceptor } from "@connectrpc/connect";
import { serveAgent } from "../src/agent/index.js";
import { AetherChatTransport } from "../src/ai/index.js";
import type { BrowserSend } from "../src/gen/aether/v1/browser_pb.js";
import type { UpstreamMessage } from "../src/gen/aether/v1/gateway_pb.js";
import type { AetherError, Call, Session } from "../src/index.js";
import { Bank } from "./bank.js";
import { Chat } from "./chats.js";
import { hangGuardMs } from "./server.js";
import { intercepted, Meter, Site, withInit } from "./sessions.js";

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await setTimeout(20);
}

/** Runs `act` once, just before the session sends the first such frame. */
function beforeFrame(matches: (frame: UpstreamMessage["payload"]) => boolean, act: () => Promise<unknown>): Interceptor {
  let acted: Promise<unknown> | undefined;
  return (next) => async (request) => {
    const frame: UpstreamMessage | undefined = request.stream ? undefined : (request.message as BrowserSend).frame;
    if (frame && [frame, ...frame.batch].some(({ payload }) => matches(payload))) acted ??= act();
    await acted;
    return next(request);
  };
}

const turns = (...texts: string[]): string[] => texts.flatMap((text: string): string[] => [text, `re ${text} (completed)`]);
const requests = (chat: Chat): string[] => chat.lines.filter((_, i) => chat.messages[i]?.role === "user");
const codeOf = (chat: Chat): string | undefined => (chat.error as AetherError | undefined)?.code;
const edit = (chat: Chat, position: number, text: string): Promise<void> => chat.sendMessage({ text, messageId: chat.messages[position]?.id ?? "" });

describe("a chat on two devices", { concurrency: 4, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  interface Device {
    replace?: boolean;
    interceptors?: Interceptor[];
  }

  /** Serves an agent, and returns a function that opens a window of its user. The call "work" runs until it is cancelled. */
  async function serve(name: string, working: (call: Call) => void = (): void => undefined): Promise<(device?: Device) => Promise<Chat>> {
    const agent: Session = await site.agent(name);
    await agent.serve(async (call) => {
      if (call.text.includes("pay")) await call.toolCall("1", "refund");
      if (call.text.includes("ask")) await call.toolCall("1", "refund");
      if (call.text.includes("ask")) await call.ask("Pay?", { data: { tool_call: { id: "1", name: "refund" } }, choices: ["approve", "deny"] });
      await call.write(`re ${call.text}`);
      if (call.text !== "work") return;
      working(call);
      await once(call.signal, "abort");
    }, { resumable: true });
    return async ({ interceptors = [], ...options } = {}): Promise<Chat> => {
      const session: Session = await site.open({ token: site.gateway.user(name), user: name, ...intercepted(...interceptors) });
      const transport = new AetherChatTransport({ session, to: agent.address, ...options });
      return new Chat(transport, await transport.history("chat"));
    };
  }

  /** Opens a followed chat. After its first poll, it polls only at `poll`, which waits for one whole merge. */
  async function followed(t: TestContext, open: (device: Device) => Promise<Chat>, device: Device = {}): Promise<{ chat: Chat; poll(): Promise<void> }> {
    const meter: Meter = new Meter();
    const chat: Chat = await open({ ...device, interceptors: [meter.interceptor] });
    const polls = (): number => meter.frames.filter((frame) => frame.case === "conversationQuery" && frame.value.omitContent).length;
    // The follower polls only an idle chat.
    let polling: boolean = false;
    const view = new Proxy(chat, { get: (_, name) => (name === "status" && !polling ? "streaming" : Reflect.get(chat, name)) });
    t.after(chat.aether.follow(view, { intervalMs: 20 }));
    const poll = async (): Promise<void> => {
      const wanted: number = polls() + 7; // a merge takes up to three such requests
      polling = true;
      await until(() => polls() >= wanted);
      polling = false;
    };
    await poll();
    return { chat, poll };
  }

  for (const earlier of [[], ["first"]]) {
    test(`shows the phone's turn although the laptop has written before its poll, after ${earlier.length} turns`, async (t) => {
      const open = await serve(`overtaken-${earlier.length}`);
      const phone: Chat = await open();
      for (const text of earlier) await phone.sendMessage({ text });
      const { chat, poll } = await followed(t, open);
      await phone.sendMessage({ text: "phone" });
      await chat.sendMessage({ text: "laptop" });
      await poll();
      assert.deepEqual(chat.lines, turns(...earlier, "phone", "laptop"));
    });
  }

  test("rejects a Regenerate that would remove the phone's turn, shows that turn, and then allows it", async (t) => {
    const open = await serve("regenerate");
    const { chat, poll } = await followed(t, open);
    await chat.sendMessage({ text: "a" });
    await (await open()).sendMessage({ text: "phone" });
    await chat.regenerate();
    assert.equal(codeOf(chat), "ERR_CONVERSATION_CHANGED");
    await poll();
    for (const c of [chat, await open()]) assert.deepEqual(c.lines, turns("a", "phone"));
    await edit(chat, 0, "b");
    for (const c of [chat, await open()]) assert.deepEqual(c.lines, turns("b"));
  });

  for (const device of [{}, { replace: true }]) {
    test(`rejects an edit across an unseen turn between two of its own, and keeps her text, with ${JSON.stringify(device)}`, async (t) => {
      const open = await serve(`between-${device.replace}`);
      const { chat, poll } = await followed(t, open, device);
      await chat.sendMessage({ text: "a" });
      await (await open()).sendMessage({ text: "phone" });
      await chat.sendMessage({ text: "b" });
      await edit(chat, 0, "edited");
      assert.equal(codeOf(chat), "ERR_CONVERSATION_CHANGED");
      await poll();
      assert.deepEqual([chat.lines, (await open()).lines], [[...turns("a", "phone", "b"), "edited"], turns("a", "phone", "b")]);
      await chat.regenerate();
      assert.deepEqual((await open()).lines, turns("a", "phone", "b", "edited"));
    });
  }

  test("has the gateway reject a replacement that the phone's turn overtakes", async () => {
    const open = await serve("race");
    const phone: Chat = await open();
    await phone.sendMessage({ text: "a" });
    const chat: Chat = await open({ interceptors: [beforeFrame((frame) => frame.case === "createTask", () => phone.sendMessage({ text: "phone" }))] });
    await chat.regenerate();
    assert.deepEqual([codeOf(chat), (await open()).lines], ["ERR_CONVERSATION_CHANGED", turns("a", "phone")]);
  });

  test("rejects the edit of a message that the phone has edited", async () => {
    const open = await serve("twice");
    const phone: Chat = await open();
    await phone.sendMessage({ text: "a" });
    const chat: Chat = await open();
    await edit(phone, 0, "phone");
    await edit(chat, 0, "laptop");
    assert.deepEqual([codeOf(chat), (await open()).lines], ["ERR_CONVERSATION_CHANGED", turns("phone")]);
  });

  test("removes the turns that the phone has edited away, and those of a deleted conversation", async (t) => {
    const open = await serve("removed");
    const phone: Chat = await open();
    for (const text of ["a", "b", "c", "d", "e", "f", "g", "ask"]) await phone.sendMessage({ text });
    const { chat, poll } = await followed(t, open);
    await edit(phone, 12, "edited");
    await poll();
    assert.deepEqual(chat.lines, turns("a", "b", "c", "d", "e", "f", "edited"));
    await (await site.user("removed")).deleteConversation("chat");
    await poll();
    assert.deepEqual(chat.lines, []);
    await chat.sendMessage({ text: "between two polls" });
    await (await site.user("removed")).deleteConversation("chat");
    await poll();
    assert.deepEqual(chat.lines, []);
  });

  test("keeps the messages that the page has stored itself, although their calls are gone", async (t) => {
    const open = await serve("own-store");
    const earlier: Chat = await open();
    await earlier.sendMessage({ text: "a" });
    await (await site.user("own-store")).deleteConversation("chat");
    const { chat } = await followed(t, async (device) => new Chat((await open(device)).aether, earlier.messages));
    assert.deepEqual(chat.lines, turns("a"));
  });

  test("shows a turn again that Regenerate has kept because of its tool", async (t) => {
    const open = await serve("kept");
    await (await open()).sendMessage({ text: "pay" });
    const { chat, poll } = await followed(t, open);
    await chat.regenerate();
    await poll();
    const shown = (c: Chat): string[] => c.messages.map((m) => m.id);
    assert.deepEqual([chat.lines, shown(chat)], [turns("pay", "pay"), shown(await open())]);
  });

  test("cancels the call that the page names, and no later one", async () => {
    const open = await serve("named");
    const chat: Chat = await open();
    await chat.sendMessage({ text: "ask" });
    const later = await (await site.user("named")).call("ag::demo::named::1", "ask", { contextId: "chat" });
    await assert.rejects(later.text(), { code: "CLIENT_NEEDS_INPUT" });
    await chat.aether.cancel("chat", chat.lastMessage?.metadata?.callId);
    assert.deepEqual((await open()).messages.flatMap((m) => m.metadata?.status ?? []), ["cancelled", "waiting_input"]);
  });

  test("rejects lastSeen without replaces, and one that is too long", async () => {
    const session: Session = await site.user("invalid");
    for (const options of [{ lastSeen: "x" }, { replaces: "x", lastSeen: "x".repeat(5000) }]) {
      await assert.rejects(session.call("ag::demo::invalid::1", "", { contextId: "chat", ...options }), { code: "ERR_INVALID_ARGUMENT", message: /last_seen/ });
    }
  });

  const oldGateway: Interceptor = withInit((init) => {
    init.extensions = init.extensions.filter(({ uri }) => uri !== "urn:aether:edits");
  });
  const cases: [string, Device, string, boolean | undefined, boolean][] = [
    ["plain answers", {}, "b", undefined, true],
    ["a tool that has run", {}, "pay", undefined, false],
    ["a tool that awaits its approval", {}, "ask", undefined, true],
    ["a tool that has run, and whose id an open approval repeats", {}, "pay and ask", undefined, false],
    ["a denied tool", {}, "ask", false, true],
    ["an approved tool", {}, "ask", true, false],
    ["a tool, with replace: true", { replace: true }, "pay", undefined, true],
    ["plain answers, with replace: false", { replace: false }, "b", undefined, false],
    ["plain answers, if the gateway lacks the check", { interceptors: [oldGateway] }, "b", undefined, false],
  ];
  for (const [i, [name, device, later, approved, replaces]] of cases.entries()) {
    test(`an edit ${replaces ? "replaces" : "keeps"} ${name}`, async () => {
      const open = await serve(`default-${i}`);
      const chat: Chat = await open(device);
      for (const text of ["a", later]) await chat.sendMessage({ text });
      if (approved !== undefined) await chat.respond(approved);
      const hasRunTool: boolean = later.includes("pay") || approved === true;
      const withdrawsRequest: boolean = replaces && later === "ask" && approved === undefined;
      assert.deepEqual(await chat.aether.previewEdit("chat", chat.messages[0]?.id ?? ""), { hasRunTool, withdrawsRequest });
      await edit(chat, 0, "edited");
      assert.deepEqual([chat.lines, requests(await open())], [turns("edited"), replaces ? ["edited"] : ["a", later, "edited"]]);
    });
  }

  for (const [name, amount, approved] of [["paid", 50, undefined], ["approved", 500, true], ["denied", 500, false]] as const) {
    test(`an adapter's model ${approved === false ? "forgets" : "remembers"} the ${name} refund after Regenerate`, async () => {
      const bank: Bank = new Bank([[amount], "Done.", "Again."]);
      await serveAgent(await site.replica(name), bank.agent);
      const chat: Chat = new Chat(new AetherChatTransport({ session: await site.user(name), to: `tb::demo::${name}` }), []);
      await chat.sendMessage({ text: "Refund me." });
      if (approved !== undefined) await chat.respond(approved);
      await chat.regenerate();
      assert.deepEqual([chat.lines.at(-1), JSON.stringify(bank.prompts.at(-1)).includes("Done.")], ["Again. (completed)", approved !== false]);
    });
  }

  test("keeps a call whose tool is approved during the edit", async () => {
    const open = await serve("approved-meanwhile");
    await (await open()).sendMessage({ text: "ask" });
    const phone: Chat = await open();
    const chat: Chat = await open({ interceptors: [beforeFrame((frame) => frame.case === "taskOp" || frame.case === "createTask", () => phone.respond(true))] });
    await edit(chat, 0, "edited");
    assert.deepEqual(requests(await open()), ["ask", "edited"]);
  });

  for (const startsTool of [true, false]) {
    test(`an edit cancels a running call, and ${startsTool ? "keeps it if it has just started a tool" : "replaces it"}`, async () => {
      let running: Call | undefined;
      const open = await serve(`running-${startsTool}`, (call) => {
        running = call;
      });
      const startTool = async (): Promise<void> => {
        await running?.toolCall("1", "refund");
        await until(async () => (await open()).outline.includes("tool-refund input-available"));
      };
      const chat: Chat = await open({ interceptors: startsTool ? [beforeFrame((frame) => frame.case === "taskOp", startTool)] : [] });
      const sent: Promise<void> = chat.sendMessage({ text: "work" });
      await chat.shows("re work (running)");
      await Promise.all([chat.stop(), sent]);
      await edit(chat, 0, "edited");
      assert.deepEqual((await open()).lines, [...(startsTool ? ["work", "re work (cancelled)"] : []), ...turns("edited")]);
    });
  }
});
