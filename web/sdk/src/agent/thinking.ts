// Anthropic binds a thinking block to all messages before it, and rejects a request in which those differ.
// They do differ when a pending result is replaced, or when calls overlap. So each block carries the digest
// of its prefix, which is the messages of the calls before its own, and the model gets it only behind that prefix.
import type { ModelMessage, ProviderMetadata } from "ai";

/** A part of a model's stream. */
interface Part {
  type: string;
  id?: string;
  providerMetadata?: ProviderMetadata;
}

/** The providers that serve Anthropic's models. The reasoning of any other stays, because its tool calls need it. */
const providers: readonly string[] = ["anthropic", "bedrock", "amazonBedrock"];

const isBound = (metadata: ProviderMetadata = {}): boolean => providers.some((name) => name in metadata);
const isOutdated = (metadata: ProviderMetadata | undefined, prefix: string): boolean => isBound(metadata) && metadata?.["aether"]?.["prefix"] !== prefix;
const isReasoning = (part: Part): boolean => part.type.startsWith("reasoning-");

/** Marks the thinking of a new response. The AI SDK copies the mark into its message. */
export function withPrefix<P extends Part>(parts: readonly P[], prefix: string): P[] {
  return parts.map((part) => {
    if (!isReasoning(part) || !isBound(part.providerMetadata)) return part;
    return { ...part, providerMetadata: { ...part.providerMetadata, aether: { prefix } } };
  });
}

/** Returns a stored response without the thinking that belongs to another prefix. */
export function validParts<P extends Part>(parts: readonly P[], prefix: string): P[] {
  const outdated = new Set(parts.filter((part) => isReasoning(part) && isOutdated(part.providerMetadata, prefix)).map((part) => part.id));
  return parts.filter((part) => !isReasoning(part) || !outdated.has(part.id));
}

/** Returns a call's messages without the thinking that belongs to another prefix. */
export function validMessages(messages: readonly ModelMessage[], prefix: string): ModelMessage[] {
  return messages.flatMap((message): ModelMessage[] => {
    if (message.role !== "assistant" || typeof message.content === "string") return [message];
    const content = message.content.filter((part) => part.type !== "reasoning" || !isOutdated(part.providerOptions, prefix));
    return content.length > 0 ? [{ ...message, content }] : [];
  });
}
