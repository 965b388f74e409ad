import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { AetherBrowser } from "../src/gen/aether/v1/browser_pb.js";
import { AckMode } from "../src/gen/aether/v1/connection_pb.js";
import type { TaskAssignment } from "../src/gen/aether/v1/task_pb.js";
import { connect, launchOptions } from "../src/index.js";
import { hangGuardMs } from "./server.js";
import { Site } from "./sessions.js";

test("launchOptions needs the HTTP URL of a gateway that is not the local default", () => {
  const env = { AETHER_TOKEN: "t", AETHER_WORKSPACE: "w", AETHER_IMPLEMENTATION: "i" };
  assert.deepEqual(launchOptions(env), { url: ["http://127.0.0.1:8080"], token: "t", worker: { workspace: "w", implementation: "i" } });
  assert.throws(() => launchOptions({ ...env, AETHER_ADDR: "gateway.test:50051" }), { code: "ERR_INVALID_ARGUMENT", message: "AETHER_URL is not set" });
});

describe("a launched worker", { timeout: hangGuardMs }, () => {
  let site: Site;
  let launches: AsyncGenerator<TaskAssignment>;

  /** Connects an orchestrator, and yields its assignments. */
  async function* orchestrate(): AsyncGenerator<TaskAssignment> {
    const client = createClient(AetherBrowser, createGrpcWebTransport({ baseUrl: site.gateway.url }));
    const identity = { case: "orchestrator" as const, value: { implementation: "local", specifier: "1", supportedProfiles: ["node"] } };
    const headers = { authorization: `Bearer ${site.gateway.orchestrator()}` };
    for await (const { payload } of client.subscribe({ init: { identity, delivery: { ackMode: AckMode.CLIENT } } }, { headers })) {
      if (payload.case === "taskAssignment") yield payload.value;
    }
  }

  before(async () => {
    site = await Site.start();
    launches = orchestrate();
    await site.gateway.command("impl", "register", "--impl", "lazy", "--profile", "node");
  });
  after(() => site.close());

  test("connects without options", async () => {
    await assert.rejects(connect(), { code: "ERR_INVALID_ARGUMENT", message: /gateway run/ });
    await site.gateway.command("impl", "register", "--impl", "bare", "--profile", "node");
    const answer = await (await site.user("ann")).call("tb::demo::bare", "awake");
    const a: TaskAssignment = (await launches.next()).value;
    const env = { AETHER_URL: site.gateway.url, AETHER_TASK_TOKEN: a.launchParams["auth_token"], AETHER_IDENTITY: a.assignedTo };
    Object.assign(process.env, env);
    const worker = await connect();
    for (const name of Object.keys(env)) delete process.env[name];
    await worker.serve((call) => call.write(call.text));
    assert.equal(await answer.text(), "awake");
    await worker.close();
  });

  test("a program that names its identity reads the environment, unless it names a gateway", async (t) => {
    const env = { AETHER_URL: site.gateway.url, AETHER_TOKEN: site.gateway.user("bob") };
    Object.assign(process.env, env);
    t.after((): void => {
      for (const name of Object.keys(env)) delete process.env[name];
    });
    const bob = await connect({ user: "bob", windowId: "w" });
    assert.equal(bob.address, "us::bob::w");
    await bob.close();
    await (await connect({ user: "eve", token: site.gateway.user("eve") })).close();
    await assert.rejects(connect({ user: "bob", url: site.gateway.url }), { message: "either token or tokenProvider is needed" });
  });

  test("tells its launcher which process uses the task token", async (t) => {
    const directory: string = mkdtempSync(join(tmpdir(), "aether-"));
    t.after(() => rmSync(directory, { recursive: true }));
    const file: string = join(directory, "pids");
    writeFileSync(file, "1\n");
    await site.gateway.command("impl", "register", "--impl", "announced", "--profile", "node");
    const answer = await (await site.user("ann")).call("tb::demo::announced", "awake");
    const a: TaskAssignment = (await launches.next()).value;
    const env = { AETHER_URL: site.gateway.url, AETHER_TASK_TOKEN: a.launchParams["auth_token"], AETHER_IDENTITY: a.assignedTo, AETHER_PID_FILE: file };
    Object.assign(process.env, env);
    t.after(() => {
      for (const name of Object.keys(env)) delete process.env[name];
    });
    await site.user("bob");
    const worker = await connect({ ...launchOptions(process.env), maxTasks: 1 });
    assert.equal(readFileSync(file, "utf8"), `1\n${process.pid}\n`);
    await worker.serve((call) => call.write(call.text));
    await answer.text();
    await worker.close();
  });

  for (const to of ["ag::demo::lazy::1", "tu::demo::lazy::1", "tb::demo::lazy"]) {
    test(`answers a call to ${to}, and its close completes the launch`, async () => {
      const answer = await (await site.user("ann")).call(to, "awake");
      const a: TaskAssignment = (await launches.next()).value;
      const worker = await site.open(
        launchOptions({
          AETHER_URL: site.gateway.url,
          AETHER_TOKEN: "",
          AETHER_TASK_TOKEN: a.launchParams["auth_token"],
          AETHER_IDENTITY: a.assignedTo,
          AETHER_WORKSPACE: a.workspace,
          AETHER_IMPLEMENTATION: a.targetImplementation,
          AETHER_SPECIFIER: a.specifier,
        }),
      );
      await worker.serve((call) => call.write(call.text));
      assert.equal(await answer.text(), "awake");
      await worker.close();
      let shown: string;
      do shown = await site.gateway.command("tasks", "show", a.taskId);
      while (!/completed|failed/.test(shown));
      assert.doesNotMatch(shown, /failed/);
    });
  }
});
