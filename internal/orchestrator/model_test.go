package orchestrator

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	modelGrace = 8 * time.Second
	// noticeTime is how long the gateways may take to notice any dead holder.
	noticeTime = 10 * time.Second
	modelOrc   = "orc::test::1"
)

// Implementation echo is launched on demand; plain is not.
var modelAgents = []string{"ag::w::echo::1", "ag::w::echo::2", "ag::w::plain::1", "ag::w::plain::2"}

// TestNoTaskIsStranded drives two gateways with seeded events and faults on a
// fake clock. It checks the invariant after each phase. At the end, workers that
// complete every assignment must be able to end every task.
func TestNoTaskIsStranded(t *testing.T) {
	t.Parallel()
	testtier.SkipShort(t)
	for seed := range uint64(testtier.Size(2, 20)) {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				m := newModel(t, seed)
				for range 4 {
					for range 60 {
						m.step()
						synctest.Wait()
					}
					m.checkInvariant()
				}
				m.drain()
			})
		})
	}
}

type model struct {
	*cluster
	t        *testing.T
	w        *world
	rand     *rand.Rand
	serial   int
	gateways []*node
	sessions map[string]*modelSession // by identity
	last     map[string]*modelSession // the latest session of each identity
	ids      []string

	inbox    sync.Mutex // guards launches and each session's assigned
	launches []*aetherv1.TaskAssignment
}

type modelSession struct {
	n        *node
	caller   task.Caller
	token    string
	launched WorkerSession
	leave    func(final bool) // of the orchestrator
	revoked  atomic.Bool
	assigned []string
}

func newModel(t *testing.T, seed uint64) *model {
	w := newWorld(t)
	m := &model{
		cluster: &cluster{rows: w.s, nodes: map[string]*node{}, entries: map[string]presence.Entry{}},
		t:       t, w: w, rand: rand.New(rand.NewPCG(seed, 0)), sessions: map[string]*modelSession{}, last: map[string]*modelSession{},
	}
	m.gateways = []*node{m.start(m.name(), w.s, w.s, w), m.start(m.name(), w.s, w.s, w)}
	t.Cleanup(func() {
		for _, n := range m.gateways {
			n.close()
		}
	})
	w.register(m.gateways[0].orc, "echo")
	return m
}

func (m *model) name() string {
	m.serial++
	return fmt.Sprint(m.rand.IntN(10), "-", m.serial) // the lowest id sweeps
}

func pick[T any](m *model, from ...T) T { return from[m.rand.IntN(len(from))] }

func (m *model) step() {
	identity := pick(m, modelAgents...)
	s := m.sessions[identity]
	switch n := m.rand.IntN(100); {
	case n < 10:
		time.Sleep(pick(m, 100*time.Millisecond, time.Second, 4*time.Second, modelGrace+time.Second))
	case n < 17:
		m.fault()
	case n < 20:
		m.gateways[0].orc.Trigger(identity, "us::u::1", "w")
	case n < 30:
		m.orchestrate()
	case s == nil:
		if old := m.last[identity]; old != nil && m.rand.IntN(2) == 0 { // the same process
			m.connect(identity, old.caller.Worker.Instance, old.token)
		} else {
			m.connect(identity, pick(m, "", m.name(), m.name()), "")
		}
	case n < 42 || s.revoked.Load():
		m.disconnect(identity, pick(m, true, false) && !s.revoked.Load())
	case n < 57 || len(m.ids) == 0:
		m.create(s)
	default:
		m.operate(s)
	}
}

func (m *model) fault() {
	switch m.rand.IntN(7) {
	case 0:
		m.storeDown.Store(true)
	case 1:
		m.responsesLost.Store(true)
	case 2:
		m.noticesLost.Store(true)
	case 3:
		m.presenceDown.Store(true)
		m.disconnectAll(nil)
	case 4: // a gateway is killed or drained, and another replaces it
		i := m.rand.IntN(len(m.gateways))
		m.gateways[i].dead.Store(pick(m, true, false))
		m.disconnectAll(m.gateways[i])
		m.gateways[i].close()
		m.gateways[i] = m.start(m.name(), m.w.s, m.w.s, m.w)
	default:
		m.heal()
		return
	}
	if m.rand.IntN(2) == 0 { // a short fault
		m.step()
		synctest.Wait()
		m.heal()
	}
}

func (m *model) heal() {
	for _, fault := range []*atomic.Bool{&m.storeDown, &m.responsesLost, &m.noticesLost, &m.presenceDown} {
		fault.Store(false)
	}
}

// enter takes the lease of an identity; it returns nil if it cannot.
func (m *model) enter(identity string) *modelSession {
	if m.presenceDown.Load() || m.sessions[identity] != nil {
		return nil
	}
	s := &modelSession{n: pick(m, m.gateways...), caller: task.Caller{Identity: identity, Session: m.name()}}
	m.sessions[identity] = s
	m.mu.Lock()
	defer m.mu.Unlock()
	m.entries[identity] = presence.Entry{SessionID: s.caller.Session, Instance: s.n.id}
	return s
}

func (m *model) exit(identity string) {
	delete(m.sessions, identity)
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.entries, identity)
}

// connect begins a session in the order in which package session does.
func (m *model) connect(identity, instance, token string) {
	s := m.enter(identity)
	if s == nil {
		return
	}
	deliver := func(a *aetherv1.TaskAssignment) bool {
		m.inbox.Lock()
		defer m.inbox.Unlock()
		s.assigned = append(s.assigned, a.GetTaskId())
		return true
	}
	c := &s.caller
	s.token, s.launched = token, WorkerSession{Session: c.Session, Identity: identity, Instance: instance, Deliver: deliver, End: func(string) { s.revoked.Store(true) }}
	var err error
	if hash, ok := auth.TaskTokenHash(token); ok {
		s.launched.Run, _, err = s.n.orc.Find(context.Background(), hash)
	}
	if err != nil || s.n.orc.Connected(context.Background(), s.launched) != nil {
		m.exit(identity)
		return
	}
	a, _ := address.Parse(identity)
	c.Principal, c.Implementation = acl.Principal{Kind: acl.Agent, Address: a, Workspace: "w"}, a.Implementation()
	c.Worker = &task.Worker{
		Identity: identity, Session: c.Session, Principal: c.Principal, Implementation: c.Implementation, Instance: instance,
		Deliver: func(f *aetherv1.DownstreamMessage) bool { return deliver(f.GetTaskAssignment()) },
	}
	if instance != "" {
		c.Worker.MaxTasks = pick(m, 1, 3, 16)
	}
	s.n.tasks.Join(c.Worker)
	m.last[identity] = s
}

func (m *model) disconnect(identity string, clean bool) {
	s := m.sessions[identity]
	s.caller.Worker.Leave()
	m.exit(identity)
	if s.leave != nil {
		s.leave(clean)
		return
	}
	s.caller.Worker.Release(clean)
	s.n.orc.Disconnected(s.launched, clean)
}

// disconnectAll breaks the sessions of one gateway, or of all.
func (m *model) disconnectAll(of *node) {
	for _, identity := range append([]string{modelOrc}, modelAgents...) {
		if s := m.sessions[identity]; s != nil && (of == nil || s.n == of) {
			m.disconnect(identity, false)
		}
	}
}

// orchestrate connects the orchestrator, ends its session, or launches a worker.
func (m *model) orchestrate() {
	if s := m.enter(modelOrc); s != nil {
		s.leave = s.n.orc.Join(Orchestrator{
			Session: s.caller.Session, Identity: modelOrc, Profiles: []string{AnyProfile}, Covers: func(string) bool { return true },
			Assign: func(a *aetherv1.TaskAssignment) bool {
				m.inbox.Lock()
				defer m.inbox.Unlock()
				m.launches = append(m.launches, a)
				return true
			},
		})
		return
	}
	if m.sessions[modelOrc] != nil && m.rand.IntN(6) == 0 {
		m.disconnect(modelOrc, pick(m, true, false))
		return
	}
	m.inbox.Lock()
	launches := m.launches
	m.launches = nil
	m.inbox.Unlock()
	for _, a := range launches {
		m.connect(a.GetAssignedTo(), pick(m, "", m.name()), a.GetLaunchParams()[AuthToken])
	}
}

func (m *model) create(s *modelSession) {
	r := &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode(pick[int32](m, 0, 1, 1, 2)), TargetAgentId: pick(m, modelAgents...),
		TargetImplementation: pick(m, "echo", "plain"), SeparateLaunch: pick(m, true, false),
		RetryPolicy: &aetherv1.RetryPolicy{MaxAttempts: pick[int32](m, 1, 3)},
	}
	if response, err := s.n.tasks.CreateFor(context.Background(), &s.caller, r); err == nil {
		m.ids = append(m.ids, response.GetTaskId())
	}
}

// operate tries any operation, mostly on a task in which the session has a role.
func (m *model) operate(s *modelSession) {
	id := pick(m, m.ids...)
	if own := m.list(store.TaskFilter{Around: s.caller.Identity, Active: true}); len(own) > 0 && m.rand.IntN(6) > 0 {
		id = pick(m, own...).ID
	}
	s.n.tasks.Operate(context.Background(), &s.caller, &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OpType(pick[int32](m, 0, 1, 2, 3, 4, 4, 5, 5, 6, 6, 6, 7, 8, 8, 8, 8)), TaskId: id, OperationId: m.name(),
		WaitSpec: &aetherv1.WaitSpec{
			Reason: aetherv1.WaitReason(1 + m.rand.IntN(4)), DependsOn: []string{pick(m, m.ids...)}[:m.rand.IntN(2)], TimeoutMs: pick[int64](m, 0, 5000),
			ScheduledWakeUnixMs: pick(m, 0, time.Now().UnixMilli()+3000),
		},
	})
}

func (m *model) list(f store.TaskFilter) []store.Task {
	list, err := m.rows.Tasks(context.Background(), f, store.TaskPage{}, 1000)
	if err != nil {
		m.t.Fatal(err)
	}
	return list
}

func (m *model) checkInvariant() {
	m.heal()
	time.Sleep(noticeTime)
	synctest.Wait()
	stranded, err := task.FindStranded(context.Background(), m.rows, func(t store.Task) bool {
		s := m.sessions[t.Holder]
		return s != nil && s.caller.Session == t.HolderSession
	})
	if err != nil || len(stranded) > 0 {
		m.t.Fatalf("stranded: %v, %v", stranded, err)
	}
	for _, t := range m.list(store.TaskFilter{Active: true}) {
		if !t.DueAt.IsZero() && time.Since(t.DueAt) > 2*time.Second {
			m.t.Fatalf("the deadline has passed without effect: %+v", t)
		}
	}
}

// drain checks that every queued or waiting task can end. An operator resumes all tasks, and
// new processes complete their assignments.
func (m *model) drain() {
	ctx := context.Background()
	m.disconnectAll(nil)
	for round := 0; ; round++ {
		open := m.list(store.TaskFilter{Active: true})
		if len(open) == 0 {
			return
		}
		if round == 100 {
			m.t.Fatalf("%d tasks do not end, for example %+v", len(open), open[0])
		}
		for _, t := range open {
			switch {
			case task.Suspended(t.State):
				_, _ = m.gateways[0].tasks.OperatorMove(ctx, t.ID, task.Resume, "") // a timer may have been first
			case strings.Contains(t.Missed, "ag::") && t.State == store.TaskQueued: // its pool rejected it
				_, _ = m.gateways[0].tasks.OperatorMove(ctx, t.ID, task.Cancel, "")
			}
		}
		for _, identity := range modelAgents {
			m.connect(identity, m.name(), "")
		}
		time.Sleep(time.Second)
		for _, identity := range modelAgents {
			m.completeAll(m.sessions[identity])
			m.disconnect(identity, true)
		}
	}
}

func (m *model) completeAll(s *modelSession) {
	for {
		synctest.Wait()
		m.inbox.Lock()
		ids := slices.Clone(s.assigned)
		s.assigned = nil
		m.inbox.Unlock()
		if len(ids) == 0 {
			return
		}
		for _, id := range ids {
			s.n.tasks.Operate(context.Background(), &s.caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: id})
		}
	}
}
