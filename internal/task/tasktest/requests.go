package tasktest

import (
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// WithBoss runs a test with one gateway and a connected agent.
func WithBoss(t *testing.T, configure func(*task.Options), test func(*testing.T, *Cluster, *Session)) {
	Virtual(t, func(t *testing.T) {
		c := NewCluster(t)
		c.Configure = configure
		n := c.Start("a", 0)
		time.Sleep(time.Second)
		test(t, c, n.Connect("ag::w::boss::1"))
	})
}

// CreateTask creates a task in a session, and returns its id.
func CreateTask(t *testing.T, s *Session, r *aetherv1.CreateTaskRequest) string {
	t.Helper()
	response, err := s.Node.Tasks.Creation.CreateFor(t.Context(), &s.Caller, r)
	if err != nil {
		t.Fatal(err)
	}
	time.Sleep(time.Millisecond) // lists are ordered by time
	return response.GetTaskId()
}

// Operate applies an operation, and waits until the gateways are idle.
func Operate(t *testing.T, s *Session, op aetherv1.TaskOperation_OpType, id string) *wireerr.Error {
	defer synctest.Wait()
	return s.Node.Tasks.Turns.Apply(t.Context(), &s.Caller, &aetherv1.TaskOperation{Op: op, TaskId: id})
}

// Stored returns the row of a task that must exist.
func Stored(t *testing.T, c *Cluster, id string) store.Task {
	t.Helper()
	x, ok, err := c.Store.Task(t.Context(), id)
	if !ok || err != nil {
		t.Fatal(ok, err)
	}
	return x
}

// NoSweeps leaves a test with the paths that need no periodic job.
func NoSweeps(o *task.Options) { o.Maintenance = nil }

// OrderedSleep returns the wait with which a handler with a journal sleeps for an hour.
func OrderedSleep(key string) *aetherv1.WaitSpec {
	return &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: key, Ordered: true, TimeoutMs: time.Hour.Milliseconds()}
}

// EchoEntry registers the implementation echo for the profile of [Node.Orchestrator].
var EchoEntry = store.Implementation{Name: "echo", Profile: "process", Params: map[string]string{"model": "m"}}

// List returns a page of the tasks that a session sees.
func List(t *testing.T, s *Session, f *aetherv1.TaskFilter) (ids []string, r *aetherv1.TaskQueryResponse) {
	r = s.Node.Tasks.Queries.Query(t.Context(), &s.Caller, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_LIST, Filter: f})
	for _, x := range r.GetTasks() {
		ids = append(ids, x.GetTaskId())
	}
	return ids, r
}

// Person returns a user of workspace w as a caller.
func Person(id string) *access.Caller {
	a, _ := address.User(id, "1")
	return &access.Caller{Identity: a.String(), Session: id, Principal: acl.Principal{Kind: acl.User, Address: a, Workspace: "w"}, Apps: true}
}
