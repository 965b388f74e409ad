// The SDK's files import each other in one direction. An import of a type counts too.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { root } from "./server.js";

/** Each layer may import itself and the layers before it. Some files of the session lie outside the folders. */
const layers: string[][] = [
  ["gen"],
  ["base", "clock.ts", "dedupe.ts", "errors.ts", "events.ts", "ids.ts", "notices.ts", "version.ts"],
  ["connection", "acks.ts", "calls.ts", "connection.ts", "credential.ts", "environment.ts", "filters.ts", "frame.ts", "link.ts", "options.ts", "tab.ts", "uplink.ts"],
  ["messages", "inbox.ts", "message.ts", "outbox.ts", "requests.ts", "send.ts", "turns.ts"],
  ["calls"],
  ["services"],
  ["journal"],
  ["worker"],
  ["tasks"],
  ["session.ts"],
  ["index.ts", "main.ts"],
  ["ai"],
  ["agent"],
];
const maxFilesInFolder: number = 32;

const src: string = join(root, "web/sdk/src");
const files: string[] = readdirSync(src, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));

function importsOf(file: string): string[] {
  const specifiers = readFileSync(join(src, file), "utf8").matchAll(/\b(?:from|import)\s*\(?\s*["'](\.[^"']*)\.js["']/g);
  return [...specifiers].map(([, path]) => join(dirname(file), `${path}.ts`));
}

function layerOf(file: string): number {
  const [top = ""] = file.split("/");
  const layer: number = layers.findIndex((members) => members.includes(top));
  assert.notEqual(layer, -1, `move ${file} into a folder, or give it a layer`);
  return layer;
}

test("a file imports no later layer", () => {
  for (const file of files) {
    const own: number = layerOf(file);
    for (const other of importsOf(file)) assert.ok(layerOf(other) <= own, `${file} imports ${other}`);
  }
});

test("the imports form no circle", () => {
  const checked = new Set<string>();
  const visit = (file: string, path: string[]): void => {
    if (path.includes(file)) assert.fail([...path.slice(path.indexOf(file)), file].join(" imports "));
    if (checked.has(file)) return;
    for (const other of importsOf(file)) visit(other, [...path, file]);
    checked.add(file);
  };
  for (const file of files) visit(file, []);
});

test(`a folder has at most ${maxFilesInFolder} files side by side`, () => {
  for (const folder of new Set(files.map(dirname))) {
    const count: number = files.filter((file) => dirname(file) === folder).length;
    assert.ok(count <= maxFilesInFolder, `${join(src, folder)} has ${count} files`);
  }
});
