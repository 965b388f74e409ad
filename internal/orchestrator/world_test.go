package orchestrator

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const hangGuard = testtier.HangGuard

// world is the state that a test's services share: a store that can fail, presence, and
// backlogs.
type world struct {
	t    *testing.T
	s    *sqlite.Store
	down atomic.Bool

	mu        sync.Mutex
	held      map[string]bool
	unread    map[string]bool
	waiting   []string
	read      map[string]uint64
	gateways  map[string]bool
	services  []*Service
	listeners []func(presence.Notice)
}

var errDown = errors.New("the store is down")

func newWorld(t *testing.T) *world {
	t.Helper()
	return &world{t: t, s: newStore(t, time.Now), held: map[string]bool{}, unread: map[string]bool{}, read: map[string]uint64{}, gateways: map[string]bool{}}
}

// oneGateway returns a world with one gateway, the registered implementation echo, and an
// orchestrator for it.
func oneGateway(t *testing.T, change func(*Options)) (w *world, s *Service, o *testOrchestrator) {
	t.Helper()
	w = newWorld(t)
	s = w.gateway("a", change)
	w.register(s, "echo")
	return w, s, w.orchestrator(s, "1", "process")
}

// twoGateways returns a world with two gateways and the registered implementation echo.
func twoGateways(t *testing.T) (w *world, a, b *Service) {
	t.Helper()
	w = newWorld(t)
	a, b = w.gateway("a", nil), w.gateway("b", nil)
	w.register(a, "echo")
	return w, a, b
}

// claimed returns an orchestrator that has been assigned a launch of echo.
func claimed(w *world, s *Service) (o *testOrchestrator, got *aetherv1.TaskAssignment) {
	w.t.Helper()
	o = w.orchestrator(s, "1", "process")
	s.Trigger(echo, "us::u::1", "w")
	return o, o.next()
}

// gateway adds a service, which closes with the test.
func (w *world) gateway(id string, change func(*Options)) *Service {
	w.t.Helper()
	w.mu.Lock()
	w.gateways[id] = true
	w.mu.Unlock()
	r := NewRegistry(w.s, w.s, nil)
	o := Options{
		Store: taskReader{w.s, w}, Tasks: fakeTasks{w}, Registry: r, Presence: fakePresence{w, id}, Backlog: w,
		StartDeadline: time.Hour, GraceWindow: time.Hour,
	}
	if change != nil {
		change(&o)
	}
	s := New(o)
	w.mu.Lock()
	w.services = append(w.services, s)
	w.mu.Unlock()
	ctx, cancel := context.WithCancel(context.Background())
	var due sync.WaitGroup
	due.Go(func() { w.sweep(ctx, s) })
	w.t.Cleanup(func() {
		cancel()
		due.Wait()
		s.Close()
		r.Close()
	})
	return s
}

// sweep calls Due for due launches, as the sweep of package task does.
func (w *world) sweep(ctx context.Context, s *Service) {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		list, err := w.s.DueTasks(ctx, time.Now(), 100)
		for i := range list {
			if err == nil && list[i].Launch != "" {
				s.Due(ctx, list[i])
			}
		}
	}
}

func (w *world) register(s *Service, name string) {
	w.t.Helper()
	if _, err := s.o.Registry.Put(context.Background(), store.Implementation{Name: name, Profile: "process", Params: map[string]string{"model": "m"}, Overridable: []string{"model"}}); err != nil {
		w.t.Fatal(err)
	}
	for _, s := range w.services {
		eventually(w.t, func() bool { _, ok := s.o.Registry.Find(name, "w"); return ok }, "registered")
	}
}

func (w *world) hold(identity string, held bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.held[identity] = held
}

func (w *world) setBacklog(identity string, pending bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unread[identity] = pending
	if pending {
		w.waiting = append(w.waiting, identity)
	}
}

// addUnlistedBacklog gives an identity a backlog that no scan lists.
func (w *world) addUnlistedBacklog(identity string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unread[identity] = true
}

// Unread implements [Backlog].
func (w *world) Unread(_ context.Context, list []string) (unread, unknown map[string]bool, err error) {
	if w.down.Load() {
		return nil, nil, errDown
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	unread = map[string]bool{}
	for _, identity := range list {
		if w.unread[identity] {
			unread[identity] = true
		}
	}
	return unread, nil, nil
}

// Waiting implements [Backlog].
func (w *world) Waiting(_ context.Context, prefix, after string, _ int) ([]string, error) {
	if w.down.Load() {
		return nil, errDown
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if prefix != "ag::" || after != "" {
		return nil, nil
	}
	return append([]string(nil), w.waiting...), nil
}

// ReadAt implements [Backlog].
func (w *world) ReadAt(_ context.Context, identity string) (position uint64, ok bool, err error) {
	if w.down.Load() {
		return 0, false, errDown
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	position, ok = w.read[identity]
	return position, ok, nil
}

// taskReader is the store, and fails while that is down.
type taskReader struct {
	*sqlite.Store
	w *world
}

func (r taskReader) TaskByToken(ctx context.Context, hash string) (store.Task, bool, error) {
	if r.w.down.Load() {
		return store.Task{}, false, errDown
	}
	return r.Store.TaskByToken(ctx, hash)
}

func (r taskReader) Tasks(ctx context.Context, f store.TaskFilter, p store.TaskPage, limit int) ([]store.Task, error) {
	if r.w.down.Load() {
		return nil, errDown
	}
	return r.Store.Tasks(ctx, f, p, limit)
}

func (r taskReader) QueuedTasks(ctx context.Context, f store.TaskFilter, limit int) ([]store.Task, error) {
	if r.w.down.Load() {
		return nil, errDown
	}
	return r.Store.QueuedTasks(ctx, f, limit)
}

// fakeTasks implements [Tasks] with revision checks, but without side effects.
type fakeTasks struct{ w *world }

func (c fakeTasks) Create(ctx context.Context, t store.Task) (store.Task, bool, error) {
	if c.w.down.Load() {
		return store.Task{}, false, errDown
	}
	return c.w.s.CreateTask(ctx, t)
}

func (c fakeTasks) Change(ctx context.Context, id string, decide func(*store.Task) error) (store.Task, error) {
	for {
		if c.w.down.Load() {
			return store.Task{}, errDown
		}
		t, ok, err := c.w.s.Task(ctx, id)
		if err != nil {
			return t, err
		}
		if !ok {
			return t, store.ErrNotFound
		}
		if err := decide(&t); errors.Is(err, task.ErrUnchanged) {
			return t, nil
		} else if err != nil {
			return t, err
		}
		stored, done, err := c.w.s.UpdateTask(ctx, t)
		if err != nil || done {
			return stored, err
		}
	}
}

// fakePresence is presence as one gateway sees it.
type fakePresence struct {
	w  *world
	id string
}

func (p fakePresence) Held(name string) (held, certain bool) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	return p.w.held[name], true
}

func (p fakePresence) Self() presence.Instance { return presence.Instance{ID: p.id} }

func (p fakePresence) Instances() (list []presence.Instance, certain bool) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	for id := range p.w.gateways {
		list = append(list, presence.Instance{ID: id})
	}
	return list, true
}

func (p fakePresence) Send(_, kind string, _ []byte) error {
	p.w.mu.Lock()
	listeners := append([]func(presence.Notice){}, p.w.listeners...)
	p.w.mu.Unlock()
	for _, f := range listeners {
		f(presence.Notice{From: p.id, Kind: kind})
	}
	return nil
}

func (p fakePresence) Listen(_ string, f func(presence.Notice)) (stop func()) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	p.w.listeners = append(p.w.listeners, f)
	return func() {}
}

// launches returns the launches of an identity, newest first.
func (w *world) launches(identity string) []store.Task {
	w.t.Helper()
	list, err := w.s.Tasks(context.Background(), store.TaskFilter{Launch: identity}, store.TaskPage{}, 100)
	if err != nil {
		w.t.Fatal(err)
	}
	return list
}

// testOrchestrator is an orchestrator that a test controls.
type testOrchestrator struct {
	w     *world
	id    string
	got   chan *aetherv1.TaskAssignment
	leave func(bool)
}

func (w *world) orchestrator(s *Service, name string, profiles ...string) *testOrchestrator {
	got := make(chan *aetherv1.TaskAssignment, 4096)
	o := w.orchestratorWith(s, name, func(a *aetherv1.TaskAssignment) bool {
		got <- a
		return true
	}, profiles...)
	o.got = got
	return o
}

// orchestratorWith adds an orchestrator with a custom Assign function. The default profile is
// "process".
func (w *world) orchestratorWith(s *Service, name string, assign func(*aetherv1.TaskAssignment) bool, profiles ...string) *testOrchestrator {
	o := &testOrchestrator{w: w, id: "orc::test::" + name}
	if len(profiles) == 0 {
		profiles = []string{"process"}
	}
	w.hold(o.id, true)
	o.leave = s.Join(Orchestrator{
		Session: uuid.NewString(), Identity: o.id, Profiles: profiles, Covers: func(string) bool { return true }, Assign: assign,
	})
	return o
}

// disconnect ends the orchestrator's session.
func (o *testOrchestrator) disconnect(final bool) {
	o.w.hold(o.id, false)
	o.leave(final)
}

func (o *testOrchestrator) next() *aetherv1.TaskAssignment {
	o.w.t.Helper()
	select {
	case a := <-o.got:
		return a
	case <-time.After(hangGuard):
		o.w.t.Fatalf("%s got no assignment", o.id)
		return nil
	}
}

func (o *testOrchestrator) wantNone(d time.Duration) {
	o.w.t.Helper()
	select {
	case a := <-o.got:
		o.w.t.Errorf("%s got %v", o.id, a.GetTaskId())
	case <-time.After(d):
	}
}

// connect begins a worker's session with the token of an assignment.
func (w *world) connect(s *Service, a *aetherv1.TaskAssignment, session string) (*WorkerSession, chan string, error) {
	w.t.Helper()
	hash, ok := auth.TaskTokenHash(a.GetLaunchParams()[AuthToken])
	if !ok {
		w.t.Fatalf("no token in %v", a.GetTaskId())
	}
	run, _, err := s.Find(context.Background(), hash)
	if err != nil {
		return nil, nil, err
	}
	ended := make(chan string, 1)
	x := WorkerSession{Session: session, Identity: a.GetAssignedTo(), Run: run, End: func(why string) { ended <- why }}
	if err := s.Connected(context.Background(), x); err != nil {
		return nil, nil, err
	}
	w.hold(x.Identity, true)
	return &x, ended, nil
}

func (w *world) disconnect(s *Service, x *WorkerSession, clean bool) {
	w.hold(x.Identity, false)
	s.Disconnected(*x, clean)
}

func eventually(t *testing.T, is func() bool, what string) {
	t.Helper()
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(hangGuard); !is(); <-tick.C {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting until: %s", what)
		}
	}
}

// state waits until the newest launch of an identity has a state and an attempt.
func (w *world) state(identity string, want store.TaskState, attempt int32) store.Task {
	w.t.Helper()
	var last store.Task
	eventually(w.t, func() bool {
		if list := w.launches(identity); len(list) > 0 {
			last = list[0]
		}
		return last.State == want && last.Attempt == attempt
	}, fmt.Sprintf("%s is %s in attempt %d", identity, want, attempt))
	return last
}
