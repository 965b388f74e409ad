/**
 * Connects the chat classes of the Vercel AI SDK to an agent. Only the types come from the package `ai`.
 *
 * @packageDocumentation
 */
export type { EditPreview } from "./edits.js";
export type { FollowedChat, FollowOptions } from "./follow.js";
export type { CallMessage, CallMetadata } from "./parts.js";
export type { ChatTransportOptions, History } from "./transport.js";
export { AetherChatTransport } from "./transport.js";
