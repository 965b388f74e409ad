// Package card checks, stores and resolves the cards of agents, and maps addresses to URLs.
//
// It knows no protocol's form of a card, and decides no permissions.
package card

import (
	"encoding/json"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a card. A card beyond them is rejected.
const (
	maxSummary  = 64 << 10
	maxDocument = 256 << 10
	maxAttempts = 100
)

func invalid(format string, args ...any) *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, "card: "+format, args...)
}

// encode validates a card, and returns its encoding without the document.
func encode(c *aetherv1.AgentCard) ([]byte, *wireerr.Error) {
	if c == nil {
		return nil, invalid("it is missing")
	}
	summary := proto.CloneOf(c)
	summary.Document = nil
	encoded, err := proto.MarshalOptions{Deterministic: true}.Marshal(summary)
	_, known := aetherv1.AgentCard_Protocol_name[int32(c.GetProtocol())]
	switch document := c.GetDocument(); {
	case err != nil:
		return nil, invalid("a text is not valid UTF-8")
	case len(encoded) > maxSummary:
		return nil, invalid("it has %d bytes; the limit is %d", len(encoded), maxSummary)
	case !known:
		return nil, invalid("protocol %d is unknown", c.GetProtocol())
	case len(document) > maxDocument:
		return nil, invalid("the document has %d bytes; the limit is %d", len(document), maxDocument)
	case len(document) > 0 && !joined(c):
		return nil, invalid("a document needs a protocol")
	case len(document) > 0 && !json.Valid(document):
		return nil, invalid("the document is not valid JSON")
	case c.GetInputSchema() != "" && !json.Valid([]byte(c.GetInputSchema())):
		return nil, invalid("input_schema is not valid JSON")
	case c.GetMaxAttempts() > maxAttempts:
		return nil, invalid("max_attempts must be 0 to %d", maxAttempts)
	}
	ids := map[string]bool{}
	for _, skill := range c.GetSkills() {
		if skill.GetId() == "" || ids[skill.GetId()] {
			return nil, invalid("each skill needs an id of its own; %.64q is empty or repeated", skill.GetId())
		}
		ids[skill.GetId()] = true
	}
	return encoded, nil
}

// joined reports whether a card is that of a joined server.
func joined(c *aetherv1.AgentCard) bool {
	return c.GetProtocol() != aetherv1.AgentCard_PROTOCOL_UNSPECIFIED
}
