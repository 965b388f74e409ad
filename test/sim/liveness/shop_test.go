//go:build integration

package liveness_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// shop is a deployment of two gateways, with a user on the second.
type shop struct {
	*world.World
	t    *testing.T
	user *client.Client

	mu      sync.Mutex
	effects []string
}

func inShop(t *testing.T, test func(t *testing.T, s *shop)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &shop{World: world.New(t, world.Options{Gateways: 2, Proxy: true}), t: t}
		s.user = s.Host("user").MustConnect(client.Options{Identity: client.User("alice", "1")}, s.Gateways[1])
		test(t, s)
	})
}

type handler func(ctx context.Context, host *world.Host, call *client.Call) error

// replica starts a resumable worker on the first gateway.
func (s *shop) replica(name string, handle handler) (*world.Host, *client.Client) {
	host := s.Host(name)
	worker := host.MustConnect(client.Options{Identity: client.Task("w", "shop")}, s.Gateways[0])
	serve := func(ctx context.Context, call *client.Call) error { return handle(ctx, host, call) }
	go func() { _ = worker.Serve(host.Context(), serve, client.ServeResumable()) }()
	time.Sleep(100 * time.Millisecond)
	return host, worker
}

func (s *shop) call() *client.Answer {
	s.t.Helper()
	answer, err := s.user.Call(s.t.Context(), "tb::w::shop", "buy")
	s.must(err)
	return answer
}

func (s *shop) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *shop) completesWithin(limit time.Duration, answer *client.Answer) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), limit)
	defer cancel()
	_, err := answer.Text(ctx)
	if err != nil {
		s.t.Fatalf("the call has not completed within %v: %v", limit, err)
	}
}

func (s *shop) record(effect string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.effects = append(s.effects, effect)
}

func (s *shop) forgetEffects() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.effects = nil
}

func (s *shop) expectEffects(want ...string) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Equal(s.effects, want) {
		s.t.Errorf("the side effects are %q, want %q", s.effects, want)
	}
}

// checkout pauses for two seconds before each of its steps. A freeze hits it in those pauses.
func (s *shop) checkout(ctx context.Context, host *world.Host, call *client.Call) error {
	for _, name := range []string{"reserve", "charge"} {
		time.Sleep(2 * time.Second)
		host.AwaitThaw()
		_, err := client.RunStep(ctx, call, name, func(context.Context, *client.Call) (bool, error) {
			s.record(name + " by " + host.Name)
			return true, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
