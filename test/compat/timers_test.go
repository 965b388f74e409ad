//go:build release

package compat

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// Each phase sets timers that fire only in the next one, because a pause holds their tasks back. There, no message
// reaches a cart before its timers have fired, so only the stored task can launch it.
func TestNoTimerIsLostBesideTheLastReleaseOrByARollback(t *testing.T) {
	slow(t)
	const pool = "tb::" + workspace + "::cart"
	const timerTasks = "tasks list --type aether.timer --status "
	previous, next, servers := try(newest().gateway()).or(t), testservices.Gateway(t), newServers(t)
	gateways := [2]*gateway{servers.serve(t, previous), servers.serve(t, previous)}
	gateways[0].operate(t, "impl register --impl cart --hosted")
	// The task of the first cart is due at once, and that of the second is delayed.
	delays := map[string]time.Duration{"ag::" + workspace + "::cart::now": 0, "ag::" + workspace + "::cart::later": time.Second}
	pending, phases := map[string]bool{}, 0

	// enter runs the host on the first gateway, and the mailer on the second.
	enter := func(phase string, sdk version, programs ...string) {
		t.Helper()
		for i, program := range programs {
			if gateways[i].host.Program != program {
				gateways[i] = gateways[i].replaceWith(t, program)
			}
		}
		host, mailer := gateways[0].startHost(t, sdk), gateways[1].agent(t, "mailer")
		gateways[0].operate(t, "agents resume "+pool)
		for len(pending) > 0 {
			m, err := mailer.Receive(mailer.ctx())
			if err != nil {
				t.Fatalf("in the phase %s, the timers %q do not fire: %v", phase, slices.Sorted(maps.Keys(pending)), err)
			}
			m.Ack()
			delete(pending, m.Source+" "+m.Subject)
		}
		// A task that still runs would fire the new timers despite the pause.
		testwait.Eventually(t, "the end of the timer tasks", func() bool {
			return len(gateways[0].list(t, timerTasks+"running")) == 0
		})
		gateways[0].operate(t, "agents pause --tasks "+pool)
		for cart, delay := range delays {
			timers := map[string]time.Duration{phase + "1": delay, phase + "2": 2 * delay}
			request := client.WithRequestKey(phase)
			fired := try(agent.Request[int](mailer.ctx(), mailer.Client, cart, "ticks.set", timers, request)).or(t)
			equal(t, fmt.Sprint("the firings of ", cart, " before the phase ", phase), fired, len(timers)*phases)
			for name := range timers {
				pending[cart+" tick."+name] = true
			}
		}
		phases++
		host.terminate(t)
		check(t, mailer.Close(mailer.ctx()))
		equal(t, "the timer tasks that outlast the phase "+phase, len(gateways[1].list(t, timerTasks+"queued")), len(delays))
	}
	enter("released", newest().version)
	try(command(t, next, servers.env(), "migrate", "up")).or(t)
	enter("beside", current, next, previous)
	enter("rolledback", newest().version, previous, previous)
	enter("upgraded", current, next, next)
	enter("onlygatewaysrolledback", current, previous, previous)
	enter("upgradedagain", current, next, next)
	try(command(t, next, servers.env(), "migrate", "finalize")).or(t)
	enter("final", current)
	equal(t, "failed timer tasks", len(gateways[0].list(t, timerTasks+"failed")), 0)
}
