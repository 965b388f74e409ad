package address

import (
	"cmp"
	"strings"
)

// EnginePrefix begins the identity of a workflow engine.
const EnginePrefix = "wfe" + separator

// homeMark cannot occur in an identity.
const homeMark = "#"

// LeaseName returns the name under which a session holds its identity. home is the workspace that
// separates a workflow engine from an earlier one of the same name, and otherwise "".
func LeaseName(identity, home string) string {
	if home == "" {
		return identity
	}
	return identity + homeMark + home
}

// LeasedIdentity returns the identity in a [LeaseName].
func LeasedIdentity(name string) string {
	identity, _, _ := strings.Cut(name, homeMark)
	return identity
}

// LeaseNameIn returns the [LeaseName] of the session that acts under an identity in a workspace. holder returns
// the id of the session that has a lease, or "". A workspace's engine is the one that holds its event address.
func LeaseNameIn(identity, workspace string, holder func(name string) string) string {
	if !strings.HasPrefix(identity, EnginePrefix) || holder(identity) == cmp.Or(holder(AllEvents), holder(EventPrefix+workspace)) {
		return identity
	}
	return LeaseName(identity, workspace)
}
