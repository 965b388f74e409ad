//go:build release

package compat

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// letterLoad has an agent on each gateway send itself messages, and make a dead letter of each.
type letterLoad struct {
	t       *testing.T
	stop    context.CancelFunc
	senders sync.WaitGroup
	agents  []*client.Client

	mu   sync.Mutex
	sent [2][]string // the subjects of the stored messages, by gateway
	// fastUntil is the number of stored messages up to which a sender uses each tick. It then uses every twentieth,
	// because the release lists letters slowly: at a constant rate, each listing would make the next one longer.
	fastUntil [2]int
}

// hurry lets each sender store a hundred further messages at its full rate.
func (l *letterLoad) hurry() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fastUntil = [2]int{len(l.sent[0]) + 100, len(l.sent[1]) + 100}
}

func (l *letterLoad) isDue(sender, tick int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.sent[sender]) < l.fastUntil[sender] || tick%20 == 0
}

func startLetterLoad(t *testing.T, gateways [2]*gateway) *letterLoad {
	ctx, stop := context.WithCancel(t.Context())
	l := &letterLoad{t: t, stop: stop}
	for i, g := range gateways {
		impl := fmt.Sprint("picky", i)
		p := try(client.Connect(t.Context(), client.Options{
			Addr: g.grpc, Identity: client.Agent(workspace, impl, "1"), Token: g.token(t, agentClaims(impl)), Logger: slog.New(slog.DiscardHandler),
			Handler: func(context.Context, *client.Message) error { return client.DeadLetter(errors.New(letterError)) },
		})).or(t)
		t.Cleanup(func() { _ = p.Close(t.Context()) })
		l.agents = append(l.agents, p)
		l.senders.Go(func() {
			pace := time.NewTicker(50 * time.Millisecond)
			defer pace.Stop()
			for n := 0; ctx.Err() == nil; n++ {
				if <-pace.C; !l.isDue(i, n) {
					continue
				}
				subject := fmt.Sprintf("load.%d.%d", i, n)
				if _, err := p.Send(t.Context(), p.Address(), nil, client.WithSubject(subject)); err == nil {
					l.mu.Lock()
					l.sent[i] = append(l.sent[i], subject)
					l.mu.Unlock()
				}
			}
		})
	}
	t.Cleanup(l.senders.Wait)
	return l
}

func (l *letterLoad) snapshot() [2][]string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.sent
}

// awaitMore waits for further messages on both gateways.
func (l *letterLoad) awaitMore() {
	l.t.Helper()
	before := l.snapshot()
	l.hurry()
	testwait.Eventually(l.t, "both gateways store messages", func() bool {
		now := l.snapshot()
		return len(now[0]) > len(before[0])+3 && len(now[1]) > len(before[1])+3
	})
}

// expectOn is awaitMore and then expectSentOn.
func (l *letterLoad) expectOn(gateways ...*gateway) {
	l.t.Helper()
	l.awaitMore()
	l.expectSentOn(gateways...)
}

// expectSentOn waits until some gateways list a dead letter for each message that has been stored so far.
func (l *letterLoad) expectSentOn(gateways ...*gateway) {
	l.t.Helper()
	sent := l.snapshot()
	for _, g := range gateways {
		testwait.Succeeds(l.t, func() error {
			if lost := missing(slices.Concat(sent[:]...), g.letterSubjects(l.t, "load.")); len(lost) > 0 {
				return fmt.Errorf("%s lacks the dead letters %v", g.program, lost)
			}
			return nil
		})
	}
}

// finish stops the senders, expects all their dead letters on a gateway, and closes the agents.
func (l *letterLoad) finish(g *gateway) {
	l.t.Helper()
	l.stop()
	l.senders.Wait()
	l.expectSentOn(g)
	for _, agent := range l.agents {
		check(l.t, agent.Close(l.t.Context()))
	}
}

// letterRows returns the subject of each dead letter by its position.
func (g *gateway) letterRows(t *testing.T) map[string]string {
	t.Helper()
	subjects := map[string]string{}
	for _, row := range g.list(t, "dead-letters list --limit 100000") {
		subjects[fmt.Sprintf("%.0f", row["position"])] = fmt.Sprint(row["message"].(map[string]any)["subject"])
	}
	return subjects
}

// letterSubjects returns the sorted subjects with a prefix.
func (g *gateway) letterSubjects(t *testing.T, prefix string) []string {
	t.Helper()
	return slices.DeleteFunc(slices.Sorted(maps.Values(g.letterRows(t))), func(s string) bool { return !strings.HasPrefix(s, prefix) })
}

// leaveLetterOf makes a dead letter of a user's message, whose subject is "of." and her name. It returns its position.
func (g *gateway) leaveLetterOf(t *testing.T, name string) (position string) {
	t.Helper()
	user, reader := try(g.user(t, name)).or(t), g.agent(t, "sorter"+name)
	try(user.Send(user.ctx(), reader.Address(), []byte("a secret of "+name), client.WithSubject("of."+name))).or(t)
	try(reader.Receive(reader.ctx())).or(t).DeadLetter(letterError)
	testwait.Eventually(t, "the dead letter of "+name, func() bool {
		for at, subject := range g.letterRows(t) {
			if subject == "of."+name {
				position = at
			}
		}
		return position != ""
	})
	check(t, errors.Join(user.Close(user.ctx()), reader.Close(reader.ctx())))
	return position
}

// Each user's name says what becomes of her dead letter, and through which release.
func TestDeadLettersBesideTheLastReleaseAndAfterARollback(t *testing.T) {
	slow(t)
	previous, next := try(newest().gateway()).or(t), testservices.Gateway(t)
	r := &rollout{servers: newServers(t), t: t}
	r.db = r.connect()
	gateways := [2]*gateway{r.serve(t, previous), r.serve(t, previous)}
	at := map[string]string{}
	for _, name := range []string{"kept", "replayedbynew", "purgedbyold", "erasedbyold", "erasedbynew"} {
		at[name] = gateways[0].leaveLetterOf(t, name)
	}
	expectUsers := func(step string, names ...string) {
		t.Helper()
		for _, g := range gateways {
			equal(t, "the users' dead letters "+step, g.letterSubjects(t, "of."), names)
		}
	}
	expectNoTrace := func(name string) {
		t.Helper()
		traces := fmt.Sprintf("%s|%x", name, name)
		equal(t, "the rows of "+name, r.column("select d::text from dead_letters d where d::text ~ $1", traces), []string{})
	}
	load := startLetterLoad(t, gateways)
	replace := func(i int, program string) {
		load.hurry()
		gateways[i] = gateways[i].replaceWith(t, program)
	}

	load.hurry()
	try(command(t, next, r.env(), "migrate", "up")).or(t)
	replace(0, next)
	upgraded, released := gateways[0], gateways[1]
	load.expectOn(gateways[:]...)
	at["new"] = upgraded.leaveLetterOf(t, "new")
	upgraded.operate(t, "dead-letters replay "+at["replayedbynew"])
	released.operate(t, "dead-letters purge "+at["purgedbyold"])
	equal(t, "the position of the new release's dead letter", released.letterRows(t)[at["new"]], "of.new")
	expectUsers("side by side", "of.erasedbynew", "of.erasedbyold", "of.kept", "of.new")

	replace(0, previous)
	load.expectOn(gateways[0])
	gateways[0].operate(t, "users erase --yes erasedbyold")
	expectNoTrace("erasedbyold")

	replace(0, next)
	replace(1, next)
	load.expectOn(gateways[0])
	load.hurry()
	try(command(t, next, r.env(), "migrate", "finalize")).or(t)
	load.awaitMore()
	load.finish(gateways[0])
	gateways[0].operate(t, "users erase --yes erasedbynew")
	expectNoTrace("erasedbynew")
	expectUsers("after the finalisation", "of.kept", "of.new")

	// The release can read only the dead letters from before the finalisation.
	migrateDown := func() error {
		gateways[0].terminate(t)
		_, err := command(t, next, r.env(), "migrate", "down", "--to", "67", "--yes")
		return err
	}
	gateways[1].terminate(t)
	if err := migrateDown(); err == nil || !strings.Contains(err.Error(), "replay or purge them") {
		t.Fatalf("migrate down with new dead letters: %v", err)
	}
	g := r.serve(t, next)
	for position, subject := range g.letterRows(t) {
		if strings.HasPrefix(subject, "of.") {
			equal(t, "the position of "+subject, position, at[strings.TrimPrefix(subject, "of.")])
		}
	}
	newer := r.column("select position::text from dead_letters where state = '' and position >= (select below from dead_letter_mark)")
	g.operate(t, "dead-letters replay "+strings.Join(newer, " "))
	gateways[0] = g
	remaining := g.letterRows(t)
	check(t, migrateDown())
	equal(t, "the dead letters after migrate down", r.serve(t, previous).letterRows(t), remaining)
}
