package dispatch

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A new call goes to the handler with the highest oldest version, so that the other replicas drain. A gateway
// usually asks no other one while it has an idle worker, so each announces the pools in which that number is set.

const (
	kindPin = "task.pin"
	// pinTTL outlasts two lost notices. An outdated pin only costs requests.
	pinTTL = 3*repairEvery + time.Second
)

// pin is the highest oldest version among a gateway's handlers of a pool.
type pin struct {
	Pool    store.Pool `json:"pool"`
	Oldest  int32      `json:"oldest"`
	heardAt time.Time
}

// Versions returns what the worker, which may be nil, has announced.
func (w *Worker) Versions() machine.Versions {
	if w == nil || w.versions.Load() == nil {
		return machine.Versions{}
	}
	return *w.versions.Load()
}

// isNew reports whether the request is for a call that takes the version of its next handler.
func (q *candidateRequest) isNew() bool {
	return q.Calls && (!q.Resumable || q.Version == store.AnyVersion)
}

// preference orders the workers that can take a call. One that has begun avoids the handlers that announce no
// versions, which might hold it. A task avoids the workers that have been silent, and the latest of them most.
func (w *Worker) preference(q *candidateRequest) int32 {
	switch versions := w.Versions(); {
	case len(q.Silent) > 0:
		return -1 - int32(slices.Index(q.Silent, w.Identity))
	case q.isNew():
		return versions.Oldest
	case q.Version > 1 && versions.Announced:
		return 1
	}
	return 0
}

// bestPreference returns the highest [Worker.preference] that another gateway may have.
func (r *route) bestPreference(q *candidateRequest) (best int32) {
	if q.Version > 1 {
		return 1
	}
	if !q.isNew() {
		return 0
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, p := range r.pins {
		best = max(best, p.Oldest)
	}
	return best
}

func (rs *routes) onPin(n presence.Notice) {
	p := pin{heardAt: time.Now()}
	if json.Unmarshal(n.Payload, &p) != nil {
		return
	}
	r := rs.of(p.Pool)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.pins[n.From] = p
}

// expirePins forgets the pins that their gateways no longer repeat. The caller holds r.mu.
func (r *route) expirePins(now time.Time) {
	maps.DeleteFunc(r.pins, func(_ string, p pin) bool { return now.Sub(p.heardAt) > pinTTL })
}

// announcePins sends this gateway's pins to the others.
func (d *Dispatcher) announcePins() {
	highest := map[store.Pool]int32{}
	d.workers.mu.Lock()
	for w := range d.workers.holds.workers {
		pool := store.Pool{Workspace: w.Principal.Workspace, Implementation: w.Implementation}
		if oldest := w.Versions().Oldest; oldest > highest[pool] && w.servesCalls() {
			highest[pool] = oldest
		}
	}
	d.workers.mu.Unlock()
	for pool, oldest := range highest {
		_ = d.o.Presence.Send("", kindPin, encode(pin{Pool: pool, Oldest: oldest})) // the periodic repair repeats it
	}
}

// skipOtherVersion narrows the selection of a worker's own queue, if that has returned a call of a version
// that the worker does not take. It reports whether it has done so.
func (d *Dispatcher) skipOtherVersion(w *Worker, tasks []store.Task, q *store.CallSelection) bool {
	i := slices.IndexFunc(tasks, func(t store.Task) bool { return t.Replay.NeedsJournal() && !w.Versions().Takes(t.Replay.Version) })
	if i >= 0 {
		q.SkipVersions = append(q.SkipVersions, tasks[i].Replay.Version)
		d.later.holdUnserved(demandOf(&tasks[i]))
	}
	return i >= 0
}

// holdUnserved holds the queued calls of one version, if handlers are connected and certainly none takes it.
func (d *Dispatcher) holdUnserved(ctx context.Context, need demand) error {
	workers := d.occupancyOf(ctx, need)
	if workers.Fitting || workers.Silent || workers.partial || workers.Newest == 0 {
		return nil
	}
	heads, err := d.o.Store.NextCalls(ctx, store.CallSelection{CallQueue: need.Queue, Wanted: assignPage, OnlyVersion: &need.Version})
	calls := slices.Concat(heads.Callers...)
	if err != nil || len(calls) == 0 {
		return err
	}
	held, err := d.CountHeld(ctx, calls[0].Pool())
	if err != nil {
		return err
	}
	var group errgroup.Group
	group.SetLimit(maxConcurrentReads)
	for i := range calls {
		group.Go(func() error {
			version, err := d.tasks.Version(ctx, &calls[i])
			if err == nil {
				_, err = d.tasks.Change(ctx, calls[i].ID, machine.VersionUnserved{Rev: calls[i].Rev, Version: version, Newest: workers.Newest, OthersHeld: held})
			}
			return err
		})
	}
	err = group.Wait()
	if err == nil && heads.More {
		d.later.holdUnserved(need)
	}
	return err
}
