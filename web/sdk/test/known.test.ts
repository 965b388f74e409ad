import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { serveAgent, tools } from "../src/agent/index.js";
import { AetherChatTransport } from "../src/ai/index.js";
import { check } from "../src/base/known.js";
import type { Answer, Call, CallState, Checkpoints, Keys, Message, Session, Step, StoredFile, TaskRun } from "../src/index.js";
import { connect, run } from "../src/index.js";
import { hangGuardMs } from "./server.js";
import { Site } from "./sessions.js";

const typo = { idempotencyKey: "order-7" } as never;
const rejected = { code: "ERR_INVALID_ARGUMENT", message: /^there is no option idempotencyKey; the options are / };

/** Is true if a parameter is an object whose members are all optional. */
type AreOptions<P> = P extends (...args: never[]) => unknown ? never : P extends object ? (object extends P ? ([keyof P] extends [never] ? never : true) : never) : never;

/** Needs a use of each method of `T` that takes options, so that a new method cannot go without the check. */
type Uses<T> = { [Name in keyof T as T[Name] extends (...args: infer P) => unknown ? (true extends AreOptions<P[number]> ? Name : never) : never]: () => unknown };

async function assertAllReject(uses: Record<string, () => unknown>): Promise<void> {
  for (const [name, use] of Object.entries(uses)) await assert.rejects(async (): Promise<unknown> => use(), rejected, name);
}

function usesOfAnswer(a: Answer): Uses<Answer> {
  return {
    events: () => a.events(typo).next(),
    text: () => a.text(typo),
    json: () => a.json(typo),
    queueReason: () => a.queueReason(typo),
    reply: () => a.reply("", typo),
    send: () => a.send("", typo),
    cancel: () => a.cancel(typo),
  };
}

function usesOfWriter(w: Call | Step): Uses<Step> {
  return { write: () => w.write("", typo), writeData: () => w.writeData("a/b", "", typo), writeFile: () => w.writeFile(new Blob(), typo) };
}

test("the list of an object's members compiles only if it is exact", () => {
  const options: { key?: string; steps?: { name: string }[] } = { steps: [{ name: "" }] };
  check(options, { key: 0, steps: { name: 0 } });
  // @ts-expect-error: a member is missing
  check(options, { steps: 0 });
  // @ts-expect-error: the type has no such member
  check(options, { key: 0, steps: 0, other: 0 });
  // @ts-expect-error: a member of a member is missing
  assert.throws(() => check(options, { key: 0, steps: {} }), { message: /no option steps\.name/ });
});

test("options must be an object, and an inherited or undefined member is no excuse", () => {
  for (const options of ["key", 5000, { toString: "" }, { idempotencyKey: undefined }]) {
    assert.throws(() => check(options as { key?: string }, { key: 0 }), { code: "ERR_INVALID_ARGUMENT" });
  }
});

describe("an unknown option is rejected", { timeout: hangGuardMs }, () => {
  let site: Site;
  let s: Session;

  before(async () => {
    site = await Site.start();
    s = await site.agent("caller");
  });
  after(() => site.close());

  test("before a program connects", async () => {
    await assertAllReject({ connect: () => connect(typo), run: () => run(() => undefined, typo), tools: () => tools("tb::demo::crm", typo) });
    const nested = { agent: typo, worker: typo, service: typo, card: typo, filters: [typo] };
    for (const [name, value] of Object.entries(nested)) {
      await assert.rejects(connect({ [name]: value } as never), { message: new RegExp(`no option ${name}.idempotencyKey`) });
    }
    await assert.rejects(run(() => undefined, { connect: { card: { skills: [typo] } } as never }), { message: /no option connect\.card\.skills\.idempotencyKey/ });
  });

  test("by a session, and nothing is stored", async () => {
    const to: string = "tb::demo::absent";
    await assertAllReject({
      send: () => s.send(to, "", typo),
      post: () => s.post(to, "", typo),
      request: () => s.request(to, "", typo),
      sendMetric: () => s.sendMetric({ entries: [] }, typo),
      tasks: () => s.tasks(typo),
      createTask: () => s.createTask(typo),
      claimTask: () => s.claimTask("t", typo),
      completeTask: () => s.completeTask("t", typo),
      failTask: () => s.failTask("t", "", typo),
      rejectTask: () => s.rejectTask("t", "", typo),
      cancelTask: () => s.cancelTask("t", "", typo),
      retryTask: () => s.retryTask("t", typo),
      pauseTask: () => s.pauseTask("t", "", typo),
      resumeTask: () => s.resumeTask("t", typo),
      followTask: () => s.followTask("t", typo),
      waitTask: () => s.waitTask("t", typo),
      waitTasks: () => s.waitTasks(["t"], typo),
      unfollowTask: () => s.unfollowTask("t", typo),
      report: () => s.report(typo),
      keys: () => s.keys(typo),
      serve: () => s.serve(() => undefined, typo),
      upload: () => s.upload(new Blob(), typo),
      file: () => s.file("f", typo),
      attach: () => s.attach("t", typo),
      conversation: () => s.conversation("c", typo),
      conversations: () => s.conversations(typo).next(),
      renameConversation: () => s.renameConversation("c", "", typo),
      deleteConversation: () => s.deleteConversation("c", typo),
      questions: () => s.questions(typo).next(),
      call: () => s.call(to, "", typo),
      close: () => s.close(typo),
    } satisfies Uses<Session>);
    await assertAllReject({
      metric: () => s.sendMetric(typo),
      filters: () => s.setFilters([typo]),
      creation: () => s.createTask({}, typo),
      report: () => s.report({}, typo),
      frame: () => s.call({ case: "heartbeat", value: {} }, typo),
    });
    assert.deepEqual(await s.tasks(), []);
  });

  test("by keys, checkpoints and files", async () => {
    const [k, c, f] = [s.keys(), s.checkpoints, await s.upload(new Blob(["x"]))];
    await assertAllReject({
      get: () => k.get("k", typo),
      put: () => k.put("k", "v", typo),
      putIfAbsent: () => k.putIfAbsent("k", "v", typo),
      delete: () => k.delete("k", typo),
      compareAndSwap: () => k.compareAndSwap("k", "a", "b", typo),
      compareAndDelete: () => k.compareAndDelete("k", "a", typo),
      increment: () => k.increment("k", 1, typo),
      incrementWithin: () => k.incrementWithin("k", 1, 2, typo),
      addMember: () => k.addMember("k", "m", typo),
      countMembers: () => k.countMembers("k", typo),
      list: () => k.list("", typo).next(),
    } satisfies Uses<Keys>);
    await assertAllReject({ save: () => c.save("k", "v", typo), load: () => c.load("k", typo), delete: () => c.delete("k", typo), list: () => c.list("", typo) } satisfies Uses<Checkpoints>);
    await assertAllReject({
      link: () => f.link(typo),
      stream: () => f.stream(typo),
      bytes: () => f.bytes(typo),
      blob: () => f.blob(typo),
      text: () => f.text(typo),
      discard: () => f.discard(typo),
    } satisfies Uses<StoredFile>);
  });

  test("in the handlers of messages and tasks", async () => {
    const worker: Session = await site.agent("worker");
    const message = new Promise<Message>((resolve) => worker.on("message", resolve));
    await s.send(worker.address, "");
    const m: Message = await message;
    await assertAllReject({ nack: () => m.nack(typo), reply: () => m.reply("", typo) } satisfies Uses<Message>);
    const checked = new Promise<void>((resolve) => worker.serveTasks((task) => resolve(assertAllReject({ report: () => task.report(typo) } satisfies Uses<TaskRun>))));
    await s.createTask({ to: worker.address });
    await checked;
  });

  test("by a call, its child and its answer", async () => {
    const [worker, child] = [await site.agent("parent"), await site.agent("child")];
    await child.serve(() => undefined);
    const handler = async (c: Call): Promise<void> => {
      await assertAllReject({
        ...usesOfWriter(c),
        history: () => c.history(typo),
        ask: () => c.ask("", typo),
        sleep: () => c.sleep(1, typo),
        timeout: () => c.timeout(1, () => undefined, typo),
        callback: () => c.callback("paid", typo),
        messages: () => c.messages(typo),
        call: () => c.call(child.address, "", typo),
        tool: () => c.tool(child.address, "find", {}, typo),
        tools: () => c.tools(child.address, typo),
        schedule: () => c.schedule("", typo),
      } satisfies Uses<Call>);
      const callback = await c.callback("paid");
      await assertAllReject({ step: () => c.step(typo, () => undefined), send: () => c.send(child.address, "", typo), wait: () => callback.wait(typo) });
      await assertAllReject({
        get: () => c.state.get("k", typo),
        put: () => c.state.put("k", "v", typo),
        delete: () => c.state.delete("k", typo),
        list: () => c.state.list("", typo).next(),
      } satisfies Uses<CallState>);
      await c.step("write", (step: Step) => assertAllReject(usesOfWriter(step)));
      await assertAllReject(usesOfAnswer(await c.call(child.address, "")));
      await c.ask("done?");
    };
    await worker.serve(handler, { resumable: true, messages: true });
    const user: Session = await site.user("ann");
    const answer: Answer = await user.call(worker.address, "");
    await assertAllReject(usesOfAnswer(answer));
    await assert.rejects(answer.text(), { message: /done\?/ });
    const { value: question } = await user.questions().next();
    await assertAllReject({ reply: () => question?.reply("yes", typo) });
  });

  test("by the adapters", async () => {
    const transport = new AetherChatTransport({ session: s, to: "tb::demo::absent" });
    await assertAllReject({
      transport: () => new AetherChatTransport(typo),
      history: () => transport.history("chat", typo),
      follow: () => transport.follow({} as never, typo),
      serveAgent: () => serveAgent(s, { settings: {} }, typo),
    });
  });
});
