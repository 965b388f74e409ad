// Makes the test's pages: node harness/bundle.mjs DIRECTORY.

import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const [, , to] = process.argv;
const pages = fileURLToPath(new URL('../pages/', import.meta.url));
copyFileSync(path.join(pages, 'index.html'), path.join(to, 'index.html'));
await build({
  entryPoints: [path.join(pages, 'sdk.mjs')],
  outfile: path.join(to, 'sdk.js'),
  bundle: true,
  format: 'esm',
  target: 'es2022',
  conditions: ['source'],
  logLevel: 'warning',
});

const example = fileURLToPath(new URL('../../../examples/shop/web/', import.meta.url));
await build({
  entryPoints: ['main.tsx', 'style.css', 'index.html'].map((file) => path.join(example, file)),
  outdir: path.join(to, 'shop'),
  loader: { '.html': 'copy' },
  bundle: true,
  minify: true,
  format: 'esm',
  target: 'es2022',
  conditions: ['source'],
  logLevel: 'warning',
});
