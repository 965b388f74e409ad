// Bundles the tests, since Node 20 reads no TypeScript, and runs them.
import { spawnSync } from "node:child_process";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const here = dirname(fileURLToPath(import.meta.url));
const out = await mkdtemp(join(tmpdir(), "console-test-"));
try {
  const tests = (await readdir(here)).filter((name) => /\.test\.tsx?$/.test(name));
  await build({
    entryPoints: tests.map((name) => join(here, name)), outdir: out, outExtension: { ".js": ".mjs" },
    bundle: true, platform: "node", format: "esm", target: "node20", conditions: ["source"], jsx: "automatic", jsxImportSource: "preact", logLevel: "warning",
  });
  process.exitCode = spawnSync(process.execPath, ["--test-reporter=spec", "--test", out], { stdio: "inherit" }).status ?? 1;
} finally {
  await rm(out, { recursive: true });
}
