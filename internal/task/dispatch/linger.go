package dispatch

import "context"

const kindLingers = "task.lingers" // does this worker run handlers whose turns have ended?

// Lingers reports whether a connected worker still runs a handler whose turn has ended. It is also true
// if a gateway that may have the worker does not respond.
func (d *Dispatcher) Lingers(ctx context.Context, worker string) bool {
	responses, _ := d.o.Peers.CallAll(ctx, kindLingers, []byte(worker))
	for _, r := range responses {
		if r.Err != nil || string(r.Payload) == "true" {
			return true
		}
	}
	return false
}

func (d *Dispatcher) handleLingers(_ context.Context, worker []byte) []byte {
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	w := d.workers.byIdentity[string(worker)]
	return encode(w != nil && w.lanes[laneCalls].lingering > 0)
}
