//go:build integration

package hosts

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// fragile is a host that a supervisor restarts after each crash. Its records have specifiers.
type fragile struct {
	scene
	slowness        time.Duration
	process         atomic.Pointer[world.Host]
	crashes         atomic.Int32
	began, finished record
}

func (s scene) startFragile(slowness time.Duration) *fragile {
	f := &fragile{scene: s, slowness: slowness}
	f.start()
	time.Sleep(atOnce)
	return f
}

func (f *fragile) start() {
	process := f.w.Host("host")
	f.process.Store(process)
	token := f.w.Token(auth.Claims{Kind: auth.KindOrchestrator, Subject: "host", Workspaces: []string{auth.AllWorkspaces}, Impl: "cart", Spec: "*"})
	o := agent.HostOptions{Client: process.Options(client.Options{Token: token, Logger: slog.New(slog.DiscardHandler)}, f.w.Gateways[0])}
	go agent.Host(process.Context(), "cart", o, func(self agent.Address) *agent.Agent { return f.newAgent(process, self) })
}

func (f *fragile) crash() {
	f.crashes.Add(1)
	f.process.Load().Crash()
	f.start()
}

func (f *fragile) newAgent(process *world.Host, self agent.Address) *agent.Agent {
	work := func(ctx context.Context, what string) error {
		f.began.add(self.Specifier)
		switch what {
		case "slow":
			time.Sleep(f.slowness)
		case "bomb":
			time.Sleep(time.Second)
			if process.Alive() {
				f.crash()
			}
		case "ask": // a neighbour answers only after its own slow message
			if _, err := agent.Request[struct{}](ctx, ctx.Value(clientKey{}).(*client.Client), carts+"asked", "quick", nil); err != nil {
				return err
			}
		}
		if process.Alive() {
			f.finished.add(self.Specifier)
		}
		return nil
	}
	a := agent.New()
	state := agent.NewState[int](a)
	agent.OnTx(state, "plan", func(_ context.Context, tx *agent.Tx[int], name string) (struct{}, error) {
		tx.SetTimer(name, time.Now().Add(time.Second))
		return struct{}{}, nil
	})
	agent.OnTx(state, "*", func(ctx context.Context, tx *agent.Tx[int], _ any) (struct{}, error) {
		return struct{}{}, work(context.WithValue(ctx, clientKey{}, tx.Client()), tx.Message.Subject)
	})
	state.OnTimer("*", func(ctx context.Context, tx *agent.Tx[int]) error { return work(ctx, tx.Timer) })
	return a
}

type clientKey struct{}

func (s scene) deadLetters() (addresses []string) {
	s.Helper()
	found, err := s.w.Operator(s.w.Gateways[0]).ListDeadLetters(s.Context(), &adminv1.ListDeadLettersRequest{})
	s.check(err)
	for _, letter := range found.GetDeadLetters() {
		addresses = append(addresses, strings.TrimPrefix(letter.GetMessage().GetTopic(), carts))
	}
	return addresses
}

func TestOnlyTheMessageThatEndsTheHostBecomesADeadLetter(t *testing.T) {
	for _, slowness := range []time.Duration{5 * time.Second, 100 * time.Second} { // the latter outlasts the patience
		t.Run(slowness.String(), func(t *testing.T) {
			inScene(t, world.Options{Gateways: 2}, func(s scene) {
				f, neighbours := s.startFragile(slowness), numbered("n", 10)
				s.send("slow", neighbours[:5]...)
				s.send("bomb", "guilty")
				s.send("slow", neighbours[5:]...)
				s.within(20*time.Minute, "the neighbours' messages", f.finished.has(10))
				time.Sleep(3 * time.Minute)
				s.want("the finished messages", &f.finished, neighbours...)
				if dead := fmt.Sprint(s.deadLetters()); dead != "[guilty]" || f.crashes.Load() != 4 {
					s.Errorf("after %d crashes, the dead letters are %s", f.crashes.Load(), dead)
				}
			})
		})
	}
}

func TestTheGuiltySuspectAcquitsTheOthers(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		f := s.startFragile(8 * time.Second)
		// Suspects with the same number of losses start in any order, so the guilty one loses a host before the others begin.
		s.send("bomb", "guilty")
		s.within(grace+10*time.Second, "the guilty one's second run", f.began.has(2))
		s.send("slow", numbered("n", 60)...) // one at a time, they would take eight minutes
		s.within(3*time.Minute, "the last crash", func() bool { return f.crashes.Load() == 4 })
		if finished := f.finished.count(); finished > 2 {
			s.Fatalf("%d neighbours have had their turn before the likeliest suspect", finished)
		}
		s.within(grace+25*time.Second, "the neighbours' messages", f.finished.has(60))
		if dead := fmt.Sprint(s.deadLetters()); dead != "[guilty]" {
			s.Errorf("the dead letters are %s", dead)
		}
	})
}

func TestOneCrashSlowsNoReturnAndSuspectsDelayNoOtherAgent(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		f := s.startFragile(time.Minute)
		last := s.send("slow", numbered("n", 10)...)
		s.within(atOnce, "the first runs", f.began.has(10))
		f.crash()
		s.within(grace+4*time.Second, "all returns", f.began.has(20))
		f.crash()
		time.Sleep(grace + 8*time.Second)
		if n := f.began.count(); n != 21 {
			s.Errorf("%d suspects run, want 1", n-20)
		}
		if !s.online("n9") {
			s.wantReason(last, "only a few such agents at a time")
		}
		s.send("quick", "other")
		s.within(atOnce, "an ordinary launch", f.finished.has(1))
	})
}

func TestEachFinishedTrialMakesRoomForAnother(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		const agents, slowness = 100, 4 * time.Second
		f := s.startFragile(slowness)
		s.send("slow", numbered("n", agents)...)
		for _, runs := range []int{agents, 2 * agents} {
			s.within(grace+4*time.Second, "all agents", f.began.has(runs))
			f.crash()
		}
		s.within(grace+4*time.Second, "the first suspect", f.began.has(2*agents+1))
		most := 0
		s.within(8*(slowness+time.Second), "all work", func() bool {
			most = max(most, f.began.count()-2*agents-f.finished.count())
			return f.finished.count() == agents
		})
		if most != 32 {
			s.Errorf("up to %d suspects ran at once, want 32", most)
		}
	})
}

func TestASuspectThatWaitsForAnotherOneSharesTheHost(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		f := s.startFragile(3 * time.Second)
		s.send("ask", "asking")
		time.Sleep(atOnce)
		s.send("slow", "asked")
		s.send("ask", "second")
		time.Sleep(atOnce)
		f.crash()
		time.Sleep(grace + 2*time.Second)
		f.crash()
		s.within(grace+40*time.Second, "all messages", func() bool {
			finished := strings.Join(f.finished.all(), " ")
			return strings.Contains(finished, "asking") && strings.Contains(finished, "second")
		})
	})
}

func TestATimerThatEndsTheHostBacksOffAndSparesItsNeighbours(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		f, neighbours := s.startFragile(8*time.Second), numbered("n", 6)
		plan := func(specifier, name string) {
			_, err := agent.Send(s.Context(), s.boss, carts+specifier, "plan", name)
			s.check(err)
		}
		s.send("slow", neighbours[:3]...)
		for _, specifier := range neighbours[3:] {
			plan(specifier, "slow")
		}
		plan("guilty", "bomb")
		operator := s.w.Operator(s.w.Gateways[0])
		failures := func(specifier string) uint32 {
			r, err := operator.GetAgentState(s.Context(), &adminv1.GetAgentStateRequest{Address: carts + specifier})
			s.check(err)
			return r.GetState().GetTimers()[0].GetFailures()
		}
		time.Sleep(time.Minute)
		for began := time.Now(); failures("guilty") == 0 && time.Since(began) < 10*time.Minute; {
			time.Sleep(time.Second)
		}
		if crashes := f.crashes.Load(); crashes != 5 {
			s.Errorf("the timer is reported after %d crashes, want 5", crashes)
		}
		time.Sleep(20 * time.Minute)
		s.want("the finished work", &f.finished, neighbours...)
		if crashes, dead := f.crashes.Load(), s.deadLetters(); crashes > 9 || len(dead) > 0 || failures("guilty") == 0 {
			s.Errorf("%d crashes, and the dead letters %v", crashes, dead)
		}
	})
}
