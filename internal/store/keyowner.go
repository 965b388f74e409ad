package store

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

// callerKeys begins the owner of the keys about a caller who is no user. No user id contains '#'.
const callerKeys = "caller#"

// KeyOwner returns the [KVSpace.Owner] of the keys about a [Task.RootCaller]. It is stored, so its form
// must never change.
func KeyOwner(rootCaller string) string {
	if user, isUser := strings.CutPrefix(rootCaller, "us::"); isUser {
		return strings.TrimSuffix(user, "::")
	}
	sum := sha256.Sum256([]byte(rootCaller))
	return callerKeys + hex.EncodeToString(sum[:])
}

// IsCallerKeyOwner reports whether a name is the [KeyOwner] of a caller who is no user.
func IsCallerKeyOwner(name string) bool {
	digits, found := strings.CutPrefix(name, callerKeys)
	sum, err := hex.DecodeString(digits)
	return found && err == nil && len(sum) == sha256.Size
}
