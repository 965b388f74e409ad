//go:build integration

package hosts

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// defaultSenderBudget is the default of tasks.starts_per_sender.
const defaultSenderBudget = 1000

func (s scene) user(name string) *client.Client {
	return s.w.Host(name).MustConnect(client.Options{Identity: client.User(name, "tab")}, s.w.Gateways[0])
}

// post sends without waiting for each receipt.
func (s scene) post(sender *client.Client, specifiers ...string) {
	s.Helper()
	for _, specifier := range specifiers {
		_, err := sender.Post(s.Context(), carts+specifier, []byte("{}"), client.WithSubject("add"))
		s.check(err)
	}
}

// countLaunches counts those in some states, or in any.
func (s scene) countLaunches(states ...store.TaskState) int {
	s.Helper()
	n, err := s.w.Database.Store().CountTasks(s.Context(), store.TaskFilter{Type: "replica", States: states}, 1<<20)
	s.check(err)
	return n
}

// startFullHost starts a host with one place, which a blocked handler holds.
func (s scene) startFullHost() *host {
	h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Max: 1}})
	s.send("block", "busy")
	s.within(atOnce, "the blocked handler", h.handled.has(1))
	return h
}

// No host is connected, so the launches stay queued and cost little.
func TestDefaultBudgetsLimitOnlyUsers(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		const wanted = defaultSenderBudget + 100
		s.post(s.boss, numbered("mailing", wanted)...)
		time.Sleep(5 * time.Second)
		if n := s.countLaunches(); n != wanted {
			s.Fatalf("a program has got %d launches, want %d", n, wanted)
		}
		s.post(s.user("eve"), numbered("victim", wanted)...)
		time.Sleep(5 * time.Second)
		if n := s.countLaunches() - wanted; n < defaultSenderBudget || n >= defaultSenderBudget+8 { // eight checks run at once
			s.Errorf("a user has got %d launches, want %d", n, defaultSenderBudget)
		}
	})
}

func TestDeferredLaunchesStartWhenTheBudgetHasRoom(t *testing.T) {
	inScene(t, world.Options{Gateways: 1, Settings: map[string]string{"tasks.starts_per_sender": "10"}}, func(s scene) {
		h, began := s.startHost("host", hostSetup{}), time.Now()
		s.send("add", numbered("early", 10)...)
		time.Sleep(3 * time.Second)
		s.send("add", numbered("late", 60)...)
		time.Sleep(20 * time.Second) // the first agents close
		s.w.Database.TakeCalls()
		time.Sleep(time.Until(began.Add(time.Minute)) - atOnce)
		s.between(atOnce, 2*atOnce, "ten deferred launches", h.handled.has(20))
		time.Sleep(atOnce)
		if n := s.w.Database.TakeCalls()["count tasks"]; n > 60 {
			s.Errorf("ten launches took %d counts, as if all deferred ones had asked", n)
		}
		s.within(5*time.Minute+atOnce, "all deferred launches", h.handled.has(70))
	})
}

func TestUserWhoWakesManyAgentsDelaysNoOtherCustomer(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Max: 4}})
		eve, ann := s.user("eve"), s.user("ann")
		s.post(eve, numbered("c", 600)...)
		time.Sleep(3 * time.Second)
		for _, specifier := range []string{"ann", "c599"} { // the second one has a launch at the end of the queue
			s.post(ann, specifier)
			s.within(atOnce, "the agent "+specifier, func() bool { return slices.Contains(h.handled.all(), specifier) })
		}
		if n := h.created.count(); n > 300 {
			s.Errorf("the host has served %d launches, so the test has no queue", n)
		}
	})
}

func TestDueTimersDelayNoLiveCustomer(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		h, due := s.startFullHost(), time.Now().Add(5*time.Second)
		for _, specifier := range numbered("monthly", 20) {
			_, err := s.boss.CreateTask(s.Context(), client.TaskSpec{For: carts + specifier, Type: "work", StartAt: due})
			s.check(err)
		}
		time.Sleep(time.Until(due) + 2*time.Second)
		s.send("add", "new")
		time.Sleep(atOnce)
		s.send("add", "monthly19")
		time.Sleep(atOnce)
		s.createTask("monthly18")
		time.Sleep(atOnce)
		close(h.release)
		s.within(time.Minute, "all work", h.handled.has(24))
		if got, want := h.created.all()[:4], []string{"busy", "new", "monthly19", "monthly18"}; !slices.Equal(got, want) {
			s.Errorf("the first launches are %v, want %v", got, want)
		}
	})
}

func TestFullHostServesItsQueuedLaunchesInOrder(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		h := s.startFullHost()
		want := numbered("c", 60)
		for i, specifier := range want {
			if i == 10 { // the others arrive while places become free
				close(h.release)
			}
			s.send("add", specifier)
			time.Sleep(37 * time.Millisecond)
		}
		s.within(time.Minute, "all launches", h.handled.has(1+len(want)))
		if got := h.created.all()[1:]; !slices.Equal(got, want) {
			s.Errorf("the order is %v", got)
		}
	})
}

// The gateway needs a while to read its queue when the host has room again. A new launch arrives at each moment of that.
func TestNewLaunchDoesNotPassAQueuedOne(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		const latency = 20 * time.Millisecond
		var launches record
		host := s.orchestrator("cart", "cart", &launches, nil)
		report := func(free uint32) {
			running := []string{}
			for _, launch := range s.launches() {
				running = append(running, launch.GetTaskId())
			}
			time.Sleep(5 * latency)
			_, err := host.ReportReplicas(s.Context(), &aetherv1.LauncherReport{Host: &aetherv1.LauncherReport_Host{Free: free}, Running: running})
			s.check(err)
		}
		report(0)
		s.w.Gateways[0].SetLatency(latency)
		queued := numbered("queued", 12)
		for _, specifier := range queued {
			s.send("add", specifier)
			time.Sleep(atOnce)
		}
		for i, specifier := range numbered("new", len(queued)) {
			time.AfterFunc(time.Duration(i)*latency/2, func() { s.post(s.boss, specifier) })
			report(1)
			time.Sleep(time.Second)
		}
		if got := launches.all(); !slices.Equal(got, queued) {
			s.Errorf("the order is %v", got)
		}
	})
}

func TestQueuedLaunchesLeaveRoomForTasks(t *testing.T) {
	inScene(t, world.Options{Gateways: 1, Settings: map[string]string{"tasks.max_open": "200"}}, func(s scene) {
		for _, specifier := range numbered("c", 220) {
			s.send("add", specifier)
			time.Sleep(50 * time.Millisecond)
		}
		if n := s.countLaunches(); n > 100 {
			s.Errorf("%d launches are queued, which is more than half of the open tasks", n)
		}
		s.createTask("c0")
		h := s.startHost("host", hostSetup{})
		s.within(10*time.Second, "all work", h.handled.has(221))
	})
}

func TestOnlyFailedLaunchesAreKeptForLong(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		s.startHost("host", hostSetup{before: failOnce()})
		s.send("add", "ann")
		time.Sleep(atOnce)
		s.send("block", "busy")
		s.between(15*time.Minute, 17*time.Minute, "the deletion", func() bool {
			time.Sleep(30 * time.Second)
			return s.countLaunches() == 2
		})
		if n := s.countLaunches(store.TaskFailed, store.TaskRunning); n != 2 {
			s.Errorf("the launches are %v", s.launches())
		}
	})
}
