//go:build integration || race

package task_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/orchestrator"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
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
	*tasktest.Cluster
	t        *testing.T
	rand     *rand.Rand
	serial   int
	gateways []*modelGateway
	sessions map[string]*modelSession // by identity
	last     map[string]*modelSession // the latest session of each identity
	ids      []string
	launches chan *aetherv1.TaskAssignment // of all sessions of the orchestrator
}

type modelGateway struct {
	*tasktest.Node
	launcher *orchestrator.Service
}

// noBacklog is an [orchestrator.Backlog] without messages.
type noBacklog struct{}

func (noBacklog) Unread(context.Context, []string) (_, _ map[string]bool, _ error) {
	return nil, nil, nil
}
func (noBacklog) Waiting(context.Context, string, string, int) ([]string, error) { return nil, nil }
func (noBacklog) ReadAt(context.Context, string) (uint64, bool, error)           { return 0, false, nil }

type modelSession struct {
	*tasktest.Session
	token string
}

func newModel(t *testing.T, seed uint64) *model {
	m := &model{
		Cluster: tasktest.NewCluster(t), t: t, rand: rand.New(rand.NewPCG(seed, 0)),
		sessions: map[string]*modelSession{}, last: map[string]*modelSession{}, launches: make(chan *aetherv1.TaskAssignment, 4096),
	}
	if _, err := m.Store.PutImplementation(t.Context(), tasktest.EchoEntry); err != nil {
		t.Fatal(err)
	}
	m.gateways = []*modelGateway{m.start(), m.start()}
	return m
}

func (m *model) start() *modelGateway {
	n, r := m.Start(m.name(), modelGrace), orchestrator.NewRegistry(m.Store, m.Store, nil)
	launcher := orchestrator.New(orchestrator.Options{
		Store: n.Store, Writer: n.Tasks.Writer, Creation: n.Tasks.Creation, Dispatcher: n.Tasks.Dispatcher(), Controls: n.Tasks.Controls(),
		Registry: r, Presence: n, Backlog: noBacklog{}, Maintenance: n.Maintenance,
	})
	closeNode := n.Close
	n.Close = func() {
		launcher.Close()
		closeNode()
		r.Close()
	}
	m.t.Cleanup(n.Close)
	synctest.Wait()
	return &modelGateway{n, launcher}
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
		m.gateways[0].launcher.Trigger(identity, "us::u::1")
	case n < 30:
		m.orchestrate()
	case s == nil:
		if old := m.last[identity]; old != nil && m.rand.IntN(2) == 0 { // the same process
			m.connect(identity, old.Worker.Instance, old.token)
		} else {
			m.connect(identity, pick(m, "", m.name(), m.name()), "")
		}
	case n < 42 || len(s.Revoked) > 0:
		m.disconnect(identity, pick(m, true, false) && len(s.Revoked) == 0)
	case n < 57 || len(m.ids) == 0:
		m.create(s)
	default:
		m.operate(s)
	}
}

func (m *model) fault() {
	switch m.rand.IntN(7) {
	case 0:
		m.StoreDown.Store(true)
	case 1:
		m.ResponsesLost.Store(true)
	case 2:
		m.NoticesLost.Store(true)
	case 3:
		m.PresenceDown.Store(true)
		m.disconnectAll(nil)
	case 4: // a gateway is killed or drained, and another replaces it
		i := m.rand.IntN(len(m.gateways))
		n := m.gateways[i].Node
		if pick(m, true, false) {
			n.Kill()
		}
		m.disconnectAll(n)
		n.Close()
		m.gateways[i] = m.start()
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
	for _, fault := range []*atomic.Bool{&m.StoreDown, &m.ResponsesLost, &m.NoticesLost, &m.PresenceDown} {
		fault.Store(false)
	}
}

// connect begins a session, unless its identity is online or its token is rejected.
func (m *model) connect(identity, instance, token string) {
	if m.PresenceDown.Load() || m.sessions[identity] != nil {
		return
	}
	s := &modelSession{pick(m, m.gateways...).NewSession(identity), token}
	s.Worker.Instance = instance
	if instance != "" {
		s.Worker.MaxTasks = pick(m, 1, 3, 16)
	}
	if identity == modelOrc {
		s.Worker.Profiles, s.Assignments = []string{dispatch.AnyProfile}, m.launches
	}
	if s.Begin(token) == nil {
		m.sessions[identity], m.last[identity] = s, s
	}
}

func (m *model) disconnect(identity string, clean bool) {
	m.sessions[identity].End(clean)
	delete(m.sessions, identity)
}

// disconnectAll breaks the sessions of one gateway, or of all.
func (m *model) disconnectAll(of *tasktest.Node) {
	for _, identity := range append([]string{modelOrc}, modelAgents...) {
		if s := m.sessions[identity]; s != nil && (of == nil || s.Node == of) {
			m.disconnect(identity, false)
		}
	}
}

// orchestrate connects the orchestrator, ends its session, or launches workers.
func (m *model) orchestrate() {
	switch {
	case m.sessions[modelOrc] == nil:
		m.connect(modelOrc, "", "")
	case m.rand.IntN(6) == 0:
		m.disconnect(modelOrc, pick(m, true, false))
	default:
		for range len(m.launches) {
			a := <-m.launches
			m.connect(a.GetAssignedTo(), pick(m, "", m.name()), a.GetLaunchParams()[dispatch.TokenParam])
		}
	}
}

func (m *model) create(s *modelSession) {
	r := &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode(pick[int32](m, 0, 1, 1, 2)), TargetAgentId: pick(m, modelAgents...),
		TargetImplementation: pick(m, "echo", "plain"), SeparateLaunch: pick(m, true, false),
		RetryPolicy: &aetherv1.RetryPolicy{MaxAttempts: pick[int32](m, 1, 3)},
	}
	if response, err := s.Node.Tasks.Creation.CreateFor(context.Background(), &s.Caller, r); err == nil {
		m.ids = append(m.ids, response.GetTaskId())
	}
}

// operate tries any operation, mostly on a task in which the session has a role.
func (m *model) operate(s *modelSession) {
	id := pick(m, m.ids...)
	if own := m.list(store.TaskFilter{Around: s.Caller.Identity, Active: true}); len(own) > 0 && m.rand.IntN(6) > 0 {
		id = pick(m, own...).ID
	}
	s.Node.Tasks.Turns.Operate(context.Background(), &s.Caller, &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OpType(pick[int32](m, 0, 1, 2, 3, 4, 4, 5, 5, 6, 6, 6, 7, 8, 8, 8, 8)), TaskId: id, OperationId: m.name(),
		WaitSpec: &aetherv1.WaitSpec{
			Reason: aetherv1.WaitReason(1 + m.rand.IntN(4)), DependsOn: []string{pick(m, m.ids...)}[:m.rand.IntN(2)], TimeoutMs: pick[int64](m, 0, 5000),
			ScheduledWakeUnixMs: pick(m, 0, time.Now().UnixMilli()+3000),
		},
	})
}

func (m *model) list(f store.TaskFilter) []store.Task {
	list, err := m.Store.Tasks(context.Background(), f, store.TaskPage{}, 1000)
	if err != nil {
		m.t.Fatal(err)
	}
	return list
}

func (m *model) checkInvariant() {
	m.heal()
	time.Sleep(noticeTime)
	synctest.Wait()
	stranded, err := machinetest.FindStranded(context.Background(), m.Store, func(t store.Task) bool {
		s := m.sessions[t.Holder]
		return s != nil && s.Caller.Session == t.HolderSession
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
			case machine.Suspended(t.State):
				_, _ = m.gateways[0].Tasks.Operator.Command(ctx, t.ID, machine.Command{Event: machine.Resume}) // a timer may have been first
			case strings.Contains(t.Missed, "ag::") && t.State == store.TaskQueued: // its pool rejected it
				_, _ = m.gateways[0].Tasks.Operator.Command(ctx, t.ID, machine.Command{Event: machine.Cancel})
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
	for synctest.Wait(); len(s.Assignments) > 0; synctest.Wait() {
		s.Node.Tasks.Turns.Operate(context.Background(), &s.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: s.Next().GetTaskId()})
	}
}

func (noBacklog) Losses(context.Context, string) (int, error) { return 0, nil }
