// Package testkey gives each deployment of a test its own signing key.
//
// A client may redial the port of a dead gateway after another test's gateway has taken it. With a
// shared key, that gateway would admit the client and store its messages.
//
// Only tests import this package. It imports nothing of the gateway.
package testkey

import (
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// New returns a random HS256 secret.
func New() string { return rand.Text() + rand.Text() }

var salt = New()

// Of returns the HS256 secret of a test and its subtests. No other test or process gets the same.
func Of(tb testing.TB) string {
	test, _, _ := strings.Cut(tb.Name(), "/")
	return fmt.Sprintf("%x", sha256.Sum256([]byte(salt+test)))
}

// File writes a secret to a key file that lasts until the test ends, and returns its path.
func File(tb testing.TB, secret string) string {
	tb.Helper()
	dir, err := os.MkdirTemp("", "aether-key-") //nolint:usetesting // a test's name may have a comma, which separates key files
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { _ = os.RemoveAll(dir) })
	path := filepath.Join(dir, "key.hs256")
	if err := os.WriteFile(path, []byte(secret+"\n"), 0o600); err != nil {
		tb.Fatal(err)
	}
	return path
}
