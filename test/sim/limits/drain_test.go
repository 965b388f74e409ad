//go:build integration

package limits

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// The lease carries the position to the next session. A whole crowd may resume like this, so the
// other gateway must not open a consumer to check each position.
func TestDrainWithAHangingStoreRepeatsNoMessage(t *testing.T) {
	var hanging atomic.Bool
	var consumers atomic.Int64
	inWorldWith(t, world.Options{Gateways: 2, Tune: func(o *gateway.Options) {
		o.Store, o.Driver = hangingCommits{o.Store, &hanging}, countedConsumers{o.Driver, &consumers}
	}}, func(t *testing.T, w *world.World) {
		var got inbox[string]
		receiver := w.Host("receiver").MustConnect(client.Options{
			Identity: agent("1"), DedupeWindow: -1,
			TokenSource: func(context.Context) (string, error) {
				if hanging.Load() { // the index has long passed the position when the receiver returns
					time.Sleep(20 * time.Second)
				}
				return w.Token(world.ClaimsOf(agent("1"))), nil
			},
			Handler: func(_ context.Context, m *client.Message) error {
				got.add(string(m.Payload))
				return nil
			},
		}, w.Gateways...)
		sender := w.Host("sender").MustConnect(client.Options{Identity: agent("2")}, w.Gateways[1])
		send := func(text string) {
			_, err := sender.Send(t.Context(), receiver.Address(), []byte(text))
			check(t, err)
		}
		hanging.Store(true)
		send("1")
		time.Sleep(1500 * time.Millisecond) // the regular commit hangs
		send("2")
		time.Sleep(100 * time.Millisecond)
		_ = w.Gateways[0].Stop() // it may report the failed commits
		hanging.Store(false)
		send("3")
		time.Sleep(10 * time.Second)
		consumers.Store(0)

		now(t).within(time.Minute, "the receiver is back", got.has(3))
		if !slices.Equal(got.all(), []string{"1", "2", "3"}) || consumers.Load() > 0 {
			t.Errorf("the receiver has got %v, and the gateway has opened %d consumers", got.all(), consumers.Load())
		}
	})
}

type hangingCommits struct {
	store.Store
	hanging *atomic.Bool
}

func (s hangingCommits) Commit(ctx context.Context, commits []store.Commit) error {
	if s.hanging.Load() {
		<-ctx.Done()
	}
	return s.Store.Commit(ctx, commits)
}

type countedConsumers struct {
	streams.Driver
	opened *atomic.Int64
}

func (d countedConsumers) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	d.opened.Add(1)
	return d.Driver.OpenConsumer(ctx, partition, from, handle)
}
