package cascade_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// callWithin lets the user make a call with a deadline and five attempts, an hour apart.
func (f *forest) callWithin(d time.Duration, to string) string {
	f.t.Helper()
	r := f.callTo(to, "")
	r.Call.DeadlineMs, r.RetryPolicy = d.Milliseconds(), &aetherv1.RetryPolicy{MaxAttempts: 5, InitialDelayMs: time.Hour.Milliseconds()}
	return f.call(f.user, r)
}

// wantOverdueAt checks that a call is open until a time, and fails then.
func (f *forest) wantOverdueAt(at time.Time, id string) {
	f.t.Helper()
	time.Sleep(time.Until(at) - time.Millisecond)
	if row := f.row(id); row.State.Over() {
		f.t.Fatalf("the call is %s before its deadline: %s", row.State, row.Reason)
	}
	time.Sleep(2 * time.Millisecond)
	if f.wantState(store.TaskFailed, id); f.row(id).Reason != "its deadline has passed" {
		f.t.Errorf("the reason is %q", f.row(id).Reason)
	}
}

func TestDeadlineFailsACallInEveryState(t *testing.T) {
	for name, reach := range map[string]func(*forest, *tasktest.Session){
		"assigned": func(f *forest, s *tasktest.Session) { f.assigned(s) },
		"queued":   func(f *forest, s *tasktest.Session) { f.assigned(s).s.End(true) },
		"running":  func(f *forest, s *tasktest.Session) { f.run(s) },
		"absent":   func(f *forest, s *tasktest.Session) { f.run(s).s.End(false) },
		"backoff":  func(f *forest, s *tasktest.Session) { f.run(s).fail() },
		"asking":   func(f *forest, s *tasktest.Session) { f.run(s).ask() },
		"asleep": func(f *forest, s *tasktest.Session) {
			f.run(s).end(aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: "1h", TimeoutMs: 3_600_000})
		},
		"its gateway is dead": func(f *forest, s *tasktest.Session) {
			f.run(s)
			f.a.Kill()
		},
	} {
		t.Run(name, func(t *testing.T) {
			withForest(t, nil, func(f *forest) {
				const deadline = 7300 * time.Millisecond
				worker := f.serve(f.b, "ag::w::shop::1", name == "asleep")
				at, id := time.Now().Add(deadline), f.callWithin(deadline, worker.Identity)
				reach(f, worker)
				f.wantOverdueAt(at, id)
				worker.WantNone(5 * time.Second)
			})
		})
	}
}

func TestNoHandlerStartsAfterTheDeadlineEvenIfTheSweepIsLate(t *testing.T) {
	withForest(t, tasktest.NoSweeps, func(f *forest) {
		worker := f.serve(f.b, "ag::w::shop::1", false)
		f.callWithin(time.Second, worker.Identity)
		running := f.run(worker)
		f.callWithin(time.Second, worker.Identity)
		assigned, queued := f.assigned(worker), f.callWithin(time.Second, "tb::w::late")
		f.a.Kill() // and its alarm
		time.Sleep(time.Second)
		f.wantState(store.TaskQueued, queued)

		f.want(assigned.do(aetherv1.TaskOperation_OP_TYPE_CLAIM, nil), wireerr.TurnEnded)
		f.want(running.do(aetherv1.TaskOperation_OP_TYPE_FAIL, nil), wireerr.TurnEnded)
		f.serve(f.b, "ag::w::late::1", false).WantNone(time.Second)
		f.wantState(store.TaskFailed, running.id, assigned.id, queued)
	})
}

func TestExplicitRetryRestartsTheTime(t *testing.T) {
	withForest(t, tasktest.NoSweeps, func(f *forest) {
		id := f.callWithin(300*time.Millisecond, "tb::w::offline")
		f.wantOverdueAt(time.Now().Add(300*time.Millisecond), id)
		time.Sleep(time.Minute)
		f.want(f.retry(f.user, id), "")
		f.wantOverdueAt(time.Now().Add(300*time.Millisecond), id)
	})
}

func TestChildHasTheEarlierOfItsOwnAndItsParentsDeadline(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		planner, start := f.serve(f.b, "ag::w::planner::1", false), time.Now()
		f.callWithin(10*time.Second, planner.Identity)
		root := f.run(planner)
		within := func(link aetherv1.CallParent_Link, d time.Duration) string {
			r := root.request(link, "tb::w::offline", link.String()+d.String())
			r.Call.DeadlineMs = d.Milliseconds()
			return f.call(planner, r)
		}
		short, long, detached := within(linkChild, 6*time.Second), within(linkChild, time.Hour), within(linkDetached, 15*time.Second)
		f.wantOverdueAt(start.Add(6*time.Second), short)
		f.want(f.retry(planner, short), "")
		for _, id := range []string{short, long} {
			if at := f.row(id).DeadlineAt; !at.Equal(f.row(root.id).DeadlineAt) {
				f.t.Errorf("the child's deadline is after %v", at.Sub(start))
			}
		}
		f.wantOverdueAt(start.Add(10*time.Second), root.id)
		f.wantOverdueAt(start.Add(15*time.Second), detached)
	})
}
