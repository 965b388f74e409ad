//go:build integration

package liveness_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// withoutTheLog runs a test after each way in which the broker can go away.
func withoutTheLog(t *testing.T, test func(t *testing.T, s *shop)) {
	for name, silent := range map[string]bool{"killed": false, "frozen": true} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(t *testing.T, s *shop) {
				s.Log.Stall(silent)
				s.Log.Refuse(!silent)
				s.Log.Drop()
				time.Sleep(15 * time.Second)
				test(t, s)
			})
		})
	}
}

func TestTimersGoOnWithoutTheLog(t *testing.T) {
	withoutTheLog(t, func(_ *testing.T, s *shop) {
		s.replica("first", func(ctx context.Context, _ *world.Host, call *client.Call) error {
			err := call.Sleep(ctx, time.Second)
			if err != nil {
				return err
			}
			_, err = call.Ask(ctx, "Pay 10?", client.AskTimeout(time.Second))
			if client.CodeOf(err) != client.CodeReleased {
				s.record("no reply")
			}
			return nil
		})
		s.call()
		time.Sleep(5 * time.Second)
		s.expectEffects("no reply")
	})
}

func TestACallMovesToANewWorkerWithoutTheLog(t *testing.T) {
	withoutTheLog(t, func(_ *testing.T, s *shop) {
		first, _ := s.replica("first", s.checkout)
		answer := s.call()
		time.Sleep(3 * time.Second)
		first.Crash()
		s.replica("second", s.checkout)
		s.completesWithin(40*time.Second, answer)
		s.expectEffects("reserve by first", "charge by second")
	})
}

func TestAWorkerChangesItsGatewayWithoutTheLog(t *testing.T) {
	withoutTheLog(t, func(_ *testing.T, s *shop) {
		s.replica("first", s.checkout)
		answer := s.call()
		time.Sleep(3 * time.Second)
		s.Gateways[0].Kill()
		s.completesWithin(15*time.Second, answer)
		s.expectEffects("reserve by first", "charge by first")
	})
}

func TestACallGoesOnAfterAllGatewaysHaveAwaitedTheLog(t *testing.T) {
	withoutTheLog(t, func(t *testing.T, s *shop) {
		s.replica("first", s.checkout)
		answer := s.call()
		time.Sleep(3 * time.Second)
		for _, g := range s.Gateways {
			g.Kill()
			g.Start()
		}
		if s.Gateways[0].AwaitReady(2 * time.Minute) {
			t.Fatal("a gateway has become ready without the log")
		}
		s.Log.Stall(false)
		s.Log.Refuse(false)
		s.completesWithin(35*time.Second, answer) // 15 s for the broker, and 20 s for the sessions
		s.expectEffects("reserve by first", "charge by first")
	})
}

const large = 2 << 20

func TestAHandlerWaitsForTheFileStore(t *testing.T) {
	inShop(t, func(_ *testing.T, s *shop) {
		outage := func() {
			s.Files.Refuse(true)
			time.AfterFunc(10*time.Second, func() { s.Files.Refuse(false) })
		}
		s.replica("first", func(ctx context.Context, _ *world.Host, call *client.Call) error {
			outage() // the first run uploads the result, and the second downloads it
			report, err := client.RunStep(ctx, call, "render", func(context.Context, *client.Call) ([]byte, error) {
				s.record("render")
				return make([]byte, large), nil
			})
			if err == nil {
				err = call.Sleep(ctx, time.Second)
			}
			if err != nil {
				return err
			}
			s.record(fmt.Sprint(len(report)))
			outage()
			return call.WriteData("report", "application/pdf", report)
		})
		s.completesWithin(40*time.Second, s.call())
		s.expectEffects("render", fmt.Sprint(large))
	})
}

func TestTheRetriesOfAnUploadDoNotFillTheQuota(t *testing.T) {
	inShop(t, func(t *testing.T, s *shop) {
		s.Files.Refuse(true)
		s.replica("first", func(_ context.Context, _ *world.Host, call *client.Call) error {
			return call.WriteData("report", "application/pdf", make([]byte, large))
		})
		s.call()
		time.Sleep(30 * time.Second)
		if used := s.Gateways[0].Core().Counts().Storage.All["files"]; used == 0 || used >= 2*large {
			t.Errorf("the tries to upload %d bytes are charged with %d", large, used)
		}
	})
}

func TestStopEndsTheWaitForTheFileStore(t *testing.T) {
	inShop(t, func(t *testing.T, s *shop) {
		s.Files.Refuse(true)
		s.replica("first", func(_ context.Context, _ *world.Host, call *client.Call) error {
			defer s.record("returned")
			return call.WriteData("report", "application/pdf", make([]byte, large))
		})
		answer := s.call()
		time.Sleep(40 * time.Second)
		s.expectEffects()
		s.must(answer.Cancel(t.Context()))
		time.Sleep(time.Second)
		s.expectEffects("returned")
	})
}

func TestACallerLearnsThatTheFileStoreIsAway(t *testing.T) {
	inShop(t, func(t *testing.T, s *shop) {
		s.Files.Refuse(true)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := s.user.Call(ctx, "tb::w::shop", "", client.WithCallData("application/pdf", make([]byte, large)))
		if client.CodeOf(err) != client.CodeUnavailable {
			t.Errorf("the call returned %v, want %s", err, client.CodeUnavailable)
		}
	})
}
