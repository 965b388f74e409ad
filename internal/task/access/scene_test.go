package access_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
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

const echo = "ag::w::echo::1"

func withScene(t *testing.T, test func(*testing.T, *scene)) {
	tasktest.Virtual(t, func(t *testing.T) {
		s := &scene{t: t, cluster: tasktest.NewCluster(t), ann: tasktest.Person("ann"), bob: tasktest.Person("bob"), rules: manageRules{}}
		blobs, err := blob.OpenDirectory(t.TempDir())
		s.want("the directory", err, "")
		s.cluster.Configure = func(o *task.Options) {
			o.Files, o.Rules = file.New(file.Options{Store: s.cluster.Store, Blobs: blobs}), s.rules
			o.Exists = func(workspace string) bool { return workspace != "gone" }
		}
		node := s.cluster.Start("a", 0)
		s.Service, s.worker = node.Tasks.Access, node.Connect(echo)
		test(t, s)
	})
}

// want expects an error with a code, or none if the code is empty.
func (s *scene) want(what string, err error, want wireerr.Code) {
	s.t.Helper()
	var got wireerr.Code
	if rejected, typed := err.(*wireerr.Error); rejected != nil || !typed && err != nil {
		got = wireerr.From(err).Code
	}
	if got != want {
		s.t.Fatalf("%s: got %v, want %q", what, err, want)
	}
}

// call makes the next call of Ann's conversation.
func (s *scene) call(agent string) string {
	return tasktest.CreateTask(s.t, &tasktest.Session{Caller: *s.ann, Node: s.worker.Node}, &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: agent, ContextId: "chat", Call: &aetherv1.CallRequest{},
	})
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
