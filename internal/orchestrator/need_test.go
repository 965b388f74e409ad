package orchestrator

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestIdentityBacksOffAfterFruitlessLaunches(t *testing.T) {
	now := time.Now()
	launch := func(state store.TaskState, work string, started time.Time) store.Task {
		spec := store.Spec{For: work}
		return store.Task{State: state, Spec: spec, StartedAt: started, ChangedAt: now}
	}
	kinds := map[rune]store.Task{
		'b': launch(store.TaskFailed, "same", time.Time{}), // broken: it never connected
		'c': launch(store.TaskFailed, "other", now),        // crashed
		'i': launch(store.TaskCompleted, "same", now),      // ignored its work
		'w': launch(store.TaskCompleted, "other", now),     // worked
	}
	deployed := launch(store.TaskRunning, "same", now)
	deployed.Mode, deployed.HolderSession = store.TaskStart, "session"
	err := new(machine.Machine).StepUnstored(&deployed, machine.SessionEnded{Session: "session", Clean: true, Retrying: true}, now)
	if err != nil {
		t.Fatal(err)
	}
	kinds['d'] = deployed // a deploy closed it during a retry
	for _, c := range []struct {
		launches, taskSender string
		want                 time.Duration
	}{
		{"b", "", 0},
		{"bb", "", 250 * time.Millisecond},
		{"bbbbbbbbb", "", 30 * time.Second},
		{"ccccccccc", "", 2 * time.Second},
		{"bwbbbb", "", 0},
		{"wwww", "", 0},
		{"iiw", "", 250 * time.Millisecond},
		{"iii", "", 10 * time.Minute},
		{"ddddddddd", "", 2 * time.Second},
		{"idi", "", 500 * time.Millisecond},
		{"iii", "us::ann", 500 * time.Millisecond},
	} {
		var launches []store.Task
		for _, kind := range c.launches {
			launches = append(launches, kinds[kind])
		}
		n := need{work: "same", sender: c.taskSender}
		n.backOff(launches, now)
		if n.wait != c.want {
			t.Errorf("%+v: it waits %v", c, n.wait)
		}
	}
}
