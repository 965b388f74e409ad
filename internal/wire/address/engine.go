package address

import "strings"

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
