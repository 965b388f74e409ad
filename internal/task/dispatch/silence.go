package dispatch

import (
	"context"
	"encoding/json"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const (
	kindHeard = "task.heard" // since when has the worker of this task been able to report, without doing so?
	kindDoubt = "task.doubt" // an attempt of this session has had a report timeout
	// heardTimeout is short, because the sweep waits for the response.
	heardTimeout = 500 * time.Millisecond
)

// silenceOf checks a task whose stored heartbeat is older than its report timeout. Only the worker's gateway
// knows of the reports that are not stored yet, and of its own outages.
func (d *Dispatcher) silenceOf(ctx context.Context, t *store.Task) (s machine.Silence) {
	if t.HolderGateway == "" || machine.SilenceEnds(t).After(d.o.Now()) {
		// If the timeout expires before the change is decided, the next sweep asks.
		return machine.Silence{Unsure: t.HolderGateway != ""}
	}
	ctx, cancel := context.WithTimeout(ctx, heardTimeout)
	defer cancel()
	response, err := d.o.Peers.Call(ctx, t.HolderGateway, kindHeard, []byte(t.ID))
	s.Unsure = err != nil || json.Unmarshal(response, &s.Heard) != nil
	return s
}

func (d *Dispatcher) handleHeard(_ context.Context, id []byte) []byte {
	heard, _ := d.accepting() // during an outage, this is the present time
	if at := d.tasks.BufferedBeat(string(id)); at.After(heard) {
		heard = at
	}
	return encode(heard)
}

// doubt tells a worker's gateway that the worker may hang; see [workers.doubt].
func (d *Dispatcher) doubt(ctx context.Context, worker machine.Holder) {
	// If this fails, the worker's gateway learns it when it assigns the next attempt to that worker.
	_, _ = d.o.Peers.Call(ctx, worker.Gateway, kindDoubt, []byte(worker.Session))
}

func (d *Dispatcher) handleDoubt(_ context.Context, session []byte) []byte {
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	if w := d.workers.sessions[string(session)]; w != nil {
		w.mute.Store(true)
		w.stalledSince = time.Time{}
		d.workers.doubt(w)
	}
	return nil
}

// Holds reports whether a task is assigned to the worker's session, as far as this gateway knows without the store.
func (w *Worker) Holds(id string) bool {
	if w == nil || w.d == nil {
		return false
	}
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	return w.slots[id] != nil
}
