//go:build integration

package app

import (
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
)

// A gateway whose only keys come from another server is not ready until it has fetched some.
func TestReadinessWithoutKeys(t *testing.T) {
	t.Parallel()
	public := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)).Public().(ed25519.PublicKey)
	document, err := json.Marshal(map[string]any{"keys": []any{map[string]any{
		"kty": "OKP", "crv": "Ed25519", "kid": "published", "x": base64.RawURLEncoding.EncodeToString(public),
	}}})
	if err != nil {
		t.Fatal(err)
	}
	there := make(chan struct{})
	idp := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		select {
		case <-there:
			_, _ = w.Write(document)
		default:
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	t.Cleanup(idp.Close)
	cfg, err := config.Load(config.Options{Mode: config.Dev, Environ: []string{"AETHER_AUTH_JWKS_URL=" + idp.URL, "AETHER_AUTH_JWKS_REFRESH=1s"}})
	if err != nil {
		t.Fatal(err)
	}
	c, err := OpenCredentials(cfg, NewLogger(io.Discard, "info", "json"), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var following sync.WaitGroup
	for _, keys := range c.Published {
		following.Go(func() { keys.Watch(ctx) })
	}
	t.Cleanup(following.Wait)
	t.Cleanup(cancel)
	if c.check(ctx) == nil {
		t.Error("ready without any key")
	}
	close(there)
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for limit := time.Now().Add(30 * time.Second); c.check(ctx) != nil; <-tick.C {
		if time.Now().After(limit) {
			t.Fatal(c.check(ctx))
		}
	}
}
