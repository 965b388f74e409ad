package client

import aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"

// Card describes an agent to its callers. An agent that connects with [Options.Card] and runs
// [Client.Serve] can be called by A2A and MCP. The gateway keeps the card while the agent is offline.
//
// An agent that starts on demand has no card until it has run once, unless you register the card.
type Card = aetherv1.AgentCard

// Skill is one ability on a [Card]. Its Id is required.
type Skill = aetherv1.AgentSkill
