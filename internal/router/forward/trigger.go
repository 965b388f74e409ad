package forward

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxLastError bounds [TriggerStatus.LastError], in bytes.
const maxLastError = 1024

// Event is an event of which a trigger makes a call.
type Event struct {
	*envelope.View
	// IdempotencyKey is the same for each repeat of the event. ContextID is its key, or empty.
	IdempotencyKey, ContextID string
}

// Calls makes the calls of triggers. It is safe for concurrent use.
type Calls interface {
	// Check returns why no trigger may run yet, or nil.
	Check(ctx context.Context) *wireerr.Error
	// Call returns the id of an event's call, which it stores unless the idempotency key is known.
	Call(ctx context.Context, t *topology.Trigger, e Event) (id string, rejected *wireerr.Error)
}

// Trigger is a forwarder that makes calls. It has a lease and a reader of its own, so it delays no
// other trigger, and only the gateways that know it compete for it. It is safe for concurrent use.
type Trigger struct {
	topology.Trigger
	*Forwarder
	calls Calls

	registered chan struct{}          // closed when the store has its position
	reader     atomic.Pointer[reader] // nil unless this gateway runs it

	mu          sync.Mutex
	lastError   string
	lastErrorAt time.Time
}

// StartTrigger is [Start] for a trigger. It ignores o.Routes.
func StartTrigger(o Options, declared topology.Trigger, calls Calls) *Trigger {
	o.Routes = []topology.Route{declared.Route}
	t := &Trigger{Trigger: declared, Forwarder: newForwarder(o, store.TriggerPrefix+declared.Name), calls: calls, registered: make(chan struct{})}
	t.o.Logger = t.o.Logger.With("trigger", t.Name)
	t.rejections = rejectionLog{log: t.o.Logger, message: "a trigger cannot make a call"}
	t.consume, t.skipped = t.makeCalls, t.nearMissWarning()
	t.start(func(ctx context.Context) {
		for n := 0; ctx.Err() == nil; n++ {
			err := t.register(ctx)
			if err == nil {
				close(t.registered)
				t.run(ctx)
			} else if delay.Sleep(ctx, backoff.Delay(n)) {
				t.o.Logger.Warn("storing the first position of a trigger failed; retrying", "error", err)
			}
		}
	})
	return t
}

// Registered is closed once the trigger will get every later event, whichever gateway runs it.
func (t *Trigger) Registered() <-chan struct{} { return t.registered }

// makeCalls runs a reader until ctx ends or the lease is lost.
func (t *Trigger) makeCalls(ctx context.Context, r *reader) {
	t.reader.Store(r)
	defer t.reader.Store(nil)
	for ctx.Err() == nil {
		err := t.calls.Check(ctx)
		if err == nil {
			r.run(ctx, func(ctx context.Context, list []match) bool { return t.callAll(ctx, r, list) })
			return
		}
		t.noteError(ctx, err)
		delay.Sleep(ctx, acquireInterval)
	}
}

// TriggerStatus is what one gateway knows about a trigger.
type TriggerStatus struct {
	// Running reports that this gateway holds the trigger's lease.
	Running bool
	// Lag is the age of the oldest event that waits to become a call, or 0.
	Lag time.Duration
	// LastError is what has last delayed the trigger or made a dead letter.
	LastError   string
	LastErrorAt time.Time
}

// Status does not block.
func (t *Trigger) Status() (s TriggerStatus) {
	if r := t.reader.Load(); r != nil {
		s.Running, s.Lag = true, r.lag()
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	s.LastError, s.LastErrorAt = t.lastError, t.lastErrorAt
	return s
}

// noteError records an error, unless the end of ctx may have caused it.
func (t *Trigger) noteError(ctx context.Context, err *wireerr.Error) {
	if ctx.Err() != nil {
		return
	}
	t.rejections.add(t.Name, err)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lastError, t.lastErrorAt = diagnostic.Clean(err.Message, maxLastError), time.Now()
}
