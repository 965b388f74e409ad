//go:build integration

package world_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestAnAnswerSurvivesTheKillOfItsGateway(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := world.New(t, world.Options{Gateways: 2})
		h := w.Host("agent")
		agent := h.MustConnect(client.Options{Identity: client.Agent("w", "slow", "1")})
		go func() {
			_ = agent.Serve(h.Context(), func(ctx context.Context, call *client.Call) error {
				for _, word := range []string{"one ", "two ", "three"} {
					if _, err := call.WriteString(word); err != nil {
						return err
					}
					world.Sleep(ctx, 2*time.Second)
				}
				return nil
			})
		}()
		user := w.Host("user").MustConnect(client.Options{Identity: client.User("alice", "1")}, w.Gateways[1])
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		answer, err := user.Call(ctx, agent.Address(), "count")
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		first := agent.Session().ID
		w.Gateways[0].Kill()
		if text, err := answer.Text(ctx); err != nil || text != "one two three" {
			t.Errorf("the answer is %q, %v", text, err)
		}
		if agent.Session().ID == first {
			t.Error("the agent's session has outlived its gateway")
		}
	})
}

func TestAVanishedClientHoldsItsIdentityUntilTheKeepaliveFails(t *testing.T) {
	t.Parallel()
	t.Run("an agent", func(t *testing.T) { vanish(t, world.Options{}, client.Agent("w", "echo", "1")) })
	t.Run("a user behind a proxy", func(t *testing.T) { vanish(t, world.Options{Proxy: true}, client.User("ann", "1")) })
}

func vanish(t *testing.T, options world.Options, identity client.Identity) {
	synctest.Test(t, func(t *testing.T) {
		w := world.New(t, options)
		o := client.Options{Identity: identity}
		first := w.Host("first")
		first.MustConnect(o)
		first.Vanish()
		time.Sleep(5 * time.Second)
		if _, err := w.Host("early").Connect(t.Context(), o); !client.IsDuplicateIdentity(err) {
			t.Errorf("connecting after 5 s: %v, want a duplicate identity", err)
		}
		time.Sleep(25 * time.Second)
		w.Host("late").MustConnect(o)
	})
}
