import assert from "node:assert/strict";
import { test } from "node:test";
import { describeFailure } from "../src/calls/traceback.js";
import { AetherError } from "../src/errors.js";
import { drop } from "../src/messages/retry.js";

function askModel(): Error {
  return new RangeError("x".repeat(100_000));
}

test("a traceback has the frames of a step's error, and is bounded", () => {
  const cause: Error = askModel();
  cause.cause = cause;
  const { reason, failure } = describeFailure(new AetherError("CLIENT_STEP_FAILED", "the step failed", { cause }));
  assert.equal(reason, "the step failed");
  assert.match(failure?.traceback ?? "", /Caused by: RangeError: x.*\n +at askModel/);
  assert.ok((failure?.traceback ?? "").length <= 16 << 10);
});

test("only the text of an unwrapped drop is chosen for the caller", () => {
  const thrown: unknown[] = [drop("sorry"), new Error("secret", { cause: drop("sorry") }), "secret"];
  assert.deepEqual(thrown.map((error: unknown) => describeFailure(error).failure?.chosen), [true, false, false]);
});
