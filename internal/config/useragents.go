package config

import (
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// AgentPatterns lists agents as WORKSPACE::IMPLEMENTATION, where * stands for a segment. It is nil if
// its key is not set, and empty if the key lists no agent.
type AgentPatterns []string

// maxAgentPatterns bounds the list, because each send of a user scans it.
const maxAgentPatterns = 1024

func parseAgentPatterns(raw any) (AgentPatterns, error) {
	if raw == "" {
		return nil, nil
	}
	items, err := list(raw)
	if err != nil {
		return nil, err
	}
	if len(items) > maxAgentPatterns {
		return nil, fmt.Errorf("has %d agents; the limit is %d", len(items), maxAgentPatterns)
	}
	valid := func(segment string) bool { return segment == "*" || address.ValidSegment(segment) == nil }
	for i, item := range items {
		workspace, implementation, _ := strings.Cut(item, "::")
		if !valid(workspace) || !valid(implementation) {
			return nil, itemError(i, len(items), fmt.Errorf("%q is not WORKSPACE::IMPLEMENTATION, such as shop::assistant or *::assistant", printable(item)))
		}
	}
	return append(AgentPatterns{}, items...), nil
}

func (p AgentPatterns) text() string {
	if p != nil && len(p) == 0 {
		return "[]"
	}
	return strings.Join(p, ",")
}
