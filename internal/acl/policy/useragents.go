package policy

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// UserAgents lists the agents that users may reach, each as WORKSPACE::IMPLEMENTATION, where * stands
// for a segment. A nil list restricts nothing, and an empty one lists no agent.
type UserAgents []string

// Unlisted implements [acl.Rules]. No list covers a broadcast.
func (s *Set) Unlisted(a address.Address) bool {
	if s.userAgents == nil {
		return false
	}
	if a.Prefix() == address.PrefixAllAgents {
		return true
	}
	for _, entry := range s.userAgents {
		workspace, implementation, _ := strings.Cut(entry, "::")
		if fitsSegment(workspace, a.Workspace()) && fitsSegment(implementation, a.Implementation()) {
			return false
		}
	}
	return true
}

func fitsSegment(pattern, segment string) bool { return pattern == "*" || pattern == segment }
