/**
 * Serves an agent of the Vercel AI SDK. It needs the package `ai`.
 *
 * @packageDocumentation
 */
export type { AgentOptions } from "./serve.js";
export { serveAgent } from "./serve.js";
