// Lets a test begin calls of version 0, as a handler of 1.0.0 without `strict` did. The SDK has no option for that.
import type { ServeOptions } from "../src/worker/serve.js";
import { Serving } from "../src/worker/serve.js";

const marker: symbol = Symbol("version 0");

/** Options of `serve` or `serveAgent`. They may be spread into other options. */
export const versionZero: object = { [marker]: true };

const serving = Serving.prototype as unknown as { versionOf(options: ServeOptions): number };
const { versionOf } = serving;
serving.versionOf = function (this: Serving, options: ServeOptions): number {
  return marker in options ? 0 : versionOf.call(this, options);
};
