// Builds the page into a directory: internal/api/console/assets, or the one that is named.
// The same sources and the same versions of the tools give the same bytes.
import { createHash } from "node:crypto";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const here = dirname(fileURLToPath(import.meta.url));
const out = resolve(process.argv[2] ?? join(here, "../../internal/api/console/assets"));

const hash = (bytes) => createHash("sha256").update(bytes).digest("hex").slice(0, 8).toUpperCase();

const result = await build({
  absWorkingDir: here,
  entryPoints: { console: "src/main.tsx" },
  bundle: true,
  write: false,
  outdir: "/out",
  format: "esm",
  target: "es2022",
  conditions: ["source"],
  jsx: "automatic",
  jsxImportSource: "preact",
  minify: true,
  charset: "utf8",
  legalComments: "none",
  banner: { js: "/*! With Preact, markdown-it, linkify-it, mdurl, punycode.js, sugar-high, uc.micro, @noble/hashes (MIT), entities (BSD-2-Clause), @bufbuild/protobuf (Apache-2.0 AND BSD-3-Clause), @connectrpc/connect (Apache-2.0) */" },
  logLevel: "warning",
});

const files = new Map();
for (const file of result.outputFiles) {
  const extension = file.path.split(".").pop();
  files.set(extension, { name: `console-${hash(file.contents)}.${extension}`, bytes: file.contents });
}
const icon = await readFile(join(here, "src/icon.svg"));
files.set("svg", { name: `icon-${hash(icon)}.svg`, bytes: icon });

let page = await readFile(join(here, "src/index.html"), "utf8");
for (const [extension, file] of files) page = page.replace(`{{${extension}}}`, `/assets/${file.name}`);

await rm(out, { recursive: true, force: true });
await mkdir(out, { recursive: true });
await writeFile(join(out, "index.html"), page);
for (const file of files.values()) await writeFile(join(out, file.name), file.bytes);
