//go:build integration

package browser

import (
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
)

// certify issues a certificate for gateways. It returns the file of the authority, and their settings.
func certify(tb testing.TB, authority *tlstest.Authority) (ca string, env []string) {
	tb.Helper()
	dir := tb.TempDir()
	cert, key := authority.Issue("gateway", x509.ExtKeyUsageServerAuth)
	file := func(name, text string) string {
		name = filepath.Join(dir, name)
		check(tb, os.WriteFile(name, []byte(text), 0o600))
		return name
	}
	return file("ca.pem", authority.PEM()), []string{"AETHER_TLS_CERT_FILE=" + file("cert.pem", cert), "AETHER_TLS_KEY_FILE=" + file("key.pem", key)}
}

// prepareTwo prepares two gateways of one deployment, "a" and "b", with TLS and so
// with HTTP/2.
func prepareTwo(tb testing.TB, authority *tlstest.Authority, env ...string) []*gateway {
	tb.Helper()
	ca, withTLS := certify(tb, authority)
	env = append(env, withTLS...)
	var list []*gateway
	for _, name := range []string{"a", "b"} {
		g := newGateway(tb, name, append(slices.Clone(env), "AETHER_INSTANCE_ID="+name, "AETHER_SESSION_HEARTBEAT_INTERVAL=1s"), "serve")
		g.ca = ca
		list = append(list, g)
	}
	return list
}

// startTwo starts the backends and then both gateways.
func startTwo(tb testing.TB, two []*gateway) {
	tb.Helper()
	env := testgateway.Servers(tb)
	for i, g := range two {
		g.Env = append(g.Env, env...)
		if i == 0 {
			g.Run(tb, "migrate", "up")
		}
		tb.Cleanup(g.finish)
		if err := g.start(); err != nil {
			tb.Fatal(fmt.Errorf("of two: %w", err))
		}
		close(g.begun)
	}
}
