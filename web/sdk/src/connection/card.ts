import type { MessageInitShape } from "@bufbuild/protobuf";
import type { AgentCardSchema } from "../gen/aether/v1/card_pb.js";

/** One ability of an agent. */
export interface Skill {
  /** Unique within the card. */
  id: string;
  /** The default is the id. */
  name?: string;
  description?: string;
  tags?: string[];
  /** Example requests. */
  examples?: string[];
}

/**
 * Describes an agent to its callers. An agent that connects with a card and serves calls can be called by A2A and MCP.
 * The gateway keeps the card while the agent is offline.
 */
export interface Card {
  /** The default is the name of the implementation. */
  name?: string;
  description?: string;
  version?: string;
  skills?: Skill[];
  /** The media types that the agent accepts; default `text/plain`. */
  inputModes?: string[];
  /** The media types that the agent produces; default `text/plain`. */
  outputModes?: string[];
  /** A JSON Schema of the input. The gateway shows it and does not enforce it. */
  inputSchema?: object;
  /** The attempts of a call over HTTP; at most 100. */
  maxAttempts?: number;
  /** The card can be read without a credential, if the gateway's `http.public_cards` allows it. */
  public?: boolean;
}

/** The wire form of a card. The gateway checks it. */
export function encodeCard(card: Card | undefined): MessageInitShape<typeof AgentCardSchema> | undefined {
  return card && { ...card, inputSchema: card.inputSchema ? JSON.stringify(card.inputSchema) : "" };
}
