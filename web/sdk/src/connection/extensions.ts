import { AetherError } from "../errors.js";
import type { ConnectionAck } from "../gen/aether/v1/connection_pb.js";

/** The wire extensions that every session declares and requires; aether.v1.ExtensionDeclaration describes them. */
export const extensions: readonly string[] = [
  "urn:aether:apps",
  "urn:aether:calls",
  "urn:aether:delays",
  "urn:aether:deploys",
  "urn:aether:drain",
  "urn:aether:files",
  "urn:aether:flow",
  "urn:aether:jobs",
  "urn:aether:journal",
  "urn:aether:live",
  "urn:aether:outages",
  "urn:aether:reports",
  "urn:aether:schedules",
  "urn:aether:tasks",
  "urn:aether:viewers",
  "urn:aether:watchers",
];

export const editsExtension: string = "urn:aether:edits";
export const orderExtension: string = "urn:aether:order";
export const resultsExtension: string = "urn:aether:results";
export const triesExtension: string = "urn:aether:tries";

/** Every session declares these, and uses them only if the gateway `supports` them. */
export const optionalExtensions: readonly string[] = [
  editsExtension,
  orderExtension,
  resultsExtension,
  triesExtension,
];

/** Declared and required only in a session that recovers; see the option `recover`. */
export const recoveryExtension: string = "urn:aether:recovery";

/** Whether the gateway has accepted an extension for this session. */
export function supports(ack: ConnectionAck, extension: string): boolean {
  return ack.negotiatedExtensions.some(({ uri, supported }) => supported && uri === extension);
}

/** Throws a terminal error if the gateway has not accepted all of these extensions. */
export function requireExtensions(ack: ConnectionAck, required: readonly string[]): void {
  const missing: string[] = required.filter((uri: string): boolean => !supports(ack, uri));
  if (missing.length === 0) return;
  const message: string = `the gateway is older than 1.0.0, which this SDK requires: it lacks ${missing.join(", ")}; upgrade the gateway`;
  throw new AetherError("ERR_NOT_IMPLEMENTED", message, { terminal: true });
}
