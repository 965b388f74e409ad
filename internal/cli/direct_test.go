package cli

import (
	"crypto/tls"
	"net"
	"net/http"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestDirectConnectionsAreNeverLessEncryptedThanRedis(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		url      string
		tls      *tls.Config
		on, want bool
	}{
		{"redis://r", nil, true, true},
		{"rediss://r", new(tls.Config), true, true},
		{"redis://r", new(tls.Config), true, true},
		{"rediss://r", nil, true, false},
		{"REDISS://r", nil, true, false},
		{"redis://r", nil, false, false},
		{"", nil, true, false},
	} {
		g, services := &running{cfg: new(config.Config), tls: c.tls}, map[string]http.Handler{}
		g.cfg.Redis.URL, g.cfg.Proxy.Direct = c.url, c.on
		if g.mountDirect(services); (g.direct != nil) != c.want || (services[direct.Path] != nil) != c.want {
			t.Errorf("%+v: the port is %v", c, g.direct)
		}
	}
}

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
		g := &running{backend: &backend{presence: leases}, httpAddr: &net.TCPAddr{IP: net.ParseIP(listening), Port: 8080}}
		if got := g.directAddress(); got != want {
			t.Errorf("on %s: %q, want %q", listening, got, want)
		}
	}
}
