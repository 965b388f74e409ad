package router

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Tracked sends beyond an address's declared bound are throttled. Each outcome admits one more.
func TestDeclaredInFlight(t *testing.T) {
	t.Parallel()
	declared := topology.Defaults()
	declared.Ack.MaxInFlight = 2
	to, err := address.Parse("ag::w::i::offline")
	if err != nil {
		t.Fatal(err)
	}
	w := setup(t, func(o *Options) { o.Topics = topology.NewTable([]topology.Topic{{Address: to, Settings: declared}}) })
	a := w.agent("a", client(100))
	a.tracked("ag::w::i::offline", "1", first, time.Hour)
	a.tracked("ag::w::i::offline", "2", first, time.Hour)
	a.tracked("ag::w::i::other", "3", first, time.Hour)
	if err := a.track("ag::w::i::offline", "4", first, 0); err == nil || err.Code != wireerr.RateLimited || !err.Retryable {
		t.Fatalf("a send beyond the declared limit: %v", err)
	}
	if n := a.sender.tracking.Available(); n != outcome.DefaultMaxInFlight-3 {
		t.Errorf("%d permits", n)
	}
	b := w.agent("offline", client(100))
	b.ack(b.id("1"))
	a.outcome("1 ACKED 1/1 ")
	a.tracked("ag::w::i::offline", "5", first, time.Hour)
	if err := a.track("ag::w::i::offline", "6", first, 0); err == nil {
		t.Error("a second send beyond the declared limit was accepted")
	}
}
