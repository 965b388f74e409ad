//go:build release

package compat

import (
	"fmt"
	"strings"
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
			first := try(agent.Request[int](sender.ctx(), sender.Client, to, "ticks.set", timers, key)).or(t)
			// A second run would set a further timer.
			equal(t, "the reply to a repeat", try(agent.Request[int](sender.ctx(), sender.Client, to, "ticks.set", map[string]int{"surplus": 0}, key)).or(t), first)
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

func TestAHostOfTheReleaseLosesNothingThatThisOneHasStored(t *testing.T) {
	slow(t)
	const cart, items = "ag::" + workspace + "::cart::alice", 300
	g := startDev(t, try(current.gateway()).or(t), t.TempDir())
	g.operate(t, "impl register --impl cart --hosted")
	sender := g.agent(t, "sender")
	// add sends an item with a key, and returns the number of items. It then adds one without a key.
	add := func(key int) int {
		t.Helper()
		type summary struct{ Hours map[string]int }
		_, err := agent.Send(sender.ctx(), sender.Client, cart, "item.add", "", client.WithRequestKey(fmt.Sprint(key)))
		check(t, err)
		reply := try(agent.Request[summary](sender.ctx(), sender.Client, cart, "item.add", "")).or(t)
		equal(t, "the timers", reply.Hours, map[string]int{"soon": 1, "late": 24})
		return try(agent.Request[int](sender.ctx(), sender.Client, cart, "ticks.set", map[string]int{})).or(t) - 1
	}
	awaitLetter := func(host *process, reason string) (position any) {
		t.Helper()
		check(t, host.Await("the dead letter", func() bool {
			letters := g.list(t, "dead-letters list")
			if len(letters) == 1 && strings.Contains(fmt.Sprint(letters[0]), reason) {
				position = letters[0]["position"]
			}
			return position != nil
		}))
		return position
	}

	host := g.startHost(t, current)
	for key := range items - 1 {
		try(agent.Send(sender.ctx(), sender.Client, cart, "item.add", "", client.WithRequestKey(fmt.Sprint(key)))).or(t)
	}
	equal(t, "items", add(items-1), items)
	try(agent.Request[int](sender.ctx(), sender.Client, cart, "gift.send", "ag::elsewhere::cart::bob")).or(t)
	refused := awaitLetter(host, "is refused")
	host.terminate(t)

	host = g.startHost(t, newest().version)
	equal(t, "items after a repeat of a recent key, with the release", add(items-1), items+1)
	g.operate(t, fmt.Sprintf("dead-letters replay %.0f", refused))
	refused = awaitLetter(host, "no handler takes")
	host.terminate(t)

	host = g.startHost(t, current, "FOR_USER=alice")
	equal(t, "items after a repeat of an older key, and a move", add(0), items+2)
	g.operate(t, fmt.Sprintf("dead-letters replay %.0f", refused))
	awaitLetter(host, "is refused")
	host.terminate(t)

	host = g.startHost(t, newest().version)
	try(agent.Send(sender.ctx(), sender.Client, cart, "item.add", "")).or(t)
	check(t, host.Await("the refusal of the marker", func() bool { return strings.Contains(host.Log(), "needs a newer SDK") }))
	host.terminate(t)

	g.startHost(t, newest().version, "FOR_USER=alice")
	equal(t, "items with the release, in the user's scope", add(items-1), items+4)
}
