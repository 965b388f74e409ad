package task

import (
	"context"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// fakeRouter records notices, and confirms them only when the test calls confirm.
type fakeRouter struct {
	mu      sync.Mutex
	notices []*aetherv1.ProgressUpdate
	stored  []func()
	denies  atomic.Bool // denies every send
}

func (l *fakeRouter) Decide(*acl.Principal, address.Address) acl.Decision {
	return acl.Decision{Allowed: !l.denies.Load()}
}
func (l *fakeRouter) MaxPayload() int { return 1 << 20 }

func (l *fakeRouter) Notify(u *aetherv1.ProgressUpdate, stored func()) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.notices = append(l.notices, u)
	if stored != nil {
		l.stored = append(l.stored, stored)
	}
	return nil
}

// confirm confirms all recorded notices.
func (l *fakeRouter) confirm() {
	l.mu.Lock()
	stored := l.stored
	l.stored = nil
	l.mu.Unlock()
	for _, f := range stored {
		f()
	}
}

// newService returns a service without periodic jobs, so that a test runs each sweep itself.
func newService(t *testing.T, changes ...func(*Options)) (*Service, *fakeRouter) {
	t.Helper()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
	t.Cleanup(func() { _ = file.Close() })
	db, err := sqlite.Open(context.Background(), file, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	leases := local.New(nil)
	l, net := &fakeRouter{}, rpc.NewPeers(leases, nil)
	o := Options{Store: db, Router: l, Peers: net, Presence: leases}
	for _, change := range changes {
		change(&o)
	}
	s := New(o)
	t.Cleanup(func() {
		s.Close()
		net.Close()
	})
	return s, l
}

// A notice counts only when the log has confirmed it. Otherwise a gateway that dies with a
// stalled log would lose it. A later change that needs no notice must not hide the pending one.
func TestNoticeCountsOnceStored(t *testing.T) {
	t.Parallel()
	s, router := newService(t)
	ctx := context.Background()
	created, _, err := s.Creation.Create(ctx, store.Task{Type: "t", Workspace: "w", Creator: "ag::w::i::boss", Mode: store.TaskPool, Implementation: "pool"})
	if err != nil {
		t.Fatal(err)
	}
	change := func(in machine.Input) {
		t.Helper()
		if _, err := s.Writer.Change(ctx, created.ID, in); err != nil {
			t.Fatal(err)
		}
	}
	pending := func() int {
		t.Helper()
		s.Notices.WriteNotified(ctx)
		list, err := s.o.Store.UnnotifiedTasks(ctx, time.Now().Add(time.Hour), 10)
		if err != nil {
			t.Fatal(err)
		}
		return len(list)
	}
	change(machine.AssignWorker{To: machine.Holder{Identity: agent, Session: "s", Gateway: "g"}})
	if pending() != 0 {
		t.Error("an assignment needs a notice")
	}
	change(machine.Progress{Identity: agent})
	if pending() != 1 {
		t.Error("a notice counts as sent before the log has confirmed it")
	}
	change(machine.SessionEnded{Session: "s"})
	if pending() != 1 {
		t.Error("a change without a notice hides a pending notice")
	}
	_ = s.Notices.RenotifyAll(ctx) // renotifyAfter has not passed, so nothing is repeated
	if len(router.notices) != 1 {
		t.Errorf("%d notices", len(router.notices))
	}
	router.confirm()
	change(machine.Command{Event: machine.Complete})
	router.confirm()
	if pending() != 0 {
		t.Error("the confirmed notice of the end is still pending")
	}
	if n := len(router.notices); n != 2 || router.notices[1].GetState() != "completed" {
		t.Errorf("%d notices, the last %v", n, router.notices[n-1])
	}
}

// A worker must learn of a cancellation or a pause that happens while the log is unavailable.
func TestStopNoticeIsRepeatedUntilStored(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		events []machine.Event
		want   []string
	}{
		"cancelled":            {[]machine.Event{machine.Cancel}, []string{"cancelled"}},
		"paused":               {[]machine.Event{machine.Pause}, []string{"waiting_input"}},
		"paused and cancelled": {[]machine.Event{machine.Pause, machine.Cancel}, []string{"cancelled"}},
		"paused and resumed":   {[]machine.Event{machine.Pause, machine.Resume}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var elapsed atomic.Int64
			s, router := newService(t, func(o *Options) {
				o.Now = func() time.Time { return time.Now().Add(time.Duration(elapsed.Load())) }
			})
			created, _, err := s.Creation.Create(t.Context(), store.Task{Type: "t", Workspace: "w", Creator: "ag::w::i::boss", Mode: store.TaskPool, Implementation: "pool"})
			if err != nil {
				t.Fatal(err)
			}
			inputs := []machine.Input{machine.AssignWorker{To: machine.Holder{Identity: agent, Session: "s", Gateway: "g"}}, machine.Progress{Identity: agent}}
			for _, event := range c.events {
				inputs = append(inputs, machine.Command{Event: event})
			}
			for _, in := range inputs {
				if _, err := s.Writer.Change(t.Context(), created.ID, in); err != nil {
					t.Fatal(err)
				}
			}
			// repeated loses the unconfirmed notices, and returns those that the worker gets later.
			repeated := func() (states []string) {
				router.notices, router.stored = nil, nil
				elapsed.Add(int64(time.Minute))
				if err := s.Notices.RepeatStops(t.Context()); err != nil {
					t.Fatal(err)
				}
				for _, u := range router.notices {
					if u.GetRecipient() == agent {
						states = append(states, u.GetState())
					}
				}
				return states
			}
			for range 2 {
				if got := repeated(); !slices.Equal(got, c.want) {
					t.Errorf("the worker got %q, want %q", got, c.want)
				}
			}
			router.confirm()
			if got := repeated(); got != nil {
				t.Errorf("the worker got %q after the confirmation", got)
			}
		})
	}
}
