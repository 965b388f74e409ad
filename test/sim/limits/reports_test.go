//go:build integration

package limits

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// renderer is a worker of the pool "a" that does only what its test tells it to.
type renderer struct {
	*client.Client
	t        *testing.T
	host     *world.Host
	assigned inbox[client.TaskAssigned]
	notices  inbox[client.Progressed]
	refused  inbox[client.Refused]
}

func newRenderer(t *testing.T, w *world.World, name string, at ...*world.Gateway) *renderer {
	r := &renderer{t: t, host: w.Host(name)}
	r.Client = r.host.MustConnect(client.Options{Identity: agent(name), OnNotice: func(n client.Notice) {
		notices(&r.assigned)(n)
		notices(&r.notices)(n)
		notices(&r.refused)(n)
	}}, at...)
	return r
}

func (r *renderer) report(p client.Progress) {
	r.t.Helper()
	check(r.t, r.Report(r.t.Context(), p))
}

// render is a running task of the pool, which has just reported 40%.
type render struct {
	t       *testing.T
	w       *world.World
	id      string
	creator *client.Client
	worker  *renderer
}

// startRender creates the task on the first gateway. Its worker prefers the last one.
func startRender(t *testing.T, w *world.World, timeout time.Duration, attempts int) *render {
	t.Helper()
	time.Sleep(15 * time.Second) // the start of the gateways counts as an outage
	gateways := slices.Clone(w.Gateways)
	slices.Reverse(gateways)
	r := &render{t: t, w: w, worker: newRenderer(t, w, "1", gateways...)}
	r.creator = w.Host("creator").MustConnect(client.Options{Identity: client.User("alice", "1")}, w.Gateways[0])
	var err error
	r.id, err = r.creator.CreateTask(t.Context(), client.TaskSpec{Pool: "a", Workspace: world.Workspace, Attempts: attempts, ReportTimeout: timeout})
	check(t, err)
	now(t).within(5*time.Second, "the assignment", r.worker.assigned.has(1))
	_, err = r.worker.ClaimTask(t.Context(), r.id)
	check(t, err)
	r.worker.report(client.Progress{TaskID: r.id, Summary: "encoding", Completion: 0.4})
	return r
}

func (r *render) stored() store.Task {
	r.t.Helper()
	task, _, err := r.w.Database.Store().Task(r.t.Context(), r.id)
	check(r.t, err)
	return task
}

// timedOut reports whether the first attempt has failed for its report timeout.
func (r *render) timedOut() bool {
	task := r.stored()
	return (task.Attempt > 1 || task.State == store.TaskFailed) && strings.Contains(task.Reason, "report_timeout")
}

func (r *render) wantRunning() {
	r.t.Helper()
	if task := r.stored(); task.State != store.TaskRunning || task.Attempt != 1 {
		r.t.Fatalf("the task is %s in attempt %d: %s", task.State, task.Attempt, task.Reason)
	}
}

func (r *render) shown() *adminv1.GetTaskResponse {
	r.t.Helper()
	shown, err := r.w.Operator(r.w.Gateways[0]).GetTask(r.t.Context(), &adminv1.GetTaskRequest{TaskId: r.id})
	check(r.t, err)
	return shown
}

// followed returns the reports that a new follower gets at once.
func (r *render) followed() (reports []client.Progress) {
	r.t.Helper()
	var changes inbox[client.TaskChanged]
	late := r.w.Host("late").MustConnect(client.Options{Identity: client.User("alice", "late"), OnNotice: notices(&changes)}, r.w.Gateways[0])
	_, err := late.FollowTask(r.t.Context(), r.id, false)
	check(r.t, err)
	time.Sleep(trip)
	for _, c := range changes.all() {
		if c.Progress != nil {
			reports = append(reports, *c.Progress)
		}
	}
	return reports
}

func (r *render) watch() *inbox[*adminv1.TaskProgress] {
	r.t.Helper()
	stream, err := r.w.Operator(r.w.Gateways[0]).WatchTask(r.t.Context(), &adminv1.WatchTaskRequest{TaskId: r.id})
	check(r.t, err)
	reports := &inbox[*adminv1.TaskProgress]{}
	go func() {
		for m, err := stream.Recv(); err == nil; m, err = stream.Recv() {
			if m.GetProgress() != nil {
				reports.add(m.GetProgress())
			}
		}
	}()
	return reports
}

func about(got, want time.Duration) bool { return (got - want).Abs() < time.Second }

func TestLaterReadersSeeTheReportOfAHungTaskWithItsAge(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		const later = 90 * time.Second
		r := startRender(t, w, 0, 2)
		time.Sleep(later)
		r.wantRunning() // it has no timeout
		if p := r.shown().GetTask().GetLastReport(); p.GetCompletion() != 0.4 || !about(time.Duration(p.GetAgeMs())*time.Millisecond, later) {
			t.Errorf("the operator sees %v", p)
		}
		info, err := r.creator.Task(t.Context(), r.id)
		check(t, err)
		if p := info.LastReport; p == nil || p.Summary != "encoding" || p.Attempt != 1 || p.Source != r.worker.Address() || !about(p.Age, later) {
			t.Errorf("the creator sees %+v", p)
		}
		if got := r.followed(); len(got) != 1 || got[0].Summary != "encoding" || !about(got[0].Age, later) {
			t.Errorf("a follower gets %+v", got)
		}
		watched := r.watch()
		time.Sleep(5 * time.Second)
		if got := watched.all(); len(got) != 1 || !about(time.Duration(got[0].GetAgeMs())*time.Millisecond, later) {
			t.Errorf("a watcher gets %v", got)
		}
	})
}

func TestAnotherWorkerFinishesASilentTask(t *testing.T) {
	t.Parallel()
	for name, gateway := range map[string]int{"on another gateway": 0, "on the same gateway": 1} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				r := startRender(t, w, 10*time.Second, 2)
				reported, other := now(t), newRenderer(t, w, "2", w.Gateways[gateway])
				// The other worker is the busier one.
				_, err := r.creator.CreateTask(t.Context(), client.TaskSpec{For: other.Address()})
				check(t, err)
				reported.between(10*time.Second, 10*time.Second+tick+trip, "the attempt fails", r.timedOut)
				now(t).within(atOnce, "the worker's notice", func() bool {
					return slices.ContainsFunc(r.worker.notices.all(), func(n client.Progressed) bool {
						return n.Progress.TaskID == r.id && strings.Contains(n.Progress.Summary, "no progress for 10s")
					})
				})
				now(t).within(3*time.Second, "the second attempt", other.assigned.has(2))
				_, err = other.ClaimTask(t.Context(), r.id)
				check(t, err)
				if _, err := r.worker.CompleteTask(t.Context(), r.id); err == nil {
					t.Error("the silent worker has completed the task")
				}
				_, err = other.CompleteTask(t.Context(), r.id)
				check(t, err)
			})
		})
	}
}

func TestSilentWorkerGetsTheTaskOnlyUntilAnotherCanTakeIt(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 5*time.Second, 2)
		now(t).within(9*time.Second, "the only worker gets the second attempt", r.worker.assigned.has(2))
		time.Sleep(20 * time.Second)
		other := newRenderer(t, w, "2", w.Gateways[0])
		now(t).within(5*time.Second+2*tick, "the new worker gets it", other.assigned.has(1))
		if attempt, n := other.assigned.all()[0].Attempt, len(r.worker.assigned.all()); attempt != 2 || n != 2 {
			t.Errorf("attempt %d, after %d assignments to the silent worker", attempt, n)
		}
	})
}

func TestReportsJustInTimeKeepAnAttempt(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		r := startRender(t, w, time.Second, 1)
		for range 25 {
			time.Sleep(930 * time.Millisecond)
			r.worker.report(client.Progress{TaskID: r.id})
		}
		now(t).between(time.Second, time.Second+tick+trip, "the last attempt fails the task", r.timedOut)
	})
}

func TestPrivateReportCountsAndStaysPrivate(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 5*time.Second, 1)
		time.Sleep(2 * time.Second)
		watched := r.watch()
		for range 6 {
			r.worker.report(client.Progress{TaskID: r.id, Summary: "secret", Recipient: r.worker.Address()})
			time.Sleep(3 * time.Second)
		}
		r.wantRunning()
		shown, followed := r.shown(), r.followed()
		if strings.Contains(string(r.stored().LastReport), "secret") || shown.GetTask().GetLastReport().GetSummary() != "encoding" {
			t.Errorf("the operator sees %v", shown)
		}
		if !about(time.Duration(shown.GetUnkeptReport().GetAgeMs())*time.Millisecond, 3*time.Second) {
			t.Errorf("the time of the private report: %v", shown.GetUnkeptReport())
		}
		if len(followed) != 1 || followed[0].Summary != "encoding" || len(watched.all()) != 1 {
			t.Errorf("a follower gets %+v, and a watcher %v", followed, watched.all())
		}
	})
}

func TestThrottledReportCounts(t *testing.T) {
	inWorldWith(t, world.Options{Gateways: 1, Settings: map[string]string{"rate.messages": "1"}}, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 3*time.Second, 1)
		time.Sleep(2 * time.Second)
		watched := r.watch()
		for range 150 { // the reports without a task use up the rate
			for range 20 {
				r.worker.report(client.Progress{})
			}
			r.worker.report(client.Progress{TaskID: r.id, Summary: "throttled"})
			time.Sleep(100 * time.Millisecond)
		}
		r.wantRunning()
		if got := watched.all(); len(r.worker.refused.all()) == 0 || got[len(got)-1].GetSummary() != "throttled" {
			t.Errorf("%d rejections; a watcher gets %v", len(r.worker.refused.all()), got)
		}
	})
}

func TestPauseStopsTheReportTimeout(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 10*time.Second, 1)
		time.Sleep(8 * time.Second)
		_, err := r.creator.PauseTask(t.Context(), r.id, "")
		check(t, err)
		time.Sleep(time.Minute)
		_, err = r.creator.ResumeTask(t.Context(), r.id)
		check(t, err)
		now(t).between(10*time.Second-trip, 10*time.Second+tick+trip, "the attempt fails", r.timedOut)
	})
}

func TestOutageStopsTheReportTimeout(t *testing.T) {
	t.Parallel()
	type fault func(g *world.Gateway, on bool)
	stops := func(stop func(*world.Gateway)) fault {
		return func(g *world.Gateway, on bool) {
			if on {
				stop(g)
			} else {
				g.Start()
			}
		}
	}
	refuses := func(g *world.Gateway, on bool) {
		g.FailStore(map[bool]world.StoreFault{true: world.StoreRefuses, false: world.StoreHealthy}[on])
	}
	for name, c := range map[string]struct {
		gateways int
		fault    fault
	}{
		"the only gateway stops":     {1, stops(func(g *world.Gateway) { _ = g.Stop() })},
		"the only gateway is killed": {1, stops((*world.Gateway).Kill)},
		"it loses Redis":             {1, (*world.Gateway).CutOffRedis},
		"it loses the store":         {1, refuses},
		"one of two is killed":       {2, stops((*world.Gateway).Kill)},
		"one of two freezes":         {2, (*world.Gateway).Stall},
		"one of two loses the store": {2, refuses},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, c.gateways, func(t *testing.T, w *world.World) {
				r := startRender(t, w, 8*time.Second, 1)
				time.Sleep(3 * time.Second)
				c.fault(w.Gateways[c.gateways-1], true)
				// The worker tries to report throughout.
				for i := range 20 {
					time.Sleep(2 * time.Second)
					if i == 9 {
						c.fault(w.Gateways[c.gateways-1], false)
					}
					_ = r.worker.Report(t.Context(), client.Progress{TaskID: r.id})
				}
				r.wantRunning()
				now(t).between(8*time.Second, 8*time.Second+tick+trip, "silence after the outage", r.timedOut)
			})
		})
	}
}

func TestReconnectsDoNotKeepASilentAttempt(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 20*time.Second, 1)
		reported := now(t)
		for range 3 {
			time.Sleep(5 * time.Second)
			r.worker.host.ResetConnections()
		}
		reported.between(20*time.Second, 20*time.Second+tick+trip, "the attempt fails", r.timedOut)
	})
}

func TestLostWorkerHasTheShorterOfTheGraceWindowAndTheReportTimeout(t *testing.T) {
	t.Parallel()
	for _, timeout := range []time.Duration{10 * time.Second, time.Hour} {
		t.Run(timeout.String(), func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				r := startRender(t, w, timeout, 1)
				reported, limit := now(t), min(timeout, 30*time.Second)
				time.Sleep(atOnce)
				r.worker.host.Crash()
				reported.between(limit, limit+2*tick, "the task fails", func() bool { return r.stored().State == store.TaskFailed })
				if r.timedOut() != (limit == timeout) {
					t.Errorf("the reason is %q", r.stored().Reason)
				}
			})
		})
	}
}

func TestLastReportSurvivesAnOutageOfTheStore(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 0, 1)
		time.Sleep(trip)
		w.Gateways[0].FailStore(world.StoreRefuses)
		time.Sleep(10 * time.Second)
		w.Gateways[0].FailStore(world.StoreHealthy)
		now(t).within(tick+trip, "the report is stored", func() bool { return r.stored().LastReport != nil })
	})
}

func TestFollowerGetsTheLastReportBeforeTheEnd(t *testing.T) {
	for name, gateways := range map[string]int{"on the worker's gateway": 1, "on another gateway": 2} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, gateways, func(t *testing.T, w *world.World) {
				r := startRender(t, w, 0, 1)
				var changes inbox[client.TaskChanged]
				page := w.Host("page").MustConnect(client.Options{Identity: client.User("alice", "page"), OnNotice: notices(&changes)}, w.Gateways[0])
				_, err := page.FollowTask(t.Context(), r.id, false)
				check(t, err)
				time.Sleep(3 * time.Second)

				r.worker.report(client.Progress{TaskID: r.id, Summary: "all frames", Completion: 1})
				_, err = r.worker.CompleteTask(t.Context(), r.id)
				check(t, err)
				time.Sleep(3 * time.Second)

				var got []string
				for _, c := range changes.all() {
					if c.Progress != nil {
						got = append(got, c.Progress.Summary)
					} else {
						got = append(got, string(c.Status))
					}
				}
				wantEqual(t, "the follower's notices", strings.Join(got, ", "), "encoding, all frames, completed")
			})
		})
	}
}
