package auth

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// unaddressed lists the kinds that have no address, with the prefixes of their identity strings.
var unaddressed = []struct {
	prefix string
	kind   acl.Kind
}{{"orc::", acl.Orchestrator}, {"wfe::", acl.WorkflowEngine}, {"metrics::", acl.MetricsBridge}}

// ParseIdentity is the inverse of [Identity.String], which omits a user's workspace. ok is
// false if s is not an identity string.
func ParseIdentity(s string) (id Identity, ok bool) {
	for _, u := range unaddressed {
		rest, found := strings.CutPrefix(s, u.prefix)
		if !found {
			continue
		}
		id = Identity{Kind: u.kind, Specifier: rest}
		if u.kind == acl.Orchestrator {
			id.Implementation, id.Specifier, ok = strings.Cut(rest, "::")
			return id, ok
		}
		return id, rest != ""
	}
	a, err := address.Parse(s)
	if err != nil {
		return Identity{}, false
	}
	switch a.Prefix() {
	case address.PrefixAgent:
		id.Kind = acl.Agent
	case address.PrefixUniqueTask:
		id.Kind = acl.UniqueTask
	case address.PrefixTask:
		id.Kind = acl.Task
	case address.PrefixUser:
		return Identity{Kind: acl.User, UserID: a.UserID(), Window: a.Window()}, true
	case address.PrefixService:
		id.Kind = acl.Service
	case address.PrefixBridge:
		id.Kind = acl.Bridge
	default:
		return Identity{}, false
	}
	id.Workspace, id.Implementation, id.Specifier = a.Workspace(), a.Implementation(), a.Specifier()
	return id, true
}
