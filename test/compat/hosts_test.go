//go:build integration

package compat

import (
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// Each host finds timers that the other has set, and that became due while no host ran.
func TestHostsOfTwoReleasesTakeTurnsOnTheSameRecords(t *testing.T) {
	slow(t)
	t.Run("on this gateway", func(t *testing.T) {
		startDev(t, try(current.gateway()).or(t), t.TempDir()).takeTurns(t, "DEADLINES=1")
	})
	t.Run("on that of the release", func(t *testing.T) { startDev(t, try(newest().gateway()).or(t), t.TempDir()).takeTurns(t) })
}

func (g *gateway) takeTurns(t *testing.T, env ...string) {
	const carts, turns = 5, 6
	g.operate(t, "impl register --impl cart --hosted")
	sender, mailer := g.agent(t, "sender"), g.agent(t, "mailer")
	fired := map[string]int{}
	awaitTimers := func(n int) {
		for range n {
			m := mailer.next(t)
			fired[m.Source+" "+m.Subject]++
		}
	}
	for turn := range turns {
		host := g.startHost(t, []version{current, newest().version}[turn%2], env...)
		for i := range carts {
			to, key := fmt.Sprint("ag::", workspace, "::cart::", i), client.WithRequestKey(fmt.Sprint(turn))
			timers := map[string]time.Duration{fmt.Sprint("now", turn): 0, fmt.Sprint("later", turn): time.Second}
			if turn == turns-1 {
				delete(timers, fmt.Sprint("later", turn))
			}
			first := try(agent.Request[int](sender.ctx, sender.Client, to, "ticks.set", timers, key)).or(t)
			// A second run would set a further timer.
			equal(t, "the reply to a repeat", try(agent.Request[int](sender.ctx, sender.Client, to, "ticks.set", map[string]int{"surplus": 0}, key)).or(t), first)
		}
		if turn == turns-1 {
			awaitTimers(carts * (2*turns - 1))
		}
		host.terminate(t)
		time.Sleep(time.Second)
	}
	equal(t, "timers that have fired once", len(fired), carts*(2*turns-1))
	equal(t, "further messages", mailer.backlog(t, mailer, mailer.Address()), nil)
	equal(t, "dead letters", len(g.list(t, "dead-letters list")), 0)
	equal(t, "failed timer tasks", len(g.list(t, "tasks list --type aether.timer --status failed")), 0)
}
