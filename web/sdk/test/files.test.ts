import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { Answer, AnswerEvent, Call, CallHandler, Session, StoredFile } from "../src/index.js";
import { hangGuardMs } from "./server.js";
import { Site } from "./sessions.js";

describe("files", { concurrency: 4, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  const serve = async (name: string, handler: CallHandler): Promise<unknown> => (await site.replica(name)).serve(handler, { resumable: true });
  const large: string = "é".repeat(600_000);
  // The parts share their memory.
  const tooLarge: Blob = new Blob([...Array<Blob>(100).fill(new Blob([new Uint8Array(1 << 20)])), "x"]);

  test("large content needs no change of the program", async () => {
    let runs: number = 0;
    await serve("echo", (call: Call) => call.writeData("text/csv", call.text + ++runs));
    await serve("large", async (call: Call) => {
      const result: string = await call.step("copy", (): string => call.text + ++runs);
      void call.writeData("text/html", result);
      await (await call.call("tb::demo::echo", call.text, { relay: true })).text();
      await call.write(String((await call.ask("More?")).text === large && result === `${large}1`));
    });
    const user: Session = await site.user("ann");
    const answer: Answer = await user.call("tb::demo::large", large);
    await assert.rejects(answer.text(), { code: "CLIENT_NEEDS_INPUT" });
    await answer.reply(large);
    assert.equal(await answer.text(), "true");
    const parts: AnswerEvent[] = [];
    for await (const e of await user.attach(answer.id)) if (e.kind === "data") parts.push(e);
    assert.deepEqual(parts.map((e: AnswerEvent): string => `${e.mediaType} ${e.data.length}`), ["text/html 1200001", "text/csv 1200001"]);
    assert.equal(runs, 2);
  });

  test("an attachment is in the history, and only its readers get a link", async () => {
    await serve("return", async (call: Call) => call.writeFile((call.files[0] ?? (await call.history())[0]?.files?.[0]) as StoredFile));
    const [user, other] = [await site.user("bob"), await site.user("eve")];
    await (await user.call("tb::demo::return", "", { contextId: "c", files: [new File([large], "a.html", { type: "text/html" })] })).text();
    const answer: Answer = await user.call("tb::demo::return", "", { contextId: "c" });
    await answer.text();
    const file = answer.files[0] as StoredFile;
    assert.deepEqual([file.name, file.mediaType, (await new Response(file.stream()).text()) === large], ["a.html", "text/html", true]);
    assert.equal((await fetch(await file.link(), { method: "HEAD" })).headers.get("content-disposition"), "attachment; filename=a.html");
    await assert.rejects(other.file(file.id, { callId: answer.id }), { code: "ERR_NOT_FOUND" });
    await assert.rejects(other.call("tb::demo::return", "", { files: [file] }), { code: "ERR_PERMISSION_DENIED" });
  });

  test("a rejected file reaches the handler, or fails the call of one that does not wait", async () => {
    await serve("huge", async (call: Call) => {
      const written: Promise<void> = call.writeFile(tooLarge);
      if (call.text === "wait") await written.catch((e: Error) => call.write(e.message));
    });
    const user: Session = await site.user("cy");
    assert.match(await (await user.call("tb::demo::huge", "wait")).text(), /files.max_size/);
    await assert.rejects((await user.call("tb::demo::huge", "")).text(), { code: "CLIENT_CALL_FAILED", message: /files.max_size/ });
  });
});
