package forward

import (
	"cmp"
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
	// AwaitReady blocks until triggers may run. It fails only if ctx ends.
	AwaitReady(ctx context.Context) error
	// Call returns the id of an event's call, which it stores unless the idempotency key is known.
	Call(ctx context.Context, t *topology.Trigger, e Event) (id string, rejected *wireerr.Error)
	// Find returns the id of the call that has an idempotency key, or "".
	Find(ctx context.Context, t *topology.Trigger, idempotencyKey string) (id string, failed *wireerr.Error)
}

// Trigger is a forwarder that makes calls. It has a lease and a reader of its own, so it delays no
// other trigger, and only the gateways that know it compete for it. It is safe for concurrent use.
type Trigger struct {
	topology.Trigger
	*Forwarder
	calls Calls

	registered chan struct{} // closed when the store has its position and definition
	beganAt    time.Time     // zero unless this gateway has stored the first position
	nearMiss   func(topic, subject []byte)

	known                      atomic.Pointer[snapshot]
	unsavedCalls, unsavedSkips atomic.Int64
	warnedOfFloatKey           atomic.Bool

	updating store.Lock
	member   bool                 // whether this gateway belongs in the record
	seenAt   map[string]time.Time // when each member of the record last seemed to run

	mu          sync.Mutex
	waits       map[*reader]string // the running readers, each with the reason why it waits
	lastError   string
	lastErrorAt time.Time
	lastSkipped struct {
		by              *topology.Trigger
		source, subject []byte
	}
}

// StartTrigger is [Start] for a trigger. It ignores o.Routes.
func StartTrigger(o Options, declared topology.Trigger, calls Calls) *Trigger {
	o.Routes = []topology.Route{{Name: declared.ID()}}
	t := &Trigger{
		Trigger: declared, Forwarder: newForwarder(o, store.TriggerPrefix+declared.ID()), calls: calls,
		registered: make(chan struct{}), waits: map[*reader]string{},
	}
	t.o.Logger = t.o.Logger.With("trigger", t.Name)
	t.rejections = rejectionLog{log: t.o.Logger, message: "a trigger cannot make a call"}
	t.consume, t.selector, t.nearMiss = t.makeCalls, t, t.nearMissWarning()
	t.known.Store(&snapshot{Record: &Record{}})
	t.start(func(ctx context.Context) {
		for n := 0; ctx.Err() == nil; n++ {
			err := t.register(ctx)
			if err == nil {
				close(t.registered)
				t.serve(ctx)
			} else if delay.Sleep(ctx, backoff.Delay(n)) {
				t.o.Logger.Warn("a trigger cannot start, so the gateway is not ready; retrying", "error", err)
			}
		}
	})
	return t
}

// serve competes for the lease and refreshes the record, until ctx ends.
func (t *Trigger) serve(ctx context.Context) {
	var running sync.WaitGroup
	running.Go(func() { t.run(ctx) })
	for delay.Sleep(ctx, refreshInterval) {
		_, _ = t.Record(ctx) // callAll reports a failure that delays an event
	}
	running.Wait()
	t.unregister()
}

// Registered is closed once the trigger will get every later event, whichever gateway runs it.
func (t *Trigger) Registered() <-chan struct{} { return t.registered }

// makeCalls runs a reader until ctx ends or the lease is lost.
func (t *Trigger) makeCalls(ctx context.Context, r *reader) {
	t.noteWait(r, nil)
	defer func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		delete(t.waits, r)
	}()
	if t.calls.AwaitReady(ctx) == nil {
		r.run(ctx, func(ctx context.Context, list []match) bool { return t.callAll(ctx, r, list) })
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
	// WaitReason is what delays it now, or empty.
	WaitReason string
	// SkippedSubject and SkippedReason describe the last event that no definition has matched.
	SkippedSubject, SkippedReason string
}

// Status does not block.
func (t *Trigger) Status() (s TriggerStatus) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for r, reason := range t.waits {
		s.Running, s.Lag, s.WaitReason = true, max(s.Lag, r.lag()), cmp.Or(s.WaitReason, reason)
	}
	if last := &t.lastSkipped; last.by != nil {
		s.SkippedSubject, s.SkippedReason = string(last.subject), last.by.WhyNot([]byte(last.by.From.String()), last.source, last.subject)
	}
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

// noteWait records why a reader waits, or with nil that it does not.
func (t *Trigger) noteWait(r *reader, cause *wireerr.Error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.waits[r] = ""
	if cause != nil {
		t.waits[r] = diagnostic.Clean(cause.Message, maxLastError)
	}
}

func (t *Trigger) noteSkipped(by *topology.Trigger, v *envelope.View) {
	t.unsavedSkips.Add(1)
	if t.nearMiss != nil {
		t.nearMiss(v.Topic, v.Subject)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	last := &t.lastSkipped
	// An event that has neither the sender nor the subject is meant for another trigger, and must not hide a closer one.
	unrelated := !by.Accepts(v.Source) && !by.Takes(v.Topic, v.Subject)
	if unrelated && last.by != nil {
		return
	}
	last.by, last.source, last.subject = by, append(last.source[:0], v.Source...), append(last.subject[:0], v.Subject...)
}
