import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { APICallError, isToolUIPart, tool } from "ai";
import { z } from "zod";
import type { AgentOptions } from "../src/agent/index.js";
import { serveAgent } from "../src/agent/index.js";
import type { FollowOptions } from "../src/ai/index.js";
import { AetherChatTransport } from "../src/ai/index.js";
import { deferred } from "../src/events.js";
import type { Call, ServeOptions, Session } from "../src/index.js";
import { InputRequired } from "../src/index.js";
import type { Response as ModelResponse } from "./bank.js";
import { Bank, uses } from "./bank.js";
import { assertReloads, Chat } from "./chats.js";
import { hangGuardMs, Network } from "./server.js";
import { intercepted, Meter, Site } from "./sessions.js";

const inAnHour = (): Date => new Date(Date.now() + 3_600_000);

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await setTimeout(20);
}

let site: Site;
before(async () => {
  site = await Site.start();
});
after(() => site.close());

/** Makes the call of the schedule "tea" now, and returns its id. */
async function fire(user: string, agent: string): Promise<string> {
  const url: string = `${site.gateway.url}/v1/ws/demo/schedules/${agent}::tea/run`;
  const response: Response = await fetch(url, { method: "POST", headers: { Authorization: `Bearer ${site.gateway.user(user)}` } });
  const body = (await response.json()) as { last_call_id?: string };
  return body.last_call_id ?? assert.fail(JSON.stringify(body));
}

describe("the schedules of a handler", { concurrency: 4, timeout: hangGuardMs }, () => {
  for (const kind of ["at", "cron"]) {
    test(`a tool of the AI SDK sets one with ${kind}, and it passes an open approval`, async () => {
      const timing = kind === "at" ? { at: inAnHour().toISOString() } : { cron: `0 ${(new Date().getUTCHours() + 2) % 24} * * *` };
      const remind = tool({
        inputSchema: z.object({ at: z.string().optional(), cron: z.string().optional() }),
        contextSchema: z.custom<{ call: Call }>(),
        execute: async (input, { context }) => (await context.call.schedule("Tea is ready.", { ...input, timezone: "UTC", name: "tea" })).name,
      });
      const prepareCall = ({ options, ...settings }: { options: Call; tools: object }) => ({ ...settings, tools: { ...settings.tools, remind }, toolsContext: { remind: { call: options } } });
      const bank = new Bank([uses(["r", "remind", JSON.stringify(timing)]), "I will.", [500], "Your tea!", "Paid."], { prepareCall });
      const [name, to] = [`tool-${kind}`, `tb::demo::tool-${kind}`];
      await serveAgent(await site.replica(name), bank.agent, { callOptions: (call) => call });
      const user: Session = await site.user(name);
      await (await user.call(to, "Remind me.", { contextId: "chat" })).text();
      const paying = await user.call(to, "Pay.", { contextId: "chat" });
      await assert.rejects(paying.text(), InputRequired);
      const reminder = await user.attach(await fire(name, to));
      assert.doesNotMatch((await user.task(reminder.id)).queueReason, /conversation/);
      assert.deepEqual([await reminder.text(), bank.paid], ["Your tea!", []]);
      assert.match(JSON.stringify(bank.prompts.at(-1)), /Remind me.*The request is pending.*The user did not write it.*Tea is ready/);
      await paying.reply("approve");
      assert.deepEqual([await paying.text(), bank.paid], ["Wait.\n\nPaid.", [500]]);
    });
  }

  test("a mistake says what to write, and so does a sleep inside a step", async () => {
    const agent: Session = await site.agent("mistakes");
    await agent.serve(async (call) => {
      const invalid = (message: RegExp) => ({ code: "ERR_INVALID_ARGUMENT", message });
      await assert.rejects(call.schedule("tea", { at: "2099-01-01T09:00" }), invalid(/add one, or set timezone/));
      await assert.rejects(call.schedule("tea", { at: new Date("Friday") }), invalid(/a valid Date, or a string such as/));
      await assert.rejects(call.schedule("tea", { at: 5 as never }), invalid(/a valid Date/));
      await assert.rejects(call.schedule("tea", undefined as never), invalid(/set either at/));
      await call.step("tool", () => assert.rejects(call.sleep(1000), invalid(/use call.schedule/)));
      await call.write(JSON.stringify(await call.schedules()));
    }, { resumable: true });
    assert.equal(await (await (await site.user("mistakes")).call(agent.address, "", { contextId: "chat" })).text(), "[]");
  });
});

/** A user whose agent of the AI SDK has set the daily reminder "tea". Its model then follows the script. */
async function withReminder(name: string, script: ModelResponse[], options: AgentOptions = {}): Promise<{ bank: Bank; to: string; user: Session; agent: Session }> {
  const remind = tool({
    inputSchema: z.object({}),
    contextSchema: z.custom<{ call: Call }>(),
    execute: async (_, { context }) => (await context.call.schedule("Tea is ready.", { cron: `0 ${(new Date().getUTCHours() + 2) % 24} * * *`, timezone: "UTC", name: "tea" })).name,
  });
  const prepareCall = ({ options: call, ...settings }: { options: Call; tools: object }) => ({ ...settings, tools: { ...settings.tools, remind }, toolsContext: { remind: { call } } });
  const bank = new Bank([uses(["r", "remind", "{}"]), "I will.", ...script], { prepareCall, maxRetries: 0 });
  const [agent, user, to] = [await site.replica(name), await site.user(name), `tb::demo::${name}`];
  await serveAgent(agent, bank.agent, { ...options, callOptions: (call) => call });
  await (await user.call(to, "Remind me.", { contextId: "chat" })).text();
  return { bank, to, user, agent };
}

function unavailable(responseHeaders: Record<string, string> = {}): ModelResponse {
  return () => Promise.reject(new APICallError({ message: "unavailable", url: "", requestBodyValues: {}, statusCode: 503, responseHeaders }));
}

describe("the reminder of an agent of the AI SDK", { concurrency: 4, timeout: hangGuardMs }, () => {
  test("waits for its model for up to an hour, and her message does not", async () => {
    const name: string = "outage";
    const { to, user } = await withReminder(name, [unavailable(), unavailable(), "Your tea!", unavailable(), unavailable({ "retry-after": "3600" })]);
    await assert.rejects((await user.call(to, "Hello.", { contextId: "chat" })).text(), { code: "CLIENT_CALL_FAILED" });
    assert.equal(await (await user.attach(await fire(name, to))).text(), "Your tea!");
    // A held call would keep the schedule from firing again.
    await assert.rejects((await user.attach(await fire(name, to))).text(), { code: "CLIENT_CALL_FAILED" });
  });

  test("does not reach the model once it is cancelled", async () => {
    const { bank, to, user, agent } = await withReminder("declined", ["Hello."]);
    await agent.close();
    await (await user.call(to, "Stopped.", { contextId: "chat" })).cancel();
    await (await user.attach(await fire("declined", to))).cancel();
    await serveAgent(await site.replica("declined"), bank.agent, { callOptions: (call) => call });
    assert.equal(await (await user.call(to, "Hi.", { contextId: "chat" })).text(), "Hello.");
    const prompt: string = JSON.stringify(bank.prompts.at(-1));
    assert.deepEqual([prompt.includes("Stopped."), prompt.includes("did not write it")], [true, false]);
  });

  for (const place of ["the open page", "a reloaded page", "another window"]) {
    test(`leaves the approval that it has passed to be answered in ${place}`, async (t) => {
      const name: string = place.replaceAll(" ", "-");
      const { bank, to, user } = await withReminder(name, [[500], "Your tea!", "Paid."]);
      const paying = deferred<void>();
      bank.receipt = (): Promise<void> | undefined => (place === "another window" ? paying.promise : undefined);
      const open = async (): Promise<Chat> => {
        const transport = new AetherChatTransport({ session: user, to });
        return new Chat(transport, await transport.history("chat"));
      };
      let chat: Chat = await open();
      await chat.sendMessage({ text: "Pay." });
      if (place !== "a reloaded page") t.after(chat.aether.follow(chat, { intervalMs: 20 }));
      await (await user.attach(await fire(name, to))).text();
      if (place === "a reloaded page") {
        chat = await open();
        await chat.resumeStream();
      }
      await until(() => chat.lines.includes("Your tea! (completed)") && chat.status === "ready");
      assert.deepEqual(chat.lines.slice(2), ["Your tea! (completed)", "Pay.", "Wait. (waiting_input)"]);
      if (place === "another window") {
        await (await user.attach(chat.lastMessage?.metadata?.callId ?? "")).reply("approve");
        await until(() => chat.lastMessage?.metadata?.status !== "waiting_input");
        paying.resolve();
      } else {
        await chat.respond(true);
      }
      await until(() => chat.lastMessage?.metadata?.status === "completed");
      assert.deepEqual([bank.paid, chat.lines.length], [[500], 5]);
    });
  }

  for (const order of [[500, 700], [700, 500]]) {
    test(`keeps its own approval apart from the one that it has passed, if she approves ${order.join(" before ")}`, async (t) => {
      const name: string = `both-${order[0]}`;
      const { bank, to, user } = await withReminder(name, [[500], [700], "Paid.", "Paid."]);
      const transport = new AetherChatTransport({ session: user, to });
      const chat = new Chat(transport, await transport.history("chat"));
      await chat.sendMessage({ text: "Pay." });
      t.after(transport.follow(chat, { intervalMs: 20 }));
      await fire(name, to);
      const openApprovals = () => chat.messages.flatMap((m) => m.parts.filter(isToolUIPart)).filter((part) => part.state === "approval-requested");
      await until(() => openApprovals().length === 2 && chat.status === "ready");
      for (const [i, amount] of order.entries()) {
        const part = openApprovals().find(({ input }) => (input as { amount: number }).amount === amount);
        await chat.addToolApprovalResponse({ id: part?.approval?.id ?? assert.fail("no approval"), approved: true });
        await until(() => chat.lines.filter((line) => line.endsWith("Paid. (completed)")).length > i && chat.status === "ready");
        assert.deepEqual(bank.paid, order.slice(0, i + 1));
      }
    });
  }
});

describe("a triggered call of the AI SDK", { timeout: hangGuardMs }, () => {
  test("waits for its model", async (t) => {
    const own: Site = await Site.start({ AETHER_TRIGGERS: JSON.stringify([{ name: "pay", from: "event::demo", call: "tb::demo::payer" }]) });
    t.after(() => own.close());
    const [bank, agent] = [new Bank([unavailable(), [5], "Paid."], { maxRetries: 0 }), await own.replica("payer")];
    await serveAgent(agent, bank.agent);
    await agent.send("event::demo", "Pay.");
    await until(async () => /completed|failed/.test(await own.gateway.command("calls", "list")));
    assert.deepEqual(bank.paid, [5]);
  });
});

/** A user and her agent, which sets the reminder "tea", asks, works or echoes as her message says. */
class Desk {
  readonly gate = deferred<void>();
  readonly meter: Meter = new Meter();
  readonly #stops: (() => void)[] = [];
  reminderGate: Promise<void> = Promise.resolve();
  agent!: Session;
  session!: Session;

  constructor(readonly name: string) {}

  static async play(name: string, options: ServeOptions, story: (desk: Desk) => Promise<void>): Promise<void> {
    const desk = new Desk(name);
    desk.agent = await site.agent(name);
    await desk.agent.serve((call) => desk.#answer(call), { resumable: true, whenBusy: "queue", ...options });
    await desk.connect(site.gateway.url);
    try {
      await story(desk);
    } finally {
      desk.gate.resolve();
      for (const stop of desk.#stops) stop();
    }
  }

  async #answer(call: Call): Promise<void> {
    if (call.metadata["aether.schedule.name"]) return this.reminderGate.then(() => call.write("Tea!"));
    if (call.text === "remind") await call.schedule("note", { at: inAnHour(), name: "tea" });
    if (call.text === "work") await this.gate.promise;
    if (call.text === "sleep") await call.sleep(3_600_000);
    await call.write(call.text === "ask" ? (await call.ask("Which?")).text : `re ${call.text}`);
  }

  async connect(url: string): Promise<void> {
    this.session = await site.open({ url, token: site.gateway.user(this.name), user: this.name, workspace: "demo", ...intercepted(this.meter.interceptor) });
  }

  async open(): Promise<Chat> {
    const transport = new AetherChatTransport({ session: this.session, to: this.agent.address });
    return new Chat(transport, await transport.history("chat"));
  }

  /** Opens a window in which she has asked for the reminder. */
  async remind(): Promise<Chat> {
    const chat: Chat = await this.open();
    await chat.sendMessage({ text: "remind" });
    return chat;
  }

  follow(chat: Chat, options: FollowOptions = { intervalMs: 20 }): void {
    this.#stops.push(chat.aether.follow(chat, options));
  }

  fire(): Promise<string> {
    return fire(this.name, this.agent.address);
  }

  async fireAndFinish(): Promise<void> {
    await (await this.session.attach(await this.fire())).text();
  }

  /** The number of requests for a conversation's calls without their content. */
  get polls(): number {
    return this.meter.frames.filter((frame) => frame.case === "conversationQuery" && frame.value.omitContent).length;
  }

  /** Waits until a follower has certainly seen the present state. One merge takes up to three such requests. */
  async afterPolls(): Promise<void> {
    const wanted: number = this.polls + 7;
    await until(() => this.polls >= wanted);
  }
}

const reminded: string[] = ["remind", "re remind (completed)"];
const tea: string = "Tea! (completed)";

describe("an open chat", { concurrency: 4, timeout: hangGuardMs }, () => {
  test("shows a reminder once and without its request, and the turns of another window", () =>
    Desk.play("shown", {}, async (desk) => {
      const empty: Chat = await desk.open();
      desk.follow(empty);
      await desk.afterPolls();
      const chat: Chat = await desk.remind();
      desk.follow(chat);
      await desk.fire();
      for (const window of [chat, empty]) await until(() => window.lines.at(-1) === tea && window.status === "ready");
      await desk.afterPolls();
      assert.deepEqual([chat.lines, empty.lines], [[...reminded, tea], [...reminded, tea]]);
      assert.deepEqual(chat.messages.map((m) => m.metadata?.schedule), [undefined, undefined, "tea"]);
      await assertReloads(chat, await desk.open());
    }));

  test("streams a turn that another window has begun, and catches up on many", () =>
    Desk.play("streams", {}, async (desk) => {
      const [chat, other] = [await desk.remind(), await desk.open()];
      for (let i: number = 0; i < 12; i++) await other.sendMessage({ text: String(i) });
      const working: Promise<void> = other.sendMessage({ text: "work" });
      desk.follow(chat);
      await until(() => chat.lines.at(-2) === "work" && chat.status !== "ready");
      desk.gate.resolve();
      await working;
      await until(() => chat.status === "ready");
      assert.deepEqual(chat.lines, other.lines);
    }));

  test("puts a reminder in its place if her message has overtaken the poll, but no message that she has edited away", () =>
    Desk.play("overtaken", {}, async (desk) => {
      const chat: Chat = await desk.remind();
      await chat.sendMessage({ text: "typo" });
      await chat.sendMessage({ text: "fixed", messageId: chat.messages.at(-2)?.id ?? "" });
      await desk.fireAndFinish();
      await chat.sendMessage({ text: "next" });
      desk.follow(chat);
      await desk.afterPolls();
      assert.deepEqual(chat.lines, [...reminded, "fixed", "re fixed (completed)", tea, "next", "re next (completed)"]);
      await chat.sendMessage({ text: "again", messageId: chat.messages[2]?.id ?? "" });
      await desk.afterPolls();
      assert.deepEqual(chat.lines, [...reminded, "again", "re again (completed)"]);
    }));

  for (const state of ["finished", "running"]) {
    test(`shows a ${state} reminder once that a regenerated answer removes before the next poll`, () =>
      Desk.play(`regenerated-${state}`, {}, async (desk) => {
        const chat: Chat = await desk.open();
        await chat.sendMessage({ text: "remind" });
        await (await desk.open()).sendMessage({ text: "hello" });
        desk.follow(chat, { intervalMs: 3_600_000 });
        await until(() => chat.lines.length === 4);
        if (state === "running") desk.reminderGate = desk.gate.promise;
        const reminder: string = await desk.fire();
        await until(async () => Boolean((await desk.session.task(reminder))[state === "running" ? "startedAt" : "completedAt"]));
        const polls: number = desk.polls;
        const regenerating: Promise<void> = chat.regenerate();
        if (state === "running") await until(() => desk.polls > polls + 1);
        desk.gate.resolve();
        await regenerating;
        await until(() => chat.lines.length > 4);
        assert.deepEqual(chat.lines, [...reminded, tea, "hello", "re hello (completed)"]);
        await chat.regenerate();
        await chat.sendMessage({ text: "next" });
        assert.deepEqual(chat.lines, [...reminded, tea, "hello", "re hello (completed)", "next", "re next (completed)"]);
      }));
  }

  test("adds no old call to a page that has loaded no history, and keeps an unsent message last", () =>
    Desk.play("bare", {}, async (desk) => {
      const chat = new Chat((await desk.remind()).aether, [{ id: "unsent", role: "user", parts: [{ type: "text", text: "unsent" }] }]);
      desk.follow(chat);
      await desk.afterPolls();
      await desk.fireAndFinish();
      await until(() => chat.lines[0] === tea);
      assert.deepEqual(chat.lines, [tea, "unsent"]);
    }));

  test("gives Stop to her answer, and not to the reminder that is queued behind it", () =>
    Desk.play("stop", {}, async (desk) => {
      const chat: Chat = await desk.remind();
      const working: Promise<void> = chat.sendMessage({ text: "work" });
      await until(() => chat.lastMessage?.metadata?.status === "running");
      const reminder = await desk.session.attach(await desk.fire());
      assert.equal((await desk.open()).lines.at(-2), "work");
      await chat.aether.cancel("chat");
      desk.gate.resolve();
      await working;
      assert.deepEqual([chat.lastMessage?.metadata?.status, await reminder.text()], ["cancelled", "Tea!"]);
    }));

  test("gives Stop to a sleeping answer after a reminder has come and gone", () =>
    Desk.play("sleeper", {}, async (desk) => {
      const chat: Chat = await desk.remind();
      const sleeping: Promise<void> = chat.sendMessage({ text: "sleep" });
      await until(() => chat.lastMessage?.metadata?.status === "running");
      await desk.fireAndFinish();
      await chat.aether.cancel("chat");
      await sleeping;
      assert.equal(chat.lastMessage?.metadata?.status, "cancelled");
    }));

  for (const keepState of [true, false]) {
    test(`gives her reply to the open question, while a reminder stands after it, ${keepState ? "with" : "without"} kept state`, () =>
      Desk.play(`reply-${keepState}`, { keepState }, async (desk) => {
        const chat: Chat = await desk.remind();
        await chat.sendMessage({ text: "ask" });
        desk.follow(chat);
        await desk.fire();
        await until(() => chat.lines.at(-1) === tea && chat.status === "ready");
        await chat.sendMessage({ text: "green" });
        assert.deepEqual(chat.lines.slice(2), ["ask", "Which? (waiting_input)", tea, "green", "green (completed)"]);
      }));
  }
});

describe("the poll of an open chat", { timeout: hangGuardMs }, () => {
  const never: FollowOptions = { intervalMs: 3_600_000 };

  test("pauses while the page is hidden, and runs at once when it becomes visible", (t) =>
    Desk.play("hidden", {}, async (desk) => {
      const page = Object.assign(new EventTarget(), { hidden: true });
      Object.assign(globalThis, { document: page });
      t.after(() => Reflect.deleteProperty(globalThis, "document"));
      const chat: Chat = await desk.remind();
      const [rare, off] = [await desk.open(), await desk.open()];
      desk.follow(chat);
      desk.follow(rare, never);
      desk.follow(off, { intervalMs: 0 });
      await until(() => desk.polls === 2); // the first poll finds out which calls are old
      await desk.fireAndFinish();
      await setTimeout(200);
      assert.equal(desk.polls, 2);
      page.hidden = false;
      page.dispatchEvent(new Event("visibilitychange"));
      await until(() => chat.lines.includes(tea) && rare.lines.includes(tea));
      assert.deepEqual(off.lines, reminded);
      assert.throws(() => off.aether.follow(off, { intervalMs: -1 }), /intervalMs must be 0 or a positive number/);
    }));

  test("reads no content", () =>
    Desk.play("light", {}, async (desk) => {
      await (await desk.open()).sendMessage({ text: "x".repeat(50_000) });
      const before: number = desk.meter.received;
      const { calls } = await desk.session.conversation("chat", { omitContent: true });
      assert.deepEqual([calls.length, desk.meter.received - before < 2000], [1, true]);
    }));

  test("runs at once after a reconnect", (t) =>
    Desk.play("reconnects", {}, async (desk) => {
      const network: Network = await Network.to(site.gateway);
      t.after(() => network.close());
      await desk.connect(network.url);
      const chat: Chat = await desk.remind();
      desk.follow(chat, never);
      await until(() => desk.polls === 1);
      await desk.fireAndFinish();
      network.cut();
      await until(() => chat.lines.includes(tea));
    }));
});
