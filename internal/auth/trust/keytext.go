package trust

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base32"
	"strings"

	"github.com/aether-gateway/gateway/internal/auth"
)

// A key has the form ak_<id>_<secret>. Both parts are lower-case base32, which needs no
// quoting or escaping.
var encoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// Sizes in bytes. A secret is 256 random bits, so one round of a fast hash is enough.
const (
	idBytes     = 10
	secretBytes = 32
	saltBytes   = 16
)

var (
	idLength     = encoding.EncodedLen(idBytes)
	secretLength = encoding.EncodedLen(secretBytes)
)

// randomText returns n random bytes in base32.
func randomText(n int) string {
	b := make([]byte, n)
	rand.Read(b) //nolint:errcheck // it never fails
	return encoding.EncodeToString(b)
}

func keyText(id, secret string) string { return auth.APIKeyPrefix + id + "_" + secret }

// parseKey splits a key into its id and secret.
func parseKey(text string) (id, secret string, ok bool) {
	rest, prefixed := strings.CutPrefix(text, auth.APIKeyPrefix)
	id, secret, both := strings.Cut(rest, "_")
	ok = prefixed && both && len(id) == idLength && len(secret) == secretLength && isBase32(id) && isBase32(secret)
	if !ok {
		return "", "", false
	}
	return id, secret, true
}

func isBase32(s string) bool {
	for i := range len(s) {
		if c := s[i]; (c < 'a' || c > 'z') && (c < '2' || c > '7') {
			return false
		}
	}
	return true
}

func hashOf(salt []byte, secret string) []byte {
	h := sha256.New()
	h.Write(salt)
	h.Write([]byte(secret))
	return h.Sum(nil)
}

// secretMatches compares in constant time.
func secretMatches(salt, hash []byte, secret string) bool {
	return subtle.ConstantTimeCompare(hashOf(salt, secret), hash) == 1
}
