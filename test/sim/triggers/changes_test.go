//go:build integration

package triggers_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// rollout is a shop whose gateways change their triggers. It keeps their log.
type rollout struct {
	*shop

	logMu sync.Mutex
	log   strings.Builder
}

func (s *rollout) Write(line []byte) (int, error) {
	s.logMu.Lock()
	defer s.logMu.Unlock()
	return s.log.Write(line)
}

func inRollout(t *testing.T, triggers string, run func(*rollout)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &rollout{}
		o := world.Options{Gateways: 2, Settings: settings{"triggers": triggers, "streams.partitions": "2"}, Logger: slog.New(slog.NewTextHandler(s, nil))}
		s.shop = &shop{t: t, ctx: t.Context(), World: world.New(t, o)}
		s.sender, s.admin = s.connect(client.Agent("w", "shop", "1")), s.Operator(s.Gateways[0])
		run(s)
	})
}

// deploy restarts gateways in turn. Meanwhile, the other one takes the triggers' leases.
func (s *rollout) deploy(triggers string, gateways ...int) {
	s.t.Helper()
	parsed, err := config.Load(config.Options{Mode: config.Dev, Flags: settings{"triggers": triggers}})
	s.check(err)
	for _, i := range gateways {
		g := s.Gateways[i]
		s.check(g.Stop())
		time.Sleep(3 * time.Second)
		s.Config.Triggers = parsed.Triggers
		g.Start()
		if !g.AwaitReady(time.Minute) {
			s.t.Fatal("the gateway is not ready")
		}
		s.admin = s.Operator(g)
	}
}

func (s *rollout) expectLogged(text string, want int) {
	s.t.Helper()
	time.Sleep(2 * time.Second)
	s.logMu.Lock()
	defer s.logMu.Unlock()
	if got := strings.Count(s.log.String(), text); got != want {
		s.t.Errorf("the log has %q %d times, want %d", text, got, want)
	}
}

func (s *rollout) replayFirstDeadLetter() error {
	list, err := s.admin.ListDeadLetters(s.ctx, &adminv1.ListDeadLettersRequest{})
	s.check(err)
	if len(list.GetDeadLetters()) == 0 {
		s.t.Fatal("there is no dead letter")
	}
	_, err = s.admin.ReplayDeadLetter(s.ctx, &adminv1.ReplayDeadLetterRequest{Position: list.GetDeadLetters()[0].GetPosition()})
	return err
}

func (s *rollout) noteKeys() {
	s.serve(func(_ context.Context, call *client.Call) error { return s.note("%s", call.ContextID) })
}

func TestWiderFilterAppliesOnceItsGatewayIsReady(t *testing.T) {
	inRollout(t, trigger("filter: order.paid"), func(s *rollout) {
		s.noteRequests()
		s.check(s.Gateways[1].Stop())
		go func() { // the old gateway always has a recent snapshot
			for range 100 {
				_, _ = s.Gateways[0].Core().Triggers[0].Record(s.ctx)
				if s.Gateways[1].Running() || !world.Sleep(s.ctx, 700*time.Millisecond) {
					return
				}
			}
		}()
		s.deploy(trigger("filter: order.*"), 1)
		s.send("order.late", "wide")
		s.expect("wide")
		s.expectText(fmt.Sprint(s.status().GetWarnings()), `"order.*"} on gateway-1.2; {name: "a"`)
	})
}

func TestNewestMatchingDefinitionMakesTheCall(t *testing.T) {
	old, narrow := trigger("key: subject.1"), trigger("key: subject.2, filter: order.*")
	inRollout(t, old, func(s *rollout) {
		s.noteKeys()
		s.deploy(narrow, 1)
		s.send("order.7", "")
		s.expect("7")
		s.send("refund.7", "")
		s.expect("refund")
		s.deploy(narrow, 0)
		s.send("refund.7", "")
		s.expect()
		s.deploy(old, 1)
		s.send("order.7", "")
		s.expect("order")
	})
}

func TestDefinitionLapsesWithItsLastGateway(t *testing.T) {
	inRollout(t, trigger("filter: paid"), func(s *rollout) {
		s.noteRequests()
		s.deploy(trigger("key: subject"), 1)
		s.check(s.Gateways[1].Stop())
		time.Sleep(time.Second)
		s.sendAll("after a stop")
		s.expect()
		s.deploy(trigger("key: subject"), 1)
		s.Gateways[1].Kill()
		time.Sleep(12 * time.Second)
		s.sendAll("after a crash")
		s.expect()
	})
}

func TestRollbackFreesTheEventsThatWaitForAFaultyDefinition(t *testing.T) {
	good := trigger("key: subject, principal: 'sv::trigger::good'")
	inRollout(t, good, func(s *rollout) {
		s.noteRequests()
		s.deny()
		s.deploy(trigger("key: subject"), 1)
		s.sendAll("1", "2")
		s.expect()
		s.expectText(s.status().GetWaitReason(), "rule")
		s.deploy(good, 1)
		s.expect("1", "2")
		if got := s.status().GetWaitReason(); got != "" {
			s.t.Errorf("the trigger waits: %s", got)
		}
	})
}

func TestEventThatIsReadAgainUnderANewPrincipalKeepsItsCall(t *testing.T) {
	inRollout(t, trigger("key: subject"), func(s *rollout) {
		s.noteRequests()
		positions, err := s.Database.Store().PositionsOf(s.ctx, "forwarder/a")
		s.check(err)
		s.sendAll("1")
		s.expect("1")
		s.check(errors.Join(s.Gateways[0].Stop(), s.Gateways[1].Stop()))
		p := positions[0] // as after a crash before the commit
		s.check(s.Database.Store().RewindPositions(s.ctx, []store.Commit{{Identity: p.Identity, Address: p.Address, Position: p.Position, Epoch: 1 << 60}}))
		s.deploy(trigger("key: subject, principal: 'sv::trigger::other'"), 0, 1)
		s.sendAll("2")
		s.expect("2")
	})
}

func TestDefinitionsMayReadDifferentPartitions(t *testing.T) {
	inRollout(t, trigger("key: subject"), func(s *rollout) {
		s.noteRequests()
		other, placement := "v", gateway.Placement(s.Config)
		for n := 0; placement.Of("event::"+other) == placement.Of("event::w"); n++ {
			other = fmt.Sprint("v", n)
		}
		s.deploy(strings.Replace(trigger("key: subject"), "event::w", "event::"+other, 1), 1)
		_, err := s.connect(client.Agent(other, "shop", "1")).Send(s.ctx, "event::"+other, []byte("new"), client.WithSubject("order"))
		s.check(err)
		s.expect("new")
		s.sendAll("old")
		s.expect("old")
	})
}

func TestRenamedTriggerKeepsItsBacklogAndDeadLetters(t *testing.T) {
	const renamed = "[{name: b, renamed_from: a, from: 'event::w', call: 'tb::w::clerk', key: subject}]"
	inRollout(t, trigger("key: /id"), func(s *rollout) {
		s.serve(func(_ context.Context, call *client.Call) error {
			return s.note("%s %s %s", call.Trigger.Name, call.Caller, call.Text)
		})
		s.sendAll("dead")
		allow := s.deny()
		s.sendAll(`{"id":1}`)
		s.deploy(renamed, 0, 1)
		allow()
		s.expect(`b sv::trigger::a {"id":1}`)
		s.check(s.replayFirstDeadLetter())
		s.expect("b sv::trigger::a dead")
		s.deploy(trigger("key: subject"), 0)
		s.sendAll("once")
		s.expect("a sv::trigger::a once")
		s.expectLogged("renamed_from", 0)
		s.deploy(strings.Replace(renamed, "name: b, renamed_from: a", "name: c, renamed_from: b, filter: other", 1), 1)
		s.expectLogged("renamed_from names no stored trigger", 1)
	})
}

func TestARenameWithoutRenamedFromSkipsNoEvent(t *testing.T) {
	const entry = "from: 'event::w', call: 'tb::w::clerk'}"
	inRollout(t, "[{name: a, "+entry+"]", func(s *rollout) {
		s.serve(func(_ context.Context, call *client.Call) error { return s.note("%s %s", call.Trigger.Name, call.Text) })
		allow := s.deny()
		s.sendAll("waits")
		renamed, err := config.Load(config.Options{Mode: config.Dev, Flags: settings{"triggers": "[{name: b, " + entry + "]"}})
		s.check(err)
		g := s.Gateways[1]
		s.check(g.Stop())
		s.Config.Triggers = renamed.Triggers
		g.Start()
		if g.AwaitReady(2 * time.Minute) {
			s.t.Fatal("the gateway serves with the renamed trigger as a new one")
		}
		s.deploy("[{name: b, renamed_from: a, "+entry+"]", 1, 0)
		allow()
		s.expect("b waits")

		// A trigger that has been removed first, or that stays, is not the earlier name of a new one.
		s.deploy("[]", 0, 1, 0)
		s.expectLogged("is gone from the configuration", 1)
		s.deploy("[{name: c, "+entry+"]", 0, 1)
		s.deploy("[{name: c, "+entry+", {name: d, "+entry+"]", 0, 1)
	})
}

func TestRemovalReturnAndLateSinceWarn(t *testing.T) {
	inRollout(t, trigger("key: subject"), func(s *rollout) {
		s.deploy("[]", 0)
		s.expectLogged("is gone from the configuration", 0)
		s.deploy("[]", 1, 0)
		s.expectLogged("is gone from the configuration", 1)
		s.deploy(trigger("key: subject, since: 1h"), 0, 1, 0)
		s.expectLogged("is configured again", 1)
		s.expectLogged("since has no effect", 1)
	})
}

func TestCallsToAFormerTargetStayVisible(t *testing.T) {
	inRollout(t, trigger("key: subject"), func(s *rollout) {
		worker := s.connect(client.Task("w", "clerk"))
		go worker.Serve(s.ctx, func(context.Context, *client.Call) error { return errors.New("no") })
		s.sendAll("fails")
		s.expect()
		s.check(worker.Close(s.ctx))
		s.sendAll("1", "2")
		s.deploy(strings.Replace(trigger("key: subject"), "clerk", "packer", 1), 0, 1)
		const warning = "former target tb::w::clerk still has queued calls (2)"
		s.expectLogged(warning, 2)
		s.expectLogged("starts with an empty state", 1)
		s.send("order", "3", client.WithMessageID("e3"))
		s.expect()
		s.expectFate("e3", "queued", "packer")
		if got := s.status(); got.GetFailedCalls() != 1 || got.GetCalls() != 4 || !strings.Contains(fmt.Sprint(got.GetWarnings()), warning) {
			s.t.Errorf("the status is %v", got)
		}
	})
}

func TestWaitingCallsOfAFormerTargetWarnAlsoAfterARollback(t *testing.T) {
	join := trigger("key: subject, when_busy: join")
	inRollout(t, join, func(s *rollout) {
		wait := func(ctx context.Context, call *client.Call) error { return call.Sleep(ctx, time.Hour) }
		s.serve(wait)
		go s.connect(client.Task("w", "packer")).Serve(s.ctx, wait, client.ServeResumable(), client.ServeMessages())
		s.sendAll("paid")
		s.expect()
		s.deploy(strings.Replace(join, "clerk", "packer", 1), 0, 1)
		s.sendAll("packed")
		s.expect()
		s.expectText(fmt.Sprint(s.status().GetWarnings()), "tb::w::clerk still has running or waiting calls (1)")
		s.deploy(join, 0, 1)
		s.expect()
		s.expectText(fmt.Sprint(s.status().GetWarnings()), "tb::w::packer still has running or waiting calls (1)")
	})
}

func TestReplayedDeadLetterMustMatchFromAndSource(t *testing.T) {
	inRollout(t, trigger("key: /id"), func(s *rollout) {
		s.sendAll("private")
		s.deploy("[{name: a, from: 'event::v', call: 'tb::v::clerk'}]", 1)
		s.expectText(fmt.Sprint(s.replayFirstDeadLetter()), "the trigger reads event::v")
		s.deploy(trigger("source: 'br::hook', filter: other"), 1)
		s.expectText(fmt.Sprint(s.replayFirstDeadLetter()), "does not match the source")
		if calls := s.calls(); len(calls) > 0 {
			s.t.Errorf("the calls are %v", calls)
		}
	})
}

func TestOtherSendersDoNotHideTheLastSkippedSubject(t *testing.T) {
	inRollout(t, trigger("source: 'ag::w::shop', filter: order"), func(s *rollout) {
		s.send("orders", "")
		_, err := s.connect(client.Agent("w", "mail", "1")).Send(s.ctx, "event::w", nil, client.WithSubject("bounce"))
		s.check(err)
		s.expect()
		s.expectText(s.status().GetLastSkippedSubject(), "orders")
	})
}

func TestTheListNamesAMisspeltWorkspace(t *testing.T) {
	inRollout(t, "[{name: a, from: 'event::ww', call: 'tb::w::clerk'}]", func(s *rollout) {
		s.expectText(fmt.Sprint(s.status().GetWarnings()), "event::ww, whose workspace does not exist")
	})
}

func TestSourceMatchesWholeSegments(t *testing.T) {
	inRollout(t, trigger("source: ['br::hook::pay', 'ag::w::shop'], filter: order, key: [subject, /n]"), func(s *rollout) {
		s.noteKeys()
		s.sendAll(`{"n":"1,2"}`)
		s.send("refund", "")
		_, err := s.connect(client.Agent("w", "shopper", "1")).Send(s.ctx, "event::w", []byte(`{"n":3}`), client.WithSubject("order"))
		s.check(err)
		s.expect("order,1%2C2")
		got := s.status()
		s.expectText(got.GetLastSkippedReason(), "ag::w::shopper::1, does not match the source")
		if got.GetCalls() != 1 || got.GetSkippedEvents() != 2 || got.GetLastSkippedSubject() != "order" {
			s.t.Errorf("the status is %v", got)
		}
	})
}

func TestTheListCountsHeldCalls(t *testing.T) {
	inRollout(t, trigger("key: subject, when_busy: exclusive"), func(s *rollout) {
		var runs atomic.Int64
		s.serve(func(ctx context.Context, call *client.Call) error {
			_, err := client.RunStep(ctx, call, fmt.Sprint("step ", runs.Add(1)), func(context.Context, *client.Call) (int, error) { return 0, nil })
			if err != nil {
				return err
			}
			return call.Sleep(ctx, 2*time.Second)
		}, client.ServeResumable())
		s.sendAll("1", "2")
		s.expect()
		if got := s.status(); got.GetHeldCalls() != 1 {
			s.t.Errorf("the status is %v", got)
		}
	})
}
