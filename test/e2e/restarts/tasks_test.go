//go:build integration

package restarts

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestRollingRestartsFailAndRepeatNoTask(t *testing.T) {
	t.Parallel()
	s := newStudio(t, testservices.NewVirtualHost(t).URL())
	d := s.play(s.restarts(syscall.SIGTERM), func(j *job) { j.Attempts = 1 })
	s.checkEnds(d)
	for task := range d[created] {
		if runs := d[began][task]; len(runs) != 1 {
			t.Errorf("task %s ran %d times: %+v", task, len(runs), runs)
		}
	}
}

func TestCreatorAndViewerLearnEachEndAcrossKillsAndAnOutage(t *testing.T) {
	t.Parallel()
	url, stopBroker, startBroker := newBroker(t)
	s := newStudio(t, url, testtier.Size([]string{"AETHER_TASKS_GRACE_WINDOW=10s"}, nil)...)
	var witness string // a task that is running when the broker stops
	outage := fault{
		name: "the broker's outage",
		begin: func(running map[string][]event) {
			witness = running["0"][0].Task
			stopBroker()
		},
		end: func() {
			time.Sleep(testtier.Size(3*time.Second, 15*time.Second))
			s.await("a task to finish during the outage", func(d diary) bool { return len(d[finished][witness]) > 0 })
			startBroker()
		},
	}
	faults := s.restarts(syscall.SIGKILL)
	d := s.play(slices.Insert(faults, len(faults)/2, outage), func(j *job) { j.Attempts, j.Fails = 20, j.Number%5 == 0 })
	s.checkEnds(d)
	if d.count(began) == len(d[created]) {
		t.Error("the kills have interrupted no task")
	}
}

// newBroker returns a broker that a test can stop. A run at full size kills a node of its own. Other runs
// save the time of two starts, and cut the connections to a shared node.
func newBroker(t *testing.T) (url string, stop, start func()) {
	if testtier.Long() {
		broker := testservices.NewBroker(t)
		return broker.URL(), broker.Kill, broker.Start
	}
	host := testservices.NewVirtualHost(t)
	proxy := faultproxy.New(t, host.Addr())
	stop = func() {
		proxy.Refuse(true)
		proxy.Cut()
	}
	return host.URLAt(proxy.Addr()), stop, func() { proxy.Refuse(false) }
}

// restarts returns rounds in which a signal ends each launcher of the workers, and then each gateway.
func (s *studio) restarts(signal syscall.Signal) []fault {
	awaitExit := func(process *testservices.Child) {
		err := process.Wait()
		if signal != syscall.SIGKILL {
			must(s.t, err)
		}
	}
	var round []fault
	for i := range s.launchers {
		round = append(round, fault{
			name: fmt.Sprint("the restart of launcher ", i),
			begin: func(running map[string][]event) {
				launcher := s.launchers[i]
				launcher.Signal(signal)
				if signal == syscall.SIGKILL {
					// The worker dies too, as with its machine. It may already have ended with its launcher.
					_ = syscall.Kill(running[fmt.Sprint(i)][0].PID, signal)
					return
				}
				// The old worker must get no task of the next batch, which would wait for the next fault.
				must(s.t, launcher.Await("the drain", func() bool { return strings.Contains(launcher.Log(), "draining a replica") }))
			},
			end: func() {
				awaitExit(s.launchers[i])
				s.launchWorkers(i)
			},
		})
	}
	for i, g := range s.gateways {
		round = append(round, fault{
			name:  fmt.Sprint("the restart of gateway ", i),
			begin: func(map[string][]event) { g.Signal(signal) },
			end: func() {
				awaitExit(g.Child)
				testgateway.StartAll(s.t, g)
			},
		})
	}
	return slices.Repeat(round, testtier.Size(1, 3))
}

// checkEnds checks that each task has ended as its handler decided, and that its viewer and a later process of its
// creator have learned this end.
func (s *studio) checkEnds(d diary) {
	t := s.t
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var lengths []time.Duration
	for id, creations := range d[created] {
		j, want := creations[0].Job, outcome{Status: client.TaskCompleted}
		if j.Fails {
			want = outcome{client.TaskFailed, badScene}
		}
		task, err := s.viewers[j.User].Task(ctx, id)
		must(t, err)
		if got := (outcome{task.Status, task.Reason}); got != want {
			t.Errorf("task %s of batch %d has ended as %+v, want %+v", id, j.Batch, got, want)
		}
		for _, kind := range []string{handled, viewed} {
			ends := d[kind][id]
			if len(ends) == 0 || slices.ContainsFunc(ends, func(e event) bool { return e.Outcome != want }) {
				t.Errorf("the end of task %s was %s as %+v, want %+v", id, kind, ends, want)
			}
		}
		if slices.ContainsFunc(d[handled][id], func(e event) bool { return e.PID == creations[0].PID }) {
			t.Errorf("the creator of task %s was not stopped before the end", id)
		}
		starts := map[int]time.Time{} // by attempt
		for _, run := range d[began][id] {
			starts[run.Attempt] = run.At
		}
		if len(starts) != len(d[began][id]) {
			t.Errorf("an attempt of task %s ran twice: %+v", id, d[began][id])
		}
		last := slices.IndexFunc(d[finished][id], func(e event) bool { return e.Attempt == task.Attempt })
		if last < 0 {
			t.Fatalf("task %s has ended in attempt %d, whose handler has not finished", id, task.Attempt)
		}
		lengths = append(lengths, d[finished][id][last].At.Sub(starts[task.Attempt]).Round(100*time.Millisecond))
	}
	slices.Sort(lengths)
	t.Logf("the last attempts took %v to %v, with a median of %v", lengths[0], lengths[len(lengths)-1], lengths[len(lengths)/2])
}
