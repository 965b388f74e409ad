package dispatch

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const (
	// releaseTimeout bounds how long a clean close waits for the store.
	releaseTimeout = 2 * time.Second
	// resumeWait is how long an orchestrator may take to reconnect before its launches are
	// reassigned.
	resumeWait = time.Second
	// maxFailedReleases bounds [workers.failedReleases]. The dispatcher treats an evicted session as
	// lost, so its tasks get the grace window.
	maxFailedReleases = 1 << 14
)

// sessionEnd describes the end of a session that had assigned tasks.
type sessionEnd struct {
	session string
	token   Token
	// clean means that the client closed the session itself. orphaned means that the session ended
	// some time ago, without a release.
	clean, orphaned bool
	// cancelled and retrying are as in [machine.SessionEnded].
	cancelled, retrying bool
}

// HeardRetrying records that the worker, which may be nil, closes while it retries a message in place.
func (w *Worker) HeardRetrying() {
	if w != nil {
		w.retrying.Store(true)
	}
}

// Release takes the tasks from a worker whose session has ended and whose lease is free. After a
// clean close it waits for the store, so that the client's next step sees the result. If the store
// fails, [Dispatcher.reconcile] releases the tasks later.
func (w *Worker) Release(clean bool) { w.release(clean, false) }

// ReleaseCancelled is [Worker.Release] for a client that may have closed by cancelling its stream.
func (w *Worker) ReleaseCancelled() { w.release(false, true) }

func (w *Worker) release(clean, cancelled bool) {
	if w == nil || w.d == nil {
		return
	}
	d, end := w.d, sessionEnd{session: w.Session, token: w.Token, clean: clean, retrying: w.retrying.Load()}
	defer d.Launcher().CheckBacklog(w.Identity)
	slots := d.workers.forget(w)
	if !clean {
		for _, x := range slots {
			release := endedAssignment{x.id, sessionEnd{session: w.Session, cancelled: cancelled}}
			if x.lane == laneLaunches {
				time.AfterFunc(resumeWait, func() { d.later.release(release) })
			} else {
				d.later.release(release)
			}
		}
		return
	}
	ctx, cancel := context.WithTimeout(d.ctx, releaseTimeout)
	defer cancel()
	for _, x := range slots {
		if !d.releaseCached(ctx, x.id, x.launchRow, end) {
			d.workers.mu.Lock()
			d.workers.failedReleases.Put(w.Session, end)
			d.workers.mu.Unlock()
			return
		}
	}
}

// forget removes a worker's session, and returns the slots that it had.
func (ws *workers) forget(w *Worker) []*slot {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	delete(ws.sessions, w.Session)
	delete(ws.tokens, w)
	var slots []*slot
	for _, id := range slices.Sorted(maps.Keys(w.slots)) {
		slots = append(slots, w.slots[id])
		ws.remove(w, w.slots[id])
	}
	return slots
}

// failedRelease returns the clean end of a session whose release has failed.
func (ws *workers) failedRelease(session string) (sessionEnd, bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return ws.failedReleases.Get(session)
}

// release takes a task from a session that has ended. It returns false if the store failed.
func (d *Dispatcher) release(ctx context.Context, id string, end sessionEnd) bool {
	return d.releaseCached(ctx, id, nil, end)
}

// releaseCached is [Dispatcher.release] that first tries a known revision of the task, unless that is nil.
func (d *Dispatcher) releaseCached(ctx context.Context, id string, cached *store.Task, end sessionEnd) bool {
	_, err := d.tasks.Update(ctx, id, cached, func(t *store.Task) machine.Input {
		in := machine.SessionEnded{
			Session: end.session, Clean: end.clean, Cancelled: end.cancelled, Retrying: end.retrying,
			HadToken: end.token == Token{id, t.Attempt}, GatewayDown: t.HolderGateway != d.o.Presence.Self().ID,
		}
		_, accepting := d.accepting()
		in.Outage = in.GatewayDown || end.orphaned || !accepting
		switch {
		case !machine.Launching(t):
		case d.interrupted(t.ChangedAt): // the orchestrator has not had the time to reconnect
		case !end.orphaned && !machine.WithOrchestrator(t): // a creator may leave to make room for its worker
		case end.clean:
			in.Holder = machine.Offline
		default:
			in.Holder = d.presenceOf(t.Holder)
		}
		return in
	})
	d.o.LogFailure("releasing a task of an ended session failed", err)
	return err == nil || machine.LostRace(err)
}

func (d *Dispatcher) presenceOf(identity string) machine.Presence {
	switch online, certain := d.o.Presence.Held(identity); {
	case !certain:
		return machine.Unknown
	case online:
		return machine.Online
	}
	return machine.Offline
}

// reconcile compares this gateway's workers with the store. It repairs the effects of lost notices,
// failed writes and writes with an unknown outcome.
func (d *Dispatcher) reconcile(ctx context.Context) {
	asOf := d.workers.readClock()
	assignments, err := d.o.Store.TaskAssignments(ctx, d.o.Presence.Self().ID)
	if err != nil {
		d.uptime.interrupt(d.o.Now())
		d.o.LogFailure("reading the tasks of this gateway failed", err)
		return
	}
	adopt, unknown := d.workers.compare(assignments, asOf)
	d.workers.listRunning(assignments)
	for id, w := range adopt {
		if !d.adopt(ctx, id, w) {
			return
		}
	}
	// A session may be about to join or to release its tasks, so it must be unknown twice.
	before := d.unknown
	d.unknown = make(map[store.TaskAssignment]bool, len(unknown))
	for _, h := range unknown {
		d.unknown[h] = true
		if ctx.Err() != nil {
			continue
		}
		if end, ok := d.workers.failedRelease(h.Session); ok {
			d.release(ctx, h.ID, end)
		} else if before[h] {
			d.release(ctx, h.ID, sessionEnd{session: h.Session, orphaned: true})
		}
	}
}

// releaseOrphans releases the tasks that were assigned at dead gateways.
func (d *Dispatcher) releaseOrphans(ctx context.Context) {
	gateways, err := d.o.Store.TaskGateways(ctx)
	d.o.LogFailure("reading the gateways that have assigned tasks failed", err)
	live, certain := d.o.Presence.Instances()
	for _, gateway := range gateways {
		if certain && !slices.ContainsFunc(live, func(i presence.Instance) bool { return i.ID == gateway }) {
			d.releaseOrphansOf(ctx, gateway)
		}
	}
}

func (d *Dispatcher) releaseOrphansOf(ctx context.Context, gateway string) {
	for page := (store.TaskPage{}); ctx.Err() == nil; {
		tasks, err := d.o.Store.Tasks(ctx, store.TaskFilter{HolderGateway: gateway, Active: true}, page, sweepPage)
		d.o.LogFailure("reading the tasks of a dead gateway failed", err)
		for i := range tasks {
			t := &tasks[i]
			page = store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}
			d.release(ctx, t.ID, sessionEnd{session: t.HolderSession, orphaned: true})
		}
		if len(tasks) < sweepPage {
			return
		}
	}
}
