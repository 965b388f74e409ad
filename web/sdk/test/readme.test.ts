import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { test } from "node:test";
import { connect } from "../src/index.js";
import { Gateway, hangGuardMs, root } from "./server.js";

// Beside the package: there it finds itself by its name.
const dir = fileURLToPath(new URL("../readme/", import.meta.url));

/** Runs a program of the page; resolves when it has ended, or has printed what is waited for. */
function program(name: string, source: string, env: Record<string, string>, until?: RegExp): Promise<{ output: string; end(): void }> {
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, name), source);
  const child = spawn(process.execPath, [join(dir, name)], { env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "pipe"] });
  return new Promise((resolve, reject) => {
    let output = "";
    const done = () => resolve({ output, end: () => void child.kill() });
    const more = (b: Buffer) => {
      output += b.toString();
      if (until?.test(output)) done();
    };
    child.stdout.on("data", more);
    child.stderr.on("data", more);
    child.on("close", (code) => (code === 0 ? done() : reject(new Error(`${name} ended with ${code}:\n${output}`))));
  });
}

test("the programs of the README, and the guide's worker, do what they show", { timeout: hangGuardMs }, async (t) => {
  const page = readFileSync(join(root, "web/sdk/README.md"), "utf8");
  const [ask, agent] = [...page.matchAll(/^```js\n(.*?)^```$/gms)].map((m) => m[1] as string);
  const [shown] = [...page.matchAll(/^```console\n\$ [^\n]*\n(.*?)^```$/gms)].map((m) => m[1] as string);
  const guide: string = readFileSync(join(root, "docs/build/typescript.md"), "utf8");
  const worker: string | undefined = guide.match(/^## Messages and workers$.*?^```js\n(.*?)^```$/ms)?.[1];
  assert.ok(ask && agent && worker && shown);
  const gateway = await Gateway.start();
  try {
    const echo = await program("agent.mjs", agent, { AETHER_URL: gateway.url, AETHER_TOKEN: gateway.agent("echo") }, /connected as/);
    const { output } = await program("ask.mjs", ask, { AETHER_URL: gateway.url, AETHER_TOKEN: gateway.user("alice") });
    echo.end();
    // The window is another one each time, and an answer may come before or after "stored".
    const lines = (s: string) =>
      s
        .replace(/us::alice::[0-9a-f]{16}/, "us::alice::WINDOW")
        .trim()
        .split("\n")
        .map((line) => line.trim())
        .sort();
    assert.deepEqual(lines(output), lines(shown));

    const env = { AETHER_URL: gateway.url, AETHER_TOKEN: gateway.worker("counter"), AETHER_WORKSPACE: "demo", AETHER_IMPLEMENTATION: "counter" };
    const counter = await program("worker.mjs", worker, env, /connected as/);
    t.after(counter.end);
    const user = await connect({ url: gateway.url, token: gateway.user("alice"), user: "alice" });
    t.after(() => user.close({ timeoutMs: 1 }));
    assert.equal((await user.request("tb::demo::counter", "")).text(), "job 1");
    assert.equal(await (await user.call("tb::demo::counter", "a bcd")).text(), "1 3 ");
  } finally {
    await gateway.close();
  }
});
