// Builds the SDK into the named file: one module that a page imports without a bundler.
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

await build({
  absWorkingDir: dirname(fileURLToPath(import.meta.url)),
  entryPoints: ["src/index.ts"],
  outfile: resolve(process.argv[2]),
  bundle: true,
  format: "esm",
  target: "es2022",
  minify: true,
  legalComments: "none",
  banner: { js: "/*! @aether-gateway/sdk (Apache-2.0); generated, do not edit. With @noble/hashes (MIT), @bufbuild/protobuf (Apache-2.0 AND BSD-3-Clause), @connectrpc/connect (Apache-2.0) */" },
  logLevel: "warning",
});
