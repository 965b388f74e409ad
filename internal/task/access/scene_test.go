package access_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A scene is a gateway with files, on which users call an agent.
type scene struct {
	*access.Service
	t        *testing.T
	cluster  *tasktest.Cluster
	worker   *tasktest.Session
	ann, bob *access.Caller
	rules    manageRules
	files    *file.Service
	blobs    *blobs
}

// manageRules has the effects of task:manage, by principal and address.
type manageRules map[[2]string]acl.Effect

func (r manageRules) Effect(p *acl.Principal, _ acl.Action, a address.Address) acl.Effect {
	return r[[2]string{p.Name(), a.String()}]
}

func (manageRules) Unlisted(acl.Person, address.Address) bool { return false }

func (manageRules) NamesRole(string, address.Address) bool { return false }

func (manageRules) DecideCall(acl.Person, address.Address) acl.Decision {
	return acl.Decision{Allowed: true}
}

const echo, hr = "ag::w::echo::1", "ag::w::hr::1"

func withScene(t *testing.T, test func(*testing.T, *scene)) {
	tasktest.Virtual(t, func(t *testing.T) {
		s := &scene{t: t, cluster: tasktest.NewCluster(t), ann: tasktest.Person("ann"), bob: tasktest.Person("bob"), rules: manageRules{}}
		s.blobs = &blobs{content: map[string][]byte{}}
		s.files = file.New(file.Options{Store: faultyFiles{s.cluster.Store}, Blobs: s.blobs})
		s.cluster.Configure = func(o *task.Options) {
			o.Store, o.Files, o.Rules = faultyTasks{o.Store}, s.files, s.rules
		}
		node := s.cluster.Start("a", 0)
		s.Service, s.worker = node.Tasks.Access, node.Connect(echo)
		test(t, s)
	})
}

// want expects an error with a code, or none if the code is empty.
func (s *scene) want(what string, err error, want wireerr.Code) {
	s.t.Helper()
	if codeOf(err) != want {
		s.t.Fatalf("%s: got %v, want %q", what, err, want)
	}
}

// codeOf returns "" for nil, and for a nil [*wireerr.Error].
func codeOf(err error) wireerr.Code {
	if rejected, typed := err.(*wireerr.Error); err == nil || typed && rejected == nil {
		return ""
	}
	return wireerr.From(err).Code
}

// call makes the next call of Ann's conversation.
func (s *scene) call(agent string) string { return s.callBy(s.ann, agent, "") }

// callBy makes the next call of a caller's conversation "chat". key is an idempotency key, or empty.
func (s *scene) callBy(c *access.Caller, agent, key string) string {
	return tasktest.CreateTask(s.t, &tasktest.Session{Caller: *c, Node: s.worker.Node}, &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: agent, ContextId: "chat", Call: &aetherv1.CallRequest{},
		IdempotencyKey: key,
	})
}

// runningCall makes a call of Ann, which the worker claims.
func (s *scene) runningCall() string {
	call := s.call(echo)
	s.want("the claim", tasktest.Operate(s.t, s.worker, aetherv1.TaskOperation_OP_TYPE_CLAIM, call), "")
	return call
}

// copyCall stores ended copies of a call as the next calls of its conversation.
func (s *scene) copyCall(call string, ids ...string) {
	original := tasktest.Stored(s.t, s.cluster, call)
	var writes []*store.TaskWrite
	for _, id := range ids {
		w := &store.TaskWrite{Task: original, Create: true}
		w.Task.ID, w.Task.State, w.Task.CreatedAt, w.Task.EndedAt = id, store.TaskCompleted, time.Now(), time.Now()
		writes = append(writes, w)
	}
	s.want("the copies", s.cluster.Store.SaveTasks(s.t.Context(), writes), "")
	time.Sleep(time.Millisecond) // lists are ordered by time
}

// rewrite changes a task's row.
func (s *scene) rewrite(id string, change func(*store.Task)) {
	w := &store.TaskWrite{Task: tasktest.Stored(s.t, s.cluster, id)}
	change(&w.Task)
	err := s.cluster.Store.SaveTasks(s.t.Context(), []*store.TaskWrite{w})
	if err != nil || !w.Done {
		s.t.Fatalf("the task is not stored: %v", err)
	}
}

func serviceIn(workspaces ...string) *access.Caller {
	a, _ := address.Parse("sv::web::1")
	return &access.Caller{Identity: a.String(), Implementation: "web", Principal: acl.Principal{Kind: acl.Service, Address: a, Workspaces: acl.Workspaces(workspaces...)}}
}

// overHTTP returns a service as it calls over HTTP. Its former owner is that of the same service with a session.
func overHTTP(service *access.Caller) *access.Caller {
	c := *service
	c.Apps, c.Replica, c.HTTPService = true, true, true
	return &c
}
