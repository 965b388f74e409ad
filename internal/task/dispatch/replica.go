package dispatch

import (
	"cmp"
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// The RPCs to the gateway of a replica.
const (
	kindActivity = "task.activity" // describe the work of these sessions
	kindExited   = "task.exited"   // the process of this session has exited
)

// replicaTimeout bounds those RPCs, so that a dead gateway does not stall a launcher.
const replicaTimeout = time.Second

// EndReplica moves the work of a replica whose process has exited, and revokes its token. It can be repeated.
func (d *Dispatcher) EndReplica(ctx context.Context, replica *store.Task, failure string) error {
	if !replica.StartedAt.IsZero() {
		if err := d.moveWork(ctx, replica); err != nil {
			return err
		}
	}
	exited := machine.ReplicaExited{Failure: failure}
	ended, err := d.tasks.Change(ctx, replica.ID, exited)
	if err == nil && failure != "" && ended.Reason != failure {
		_, err = d.tasks.Change(ctx, replica.ID, exited) // adds the output, without a status event
	}
	if !machine.LostRace(err) {
		return err
	}
	return nil
}

func (d *Dispatcher) moveWork(ctx context.Context, replica *store.Task) error {
	if replica.HolderGateway != "" {
		// A proxy can keep the session open, and the work would return to it. If this fails, revokeTokens ends the session.
		bounded, cancel := context.WithTimeout(ctx, replicaTimeout)
		_, _ = d.o.Peers.Call(bounded, replica.HolderGateway, kindExited, []byte(replica.HolderSession))
		cancel()
	}
	exited := machine.WorkerExited{Identity: machine.LaunchedIdentity(replica), Session: replica.HolderSession, Why: "its worker exited"}
	assigned, err := d.o.Store.AssignedTasks(ctx, []string{exited.Identity}, d.o.MaxAssigned)
	for i := range assigned {
		if _, err := d.tasks.Change(ctx, assigned[i].ID, exited); err != nil && !machine.LostRace(err) {
			return err
		}
	}
	return err
}

func (d *Dispatcher) handleExited(_ context.Context, session []byte) []byte {
	d.workers.mu.Lock()
	w := d.workers.sessions[string(session)]
	d.workers.mu.Unlock()
	if w != nil && w.Token.Task != "" {
		w.Leave()
		w.Revoke("its launcher has reported its exit, or is offline")
	}
	return nil
}

// Activity describes the work of a session.
type Activity struct {
	// Load counts the work that it has. Total rises whenever it gets work.
	Load  int    `json:"load"`
	Total uint64 `json:"total"`
	// Hung reports that it runs no work, and has not responded for the grace window. Ending it loses nothing.
	Hung bool `json:"hung,omitempty"`
	// Task is the id of one of its tasks, if it has no calls, messages or HTTP requests.
	Task string `json:"task,omitempty"`
}

// Activities returns the activity of running replicas, by session. It omits those that are offline, or
// whose gateway does not respond.
func (d *Dispatcher) Activities(ctx context.Context, replicas []store.Task) map[string]Activity {
	ctx, cancel := context.WithTimeout(ctx, replicaTimeout)
	defer cancel()
	sessions := map[string][]string{}
	for i := range replicas {
		if t := &replicas[i]; t.State == store.TaskRunning && t.HolderGateway != "" {
			sessions[t.HolderGateway] = append(sessions[t.HolderGateway], t.HolderSession)
		}
	}
	var (
		all   = map[string]Activity{}
		mu    sync.Mutex
		calls sync.WaitGroup
	)
	for gateway, list := range sessions {
		calls.Go(func() {
			if response, err := d.o.Peers.Call(ctx, gateway, kindActivity, encode(list)); err == nil {
				mu.Lock()
				defer mu.Unlock()
				_ = json.Unmarshal(response, &all) // a malformed response counts as none
			}
		})
	}
	calls.Wait()
	return all
}

func (d *Dispatcher) handleActivity(_ context.Context, request []byte) []byte {
	var sessions []string
	if json.Unmarshal(request, &sessions) != nil {
		return nil
	}
	all := map[string]Activity{}
	for _, session := range sessions {
		if w := d.workers.live(session); w != nil {
			all[session] = w.activity()
		}
	}
	return encode(all)
}

// live returns the worker of a session that has joined and not left, or nil.
func (ws *workers) live(session string) *Worker {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w := ws.sessions[session]; w != nil && ws.byIdentity[w.Identity] == w {
		return w
	}
	return nil
}

// activity describes the worker's tasks, calls and traffic.
func (w *Worker) activity() Activity {
	var traffic Activity
	if w.Traffic != nil {
		traffic = w.Traffic()
	}
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	calls := &w.lanes[laneCalls]
	running := w.lanes[laneTasks].used + calls.used + w.countSlots(func(x *slot) bool { return x.own && x.running })
	load := running + calls.lingering
	if w.doubted {
		running -= w.countSlots((*slot).unclaimed)
	}
	if w.silent { // it counts as full, so that its launcher starts another replica for the queue
		load = max(load, calls.limit, 1)
	}
	unresponsive := w.checkResponse(traffic.Load)
	a := Activity{Load: load + traffic.Load, Total: w.taken + traffic.Total, Hung: unresponsive && running == 0}
	if calls.used+calls.lingering+traffic.Load == 0 {
		a.Task = w.firstTask()
	}
	return a
}

// firstTask returns the lowest id of the stored tasks in the worker's load, or "". workers.mu is held.
func (w *Worker) firstTask() (first string) {
	for id, x := range w.slots {
		isLoad := x.own && x.running || x.counts && x.lane == laneTasks
		if isLoad && x.rev > 0 && (first == "" || id < first) {
			first = id
		}
	}
	return first
}

// checkResponse reports whether the worker has owed a response for the grace window. Its open messages and HTTP calls
// have no claim, so they count as running unless it has sent nothing since a report timeout. The caller holds workers.mu.
func (w *Worker) checkResponse(open int) (unresponsive bool) {
	grace := w.d.o.Machine.Grace
	if open > 0 && w.mute.Load() {
		w.stalledSince = cmp.Or(w.stalledSince, time.Now())
		return time.Since(w.stalledSince) >= claimTimeout+grace
	}
	w.stalledSince = time.Time{}
	return open == 0 && w.silent && time.Since(w.silentSince) >= grace
}

// ServesCalls reports whether a worker of a pool serves calls on this gateway. It does not block.
func (d *Dispatcher) ServesCalls(pool store.Pool) bool {
	return d.workers.occupancy(demand{Queue: store.CallQueue{Pool: pool}}, false).Serving
}

// Replicas counts the workers of an implementation, and the calls that they take at once.
type Replicas struct{ Workers, Slots int64 }

// Replicas returns the workers of this gateway. It omits services, which have no workspace.
func (d *Dispatcher) Replicas() map[store.Pool]Replicas {
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	all := map[store.Pool]Replicas{}
	for implementation, pool := range d.workers.pools {
		for w := range pool {
			if key := (store.Pool{Workspace: w.Principal.Workspace, Implementation: implementation}); key.Workspace != "" {
				all[key] = Replicas{all[key].Workers + 1, all[key].Slots + int64(w.lanes[laneCalls].limit)}
			}
		}
	}
	return all
}
