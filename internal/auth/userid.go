package auth

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
	"unicode"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// maxNamespace bounds a user namespace, in bytes. It leaves room for a hashed name.
const maxNamespace = 32

// UserID returns the user id for a provider's user name, which is UTF-8 and not
// empty. Different names or namespaces give different ids. Stored data depends
// on the result, so it must never change.
//
// It percent-encodes % : * # >, separators and control characters. A namespace
// and a colon come first. If the id would be too long for an address, %% and the
// name's SHA-256 replace the encoded name, in which %% cannot occur.
func UserID(namespace, name string) string {
	if namespace != "" {
		namespace += ":"
	}
	var id strings.Builder
	id.WriteString(namespace)
	for _, r := range name {
		if !strings.ContainsRune("%:*#>", r) && !unicode.In(r, unicode.Z, unicode.Cc) {
			id.WriteRune(r)
			continue
		}
		for _, b := range []byte(string(r)) {
			fmt.Fprintf(&id, "%%%02X", b)
		}
	}
	if id.Len() > address.MaxSegmentBytes {
		sum := sha256.Sum256([]byte(name))
		return namespace + "%%" + hex.EncodeToString(sum[:])
	}
	return id.String()
}
