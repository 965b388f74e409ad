package tasktest

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// patience is the virtual time after which a wait fails the test.
const patience = 2 * time.Minute

// Session is a client's session on a node.
type Session struct {
	access.Caller
	Node *Node
	// Assignments receives the session's assignments, and Revoked the reason if its token is revoked.
	Assignments chan *aetherv1.TaskAssignment
	Revoked     chan string
	// Context is the task context of a launched worker.
	Context map[string]string
}

// NewSession returns a session of an agent, a task or an orchestrator that has not begun. A test may
// change its worker before it calls [Session.Begin].
func (n *Node) NewSession(identity string) *Session {
	a, _ := address.Parse(identity)
	s := &Session{Node: n, Assignments: make(chan *aetherv1.TaskAssignment, 4096), Revoked: make(chan string, 1)}
	s.Identity, s.Session, s.Principal = identity, uuid.NewString(), acl.Principal{Kind: acl.Orchestrator, Workspaces: acl.All()}
	if kind, ok := workerKinds[a.Prefix()]; ok {
		s.Principal, s.Implementation = acl.Principal{Kind: kind, Address: a, Workspace: a.Workspace()}, a.Implementation()
	}
	s.Worker = &dispatch.Worker{
		Identity: identity, Session: s.Session, Principal: s.Principal, Implementation: s.Implementation,
		Covers: func(string) bool { return true }, Revoke: func(reason string) { s.Revoked <- reason },
		Deliver: func(m *aetherv1.DownstreamMessage) bool {
			s.Assignments <- m.GetTaskAssignment()
			return true
		},
	}
	return s
}

var workerKinds = map[address.Prefix]acl.Kind{address.PrefixAgent: acl.Agent, address.PrefixUniqueTask: acl.UniqueTask, address.PrefixTask: acl.Task}

// Begin begins the session in the order in which package session does. token is a task token, or empty.
func (s *Session) Begin(token string) error {
	n := s.Node
	if hash, ok := auth.TaskTokenHash(token); ok {
		t, found, err := n.Store.TaskByToken(context.Background(), hash)
		if err != nil {
			return err
		}
		if !found {
			return machine.ErrToken
		}
		s.Worker.Token = dispatch.Token{Task: t.ID, Attempt: t.Attempt}
	}
	n.c.SetOnline(s.Identity, n)
	var err error
	s.Context, err = n.Tasks.Dispatcher().Admit(context.Background(), s.Worker)
	if err != nil {
		s.End(false)
		return err
	}
	n.Tasks.Dispatcher().Join(s.Worker)
	return nil
}

// End ends the session.
func (s *Session) End(clean bool) {
	s.Worker.Leave()
	s.Node.c.SetOnline(s.Identity, nil)
	s.Worker.Release(clean)
}

// Connect begins a session with a credential of its own, and waits until the gateways are idle.
func (n *Node) Connect(identity string, profiles ...string) *Session {
	s := n.NewSession(identity)
	s.Worker.Profiles = profiles
	_ = s.Begin("") // only a token can be rejected
	synctest.Wait()
	return s
}

// Orchestrator begins the session of an orchestrator with the profile "process".
func (n *Node) Orchestrator(name string) *Session { return n.Connect("orc::test::"+name, "process") }

// Launch begins the session of the worker that an assignment asks for.
func (n *Node) Launch(a *aetherv1.TaskAssignment) (*Session, error) {
	s := n.NewSession(a.GetAssignedTo())
	return s, s.Begin(a.GetLaunchParams()[dispatch.TokenParam])
}

// MustLaunch is Launch for a token that is valid.
func (n *Node) MustLaunch(a *aetherv1.TaskAssignment) *Session {
	n.c.t.Helper()
	s, err := n.Launch(a)
	if err != nil {
		n.c.t.Fatal(err)
	}
	return s
}

// Next waits for an assignment.
func (s *Session) Next() *aetherv1.TaskAssignment {
	s.Node.c.t.Helper()
	select {
	case a := <-s.Assignments:
		return a
	case <-time.After(patience):
		s.Node.c.t.Fatalf("%s got no assignment", s.Identity)
		return nil
	}
}

// WantNone checks that no assignment arrives for some time.
func (s *Session) WantNone(d time.Duration) {
	s.Node.c.t.Helper()
	select {
	case a := <-s.Assignments:
		s.Node.c.t.Errorf("%s got %v", s.Identity, a.GetTaskId())
	case <-time.After(d):
	}
}

// Launches returns the launches of an identity, newest first.
func (c *Cluster) Launches(identity string) []store.Task {
	c.t.Helper()
	list, err := c.Store.Tasks(context.Background(), store.TaskFilter{Launch: identity}, store.TaskPage{}, 100)
	if err != nil {
		c.t.Fatal(err)
	}
	return list
}

// AwaitLaunch waits until the newest launch of an identity has a state and an attempt.
func (c *Cluster) AwaitLaunch(identity string, want store.TaskState, attempt int32) (last store.Task) {
	c.t.Helper()
	Patience.Await(c.t, fmt.Sprintf("%s is %s in attempt %d", identity, want, attempt), func() bool {
		if list := c.Launches(identity); len(list) > 0 {
			last = list[0]
		}
		return last.State == want && last.Attempt == attempt
	})
	return last
}

// Patience polls for a condition in virtual time.
var Patience = testwait.Patience{Limit: patience, Settle: true}

// Virtual runs a test in parallel with others, and in virtual time.
func Virtual(t *testing.T, test func(*testing.T)) {
	t.Parallel()
	synctest.Test(t, test)
}
