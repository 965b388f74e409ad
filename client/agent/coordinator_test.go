package agent_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// inPool is the spec of the tasks that only a test ends.
var inPool = client.TaskSpec{Pool: "worker", Type: "work"}

type fanOut struct {
	Name  string
	Items []int
}

// coordinator is a bank that starts tasks. It notes each join in the account's Fired.
type coordinator struct {
	*bank
	// joining runs at the end of each join, and gives its result.
	joining func(*accountTx) error
}

func newCoordinator(opts ...agent.StateOption) *coordinator {
	c := &coordinator{bank: newBank(opts...), joining: func(*accountTx) error { return nil }}
	agent.OnTx(c.state, "fan", func(_ context.Context, tx *accountTx, f fanOut) (none, error) {
		agent.StartTasks(tx, f.Name, inPool, f.Items)
		return none{}, nil
	})
	agent.OnTx(c.state, "cancel", func(_ context.Context, tx *accountTx, name string) (none, error) {
		tx.CancelTasks(name)
		return none{}, nil
	})
	agent.OnTx(c.state, "count", func(_ context.Context, tx *accountTx, name string) ([]int, error) {
		tx.ReadOnly()
		ended, total := tx.TaskCount(name)
		return []int{ended, total}, nil
	})
	agent.OnTasksEnded(c.state, "job.*", func(_ context.Context, tx *accountTx, ends []agent.TaskEnd[int]) error {
		text := tx.Tasks
		for _, end := range ends {
			if end.Err != nil {
				text += fmt.Sprintf(" %s(%v)", end.Status, end.Err)
			} else {
				text += fmt.Sprint(" ", end.Result)
			}
		}
		tx.State.Fired = append(tx.State.Fired, text)
		return c.joining(tx)
	})
	return c
}

// newSlowCoordinator takes a minute for the subject "slow", whose handler does not use the state.
func newSlowCoordinator() *coordinator {
	c := newCoordinator()
	agent.OnMessage(c.Agent, "slow", func(context.Context, *client.Message, none) error {
		time.Sleep(time.Minute)
		return nil
	})
	return c
}

func (s *scene) fan(name string, items ...int) {
	s.t.Helper()
	s.want("the start of "+name, s.await(s.send("fan", fanOut{name, items})), "acked")
}

// wantJoins compares the joins that the stored state has noted, after any pending work.
func (s *scene) wantJoins(want ...string) {
	s.t.Helper()
	time.Sleep(settled)
	text := ""
	if len(want) > 0 {
		text = `,"fired":["` + strings.Join(want, `","`) + `"]`
	}
	s.wantAccount(`{"balance":0` + text + `}`)
}

// taskOf returns the latest task with an item as its payload. The lock is held.
func (s *scene) taskOf(item int) *task {
	for _, t := range slices.Backward(s.tasks) {
		if string(t.request.GetPayload()) == fmt.Sprint(item) {
			return t
		}
	}
	panic(fmt.Sprint("no task has the payload ", item))
}

// complete ends the tasks of some items, each with ten times its item as the result. It returns the last message.
func (s *scene) complete(items ...int) (last *delivery) {
	s.locked(func() {
		for _, item := range items {
			t := s.taskOf(item)
			t.Result = fmt.Append(nil, 10*item)
			last = s.endTask(t, completed)
		}
	})
	return last
}

// completeUnheard is complete for an offline agent whose messages then expire.
func (s *scene) completeUnheard(items ...int) {
	s.complete(items...)
	s.locked(func() { s.inbox = s.inbox[:len(s.inbox)-len(items)] })
}

// expire deletes the tasks of some items, as the retention does.
func (s *scene) expire(items ...int) {
	s.locked(func() {
		for _, item := range items {
			expired := s.taskOf(item)
			s.tasks = slices.DeleteFunc(s.tasks, func(t *task) bool { return t == expired })
		}
	})
}

// work returns the payloads of the pool's tasks of one status, oldest first.
func (s *scene) work(status aetherv1.TaskStatus) (payloads []string) {
	s.locked(func() {
		for _, t := range s.tasks {
			if t.GetTaskType() == inPool.Type && t.GetStatus() == status {
				payloads = append(payloads, string(t.request.GetPayload()))
			}
		}
	})
	return payloads
}

func isEndKey(name string) bool { return strings.Contains(name, "aether.ends/") }

// storedEnds returns the names of the keys with ends.
func (s *scene) storedEnds() (names []string) {
	s.locked(func() {
		names = slices.DeleteFunc(slices.Sorted(maps.Keys(s.keys)), func(name string) bool { return !isEndKey(name) })
	})
	return names
}

// failTasksOf applies a fault to each creation of some items' tasks.
func (s *scene) failTasksOf(f fault, items ...string) (mend func()) {
	return s.failIf(f, func(_ string, frame *upstream) bool {
		return slices.Contains(items, string(frame.GetCreateTask().GetPayload()))
	})
}
