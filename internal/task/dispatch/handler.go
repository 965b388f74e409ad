package dispatch

import (
	"context"
	"sync/atomic"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ServeCalls applies a worker's request, which says how many calls it takes at once and how it runs
// them. It does not block.
func (w *Worker) ServeCalls(r *aetherv1.ServeCalls) *wireerr.Error {
	versions := machine.Versions{Announced: r.GetVersions() != nil, Current: r.GetVersions().GetCurrent(), Oldest: r.GetVersions().GetOldest()}
	switch {
	case r.GetConcurrency() > MaxTasks:
		return wireerr.New(wireerr.InvalidArgument, "concurrency must be 0 to %d", MaxTasks)
	case r.GetLingering() > MaxTasks:
		return wireerr.New(wireerr.InvalidArgument, "lingering must be 0 to %d", MaxTasks)
	case r.GetKeepState() && (!r.GetResumable() || !r.GetJournal()):
		return wireerr.New(wireerr.InvalidArgument, "keep_state needs resumable and journal")
	case r.GetMessages() && (!r.GetResumable() || !r.GetJournal()):
		return wireerr.New(wireerr.InvalidArgument, "messages needs resumable and journal")
	case versions.Announced && (!r.GetResumable() || !r.GetJournal()):
		return wireerr.New(wireerr.InvalidArgument, "versions needs resumable and journal")
	case versions.Oldest < 0 || versions.Oldest > versions.Current:
		return wireerr.New(wireerr.InvalidArgument, "versions.oldest must be 0 to versions.current")
	case r.GetMaxAttempts() > machine.MaxAttempts:
		return wireerr.New(wireerr.InvalidArgument, "max_attempts must be 0 to %d", machine.MaxAttempts)
	}
	if err := w.setDefault(r); err != nil {
		return err
	}
	w.callAttempts.Store(int32(r.GetMaxAttempts()))
	w.versions.Store(&versions)
	w.keepsState.Store(r.GetKeepState())
	w.journal.Store(r.GetJournal())
	w.resumable.Store(r.GetResumable())
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	w.setHandler(r.GetHandlerId())
	if versions.Oldest > 0 && !w.servesCalls() {
		w.d.later.announcePins()
	}
	w.lanes[laneCalls].lingering = int(r.GetLingering())
	w.lanes[laneCalls].limit = int(r.GetConcurrency())
	if w.lanes[laneCalls].limit > 0 {
		w.backlog, w.lanes[laneCalls].poolBacklog = true, true
		w.serveQueues(w.Principal.Workspace, laneCalls)
	}
	return nil
}

// callDefault is what a worker has declared. The zero value is that of a worker that serves no calls.
type callDefault struct {
	// wanted is nil until the worker serves calls. It is stored if it is the same pointer as stored.
	wanted, stored atomic.Pointer[store.CallDefault]
	// exclusive is not stored, because it takes effect at the assignment.
	exclusive atomic.Bool
	// storing is a lock that is held during the write.
	storing chan struct{}
}

func (d *callDefault) declared() store.CallDefault {
	if wanted := d.wanted.Load(); wanted != nil {
		return *wanted
	}
	return store.CallDefault{}
}

func (d *callDefault) gate() store.Gate { return d.declared().Gate }

// setDefault records the default of a ServeCalls, and has it stored if it is new.
func (w *Worker) setDefault(r *aetherv1.ServeCalls) *wireerr.Error {
	gate, err := machine.GateOf(r.GetWhenBusy())
	if err != nil || r.GetConcurrency() == 0 || w.OnlyTools { // a worker that stops serving leaves the default, and so does a connector
		return err
	}
	if r.GetWhenBusy() == aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED {
		gate = store.GateQueue
	}
	w.whenBusy.exclusive.Store(r.GetWhenBusy() == aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE)
	wanted := store.CallDefault{Gate: gate, ReadsMessages: r.GetMessages()}
	if old := w.whenBusy.wanted.Load(); old == nil || *old != wanted {
		w.whenBusy.wanted.Store(&wanted)
	}
	if w.whenBusy.pending() {
		w.d.later.storeDefault(w)
	}
	return nil
}

func (d *callDefault) pending() bool { return d.wanted.Load() != d.stored.Load() }

// DefaultPending reports whether the worker has declared something that is not stored yet.
// It does not block.
func (w *Worker) DefaultPending() bool {
	return w != nil && w.whenBusy.declared() != store.CallDefault{} && w.whenBusy.pending()
}

// StoreDefault stores the worker's default, unless that is done. After a failure the worker's next
// assignment tries again, and the assignment itself enforces the default.
func (w *Worker) StoreDefault(ctx context.Context) {
	d := &w.whenBusy
	select {
	case d.storing <- struct{}{}:
		defer func() { <-d.storing }()
	case <-ctx.Done():
		return
	}
	wanted, identity := d.wanted.Load(), w.Identity
	if wanted == d.stored.Load() {
		return
	}
	if w.Principal.Kind == acl.Task {
		identity = "" // only its pool can be called
	}
	err := w.d.o.Store.SetCallDefault(ctx, store.Pool{Workspace: w.Principal.Workspace, Implementation: w.Implementation}, identity, *wanted)
	w.d.o.LogFailure("storing a worker's when_busy failed", err)
	if err == nil {
		d.stored.Store(wanted)
	}
}
