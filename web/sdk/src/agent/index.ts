/**
 * Serves an agent of the Vercel AI SDK. It needs the package `ai`.
 *
 * @packageDocumentation
 */
export type { AgentOptions, Approvers } from "./serve.js";
export { CALLER, serveAgent } from "./serve.js";
export { tools } from "./toolserver.js";
