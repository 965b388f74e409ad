//go:build integration

package app

import (
	"net"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestAWildcardPortIsOfferedAtTheAddressTowardsRedis(t *testing.T) {
	t.Parallel()
	leases, err := redis.New(redis.Options{URL: testservices.Redis(t).URL(), Instance: "a"})
	if err != nil {
		t.Fatal(err)
	}
	defer leases.Close(t.Context())
	if err := leases.Start(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	for listening, want := range map[string]string{"::": "127.0.0.1:8080", "0.0.0.0": "127.0.0.1:8080", "127.0.0.2": "127.0.0.2:8080"} {
		g := &running{backend: &Backend{presence: leases}, httpAddr: &net.TCPAddr{IP: net.ParseIP(listening), Port: 8080}}
		if got := g.directAddress(); got != want {
			t.Errorf("on %s: %q, want %q", listening, got, want)
		}
	}
}
