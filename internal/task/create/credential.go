package create

import (
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// credentialOf returns the [store.Spec.Credential] of a new call, or nil if its handler cannot set a schedule.
// roles are those that the call keeps.
func credentialOf(c *access.Caller, t *store.Task, roles []string) json.RawMessage {
	if c.Credential == nil || !machine.IsPersonsChat(t) || machine.Scheduled(t) {
		return nil
	}
	// A firing takes its identity from the record alone. A service that is no replica owns its calls under its own
	// specifier, although its credential may cover others.
	var specifier string
	if c.Principal.Kind == acl.Service && (!c.Apps || !c.Replica) {
		own, _ := address.Parse(c.Identity) // the session or the request has validated it
		specifier = own.Specifier()
	}
	return c.Credential.RecordForCall(t.Workspace, specifier, roles)
}
