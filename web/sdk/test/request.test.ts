// What a model gets of a request's bytes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readRequest } from "../src/agent/request.js";
import type { StoredFile } from "../src/index.js";

const name: string = "Hélène";
const marked: string = `\ufeff${name}`;
const read = (mediaType: string, data: Uint8Array): Promise<unknown> => readRequest({ mediaType, data, text: "", files: [] });

for (const [what, mediaType, data, text] of [
  ["UTF-8", "text/csv", Buffer.from(name), name],
  ["UTF-8 with a mark", "text/csv", Buffer.from(marked), name],
  ["UTF-16LE with a mark", "application/octet-stream", Buffer.from(marked, "utf16le"), name],
  ["UTF-16BE with a mark", "text/csv", Buffer.from(marked, "utf16le").swap16(), name],
  ["a mark that contradicts the charset", "text/csv; charset=windows-1252", Buffer.from(marked), name],
  ["a declared charset", 'text/csv; charset="windows-1252"', Buffer.from("e980", "hex"), "é€"],
  ["ISO-2022-JP, although that is valid UTF-8", "text/plain; charset=ISO-2022-JP", Buffer.from("1b2442467c4b5c1b2842", "hex"), "日本"],
  ["a string, which the SDKs send as UTF-8 under any charset", "text/plain; charset=iso-8859-1", Buffer.from(name), name],
  ["an export with a stray NUL", "text/csv", Buffer.from(`${name.repeat(10)}\0`), `${name.repeat(10)}\0`],
  ["UTF-8 under an unknown charset", "text/csv; charset=unknown", Buffer.from(name), name],
] as const) {
  test(`a model reads ${what}`, async () => {
    assert.deepEqual(await read(mediaType, data), [{ type: "text", text }]);
  });
}

for (const [what, mediaType, data] of [
  ["Windows-1252 without a charset", "text/csv", Buffer.from(name, "latin1")],
  ["Windows-1252 under the media type of Excel", "application/vnd.ms-excel", Buffer.from(name, "latin1")],
  ["Windows-1252 that is declared as UTF-8", "text/csv; charset=utf-8", Buffer.from(name, "latin1")],
  ["UTF-16 without a mark", "text/csv", Buffer.from("Helen", "utf16le")],
] as const) {
  test(`a model gets a notice in place of ${what}`, async () => {
    const text: string = `The file 'request' (${mediaType}, ${data.length} bytes) is attached, but you cannot read it, because it is not plain text in UTF-8. Ask for it in UTF-8.`;
    assert.deepEqual(await read(mediaType, data), [{ type: "text", text }]);
  });
}

test("a file follows its charset, even if it is valid UTF-8", async () => {
  const data: Uint8Array = Buffer.from("é");
  const file = { name: "a.txt", mediaType: "text/plain; charset=windows-1252", size: data.length, bytes: async () => data } as StoredFile;
  const parts: unknown = await readRequest({ mediaType: "", data: new Uint8Array(), text: "", files: [file] });
  assert.deepEqual(parts, [{ type: "text", text: "The file 'a.txt':\nÃ©" }]);
});

test("a model gets an image as a file, and a notice in place of other binary data", async () => {
  const data: Uint8Array = Buffer.from("89504e470d0a1a0a0000000d", "hex");
  assert.deepEqual(await read("image/png", data), [{ type: "file", mediaType: "image/png", filename: "request", data }]);
  const text: string = "The file 'request' (application/zip, 12 bytes) is attached, but you cannot read its format.";
  assert.deepEqual(await read("application/zip", data), [{ type: "text", text }]);
});
