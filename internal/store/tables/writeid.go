package tables

import (
	"crypto/rand"
	"encoding/base64"
)

// newWriteID returns 72 random bits in 12 characters. It is short, because each task's row keeps one, and it
// only has to differ from the ids of other writes to the same row.
func newWriteID() string {
	var id [9]byte
	_, _ = rand.Read(id[:]) // never fails
	return base64.RawURLEncoding.EncodeToString(id[:])
}
