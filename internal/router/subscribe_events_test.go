package router

import (
	"context"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// Catch-up reads the cache without the partition's lock, so it must not look at the engine's inbox.
// The race detector checks this.
func TestEngineComesBesideCatchUp(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	for range 200 {
		a.send("ag::w::i::b", "x", "")
	}
	w.settled()
	stop := make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		for {
			select {
			case <-stop:
				return
			default:
			}
			box := delivery.NewMailbox(delivery.Options{Mode: delivery.Client})
			sub, err := w.r.Subscribe(context.Background(), box, Reads{Events: acl.All(), Identity: "wfe::1", Lease: presence.Lease{Epoch: 1}})
			if err != nil {
				t.Error(err)
				return
			}
			sub.Leave(context.Background(), Leaving{})
		}
	})
	for range 50 {
		b := w.agent("b", client(0))
		for range 200 {
			b.message()
		}
		b.leave()
	}
	close(stop)
	wg.Wait()
}
