//go:build integration

package liveness_test

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestAnotherWorkerFinishesTheCallOfAFrozenOne(t *testing.T) {
	inShop(t, func(_ *testing.T, s *shop) {
		first, _ := s.replica("first", s.checkout)
		answer := s.call()
		time.Sleep(3 * time.Second)
		first.Freeze(true)
		s.replica("second", s.checkout)
		s.completesWithin(time.Minute, answer)
		first.Freeze(false)
		time.Sleep(5 * time.Second)
		s.expectEffects("reserve by first", "charge by second")
	})
}

func TestAThawedWorkerRunsNoStepOfACancelledCall(t *testing.T) {
	for name, c := range map[string]struct {
		after, lasts time.Duration
		want         []string
	}{
		"before the first step": {time.Second, 3 * time.Second, nil},
		"between two steps":     {3 * time.Second, 3 * time.Second, []string{"reserve by first"}},
		"beyond its session":    {3 * time.Second, 25 * time.Second, []string{"reserve by first"}},
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(t *testing.T, s *shop) {
				first, _ := s.replica("first", s.checkout)
				answer := s.call()
				time.Sleep(c.after)
				first.Freeze(true)
				s.must(answer.Cancel(t.Context()))
				time.Sleep(c.lasts)
				first.Freeze(false)
				time.Sleep(5 * time.Second)
				s.expectEffects(c.want...)
			})
		})
	}
}

// The freeze moves through an exchange with the gateway, so that it catches the request or the
// gateway's consent in a buffer.
func TestAResponseFromBeforeAFreezeStartsNothing(t *testing.T) {
	for name, exchangeAt := range map[string]time.Duration{"assignment and claim": 0, "confirmation": 2 * time.Second} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(t *testing.T, s *shop) {
				first, _ := s.replica("first", func(ctx context.Context, host *world.Host, call *client.Call) error {
					s.record("start")
					return s.checkout(ctx, host, call)
				})
				for offset := time.Duration(0); offset < 24*world.Latency; offset += world.Latency {
					time.AfterFunc(exchangeAt+offset+world.Latency/2, func() { first.Freeze(true) })
					answer := s.call()
					time.Sleep(exchangeAt + 2*time.Second)
					s.must(answer.Cancel(t.Context()))
					s.forgetEffects()
					first.Freeze(false)
					time.Sleep(time.Second)
					s.expectEffects()
				}
			})
		})
	}
}

func TestAWorkerThatThawsWithinTheGraceWindowKeepsItsCall(t *testing.T) {
	inShop(t, func(_ *testing.T, s *shop) {
		first, _ := s.replica("first", s.checkout)
		answer := s.call()
		time.Sleep(3 * time.Second)
		first.Freeze(true)
		s.replica("second", s.checkout)
		time.Sleep(35 * time.Second)
		first.Freeze(false)
		s.completesWithin(5*time.Second, answer)
		s.expectEffects("reserve by first", "charge by first")
	})
}

func TestAnIdleWorkerKeepsItsSession(t *testing.T) {
	inShop(t, func(t *testing.T, s *shop) {
		_, worker := s.replica("first", s.checkout)
		session := worker.Session().ID
		time.Sleep(time.Minute)
		if worker.Session().ID != session {
			t.Error("the worker has lost its session")
		}
	})
}

func TestAWorkerLeavesAFrozenGatewayInTimeToKeepItsCall(t *testing.T) {
	inShop(t, func(_ *testing.T, s *shop) {
		s.replica("first", func(ctx context.Context, _ *world.Host, call *client.Call) error {
			_, err := client.RunStep(ctx, call, "charge", func(context.Context, *client.Call) (bool, error) {
				s.record("charge")
				time.Sleep(2 * time.Second)
				return true, nil
			})
			return err
		})
		answer := s.call()
		time.Sleep(time.Second)
		s.Gateways[0].Stall(true)
		s.completesWithin(20*time.Second, answer)
		s.Gateways[0].Stall(false)
		time.Sleep(10 * time.Second)
		s.expectEffects("charge")
	})
}
