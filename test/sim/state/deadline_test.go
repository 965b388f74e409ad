//go:build integration

package state

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// newShop returns a bank with the timers "expire.*", and a handler "slow" that takes a second.
func newShop() *bank {
	b := newBank()
	b.state.OnTimer("expire.*", func(_ context.Context, tx *accountTx) error {
		tx.State.Fired = append(tx.State.Fired, fmt.Sprint(tx.Timer, " at ", tx.State.Balance))
		return nil
	})
	b.on("slow", func(tx *accountTx) error {
		time.Sleep(time.Second)
		tx.State.Balance++
		return nil
	})
	return b
}

// The backlog is longer than the agent's window, and is stored through the other gateway.
func TestNoOrderThatWasPaidInTimeExpiresAfterAnAbsence(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s *scene) {
		small := func(o *client.Options) { o.MaxUnacked = 4 }
		p := s.start(newShop().Agent, small)
		for i := range 21 {
			s.request("alarm", alarm{fmt.Sprint("expire.", i), 30 * time.Second})
		}
		s.check(p.Close(s.t.Context()))
		for i := range 20 {
			s.send("slow", none{})
			s.send("alarm", alarm{Name: fmt.Sprint("expire.", i)})
		}
		time.Sleep(time.Minute)
		for range 100 {
			s.send("slow", none{})
		}
		s.Host("ann").MustConnect(s.options(ann, newShop().Agent, small), s.Gateways[1])
		time.Sleep(2 * time.Minute)
		var balance int
		got := s.request("read", none{})
		if _, err := fmt.Sscanf(got, `{"balance":120,"fired":["expire.20 at %d"]}`, &balance); err != nil || balance < 20 || balance > 25 {
			s.t.Errorf("the account is %s; want only the unpaid order to expire, soon after the first 20 messages", got)
		}
	})
}

func TestATimerWaitsForARetryThatAnEarlierProgramHasLeft(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newShop().Agent)
		s.request("alarm", alarm{"expire.order", 10 * time.Second})
		s.check(p.Close(s.t.Context()))
		earlier := agent.New()
		agent.OnMessage(earlier, "deposit", func(context.Context, *client.Message, int) error {
			return client.RetryAfter(errors.New("not yet"), time.Minute)
		})
		p = s.start(earlier)
		s.send("deposit", 7)
		time.Sleep(3 * time.Second)
		s.check(p.Close(s.t.Context()))
		s.start(newShop().Agent)
		time.Sleep(30 * time.Second)
		s.wantAccount(`{"balance":0}`)
		time.Sleep(30 * time.Second)
		s.wantAccount(`{"balance":7,"fired":["expire.order at 7"]}`)
	})
}

func TestADeadlineFiresOnTimeInAFullWorkspace(t *testing.T) {
	inScene(t, world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "1MiB"}}, func(s *scene) {
		var fired atomic.Bool
		b := newBank()
		b.state.OnDeadline("expire", func(context.Context, *accountTx) error {
			fired.Store(true)
			return nil
		})
		s.start(b.Agent)
		s.request("alarm", alarm{"expire", time.Minute})
		filler := s.Host("filler").MustConnect(client.Options{Identity: client.Agent(world.Workspace, "filler", "1")})
		for _, size := range []int{100 << 10, 10 << 10, 1 << 10, 0} { // until not even an empty message fits
			var err error
			for i := 0; err == nil && i < 100; i++ {
				_, err = filler.Send(s.t.Context(), "ag::"+world.Workspace+"::absent::1", make([]byte, size))
				time.Sleep(settled)
			}
			s.want("the filler's error", client.CodeOf(err), client.CodeQuotaExceeded)
		}
		s.want("before its time", fired.Load(), false)
		time.Sleep(time.Minute)
		s.want("after its time", fired.Load(), true)
	})
}

func TestDoneBeforeFollowsTheOldestOpenMessageAndSharesItsBarriers(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		c := s.Host("ann").MustConnect(client.Options{Identity: client.Agent(world.Workspace, "account", "ann")})
		doneBefore := func() time.Time {
			time.Sleep(settled)
			at, err := c.DoneBefore(s.t.Context())
			s.check(err)
			return at
		}
		var open []*client.Message
		for range 2 {
			s.send("any", none{})
			m, err := c.Receive(s.t.Context())
			s.check(err)
			open = append(open, m)
			time.Sleep(time.Second)
		}
		for _, m := range open {
			s.want("with an open message", doneBefore(), m.Time)
			m.Ack()
		}
		if behind := time.Since(doneBefore()); behind > 100*time.Millisecond {
			s.t.Errorf("without a message, the inbox is done up to %v ago", behind)
		}
		began := time.Now()
		for range 40 {
			_, err := c.DoneBefore(s.t.Context())
			s.check(err)
		}
		if took := time.Since(began); took < 1900*time.Millisecond {
			s.t.Errorf("40 queries in a row took %v, so the client can fill the log with barrier records", took)
		}
	})
}

func TestATimerWaitsForTheLog(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		s.start(newShop().Agent)
		s.request("alarm", alarm{"expire.order", 5 * time.Second})
		time.Sleep(settled)
		s.Log.Refuse(true)
		s.Log.Drop()
		time.Sleep(20 * time.Second)
		state := s.stateOf(ann)
		s.want("timers during the outage", len(state.GetTimers()), 1)
		s.Log.Refuse(false)
		s.Log.Drop()
		time.Sleep(20 * time.Second)
		s.wantAccount(`{"balance":0,"fired":["expire.order at 0"]}`)
	})
}
