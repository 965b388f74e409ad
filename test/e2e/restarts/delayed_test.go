//go:build integration

package restarts

import (
	"context"
	"fmt"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const reminders = "reminder"

// noteStart returns a task handler that only writes to the diary of a directory.
func noteStart(dir string) func(context.Context, *client.TaskRun) error {
	return func(_ context.Context, task *client.TaskRun) error {
		return note(dir, event{Kind: began, Task: task.ID})
	}
}

func runReminder() error {
	return client.Run(context.Background(), client.Options{TaskHandler: noteStart(".")}, nil)
}

func TestDelayedTasksSurviveTheKillOfBothGateways(t *testing.T) {
	t.Parallel()
	s := newEmptyStudio(t, testservices.NewVirtualHost(t).URL())
	const stoppedAgent = "ag::" + workspace + "::" + reminders + "::"
	s.launch(0, reminders, []string{"--as", stoppedAgent + "*"})
	total, agents, longest := testtier.Size(40, 2000), testtier.Size(2, 10), testtier.Size(8*time.Second, time.Minute)
	ids, due := map[*client.Client][]string{}, map[string]time.Time{}
	for i := range agents {
		creator := s.connect("planner", fmt.Sprint(i), noteStart(s.Dir))
		for n := range total / agents {
			// The times fall into the outage and after it.
			spec := client.TaskSpec{StartAt: time.Now().Add(longest * time.Duration(n/2%4+1) / 4)}
			if n%2 == 0 {
				spec.For = fmt.Sprint(stoppedAgent, i)
			}
			id, err := creator.CreateTask(t.Context(), spec)
			must(t, err)
			ids[creator], due[id] = append(ids[creator], id), spec.StartAt
		}
	}
	for _, g := range s.gateways {
		g.Signal(syscall.SIGKILL)
		_ = g.Wait() // it reports the kill
	}
	before := len(readDiary(t, s.Dir)[began])
	testgateway.StartAll(t, s.gateways...)

	d := s.await("all starts", func(d diary) bool { return len(d[began]) == total })
	var late []time.Duration
	for id, at := range due {
		late = append(late, d[began][id][0].At.Sub(at))
	}
	slices.Sort(late)
	t.Logf("%d of %d tasks began before the kill; they were %v to %v late, with a median of %v", before, total, late[0], late[total-1], late[total/2])
	if late[0] < 0 {
		t.Error("a task has started early")
	}
	for creator, own := range ids {
		s.wantOneRunEach(creator, own)
	}
}
