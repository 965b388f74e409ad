import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import type { AetherError } from "../src/index.js";
import { extendedBench } from "./gateway.js";

const to = "us::bob::tab";
const describe = (e: AetherError): string => `${e.code} ${e.details["reason"]} after ${(e.cause as AetherError)?.code}`;

for (const [code, offlineMs] of [["CLIENT_UNKNOWN_OUTCOME", 31_000], ["ERR_PERMISSION_DENIED", 0]] as const) {
  test(`a switch that ends with ${code} fails only what was meant for its workspace`, async () => {
    const { clock, gateway, connect } = extendedBench();
    const session = await connect({ workspace: "old", maxPending: 3, maxBackoffMs: 1000 });
    const executed: string[] = [];
    gateway.answer = (frame) => {
      if (frame.case === "switchWorkspace" && frame.value.newWorkspaceId === "new") return [{ case: "error", value: { code: "ERR_PERMISSION_DENIED" } }];
      if (frame.case !== "taskQuery" && frame.case !== "awaitReplies") executed.push(frame.case === "send" ? frame.value.messageId : String(frame.case));
      return undefined;
    };
    gateway.refuse = () => {
      if (clock.now() < offlineMs) throw new ConnectError("offline", Code.Unavailable);
    };
    gateway.stream.cut();
    await clock.advance(0);

    const failures: string[] = [];
    const failed = (error: AetherError): void => void failures.push(describe(error));
    session.on("postFailed", failed);
    void session.send(to, "", { messageId: "before" });
    const switched = assert.rejects(session.switchWorkspace("new"), { code });
    await clock.advance(offlineMs / 2);
    void session.post(to, "");
    session.send(to, "").catch(failed);
    session.request(to, "").catch(failed); // it waits for room in the queue
    session.createTask({ type: "job", pool: "workers" }).catch(failed);
    session.call({ case: "conversationOp", value: {} }).catch(failed);
    session.upload(new Blob(["x"])).catch(failed);
    void session.setFilters([]);
    void session.switchWorkspace("third");
    void session.send(to, "", { messageId: "after" });
    await clock.advance(offlineMs / 2 + 2000);

    await switched;
    assert.deepEqual(executed.filter((name) => name !== "updateFilters"), ["before", "switchWorkspace", "after"]);
    assert.ok(executed.includes("updateFilters"));
    assert.deepEqual(failures, Array(6).fill(`CLIENT_NOT_SENT switch_failed after ${code}`));
  });
}
