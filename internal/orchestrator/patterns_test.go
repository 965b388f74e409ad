package orchestrator

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const everyEcho, mailer = "ag::w::echo::*", "us::ann::1"

// mailing gives each identity one message from mailer, and counts the lookups.
type mailing struct {
	Messages
	counts, reads atomic.Int32
}

func (m *mailing) Count(context.Context, address.Address, int) (Demand, error) {
	m.counts.Add(1)
	return Demand{QueuedJobs: 1}, nil
}

func (m *mailing) FirstSender(context.Context, address.Address) (string, error) {
	m.reads.Add(1)
	return mailer, nil
}

func withPattern(t *testing.T, test func(*testing.T, gateway, *mailing)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s, m := newWorld(t).gateway("a", Budgets{}), new(mailing)
		s.o.Messages, s.o.PublicURL = m, func() string { return "" }
		s.announce(Launcher{Identity: "launcher", Address: everyEcho, Max: 1})
		test(t, s, m)
	})
}

func TestScanLooksUpACustomerBeyondTheWaitlistOnce(t *testing.T) {
	withPattern(t, func(t *testing.T, s gateway, m *mailing) {
		q := new(patternQueue)
		for i := range maxPerSender {
			q.add(waiterOf(fmt.Sprint(i), mailer))
		}
		scan := func() {
			if err := s.scan(t.Context(), q, new(cursor), func(context.Context, string, int) ([]string, error) { return []string{echo}, nil }); err != nil {
				t.Fatal(err)
			}
		}
		scan()
		scan()
		q.dropSender(waiterOf("", mailer).Sender)
		scan()
		if got := takeAll(&q.waitlist); !slices.Equal(got, []string{echo}) || m.counts.Load() != 1 || m.reads.Load() != 1 {
			t.Errorf("%v waits after %d counts and %d reads of the log", got, m.counts.Load(), m.reads.Load())
		}
		if scan(); m.reads.Load() != 2 {
			t.Error("the scan does not look up the sender of an identity's next work")
		}
	})
}

func TestLaunchLooksUpItsIdentityOnceUnlessTheLauncherIsLate(t *testing.T) {
	withPattern(t, func(t *testing.T, s gateway, m *mailing) {
		scope, _ := ParseScope(everyEcho)
		launcher := s.node.Orchestrator("1").Worker
		caller := &access.Caller{Identity: launcher.Identity, Worker: launcher}
		for pause, want := range map[time.Duration]int32{0: 1, time.Second: 2} {
			s.patterns.reported(everyEcho, time.Now()).add(waiterOf(fmt.Sprint(echo, want), mailer))
			var status aetherv1.LauncherStatus
			for _, start := range []bool{false, true} {
				if err := s.reportPattern(t.Context(), caller, scope, &aetherv1.LauncherReport{Start: start}, &status, nil, false); err != nil {
					t.Fatal(err)
				}
				time.Sleep(pause)
			}
			if got := m.counts.Swap(0); got != want || status.GetStart() == nil {
				t.Errorf("after %s: %d lookups, and the status %v", pause, got, &status)
			}
		}
	})
}

func TestFullLauncherLooksUpAWaiterOnlyIfAReplicaIsIdle(t *testing.T) {
	withPattern(t, func(t *testing.T, s gateway, m *mailing) {
		scope, _ := ParseScope(everyEcho)
		s.patterns.reported(everyEcho, time.Now()).add(waiterOf(echo, mailer))
		for load, want := range []int32{1, 0} {
			status := &aetherv1.LauncherStatus{Replicas: []*aetherv1.LauncherStatus_Replica{{Load: uint32(load)}}}
			err := s.reportPattern(t.Context(), nil, scope, &aetherv1.LauncherReport{MaxReplicas: 1}, status, nil, false)
			if got := m.counts.Swap(0); got != want || status.GetQueuedTasks() != 1 || err != nil {
				t.Errorf("%d lookups for the status %v: %v", got, status, err)
			}
		}
	})
}
