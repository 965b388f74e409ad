package cascade_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	linkPlain    = aetherv1.CallParent_LINK_UNSPECIFIED
	linkChild    = aetherv1.CallParent_LINK_CHILD
	linkDetached = aetherv1.CallParent_LINK_DETACHED
)

// forest is two gateways and a user, for the tests of trees.
type forest struct {
	*tasktest.Cluster
	t    *testing.T
	a, b *tasktest.Node
	user *tasktest.Session
}

func withForest(t *testing.T, configure func(*task.Options), test func(*forest)) {
	tasktest.Virtual(t, func(t *testing.T) {
		f := &forest{Cluster: tasktest.NewCluster(t), t: t}
		f.Configure = configure
		f.a, f.b = f.Start("a", 0), f.Start("b", 0)
		time.Sleep(time.Second)
		f.user = f.a.NewSession("us::ann::tab")
		ann, _ := address.Parse(f.user.Identity)
		f.user.Principal, f.user.Worker = acl.Principal{Kind: acl.User, Address: ann, Workspace: "w"}, nil
		test(f)
	})
}

// serve connects a worker of calls.
func (f *forest) serve(n *tasktest.Node, identity string, resumable bool) *tasktest.Session {
	f.t.Helper()
	s := n.NewSession(identity)
	s.Apps, s.Worker.Instance = true, s.Session
	if err := s.Begin(""); err != nil {
		f.t.Fatal(err)
	}
	f.want(n.Tasks.Turns.ServeCalls(&s.Caller, &aetherv1.ServeCalls{Concurrency: 64, Resumable: resumable}), "")
	synctest.Wait()
	return s
}

// callTo returns the request for a call to an agent or a pool.
func (*forest) callTo(to, text string) *request {
	r := &request{AssignmentMode: targeted, TargetAgentId: to, Payload: []byte(text), Call: &aetherv1.CallRequest{}}
	if pool, ok := strings.CutPrefix(to, "tb::w::"); ok {
		r.AssignmentMode, r.TargetAgentId, r.TargetImplementation = pooled, "", pool
	}
	return r
}

func (f *forest) try(s *tasktest.Session, r *request) (string, *wireerr.Error) {
	response, err := s.Node.Tasks.Creation.CreateFor(f.t.Context(), &s.Caller, r)
	return response.GetTaskId(), err
}

func (f *forest) call(s *tasktest.Session, r *request) string {
	f.t.Helper()
	id, err := f.try(s, r)
	if err != nil {
		f.t.Fatal(err)
	}
	return id
}

func (f *forest) want(err *wireerr.Error, code wireerr.Code) {
	f.t.Helper()
	if err == nil && code != "" || err != nil && err.Code != code {
		f.t.Fatalf("got %v, want %q", err, code)
	}
}

// wantState checks the state of calls once the gateways are idle.
func (f *forest) wantState(state store.TaskState, ids ...string) {
	f.t.Helper()
	synctest.Wait()
	for _, id := range ids {
		if got := f.row(id); got.State != state {
			f.t.Fatalf("the call to %s%s is %s (%s), want %s", got.Target, got.Implementation, got.State, got.Reason, state)
		}
	}
}

func (f *forest) row(id string) store.Task {
	f.t.Helper()
	return tasktest.Stored(f.t, f.Cluster, id)
}

func (f *forest) do(s *tasktest.Session, op aetherv1.TaskOperation_OpType, id string) *wireerr.Error {
	return tasktest.Operate(f.t, s, op, id)
}

func (f *forest) cancel(s *tasktest.Session, id string) *wireerr.Error {
	return f.do(s, aetherv1.TaskOperation_OP_TYPE_CANCEL, id)
}

func (f *forest) retry(s *tasktest.Session, id string) *wireerr.Error {
	return f.do(s, aetherv1.TaskOperation_OP_TYPE_RETRY, id)
}

func (f *forest) reply(s *tasktest.Session, id string) *wireerr.Error {
	return s.Node.Tasks.Turns.Apply(f.t.Context(), &s.Caller, &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id, Events: []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte("yes")}},
	})
}

// reads reports whether a session may get a call.
func (f *forest) reads(s *tasktest.Session, id string) bool {
	return s.Node.Tasks.Queries.Query(f.t.Context(), &s.Caller, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id}).GetSuccess()
}

// endSilently ends a call as a gateway does that dies right after the write.
func (f *forest) endSilently(id string) {
	f.t.Helper()
	t := f.row(id)
	t.State, t.EndedAt, t.Holder, t.HolderSession, t.HolderGateway = store.TaskCancelled, time.Now(), "", "", ""
	if _, done, err := storetest.UpdateTask(context.Background(), f.Store, t); err != nil || !done {
		f.t.Fatal(done, err)
	}
}

// treeTurn is a turn of a call at its worker.
type treeTurn struct {
	*aetherv1.TaskAssignment
	f  *forest
	s  *tasktest.Session
	id string
}

// assigned waits for a worker's next assignment.
func (f *forest) assigned(s *tasktest.Session) *treeTurn {
	f.t.Helper()
	a := s.Next()
	return &treeTurn{a, f, s, a.GetTaskId()}
}

// run claims a worker's next assignment.
func (f *forest) run(s *tasktest.Session) *treeTurn {
	f.t.Helper()
	x := f.assigned(s)
	f.want(x.do(aetherv1.TaskOperation_OP_TYPE_CLAIM, nil), "")
	return x
}

// root lets the user call a worker, and returns the running turn.
func (f *forest) root(s *tasktest.Session) *treeTurn {
	f.t.Helper()
	f.call(f.user, f.callTo(s.Identity, "root"))
	return f.run(s)
}

func (x *treeTurn) do(op aetherv1.TaskOperation_OpType, wait *aetherv1.WaitSpec) *wireerr.Error {
	return x.s.Node.Tasks.Turns.Apply(x.f.t.Context(), &x.s.Caller, &aetherv1.TaskOperation{Op: op, TaskId: x.id, Turn: x.GetTurn(), WaitSpec: wait})
}

func (x *treeTurn) end(op aetherv1.TaskOperation_OpType, wait *aetherv1.WaitSpec) {
	x.f.t.Helper()
	x.f.want(x.do(op, wait), "")
}

func (x *treeTurn) complete() { x.end(aetherv1.TaskOperation_OP_TYPE_COMPLETE, nil) }

func (x *treeTurn) fail() { x.end(aetherv1.TaskOperation_OP_TYPE_FAIL, nil) }

func (x *treeTurn) ask() {
	x.end(aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT})
}

// request returns the request for a call of the turn's handler.
func (x *treeTurn) request(link aetherv1.CallParent_Link, to, text string) *request {
	r := x.f.callTo(to, text)
	r.Call.Parent = &aetherv1.CallParent{TaskId: x.id, Turn: x.GetTurn(), Link: link}
	return r
}

func (x *treeTurn) call(link aetherv1.CallParent_Link, to, text string) string {
	x.f.t.Helper()
	return x.f.call(x.s, x.request(link, to, text))
}
