package audit

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/bucket"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

// Options configure a [Recorder]. Store, Gateway and Origin are required.
type Options struct {
	Store store.Audit
	// Gateway is this gateway's configured name. Origin is unique to this process, among all
	// that have ever written to the store.
	Gateway, Origin string
	// Keep says how long records are kept. Nil keeps them forever.
	Keep   store.RetentionSource
	Logger *slog.Logger
	// Now is the wall clock; default [time.Now].
	Now func() time.Time
}

const (
	// window is the interval between writes. Similar events within it share a record.
	window = time.Second
	// maxPending limits the unwritten records. Beyond it, events only count as overflow.
	maxPending = 8192
	// maxBatch is the number of records per statement, and writeTimeout its deadline.
	maxBatch     = 500
	writeTimeout = 5 * time.Second
	// expireEvery is the interval between deletions of old records.
	expireEvery = 5 * time.Minute
)

// rates limits the records per kind, so that a flood of them cannot fill the disk. Events
// beyond the rate only count as overflow. The other kinds have no rate limit.
var rates = map[Kind]bucket.Rate{
	Refusal:      {PerSecond: 20, Burst: 2000},
	Connect:      {PerSecond: 200, Burst: 20_000},
	Task:         {PerSecond: 200, Burst: 20_000},
	grantRefusal: {PerSecond: 20, Burst: 2000},
	toolRefusal:  {PerSecond: 20, Burst: 2000},
}

// toolRefusal only names a rate. A denied client chooses its tool, and must not displace the other refusals.
const toolRefusal Kind = "refusal of a tool"

// grantRefusal does the same for a client that holds many grants.
const grantRefusal Kind = "refusal of a grant"

// Recorder records events. All methods are safe for concurrent use. It must be
// closed.
type Recorder struct {
	o Options
	// writer runs the flushes. The gateway's runner would stop too early, because the shutdown
	// records events too.
	writer *maintenance.Runner

	recorded, overflowed, stored, failures atomic.Uint64

	mu        sync.Mutex
	closed    bool
	seq       uint64
	open      map[Event]*store.AuditRecord // this window's records, by merge key
	order     []*store.AuditRecord         // the same records, in order of creation
	pending   []store.AuditRecord          // unwritten records of earlier windows
	overflows map[Kind]*store.AuditRecord  // the overflow record of each kind
	buckets   map[Kind]*bucket.Bucket
}

// New starts a recorder, which writes until it is closed.
func New(o Options) *Recorder {
	if o.Now == nil {
		o.Now = time.Now
	}
	r := &Recorder{
		o: o, writer: maintenance.New(nil, o.Logger),
		open: map[Event]*store.AuditRecord{}, overflows: map[Kind]*store.AuditRecord{}, buckets: map[Kind]*bucket.Bucket{},
	}
	for kind := range rates {
		r.buckets[kind] = &bucket.Bucket{}
	}
	r.writer.Add(maintenance.Job{Name: "write the audit log", Every: window, Run: r.flush})
	return r
}

// Record adds an event. It never waits for the store. A nil recorder ignores it.
func (r *Recorder) Record(e Event) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return
	}
	r.recorded.Add(1)
	key := e.mergeKey()
	if rec := r.open[key]; rec != nil {
		rec.Count++
		return
	}
	now := r.o.Now()
	if len(r.pending)+len(r.order) >= maxPending || !r.allowed(&e, now) {
		r.overflow(e.Kind, now)
		return
	}
	rec := r.record(&e, now)
	r.open[key] = rec
	r.order = append(r.order, rec)
}

// allowed takes a token from the kind's bucket. Like overflow and record, it requires mu.
func (r *Recorder) allowed(e *Event, now time.Time) bool {
	kind := e.Kind
	if kind == Refusal && e.Tool != "" {
		kind = toolRefusal
	} else if kind == Refusal && e.Grant != "" {
		kind = grantRefusal
	}
	b := r.buckets[kind]
	return b == nil || b.Take(rates[kind], now)
}

func (r *Recorder) overflow(kind Kind, now time.Time) {
	r.overflowed.Add(1)
	rec := r.overflows[kind]
	if rec == nil {
		rec = r.record(&Event{
			Kind: Overflow, Actor: r.o.Gateway, Action: "overflow", Target: string(kind), Outcome: Failed,
			Detail: "events that were counted but not recorded individually",
		}, now)
		rec.Count = 0
		r.overflows[kind] = rec
	}
	rec.Count++
}

func (r *Recorder) record(e *Event, now time.Time) *store.AuditRecord {
	r.seq++
	return &store.AuditRecord{
		AuditKey: store.AuditKey{At: time.UnixMilli(now.UnixMilli()), Origin: r.o.Origin, Seq: r.seq},
		Gateway:  clean(r.o.Gateway), Kind: string(e.Kind), Actor: clean(e.Actor), Action: clean(e.Action), Target: clean(e.Target),
		Outcome: clean(e.Outcome), Reason: clean(e.Reason), Detail: clean(e.detail()), Count: 1,
	}
}

// endWindow queues the current window's records for writing.
func (r *Recorder) endWindow() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, rec := range r.order {
		r.pending = append(r.pending, *rec)
	}
	r.open, r.order = map[Event]*store.AuditRecord{}, nil
	if len(r.pending) >= maxPending {
		return // no room: the overflow records keep counting
	}
	for kind, rec := range r.overflows {
		r.pending = append(r.pending, *rec)
		delete(r.overflows, kind)
	}
}

// nextBatch returns the oldest unwritten records.
func (r *Recorder) nextBatch() []store.AuditRecord {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.pending[:min(len(r.pending), maxBatch):min(len(r.pending), maxBatch)]
}

// markWritten removes the first n unwritten records.
func (r *Recorder) markWritten(n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stored.Add(uint64(n))
	r.pending = r.pending[n:]
	if len(r.pending) == 0 {
		r.pending = nil
	}
}

// flush writes all pending records. After an error, the rest stay pending.
func (r *Recorder) flush(ctx context.Context) error {
	r.endWindow()
	for {
		batch := r.nextBatch()
		if len(batch) == 0 {
			return nil
		}
		bounded, cancel := context.WithTimeout(ctx, writeTimeout)
		err := r.o.Store.RecordAudit(bounded, batch)
		cancel()
		if err != nil {
			r.failures.Add(1)
			return err
		}
		r.markWritten(len(batch))
	}
}

// Jobs returns the job that deletes the records beyond the retention.
func (r *Recorder) Jobs() []maintenance.Job {
	if r.o.Keep == nil {
		return nil
	}
	return []maintenance.Job{{Name: "expire audit records", Every: expireEvery, Elected: true, Timeout: writeTimeout, Run: r.expire}}
}

func (r *Recorder) expire(ctx context.Context) error {
	keep, err := r.o.Keep(ctx)
	if err != nil || keep.Audit <= 0 {
		return err
	}
	_, err = r.o.Store.ExpireAudit(ctx, r.o.Now().Add(-keep.Audit))
	return err
}

// Close stops accepting events and writes the pending records until ctx ends. The error
// reports how many were lost.
func (r *Recorder) Close(ctx context.Context) error {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	r.closed = true
	r.mu.Unlock()
	r.writer.Close()
	err := r.flush(ctx)
	if err == nil {
		err = r.flush(ctx) // overflow records that had no room in the first flush
	}
	if err != nil {
		r.mu.Lock()
		left := len(r.pending)
		r.mu.Unlock()
		return fmt.Errorf("audit: %d records were lost: %w", left, err)
	}
	return nil
}

// Stats holds the recorder's counters.
type Stats struct {
	// Recorded counts all events, and Overflowed those that only count as overflow. Stored
	// counts written records, and Failures failed writes.
	Recorded, Overflowed, Stored, Failures uint64
}

// Stats returns the counters.
func (r *Recorder) Stats() Stats {
	if r == nil {
		return Stats{}
	}
	return Stats{Recorded: r.recorded.Load(), Overflowed: r.overflowed.Load(), Stored: r.stored.Load(), Failures: r.failures.Load()}
}
