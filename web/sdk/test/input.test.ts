import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody } from "../src/calls/content.js";

for (const [charset, hex, text] of [
  ["UTF-16", "feff00fc", "ü"],
  ["utf-16", "fffefc00", "ü"],
  ["windows-1252", "3580", "5€"],
  ["unknown", "c3bc", "ü"],
] as const) {
  test(`a callback's body ${hex} in the charset ${charset}`, () => {
    assert.equal(decodeBody(`text/plain; charset=${charset}`, Buffer.from(hex, "hex")), text);
  });
}
