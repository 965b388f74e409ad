//go:build integration

package triggers_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/router/dedup"
)

func TestEachMatchingEventMakesOneCall(t *testing.T) {
	inShop(t, settings{"triggers": trigger("filter: 'order.*.late', key: subject.2")}, func(s *shop) {
		s.serve(func(_ context.Context, call *client.Call) error {
			if call.Text == "bad" {
				return errors.New("no")
			}
			return s.note("%s %v %s %q %s", call.Caller, originOf(call.Trigger), call.ContextID, call.Data, call.MediaType)
		})
		s.send("order.7.late", "one", client.WithMessageID("1"))
		s.send("order.7.paid", "other")
		s.send("order.7.late", "bad")
		s.send("order.7.late", "\xff")
		const origin = "sv::trigger::a {a ag::w::shop::1 order.7.late} 7 "
		s.expect(origin+`"one" `, origin+`"\xff" application/octet-stream`)

		for n := range 3 * dedup.PerPair { // the log forgets the id
			_, err := s.sender.SendAsync(s.ctx, "event::w", nil, client.WithMessageID(fmt.Sprint("filler", n)))
			s.check(err)
		}
		receipt, err := s.sender.Send(s.ctx, "event::w", []byte("changed"), client.WithSubject("order.8.late"), client.WithMessageID("1"))
		if err != nil || receipt.Duplicate {
			s.t.Fatalf("the log has not stored the repeat: %v", err)
		}
		s.expect()
		if got := s.status(); got.GetFailedCalls() != 1 || got.GetLagMs() != 0 || got.GetGateway() == "" || got.GetLastError() != "" {
			s.t.Errorf("the status is %v", got)
		}
	})
}

func TestNewTriggerGetsTheEventsSinceItsGatewayWasReady(t *testing.T) {
	inShop(t, nil, func(s *shop) {
		s.noteRequests()
		s.sendAll("before")
		s.restartWith(trigger("key: subject"))
		s.Gateways[1].Kill()
		s.sendAll("after")
		s.send("order", "expired", client.WithTTL(time.Second))
		s.expect()
		_, err := s.Database.Store().ExpirePositions(s.ctx, time.Now())
		s.check(err)
		s.Gateways[1].Start()
		s.expect("after")
	})
}

func TestSinceReadsBackOnce(t *testing.T) {
	inShop(t, nil, func(s *shop) {
		s.noteRequests()
		s.sendAll("old")
		time.Sleep(30 * time.Second)
		s.sendAll("recent")
		s.restartWith(trigger("key: subject, since: 20s"))
		s.expect("recent")
		s.restartWith(trigger("key: subject, since: 24h"))
		s.expect()
	})
}

func TestFullQuotaOnlyDelaysATrigger(t *testing.T) {
	inShop(t, settings{"triggers": trigger("key: subject"), "tasks.max_open": "2"}, func(s *shop) {
		s.sendAll("1", "2", "3", "4")
		s.expect()
		s.expectText(s.status().GetLastError(), "limit of 2 open tasks")
		if lag := s.status().GetLagMs(); lag < 10_000 {
			s.t.Errorf("the lag is %d ms", lag)
		}
		s.noteRequests()
		time.Sleep(10 * time.Second)
		s.expect("1", "2", "3", "4")
	})
}

const second = "{name: b, from: 'event::w', call: 'tb::w::clerk', key: subject}"

func TestDeniedTriggerDelaysNoOther(t *testing.T) {
	inShop(t, settings{"triggers": "[{name: a, from: 'event::w', call: 'tb::w::clerk'}, " + second + "]"}, func(s *shop) {
		s.serve(func(_ context.Context, call *client.Call) error { return s.note("%s", call.Trigger.Name) })
		allow := s.deny()
		s.sendAll("1", "2")
		s.expect("b", "b")
		allow()
		s.expect("a", "a")
	})
}

func TestDeadLetterIsReplayedToItsTriggerAlone(t *testing.T) {
	inShop(t, settings{"triggers": trigger("key: /id")}, func(s *shop) {
		s.noteRequests()
		s.sendAll(`{"order":1}`, `{"id":"\u0000"}`, `{"id":2}`)
		s.expect(`{"id":2}`)
		list, err := s.admin.ListDeadLetters(s.ctx, &adminv1.ListDeadLettersRequest{Reason: "trigger", ErrorContains: "lacks its key /id"})
		s.check(err)
		if len(list.GetDeadLetters()) != 1 {
			s.t.Fatalf("the dead letters are %v", list)
		}
		replay := &adminv1.ReplayDeadLetterRequest{Position: list.GetDeadLetters()[0].GetPosition()}
		_, err = s.admin.ReplayDeadLetter(s.ctx, replay)
		s.expectText(fmt.Sprint(err), "lacks its key")

		s.restartWith("[{name: a, from: 'event::w', call: 'tb::w::clerk', key: /order}, " + second + "]")
		_, err = s.Operator(s.Gateways[1]).ReplayDeadLetter(s.ctx, replay)
		s.check(err)
		s.expect(`{"order":1}`)
		list, err = s.admin.ListDeadLetters(s.ctx, &adminv1.ListDeadLettersRequest{})
		if err != nil || len(list.GetDeadLetters()) != 1 {
			s.t.Errorf("want only the event with an invalid key, got %v, %v", list, err)
		}
	})
}

func TestEventsAreABacklogOnlyForAnEngine(t *testing.T) {
	inShop(t, settings{"triggers": trigger("key: subject")}, func(s *shop) {
		expectBacklog := func(want int64) {
			time.Sleep(30 * time.Second)
			if got := s.Gateways[0].Core().Counts().Backlog; got == nil || got.Items != want {
				s.t.Errorf("the backlog is %+v, want %d", got, want)
			}
		}
		s.sendAll("1")
		expectBacklog(0)
		engine := s.Host("engine").MustConnect(client.Options{
			Identity: client.WorkflowEngine("main"), Token: s.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Spec: "main", Workspaces: []string{"w"}}),
			Handler: func(_ context.Context, m *client.Message) error { return s.note("%s", m.Payload) },
		})
		s.expect("1")
		s.check(engine.Close(s.ctx))
		s.sendAll("2")
		expectBacklog(1)
	})
}

func TestLaterEventInterrupts(t *testing.T) {
	inShop(t, settings{"triggers": trigger("key: subject, when_busy: interrupt")}, func(s *shop) {
		s.serve(s.addToBasket(5 * time.Second))
		s.sendAll("1")
		s.sendAll("2")
		s.expect("2")
	})
}

// The log of this world is in memory, so the test measures what the end of the trigger frees.
func TestMemoryDoesNotGrowWithTheLag(t *testing.T) {
	heap := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.GC() // for the pools
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	held := func(events int) (bytes int64) {
		inShop(t, settings{"triggers": trigger("key: subject")}, func(s *shop) {
			s.deny()
			payload := make([]byte, 256)
			for range events - 1 {
				_, err := s.sender.SendAsync(s.ctx, "event::w", payload, client.WithSubject("order"))
				s.check(err)
			}
			s.sendAll("last")
			s.expect()
			bytes = heap()
			for _, g := range s.Gateways {
				g.Core().Triggers[0].Stop(s.ctx)
			}
			bytes -= heap()
		})
		t.Logf("%d events behind: %d KiB", events, bytes>>10)
		return bytes
	}
	// The reader stops at the end of an entry of the log, which may have a thousand events.
	const oneEntry = 1 << 20
	if few, many := held(10_000), held(100_000); few < 256<<10 || many > few+oneEntry {
		t.Errorf("the trigger holds %d and %d bytes", few, many)
	}
}

func TestTheListNamesATargetThatNoWorkerHasServed(t *testing.T) {
	t.Parallel()
	inShop(t, settings{"triggers": trigger("key: subject")}, func(s *shop) {
		s.sendAll("1")
		s.expectText(s.status().GetLastError(), "no worker of tb::w::clerk has connected")
		s.noteRequests()
		s.expect("1")
		if got := s.status().GetLastError(); got != "" {
			s.t.Errorf("with a worker, the last error is %q", got)
		}
	})
}

func TestSpentBudgetOnlyDelaysATrigger(t *testing.T) {
	t.Parallel()
	inShop(t, settings{"triggers": trigger("key: subject")}, func(s *shop) {
		limit := func(tokens int64) {
			_, err := s.admin.ControlAgent(s.ctx, &adminv1.ControlAgentRequest{Address: "tb::w::clerk", TokensPerCallerDay: &tokens})
			s.check(err)
			time.Sleep(2 * time.Second)
		}
		s.serve(func(_ context.Context, call *client.Call) error {
			return errors.Join(call.Usage("model", 100, 0), s.note("%s", call.Text))
		})
		limit(100)
		s.sendAll("1")
		s.expect("1")
		s.sendAll("2", "3")
		s.expect()
		s.expectText(s.status().GetLastError(), "daily budget")
		limit(1000)
		s.expect("2", "3")
	})
}
