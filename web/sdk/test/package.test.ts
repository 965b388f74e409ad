import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, describe, test } from "node:test";
import { promisify } from "node:util";
import { root } from "./server.js";
import { Site } from "./sessions.js";

const manifest = (dir: string): Record<string, unknown> => JSON.parse(readFileSync(join(dir, "package.json"), "utf8"));

test("the repository's root describes the same package as web/sdk", () => {
  const [outer, inner] = [manifest(root), manifest(join(root, "web/sdk"))];
  for (const field of ["name", "version", "license", "type", "sideEffects", "engines", "dependencies", "peerDependencies", "peerDependenciesMeta"]) {
    assert.deepEqual(outer[field], inner[field], field);
  }
  assert.deepEqual(outer["exports"], JSON.parse(JSON.stringify(inner["exports"]).replaceAll(':"./', ':"./web/sdk/')));
});

/** A user's program. It is compiled against the installed types, without the package `ai`. */
const program: string = `
import { type Answer, connect } from "@aether-gateway/sdk";
import { AetherChatTransport } from "@aether-gateway/sdk/ai";
import { TaskStatus } from "@aether-gateway/sdk/gen/aether/v1/task_pb";
declare const process: { argv: [string, string, string, string] };

const session = await connect({ url: process.argv[2], token: process.argv[3], user: "ann", connectTimeoutMs: 50_000 });
const answer: Answer = await session.call("ag::demo::shout::1", "hello");
console.log(await answer.text(), TaskStatus[(await session.task(answer.id)).status], AetherChatTransport.name);
await session.close();
`;

describe("an installed package runs a call", { timeout: 600_000 }, () => {
  const temp: string = mkdtempSync(join(tmpdir(), "aether-package-"));
  const repository: string = join(temp, "repository");
  let site: Site;

  async function run(cwd: string, command: string, ...args: string[]): Promise<string> {
    // The variables of an enclosing npm script or git hook point at the checkout.
    const inherited = Object.entries(process.env).filter(([name]) => !/^(GIT_|npm_(package|lifecycle|config_(local_prefix|workspace)))/.test(name));
    const env = { ...Object.fromEntries(inherited), npm_config_prefer_offline: "true", npm_config_audit: "false", npm_config_update_notifier: "false" };
    return (await promisify(execFile)(command, args, { cwd, env })).stdout.trim();
  }

  async function installAndCall(name: string, spec: string): Promise<void> {
    const app: string = join(temp, name);
    mkdirSync(app);
    writeFileSync(join(app, "package.json"), '{ "type": "module" }');
    writeFileSync(join(app, "main.ts"), program);
    await run(app, "npm", "install", spec);
    assert.ok(!existsSync(join(app, "node_modules/ai")), "the optional peer is not installed");
    await run(app, join(root, "node_modules/.bin/tsc"), "--strict", "--skipLibCheck", "--module", "nodenext", "main.ts");
    assert.equal(await run(app, process.execPath, "main.js", site.gateway.url, site.gateway.user("ann")), "HELLO COMPLETED AetherChatTransport");
  }

  // The tests use a copy of the working tree, because packing rebuilds the files that other tests run.
  before(async () => {
    const files: string[] = (await run(root, "git", "ls-files", "--cached", "--others", "--exclude-standard", ":!*.go")).split("\n");
    for (const file of files.filter((f) => existsSync(join(root, f)))) {
      mkdirSync(dirname(join(repository, file)), { recursive: true });
      copyFileSync(join(root, file), join(repository, file));
    }
    await run(repository, "git", "init");
    await run(repository, "git", "add", ".");
    await run(repository, "git", "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", "commit", "-qm", "test");
    site = await Site.start();
    await (await site.agent("shout")).serve((call) => call.write(call.text.toUpperCase()));
  });
  after(async () => {
    await site?.close();
    rmSync(temp, { recursive: true, force: true });
  });

  test("from a tarball of npm pack", async () => {
    symlinkSync(join(root, "node_modules"), join(repository, "node_modules"));
    const tarball: string = await run(join(repository, "web/sdk"), "npm", "pack", "--silent");
    await installAndCall("from-tarball", join(repository, "web/sdk", tarball));
  });

  test("from a git URL", () => installAndCall("from-git", `git+file://${repository}`));
});
