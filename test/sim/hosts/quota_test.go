//go:build integration

package hosts

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// reminders is a host of agents with a state and a timer. Its records have specifiers.
type reminders struct {
	scene
	created, rang record
}

// startReminders starts a host whose agents stay open for longer than the test, unless they give way.
func (s scene) startReminders(places int) *reminders {
	r, process := &reminders{scene: s}, s.w.Host("host")
	token := s.w.Token(auth.Claims{Kind: auth.KindOrchestrator, Subject: "host", Workspaces: []string{auth.AllWorkspaces}, Impl: "cart", Spec: "*"})
	o := agent.HostOptions{Max: places, Idle: time.Hour}
	o.Client = process.Options(client.Options{Token: token, Logger: slog.New(slog.DiscardHandler)}, s.w.Gateways[0])
	go agent.Host(process.Context(), "cart", o, r.newAgent)
	time.Sleep(atOnce)
	return r
}

func (r *reminders) newAgent(self agent.Address) *agent.Agent {
	r.created.add(self.Specifier)
	a := agent.New()
	state := agent.NewState[int](a)
	agent.OnTx(state, "remind", func(_ context.Context, tx *agent.Tx[int], after time.Duration) (int, error) {
		tx.State++
		if after == 0 {
			tx.StopTimer("ring")
		} else {
			tx.SetTimer("ring", time.Now().Add(after))
		}
		return tx.State, nil
	})
	agent.OnTx(state, "hold", func(context.Context, *agent.Tx[int], struct{}) (int, error) {
		time.Sleep(6 * time.Second) // a timer task that starts meanwhile waits for the lock
		return 0, nil
	})
	agent.OnTx(state, "count", func(_ context.Context, tx *agent.Tx[int], _ any) (int, error) {
		tx.ReadOnly()
		return tx.State, nil
	})
	agent.OnTask(a, "work", func(context.Context, *client.TaskRun, struct{}) error {
		time.Sleep(20 * time.Second)
		return nil
	})
	state.OnTimer("ring", func(context.Context, *agent.Tx[int]) error {
		r.rang.add(self.Specifier)
		return nil
	})
	return a
}

// ask returns the number of an agent's reminders, which must come within a time.
func (r *reminders) ask(limit time.Duration, specifier, subject string, after time.Duration) int {
	r.Helper()
	ctx, cancel := context.WithTimeout(r.Context(), limit)
	defer cancel()
	n, err := agent.Request[int](ctx, r.boss, carts+specifier, subject, after)
	r.check(err)
	return n
}

func (r *reminders) remindInADay(specifiers ...string) {
	r.Helper()
	for _, specifier := range specifiers {
		_, err := agent.Send(r.Context(), r.boss, carts+specifier, "remind", 24*time.Hour)
		r.check(err)
	}
}

func (r *reminders) openTimerTasks() int {
	r.Helper()
	list, err := r.w.Operator(r.w.Gateways[0]).ListTasks(r.Context(), &adminv1.ListTasksRequest{TaskType: "aether.timer"})
	r.check(err)
	open := 0
	for _, task := range list.GetTasks() {
		if !client.TaskStatus(task.GetStatus()).Over() {
			open++
		}
	}
	return open
}

// withTimers allows a workspace ten timers, and leaves room for launches and other tasks.
var withTimers = world.Options{Settings: map[string]string{"tasks.max_open": "20"}}

func (r *reminders) useAllTimers() {
	for _, specifier := range numbered("early", 10) {
		r.ask(2*time.Second, specifier, "remind", 24*time.Hour)
	}
}

func TestAgentsAtTheLimitOfTimersGiveWayAndKeepTheirMessages(t *testing.T) {
	inScene(t, withTimers, func(s scene) {
		r, late := s.startReminders(2), numbered("late", 3)
		r.useAllTimers()
		r.remindInADay(late...)
		time.Sleep(10 * time.Second)
		r.ask(5*time.Second, "early0", "count", 0)

		time.Sleep(2 * time.Minute)
		before := r.created.count()
		time.Sleep(time.Minute)
		if launches := r.created.count() - before; launches == 0 || launches > 2*len(late) {
			s.Errorf("%d launches in a minute, want up to two for each waiting agent", launches)
		}

		for _, specifier := range numbered("early", len(late)) {
			r.ask(5*time.Second, specifier, "remind", 0)
		}
		time.Sleep(45 * time.Second)
		if open := r.openTimerTasks(); open != 10 {
			s.Errorf("%d timers, want 10: the waiting agents must return by themselves", open)
		}
		for _, specifier := range late {
			if n := r.ask(5*time.Second, specifier, "count", 0); n != 1 {
				s.Errorf("%s has handled %d messages, want 1", specifier, n)
			}
		}
	})
}

func TestAgentsAtTheLimitOfKeysGiveWayAndLeaveNoTasks(t *testing.T) {
	inScene(t, world.Options{Settings: map[string]string{"limits.keys_per_workspace": "1"}}, func(s scene) {
		r := s.startReminders(1)
		r.ask(time.Second, "early", "remind", 0)
		time.Sleep(5 * time.Second) // the gateway counts the key
		r.remindInADay("late0", "late1")
		time.Sleep(20 * time.Second)
		r.ask(5*time.Second, "early", "count", 0)
		if launches, open := r.created.count(), r.openTimerTasks(); launches < 6 || open > 1 {
			s.Errorf("%d launches have left %d timer tasks, want many launches, and at most the task of the one that runs", launches, open)
		}
	})
}

func TestAWaitingAgentKeepsItsPlaceWhileItHasOtherWorkOrNobodyNeedsIt(t *testing.T) {
	inScene(t, withTimers, func(s scene) {
		r := s.startReminders(1)
		r.useAllTimers()
		r.remindInADay("late")
		time.Sleep(30 * time.Second)
		work := s.createTask("late")
		time.Sleep(time.Second)
		s.send("count", "early0")
		s.between(18*time.Second, 21*time.Second, "the next launch", r.created.has(12))
		s.within(0, "the task", s.taskIs(work, client.TaskCompleted))
	})
}

func TestATimerMovesForwardAtTheLimit(t *testing.T) {
	inScene(t, withTimers, func(s scene) {
		r := s.startReminders(1)
		r.useAllTimers()
		r.ask(2*time.Second, "early0", "remind", 20*time.Second)
		time.Sleep(2 * time.Second)
		r.ask(2*time.Second, "early1", "count", 0) // the timer outlasts its agent
		if open := r.openTimerTasks(); open != 10 {
			s.Errorf("%d timer tasks, want 10", open)
		}
		s.between(16*time.Second, 20*time.Second, "the timer", r.rang.has(1))
	})
}

// The task of a postponed timer needs a successor, but other tasks have taken its room.
func TestATimerTaskWithoutASuccessorGivesWayAndFiresOnTime(t *testing.T) {
	inScene(t, withTimers, func(s scene) {
		r := s.startReminders(1)
		r.ask(time.Second, "ann", "remind", 2*time.Second)
		r.ask(time.Second, "ann", "remind", 50*time.Second) // the task is now too early
		began := time.Now()
		s.send("hold", "ann")
		time.Sleep(3 * time.Second)
		for i := range 10 {
			_, err := s.boss.CreateTask(s.Context(), client.TaskSpec{Pool: fmt.Sprint("other", i), StartAt: time.Now().Add(time.Hour)})
			s.check(err)
		}
		time.Sleep(5 * time.Second)
		r.ask(time.Second, "ann", "count", 0)
		r.ask(3*time.Second, "bob", "count", 0)
		s.between(49*time.Second-time.Since(began), 53*time.Second-time.Since(began), "the timer", r.rang.has(1))
		s.want("launches", &r.created, "ann", "bob", "ann")
	})
}
