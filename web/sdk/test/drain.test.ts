import assert from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { after, before, describe, test } from "node:test";
import type { AetherError, Session } from "../src/index.js";
import { connectIn } from "../src/session.js";
import { settled } from "./clock.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";
import { hangGuardMs } from "./server.js";
import { Site } from "./sessions.js";

test("an agent's close lets handlers send for 30 s, and reports those that it abandons", async () => {
  const b: Bench = bench();
  const errors: AetherError[] = [];
  const s: Session = await connectIn(b.env, {
    url: "http://gateway.test",
    token: "t",
    agent: { workspace: "demo", implementation: "echo", specifier: "1" },
    transport: () => b.gateway.transport,
    onListenerError: (e: unknown): void => void errors.push(e as AetherError),
  });
  s.on("message", async (m): Promise<void> => {
    await new Promise<void>((resolve): unknown => b.clock.after(12_000, resolve));
    await m.reply("late");
    await new Promise((): void => undefined);
  });
  b.gateway.stream.message("m1");
  await settled();
  const closed: Promise<unknown> = Promise.all([s.close(), s.close()]);
  await b.clock.advance(29_999);
  assert.deepEqual([s.state, b.gateway.stored.length, errors.length], ["connected", 1, 0]);
  await b.clock.advance(1);
  await closed;
  assert.deepEqual(errors.map((e: AetherError): unknown => e.details), [{ calls: "0", messages: "1" }]);
});

describe("SIGTERM", { concurrency: 3, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  test("ends run, which has held an error", async (t) => {
    const connect = { url: site.gateway.url, token: site.gateway.agent("run"), agent: { workspace: "demo", implementation: "run", specifier: "1" }, connectTimeoutMs: 50_000 };
    const program: string = `
      import { run } from ${JSON.stringify(new URL("../src/index.js", import.meta.url))};
      await run((call) => call.sleep(1).then(() => typo), ${JSON.stringify({ connect })});
      process.exit(7);`;
    const child: ChildProcess = spawn(process.execPath, ["--input-type=module", "--eval", program], { stdio: "ignore" });
    t.after((): boolean => child.kill("SIGKILL"));
    const exited: Promise<unknown[]> = once(child, "exit");
    const answer = await (await site.user("run")).call("ag::demo::run::1", "");
    for await (const event of answer) if (event.held) break;
    child.kill("SIGTERM");
    assert.deepEqual([answer.held, await exited], [true, [7, null]]);
  });

  const cases: [name: string, extra: string, exit: unknown[]][] = [
    ["drains", "", [0, null]],
    ["still-ends-a-busy-process", "setInterval(() => {}, 1000);", [null, "SIGTERM"]],
    ["is-left-to-a-listener", `process.once("SIGTERM", async () => { await worker.close(); setTimeout(() => process.exit(7), 1500); });`, [7, null]],
  ];
  for (const [implementation, extra, exit] of cases) {
    test(implementation, async (t) => {
      const options = { url: site.gateway.url, token: site.gateway.agent(implementation), agent: { workspace: "demo", implementation, specifier: "1" } };
      // The handler answers once the session has begun to close.
      const program: string = `
        import { connect } from ${JSON.stringify(new URL("../src/index.js", import.meta.url))};
        const worker = await connect({ ...${JSON.stringify(options)}, connectTimeoutMs: 50_000 });
        ${extra}
        await worker.serve(async (call) => {
          console.log("running");
          while ((await worker.serve(() => {}).catch((e) => e.code)) !== "CLIENT_CLOSED") await new Promise((r) => setTimeout(r, 10));
          await call.write("whole");
        });`;
      const child: ChildProcess = spawn(process.execPath, ["--input-type=module", "--eval", program], { stdio: ["ignore", "pipe", "inherit"] });
      t.after((): boolean => child.kill("SIGKILL"));
      const [running, exited] = [once(createInterface(child.stdout as Readable), "line"), once(child, "exit")];
      const answer = await (await site.user(implementation)).call(`ag::demo::${implementation}::1`, "");
      await running;
      child.kill("SIGTERM");
      assert.deepEqual(await exited, exit);
      assert.equal(await answer.text(), "whole");
    });
  }
});
