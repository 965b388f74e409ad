package tables

import (
	"crypto/rand"
	"encoding/base64"
)

// newWriteID returns 128 random bits in 22 characters. It is short, because each task's row keeps one.
func newWriteID() string {
	var id [16]byte
	_, _ = rand.Read(id[:]) // never fails
	return base64.RawURLEncoding.EncodeToString(id[:])
}
