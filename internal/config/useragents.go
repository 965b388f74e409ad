package config

import (
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// AgentPatterns lists agents as WORKSPACE::IMPLEMENTATION, where * stands for a segment. An entry may end
// in ::{user} or ::{role}, and may then begin with ag:: or tu::. The list is nil if its key is not set, and empty if the key lists no agent.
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
	for i, item := range items {
		err := checkAgentPattern(item)
		// A list in brackets is not valid YAML with a bare placeholder, so [list] has split it at its commas.
		if strings.HasPrefix(items[0], "[") && strings.Count(item, "::") > 1 {
			err = fmt.Errorf(`%q needs quotes inside brackets, as in ["shop::account::{user}"]`, printable(item))
		}
		if err != nil {
			return nil, itemError(i, len(items), err)
		}
	}
	return append(AgentPatterns{}, items...), nil
}

func checkAgentPattern(item string) error {
	valid := func(segment string) bool { return segment == "*" || address.ValidSegment(segment) == nil }
	unprefixed := item
	if hasPrefix(item) {
		_, unprefixed, _ = strings.Cut(item, "::")
	}
	workspace, rest, _ := strings.Cut(unprefixed, "::")
	implementation, placeholder, limited := strings.Cut(rest, "::")
	switch {
	case !valid(workspace) || !valid(implementation):
		return fmt.Errorf("%q is not WORKSPACE::IMPLEMENTATION, such as shop::assistant or *::assistant", printable(item))
	case limited && (placeholder != "{user}" && placeholder != "{role}" || strings.ContainsAny(workspace+implementation, "{}")):
		return fmt.Errorf("%q is not WORKSPACE::IMPLEMENTATION followed by ::{user} or ::{role}; there is no other placeholder, and only ag:: or tu:: may precede it", printable(item))
	}
	return nil
}

// hasPrefix reports whether an entry begins with the prefix of its addresses. It then has four segments, unlike an
// entry of a workspace that is named ag or tu.
func hasPrefix(entry string) bool {
	return (strings.HasPrefix(entry, "ag::") || strings.HasPrefix(entry, "tu::")) && strings.Count(entry, "::") == 3
}

// warnOfLiteralPlaceholders reports the entries that seem to have a placeholder in place of a name. They are
// not errors, because a name may contain braces.
func (c *Config) warnOfLiteralPlaceholders() {
	const key = "auth.user_agents"
	for _, item := range c.Auth.UserAgents {
		if strings.Count(item, "::") == 1 && strings.Contains(item, "{") {
			text := fmt.Sprintf("%q is a literal name; a placeholder must be the last of three parts, as in shop::account::{user}", printable(item))
			c.warnings = append(c.warnings, Problem{Key: key, Source: c.sources[key], Text: text})
		}
	}
}

func (p AgentPatterns) text() string {
	if p != nil && len(p) == 0 {
		return "[]"
	}
	return strings.Join(p, ",")
}
