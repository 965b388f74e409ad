import assert from "node:assert/strict";
import { once } from "node:events";
import { after, before, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { isToolUIPart } from "ai";
import { AetherChatTransport } from "../src/ai/index.js";
import { deferred } from "../src/events.js";
import type { AetherError, Call, CallHandler } from "../src/index.js";
import { assertReloads, Chat } from "./chats.js";
import { hangGuardMs } from "./server.js";
import { Site } from "./sessions.js";

const standard = (call: Call, type: string, value: object): Promise<void> => call.writeData(`application/vnd.aether.${type}+json`, JSON.stringify(value));

describe("the AI SDK's chat", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  /** Serves an agent, and returns a function that opens a window of its user with the stored history. */
  async function serve(name: string, handler: CallHandler, resumable: boolean = false): Promise<() => Promise<Chat>> {
    const agent = await site.agent(name);
    await agent.serve(handler, { attempts: 2, resumable, messages: resumable });
    return async (): Promise<Chat> => {
      const transport = new AetherChatTransport({ session: await site.user(name), to: agent.address });
      return new Chat(transport, await transport.history("chat"));
    };
  }

  test("stop only disconnects, and a resume replays the answer once, also in a reloaded page", async () => {
    const gate = deferred<void>();
    const open = await serve("ann", async (call) => {
      await call.write("one ");
      await gate.promise;
      await call.write("two");
    });
    const chat = await open();
    await chat.resumeStream();
    assert.deepEqual([chat.status, chat.lines], ["ready", []]);
    const sent = chat.sendMessage({ text: "count" });
    await chat.shows("one  (running)");
    await chat.stop();
    await sent;
    const [reloaded, late] = [await open(), await open()];
    assert.deepEqual(reloaded.lines, ["count", "one  (running)"]);
    const resumed = Promise.all([chat.resumeStream(), reloaded.resumeStream()]);
    gate.resolve();
    await resumed;
    await late.resumeStream();
    for (const c of [chat, reloaded, late]) assert.deepEqual([c.status, c.lines], ["ready", ["count", "one two (completed)"]]);
  });

  test("a message to the open call joins its request, and does not hide the answer to a reply", async () => {
    const id = deferred<string>();
    const plan: CallHandler = async (call) => {
      id.resolve(call.id);
      const reply = await call.ask("Where?");
      await call.write([reply, ...(await call.messages())].map(({ text }) => text).join(" "));
    };
    const open = await serve("traveller", plan, true);
    const chat = await open();
    await chat.sendMessage({ text: "trip" });
    const answer = await (await site.user("traveller")).attach(await id.promise);
    await answer.send("by train");
    await chat.sendMessage({ text: "Oslo" });
    const rest: string[] = ["Where? (waiting_input)", "Oslo", "Oslo by train (completed)"];
    assert.deepEqual([chat.lines, (await open()).lines], [["trip", ...rest], ["trip|by train", ...rest]]);
  });

  test("cancel from another window aborts the handler and ends the stream", async () => {
    const aborted = deferred<unknown>();
    const open = await serve("bob", async (call) => {
      await call.write("so far");
      aborted.resolve(await once(call.signal, "abort"));
    });
    const chat = await open();
    const sent = chat.sendMessage({ text: "go" });
    await chat.shows("so far (running)");
    await (await open()).aether.cancel("chat");
    await Promise.all([sent, aborted.promise]);
    assert.deepEqual([chat.status, chat.lines], ["ready", ["go", "so far (cancelled)"]]);
  });

  test("a new attempt replaces the output, and a failure is the chat's error", async () => {
    const open = await serve("cat", async (call) => {
      await call.write(`attempt ${call.attempt}`);
      if (call.attempt === 1 || call.text === "fail") throw new Error("the model is down");
    });
    const chat = await open();
    await chat.sendMessage({ text: "retry" });
    assert.equal(chat.status, "ready");
    await chat.sendMessage({ text: "fail" });
    assert.deepEqual([chat.status, chat.error?.message], ["error", "the model is down"]);
    assert.deepEqual(chat.lines, ["retry", "attempt 2 (completed)", "fail", "attempt 2 (failed)"]);
    for (const { messages } of [chat, await open()]) assert.equal(messages.at(-1)?.metadata?.reason, "the model is down");
  });

  test("the message after a question is its reply, unless the call was cancelled", async () => {
    const open = await serve("dan", async (call) => {
      await call.write(call.resumed ? `${call.text} it is` : "Hm.");
      if (!call.resumed) throw call.needsInput("Which?");
    });
    await (await open()).sendMessage({ text: "pay" });
    const chat = await open();
    await chat.sendMessage({ text: "Savings" });
    const reloaded = await open();
    await reloaded.resumeStream();
    for (const c of [chat, reloaded]) assert.deepEqual(c.lines, ["pay", "Hm.|Which? (waiting_input)", "Savings", "Savings it is (completed)"]);
    await chat.sendMessage({ text: "again" });
    await chat.aether.cancel("chat");
    await chat.sendMessage({ text: "new" });
    assert.deepEqual(chat.lines.slice(4), ["again", "Hm.|Which? (waiting_input)", "new", "Hm.|Which? (waiting_input)"]);
  });

  test("a reply from a window that shows an earlier question fails, and a retry repeats no earlier turn", async () => {
    const open = await serve("dora", async (call) => {
      await call.write(`[${call.text}]`);
      if (call.text !== "no") throw call.needsInput(call.resumed ? "Drop?" : "Read?");
      if (call.attempt === 1) throw new Error("again");
    });
    const streamed = await open();
    await streamed.sendMessage({ text: "go" });
    const [chat, loaded, late] = [await open(), await open(), await open()];
    await chat.sendMessage({ text: "yes" });
    for (const c of [streamed, loaded]) {
      await c.sendMessage({ text: "yes" });
      assert.equal((c.error as AetherError).code, "ERR_STALE_QUESTION");
    }
    await chat.sendMessage({ text: "no" });
    await late.sendMessage({ text: "yes" });
    assert.equal((late.error as AetherError).code, "ERR_INVALID_ARGUMENT");
    for (const c of [chat, await open()]) {
      assert.deepEqual(c.lines, ["go", "[go]|Read? (waiting_input)", "yes", "[yes]|Drop? (waiting_input)", "no", "[no] (completed)"]);
    }
  });

  test("a question has its data and choices, in the stream and in the history", async () => {
    const open = await serve("gus", async (call) => {
      await call.write("Draft.");
      await call.write((await call.ask("Send?", { data: { to: "all" }, choices: ["yes", "no"] })).text);
    }, true);
    const chat = await open();
    await chat.sendMessage({ text: "mail" });
    for (const c of [chat, await open()]) {
      const { questionId, questionToken, callId: _, queueReason: _reason, ...metadata } = c.lastMessage?.metadata ?? assert.fail("no metadata");
      assert.ok(questionId && questionToken);
      assert.deepEqual(metadata, { status: "waiting_input", choices: ["yes", "no"], questionData: { to: "all" } });
    }
    const lost = await open();
    Object.assign(lost.lastMessage?.metadata ?? {}, { questionToken: "that of a lost question" });
    await lost.sendMessage({ text: "no" });
    assert.match(String(lost.error), /closed or lost/);
    await chat.sendMessage({ text: "yes" });
    for (const c of [chat, await open()]) assert.deepEqual(c.lines, ["mail", "Draft.|Send? (waiting_input)", "yes", "yes (completed)"]);
  });

  test("a message after a rejected reply answers the question while it is open, and is a new call afterwards", async () => {
    const open = await serve("ivo", async (call) => call.write(`${call.text}: ${(await call.ask("Refund?", { choices: ["yes", "no"] })).text}`), true);
    const chat = await open();
    await chat.sendMessage({ text: "40 EUR" });
    const late = await open();
    for (const text of ["maybe", "perhaps"]) {
      await chat.sendMessage({ text });
      assert.match(String(chat.error), /one of the choices/);
    }
    await chat.sendMessage({ text: "yes" });
    assert.equal(chat.lines.at(-1), "40 EUR: yes (completed)");

    await late.sendMessage({ text: "no" });
    assert.ok(late.error);
    await late.sendMessage({ text: "5 EUR" });
    assert.deepEqual((await open()).lines.slice(3), ["40 EUR: yes (completed)", "5 EUR", "Refund? (waiting_input)"]);
  });

  test("the text after an expired question is a part of its own", async () => {
    const ended = deferred<void>();
    const open = await serve("jo", async (call) => {
      await call.ask("Pay?", { timeoutMs: 1 }).catch(() => call.write("Too late."));
      ended.resolve();
    }, true);
    const chat = await open();
    await Promise.all([chat.sendMessage({ text: "go" }), ended.promise]);
    await chat.resumeStream();
    for (const c of [chat, await open()]) assert.deepEqual(c.lines, ["go", "Pay?|Too late. (completed)"]);
  });

  test("a failed step resets only its own output, and a sleeping call is running", async () => {
    const released = deferred<unknown>();
    const open = await serve("hal", async (call) => {
      await call.write("one ");
      await call.ask("Go on?");
      await call.write("two ");
      await call.step("draft", (step) => step.write("wrong ").then(() => assert.fail("no model"))).catch(() => call.write("three"));
      released.resolve(once(call.signal, "abort"));
      await call.sleep(3_600_000);
    }, true);
    const chat = await open();
    await chat.sendMessage({ text: "go" });
    const sent = chat.sendMessage({ text: "yes" });
    await Promise.all([chat.shows("two three (running)"), released.promise]);
    const reloaded = await open();
    for (const c of [chat, reloaded]) assert.deepEqual(c.lines, ["go", "one |Go on? (waiting_input)", "yes", "two three (running)"]);
    await reloaded.aether.cancel("chat");
    await sent;
    assert.equal(chat.lines.at(-1), "two three (cancelled)");
  });

  test("a regenerated or edited message takes the place of its call", async () => {
    const agent = await site.agent("ida");
    let runs = 0;
    await agent.serve((call) => call.write(`${call.text}${++runs}`));
    const open = async (): Promise<Chat> => {
      const transport = new AetherChatTransport({ session: await site.user("ida"), to: agent.address });
      return new Chat(transport, await transport.history("chat"));
    };
    const chat = await open();
    for (const text of ["a", "b"]) await chat.sendMessage({ text });
    await chat.regenerate();
    const reloaded = await open();
    assert.deepEqual(reloaded.lines, ["a", "a1 (completed)", "b", "b3 (completed)"]);
    await reloaded.sendMessage({ text: "c", messageId: reloaded.messages[0]?.id ?? "" });
    await reloaded.regenerate();
    for (const c of [reloaded, await open()]) assert.deepEqual(c.lines, ["c", "c5 (completed)"]);
  });

  test("named output and data become the same parts in the stream and in the history", async () => {
    const open = await serve("eve", async (call) => {
      await call.write("thinking", { name: "reasoning" });
      await call.write("a", { name: "log" });
      await call.writeData("application/json", '{"sum":2}', { name: "tool" });
      await call.write("b", { name: "log" });
      await call.writeData("image/png", Uint8Array.of(255, 0));
      await call.writeData("text/uri-list", "https://example.com/a\r\n");
      await call.write("done");
    });
    const chat = await open();
    await chat.sendMessage({ text: "show" });
    for (const c of [chat, await open()]) {
      assert.deepEqual(
        c.lastMessage?.parts.map((p) => [p.type, "text" in p ? p.text : "url" in p ? p.url : "data" in p && p.data]),
        [["reasoning", "thinking"], ["data-log", "ab"], ["data-tool", { sum: 2 }], ["file", "data:image/png;base64,/wA="], ["source-url", "https://example.com/a"], ["text", "done"]],
      );
    }
  });

  test("the last report is one data part, also after a reload", async () => {
    const open = await serve("packer", async (call) => {
      await call.report(0.5, "Packing");
      await call.write("done");
      await call.report(1, "Packed");
    });
    const chat = await open();
    await chat.sendMessage({ text: "pack" });
    assert.deepEqual(chat.lastMessage?.parts.map((p) => ("data" in p ? p.data : p.type)), [{ completion: 1, summary: "Packed" }, "text"]);
    await assertReloads(chat, await open());
  });

  test("tool events are tool parts, and a reloaded conversation equals the streamed one", async () => {
    const open = await serve("joe", async (call) => {
      await call.write("Looking.");
      for (const id of ["search", "fetch"]) await standard(call, "tool-call", { id, name: id, arguments: { q: id } });
      await call.write("hm", { name: "reasoning" });
      await standard(call, "tool-result", { id: "fetch", error: "timed out" });
      await standard(call, "tool-result", { id: "search", result: [1] });
      await standard(call, "tool-call", { name: 7 });
      for (const text of ["Found ", "one."]) {
        await call.write(text);
        await standard(call, "usage", { model: "m", input_tokens: 3, output_tokens: 1 });
      }
    });
    const chat = await open();
    await chat.sendMessage({ text: "find" });
    assert.deepEqual(chat.outline, ["text", "tool-search output-available", "tool-fetch output-error", "reasoning", "file", "text"]);
    assert.deepEqual(chat.lastMessage?.parts.filter(isToolUIPart).map((p) => [p.input, p.output ?? p.errorText]), [[{ q: "search" }, [1]], [{ q: "fetch" }, "timed out"]]);
    assert.deepEqual(chat.lastMessage?.metadata?.usage, { inputTokens: 6, outputTokens: 2 });
    await assertReloads(chat, await open());
  });

  test("approvals of parallel tool calls continue one message, across a reset and a reload", async () => {
    const open = await serve("kim", async (call) => {
      const tools = ["mail", "drop"].map((id) => ({ id, name: id, arguments: { all: true } }));
      await call.write("Plan.");
      for (const tool of tools) await standard(call, "tool-call", tool);
      const replies: string[] = [];
      for (const tool of tools) replies.push((await call.ask("Run it?", { data: { tool_call: tool }, choices: ["approve", "deny"] })).text);
      await call.step("draft", (step) => step.write("wrong").then(() => assert.fail("no model"))).catch(() => undefined);
      for (const { id } of tools) await standard(call, "tool-result", { id, result: "ok" });
      await call.write(replies.join());
    }, true);
    const first = await open();
    await first.sendMessage({ text: "go" });
    assert.deepEqual(first.outline, ["text", "tool-mail approval-requested"]);
    const chat = await open();
    await assertReloads(first, chat);
    await chat.respond(true);
    assert.deepEqual(chat.outline, ["text", "tool-drop approval-requested"]);
    await assertReloads(chat, await open());
    await chat.respond(false);
    assert.deepEqual(chat.outline, ["text", "tool-mail output-available", "tool-drop output-denied", "text"]);
    assert.deepEqual(chat.lines, ["go", "Plan.|approve,deny (completed)"]);
    await assertReloads(chat, await open());
  });

  test("a joined tool's approval is part of the model's tool call", async () => {
    const crm = await site.agent("crm");
    const connector: CallHandler = async (call) => {
      const request = JSON.parse(new TextDecoder().decode(call.data));
      if (!request.list) await call.ask("Run it?", { data: { tool_call: { id: call.id, ...request } }, choices: ["approve", "deny"] });
      await call.writeData("application/json", JSON.stringify(request.list ? { tools: [{ name: "refund" }] } : { content: [] }));
    };
    await crm.serve(connector, { resumable: true });
    const open = await serve("joined", async (call) => {
      const [tool] = await call.tools(crm.address);
      await call.toolCall("call_1", `crm_${tool?.name}`, { to: "me", cents: 1 });
      const result = await call.tool(crm.address, "refund", { to: "me", cents: 1 }, { toolCallId: "call_1" });
      await standard(call, "tool-result", { id: "call_1", result });
    }, true);
    const chat = await open();
    await chat.sendMessage({ text: "go" });
    assert.deepEqual(chat.outline, ["tool-crm_refund approval-requested"]);
    await chat.respond(true);
    assert.deepEqual(chat.outline, ["tool-crm_refund output-available"]);
    await assertReloads(chat, await open());
  });

  /** Completes a call whose child asks for an approval. The user gives it, unless it has a timeout. */
  async function delegateApproval(name: string, timeoutMs?: number): Promise<{ chat: Chat; open(): Promise<Chat> }> {
    const delegate = await site.agent(`delegate-${name}`);
    const pay: CallHandler = async (call) => {
      const options = { data: { tool_call: { id: "1", name: "pay" } }, choices: ["approve", "deny"], ...(timeoutMs !== undefined && { timeoutMs }) };
      await call.ask("Pay?", options).catch(() => undefined);
    };
    await delegate.serve(pay, { resumable: true });
    const open = await serve(`delegating-${name}`, async (call) => {
      await (await call.call(delegate.address, "pay")).text();
    }, true);
    const chat = await open();
    await chat.sendMessage({ text: "go" });
    if (timeoutMs === undefined) await chat.respond(true);
    const stop = chat.aether.follow(chat);
    while (chat.lastMessage?.metadata?.status !== "completed") await setTimeout(50);
    stop();
    return { chat, open };
  }

  test("the part of a child's given approval ends with the call", async () => {
    const { chat, open } = await delegateApproval("given");
    assert.deepEqual(chat.outline, ["tool-pay output-available"]);
    await assertReloads(chat, await open());
  });

  test("the part of a child's expired approval ends with the call", async () => {
    const short = await delegateApproval("short", 1000);
    // On a busy machine, the question can expire before the parent has passed it up.
    const { chat, open } = short.chat.outline.length > 0 ? short : await delegateApproval("long", 30_000);
    assert.deepEqual(chat.outline, ["tool-pay output-error"]);
    await assertReloads(chat, await open());
  });

  test("a reloaded answer says that its end is missing", async () => {
    const open = await serve("large", async (call) => {
      for (let i = 0; i < 3; i++) await call.write("x".repeat(900_000), { name: "log" });
      await call.write("Done.");
    });
    await (await open()).sendMessage({ text: "go" });
    assert.deepEqual((await open()).lines, ["go", "[truncated] (completed)"]);
  });

  for (const readsNote of [true, false]) {
    test(`a message at an approval denies it, and reaches an agent that reads ${readsNote ? "notes" : "no notes"}`, async () => {
      const open = await serve(`typed-${readsNote}`, async (call) => {
        const ask = (id: string) => call.ask("Pay?", { data: { tool_call: { id, name: "pay" }, reads_note: readsNote }, choices: ["approve", "deny"] });
        const first = await ask("1");
        await call.write(first.note ? `${first.note}: ${(await ask("2")).text}` : `${call.text}: ${first.text}`);
      }, true);
      const chat = await open();
      await chat.sendMessage({ text: "500" });
      await chat.sendMessage({ text: "50" });
      assert.deepEqual(chat.messages.flatMap((m) => m.parts.filter(isToolUIPart).map((p) => p.state)), ["output-denied", "approval-requested"]);
      await chat.respond(true);
      assert.deepEqual(chat.lines.slice(2), ["50", "50: approve (completed)"]);
      await assertReloads(chat, await open());
    });
  }

  test("a followed chat continues after its question has expired, and another can send", async () => {
    const open = await serve("max", async (call) => {
      if (call.text === "ask") await call.ask("Which?", { timeoutMs: 1500 }).catch(() => undefined);
      await call.write("Done.");
    }, true);
    const chat = await open();
    await chat.sendMessage({ text: "ask" });
    const stale = new Chat(chat.aether, chat.messages);
    const stop = chat.aether.follow(chat);
    while (chat.lastMessage?.metadata?.status !== "completed") await setTimeout(50);
    stop();
    await stale.sendMessage({ text: "more" });
    assert.deepEqual([stale.error, stale.lines.at(-1)], [undefined, "Done. (completed)"]);
  });

  test("follow rejects the result of useChat", async () => {
    const { aether, id, status, messages, resumeStream } = await (await serve("hook", () => undefined))();
    const rendered = { id, status, messages, resumeStream, setMessages: (): void => undefined };
    // @ts-expect-error The type rejects it too.
    assert.throws(() => aether.follow(rendered)(), { code: "ERR_INVALID_ARGUMENT", message: /new Chat/ });
  });

  test("body and metadata reach the handler, and the history has a cursor", async () => {
    const chat = await (await serve("ned", ({ metadata }) => assert.deepEqual({ ...metadata }, { "ai.body": '{"model":"m"}', "ai.metadata": "7" })))();
    const extras = { body: { model: "m" }, metadata: 7 };
    await chat.sendMessage({ text: "a" }, extras);
    await chat.sendMessage({ text: "b" }, extras);
    const last = await chat.aether.history("chat", { limit: 1 });
    const first = await chat.aether.history("chat", { cursor: last.cursor });
    assert.deepEqual([new Chat(chat.aether, [...first, ...last]).lines, first.cursor], [["a", " (completed)", "b", " (completed)"], undefined]);
  });

  test("the files of an erased approver become their names", async () => {
    const boss = await site.user("ora-boss");
    const open = await serve("ora", (call) => call.ask("Proof?", { approvers: ["ora-boss"] }), true);
    await (await open()).sendMessage({ text: "go" });
    for await (const question of boss.questions()) await question.reply("x".repeat(2 << 20), { files: [new File(["a"], "proof.txt")] });
    await site.gateway.command("users", "erase", "ora-boss", "--yes");
    assert.match((await open()).lines[2] ?? "", /\[proof\.txt\]/);
  });

  test("file parts travel as files in both directions, and a reloaded message can be sent again", async () => {
    const open = await serve("lea", async (call) => {
      for (const file of call.files) await call.writeFile(new File([`${call.text} ${file.name} ${(await file.bytes()).length}`], "note.txt", { type: "text/plain" }));
    });
    const size = 5 << 20;
    const chat = await open();
    await chat.sendMessage({ text: "read", files: [{ type: "file", mediaType: "application/pdf", filename: "a.pdf", url: URL.createObjectURL(new Blob([new Uint8Array(size)])) }] });
    const [reloaded, again] = [await open(), await open()];
    await again.regenerate();
    for (const c of [chat, reloaded, again]) {
      const parts = c.messages.flatMap((m) => m.parts);
      assert.deepEqual([c.error, ...parts.map((p) => (p.type === "file" ? (p.filename ?? p.mediaType) : p.type))], [undefined, "a.pdf", "text", "text/plain"]);
      const [sent, received] = await Promise.all(parts.filter((p) => p.type === "file").map(async (p) => (await fetch(p.url)).text()));
      assert.deepEqual([sent?.length, received], [size, `read a.pdf ${size}`]);
    }
  });

  test("a file without its content, a lone surrogate and a foreign workspace are typed errors", async () => {
    const chat = await (await serve("fay", () => undefined))();
    const code = (c: Chat): string => (c.error as AetherError).code;
    await chat.sendMessage({ files: [{ type: "file", mediaType: "image/png", url: "photo.png" }] });
    assert.equal(code(chat), "ERR_INVALID_ARGUMENT");
    await chat.sendMessage({ text: "\uD834" });
    assert.match(chat.error?.message ?? "", /lone surrogate/);
    const foreign = new Chat(new AetherChatTransport({ session: await site.user("fay"), to: "ag::other::fay::1" }), []);
    await foreign.sendMessage({ text: "hi" });
    assert.equal(code(foreign), "ERR_PERMISSION_DENIED");
  });
});
