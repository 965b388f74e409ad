package pool

import (
	"context"
	"errors"
	"hash/crc32"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// pollInterval bounds the delay that a lost notice from another gateway causes.
	pollInterval = 5 * time.Second
	// ackDelay is how long acks wait for a round that also claims jobs.
	ackDelay = 50 * time.Millisecond
	// fetchRetry is the delay of a job that could not be read from the log.
	fetchRetry = time.Second
	// storeRetry is the delay after a round that failed.
	storeRetry = 250 * time.Millisecond
)

// Pool is this gateway's part of one pool.
type Pool struct {
	m        *Manager
	address  string
	settings Settings
	log      Log
	queue    *Queue[*job]
	wake     chan struct{} // capacity 1
	users    int           // workers whose end is not recorded; the manager's lock guards it

	size      atomic.Int32 // workers on this gateway
	takers    atomic.Int32 // those of them that have asked for a job
	elsewhere atomic.Int32 // workers on other gateways, as of the last round
	stale     atomic.Bool  // the stored state may have changed
	woken     atomic.Bool  // something has happened since the last round
	rewinds   atomic.Int32 // posted and not yet applied
	passed    atomic.Int64 // see [Pool.Pass]

	mu     sync.Mutex // a leaf: mailboxes post with their lock held
	events []event    // at most one for each job and two for each worker
	bids   bids

	// The pool's goroutine owns the remaining fields.
	workers  []*Worker
	dying    map[uint64]*job // claimed jobs on their way to the dead-letter log
	reader   Reader          // nil without workers
	turn     uint64
	changes  changes
	known    known
	warnings loglimit.Limiter // about the store
	aged     time.Time        // of the last report of jobs beyond the topic's max_age
	swapAt   time.Time        // the end of the swapCooldown
}

// event is an ack, or a function that the pool's goroutine runs.
type event struct {
	worker   *Worker
	position uint64
	do       func()
}

// changes are the local changes that the next round records.
type changes struct {
	done     []uint64
	doneAt   time.Time // of the first one
	requeued []store.Retry
	left     []*Worker
	grace    bool // a worker that left may reconnect
	durable  bool // a worker has asked for a durable pool after its join, and may have left since
	compare  bool // the stored claims may differ from the local ones
	urgent   bool // the round must not wait for more changes
}

// known is the stored state as of the last round that succeeded.
type known struct {
	floor   int64 // or a later one, from a bid
	highest int64 // the highest floor of a round so far
	claims  []byte
	version int64
	retries store.RetrySummary
	healthy int // workers on other gateways whose last job did not fail
	pollAt  time.Time
	state   *store.PoolState // all of it; nil if a later round has failed
}

// Offer adds a job from the log to the queue, and reports false if the queue is full.
// It copies v.
func (p *Pool) Offer(v *envelope.View, position uint64) bool {
	admitted := p.queue.Admit(delivery.FrameBound(v), func() *job {
		kept := v.Clone()
		return &job{Retry: store.Retry{Position: position, Sender: senderOf(v)}, view: &kept}
	})
	if admitted {
		p.Wake()
	}
	return admitted
}

// Pass reports a job that the reader has skipped. One of the next rounds raises the floor over it, even if nothing
// else changes, because the job counts against the storage quota until then.
func (p *Pool) Pass(position int64) { p.passed.Store(position) }

// senderOf returns the hash of a job's sender, which is never 0.
func senderOf(v *envelope.View) uint32 { return max(crc32.ChecksumIEEE(v.Source), 1) }

// TakesJobs reports whether a worker on this gateway has ever asked for a job.
func (p *Pool) TakesJobs() bool { return p.takers.Load() > 0 }

// Workers returns the number of workers on this gateway and on the others.
func (p *Pool) Workers() (here, elsewhere int) { return int(p.size.Load()), int(p.elsewhere.Load()) }

// Wake makes the pool look for work. It does not block.
func (p *Pool) Wake() {
	p.woken.Store(true)
	p.signal()
}

// signal makes the pool take a step.
func (p *Pool) signal() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

func (p *Pool) post(e event) {
	p.mu.Lock()
	p.events = append(p.events, e)
	p.mu.Unlock()
	p.Wake()
}

// run serves the pool until it has neither workers nor claims, or ctx ends.
func (p *Pool) run(ctx context.Context) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	defer p.stopReading()
	for ctx.Err() == nil {
		p.applyEvents()
		p.deliver(ctx)
		wait := p.step(ctx)
		if wait <= 0 {
			continue
		}
		if len(p.workers) == 0 && len(p.dying) == 0 && !p.changes.any() && p.m.retire(p) {
			return
		}
		timer.Reset(wait)
		select {
		case <-p.wake:
		case <-timer.C:
		case <-ctx.Done():
		}
	}
}

func (c *changes) any() bool { return c.urgent || len(c.done) > 0 }

func (p *Pool) applyEvents() {
	p.mu.Lock()
	events := p.events
	p.events = nil
	p.mu.Unlock()
	for _, e := range events {
		if e.do != nil {
			e.do()
		} else if j := e.worker.take(e.position); j != nil {
			e.worker.failing = false
			p.finish(j)
		}
	}
}

// finish records that a claimed job is done.
func (p *Pool) finish(j *job) {
	if len(p.changes.done) == 0 {
		p.changes.doneAt = time.Now()
	}
	p.changes.done = append(p.changes.done, j.Position)
	p.changes.compare = p.changes.compare || j.evicted
}

// requeue turns a claimed job into a retry that is due after a delay.
func (p *Pool) requeue(j *job, delay time.Duration) {
	// Without a delay, the clocks of other gateways must not hold the job back. A possible
	// suspect needs the time, because its wait is measured.
	j.DueMS = 0
	if delay > 0 || j.Loss != 0 {
		j.DueMS = time.Now().Add(delay).UnixMilli()
	}
	p.store(j)
}

func (p *Pool) store(j *job) {
	if !j.evicted {
		p.changes.requeued = append(p.changes.requeued, j.Retry)
	}
	p.changes.urgent = true
}

func (p *Pool) nacked(w *Worker, position uint64, n retry.Nack) {
	j := w.take(position)
	if j == nil {
		return
	}
	w.failing = true
	p.settings.Retry.Fail(&j.Retry, n, time.Now())
	if (n.DeadLetter || p.settings.Retry.Exhausted(&j.Retry)) && !j.evicted {
		p.deadLetter(j, n)
		return
	}
	p.store(j)
}

// deadLetter keeps a job's claim until the dead-letter log has the job.
func (p *Pool) deadLetter(j *job, last retry.Nack) {
	p.dying[j.Position] = j
	p.log.DeadLetter(j.Retry, last, func() {
		p.post(event{do: func() {
			if p.dying[j.Position] != j {
				return // the log has lost it
			}
			delete(p.dying, j.Position)
			p.finish(j)
			p.changes.urgent = true
		}})
	})
}

func (p *Pool) addWorker(w *Worker) {
	w.since = time.Now()
	p.workers = append(p.workers, w)
	p.changes.urgent = true
}

// askForDurability makes the next round store the pool as durable.
func (p *Pool) askForDurability(w *Worker) {
	w.durable, p.changes.durable, p.changes.urgent = true, true, true
}

// removeWorker requeues the jobs of a worker whose session has ended. Only a job that
// reached the client can become a suspect.
func (p *Pool) removeWorker(w *Worker, how retry.End) {
	p.workers = slices.DeleteFunc(p.workers, func(other *Worker) bool { return other == w })
	var out []*job
	var history []*store.Retry
	for _, u := range w.o.Inbox.Unfinished() {
		j := w.jobs[u.Position]
		if j == nil {
			continue
		}
		j.Delivered = u.Attempts > 0
		if u.Out {
			out, history = append(out, w.take(u.Position)), append(history, &j.Retry)
		}
	}
	for position, j := range w.jobs {
		if j.adopted {
			out, history = append(out, w.take(position)), append(history, &j.Retry)
		}
	}
	if how == retry.Lost {
		retry.Lose(history, w.o.Client)
	}
	hold := time.Duration(0)
	if how != retry.Closed && w.o.Instance != "" {
		hold = p.m.o.Hold
	}
	for _, j := range out {
		if hold > 0 {
			j.Holder = w.o.Instance
		}
		p.requeue(j, hold)
	}
	for _, j := range w.jobs {
		p.requeue(j, 0)
	}
	w.jobs, w.unsent = nil, nil
	p.changes.left = append(p.changes.left, w)
	p.changes.grace = p.changes.grace || how != retry.Closed && w.recorded
	p.changes.urgent = true
}

// deliver moves claimed jobs into the workers' mailboxes.
func (p *Pool) deliver(ctx context.Context) {
	var logErr error // after one failure the log is not asked again in this pass
	for _, w := range p.workers {
		for len(w.unsent) > 0 {
			j, err := w.unsent[0], logErr
			if j.view == nil && err == nil {
				j.view, err = p.log.Fetch(ctx, j.Position)
			}
			if j.view == nil {
				logErr = p.unreadable(w.take(j.Position), err)
			} else if !p.send(w, j) {
				break
			}
			w.unsent = w.unsent[1:]
		}
	}
}

// unreadable handles a job that the log did not return. It returns err if the log is
// unavailable.
func (p *Pool) unreadable(j *job, err error) error {
	if !errors.Is(err, ErrGone) {
		p.requeue(j, fetchRetry)
		return err
	}
	p.m.o.Logger.Warn("retention removed a pool job before its next attempt", "pool", p.address, "position", j.Position)
	p.reportGap(int64(j.Position))
	p.finish(j)
	return nil
}

// ReportRemoved reports that retention has removed waiting jobs, from the position first on. It does
// not block.
func (p *Pool) ReportRemoved(first int64) {
	p.m.o.Logger.Warn("retention removed pool jobs before their delivery", "pool", p.address, "position", first)
	p.post(event{do: func() { p.reportGap(first) }})
}

// reportAged reports a discarded job if the topic's max_age has ended it. It does so at most once a
// minute, because an overloaded pool loses jobs in every round.
func (p *Pool) reportAged(j *job, now time.Time) {
	if !j.view.ByRetention || now.Sub(p.aged) < time.Minute {
		return
	}
	p.aged = now
	p.m.o.Logger.Warn("pool jobs exceeded the topic's max_age before their delivery", "pool", p.address, "position", j.Position)
	p.reportGap(int64(j.Position))
}

// reportGap gives this gateway's workers a gap notice for jobs that retention has removed.
func (p *Pool) reportGap(first int64) {
	for _, w := range p.workers {
		w.o.Inbox.ReportGap(store.GapRetention, first)
	}
}

// send queues a job in a worker's mailbox, and reports false if that is full.
func (p *Pool) send(w *Worker, j *job) bool {
	redelivered := j.Delivered || p.log.MayRepeat(j.view, j.Position)
	if !w.o.Inbox.Deliver(j.view, j.Position, delivery.History{Failed: retry.Failed(&j.Retry), Redelivered: redelivered}) {
		w.o.Inbox.StarveFor(delivery.FrameBound(j.view))
		return false
	}
	if j.Sender == 0 {
		j.Sender = senderOf(j.view)
	}
	j.view = nil
	if redelivered {
		p.m.o.Redelivered.Add(1)
	}
	return true
}

// claimed returns the jobs that this gateway works on, by position.
func (p *Pool) claimed() map[uint64]*job {
	all := maps.Clone(p.dying)
	for _, w := range p.workers {
		maps.Copy(all, w.jobs)
	}
	return all
}
