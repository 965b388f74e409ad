//go:build integration

package gateway

import (
	"log/slog"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/config"
)

func TestDirectConnectionsAreNeverLessEncryptedThanRedis(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		url           string
		tls, on, want bool
	}{
		{"redis://r", false, true, true},
		{"rediss://r", true, true, true},
		{"redis://r", true, true, true},
		{"rediss://r", false, true, false},
		{"REDISS://r", false, true, false},
		{"redis://r", false, false, false},
		{"", false, true, false},
	} {
		cfg := new(config.Config)
		cfg.Redis.URL, cfg.Proxy.Direct = c.url, c.on
		r := NewRoutes(RoutesOptions{Config: cfg, Logger: slog.New(slog.DiscardHandler), ListenerURL: "http://localhost", TLS: c.tls})
		if (r.Direct != nil) != c.want || (r.Handlers[direct.Path] != nil) != c.want {
			t.Errorf("%+v: the port is %v", c, r.Direct)
		}
	}
}

func TestOnlyDevGuessesTheURLOfCallbacks(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		mode            config.Mode
		publicURL, want string
	}{
		{config.Dev, "", "http://localhost"},
		{config.Serve, "", ""},
		{config.Serve, "https://agents.example/", "https://agents.example"},
	} {
		cfg := &config.Config{Mode: c.mode}
		cfg.HTTP.PublicURL = c.publicURL
		if got := newFrontend(cfg, "http://localhost", newWeb(cfg)).CallbackBase(); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
