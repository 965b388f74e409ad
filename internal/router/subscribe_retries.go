package router

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A nacked message of an exclusive address becomes a stored retry. Its delivery holds the
// committed position back until the store has the retry (delivery rule S8). A session
// that is lost stores its unacknowledged messages in the same way, so that the next
// session can isolate them.
//
// A store that loses its newest commits loses a retry and the positions after it together.
// Nothing else may carry such a position past the retry. So a commit stores the retries that it
// passes once more, and the lease's watermark omits a position that passes one (C10).

const (
	// retryPoll is the delay of a retry that waits for room or for its position.
	retryPoll = 100 * time.Millisecond
	// fetchRetry is the delay of a retry that could not be read from the log.
	fetchRetry = 500 * time.Millisecond
)

// retries is the retry state of an inbox.
type retries struct {
	retry.Set
	saving     atomic.Bool // a save is scheduled
	committing atomic.Bool // a commit is scheduled
	// due are the positions that wait for room in the mailbox. Only the subscription's
	// queue of retries uses it.
	due []uint64
	// early holds the nacks of live deliveries without a position, by delivery id.
	early sync.Map
}

// Nacked handles a nack that asks for a redelivery.
func (r *Router) Nacked(n delivery.Nacked, nack retry.Nack) {
	box := n.Inbox.Mailbox()
	nack.Error = cmp.Or(nack.Error, "nacked")
	switch owner := n.Inbox.Owner.(type) {
	case *pool.Worker:
		if position, _, open := box.PositionOf(n.ID); open {
			owner.Nack(position, nack) // first: the end of the session must not overtake it
			box.Finish(n.ID)
		}
	case *inbox:
		nack.Unhandled = false // no other consumer could handle it
		if after := owner.nacked(n.ID, nack); after > 0 {
			owner.retries.early.Store(n.ID, nack)
			owner.sub.retryQueue.Add(after, func() time.Duration { return owner.applyEarlyNack(n.ID) })
		}
	}
}

// applyEarlyNack is [inbox.nacked] for a nack that waits for its position. It applies it only once.
func (in *inbox) applyEarlyNack(id uint64) (after time.Duration) {
	held, _ := in.retries.early.LoadAndDelete(id)
	if nack, ok := held.(retry.Nack); ok {
		if after = in.nacked(id, nack); after > 0 {
			in.retries.early.Store(id, nack)
		}
	}
	return after
}

// applyEarlyNacks applies the waiting nacks of a session that ends.
func (in *inbox) applyEarlyNacks() {
	for key := range in.retries.early.Range {
		if id, ok := key.(uint64); ok {
			in.applyEarlyNack(id)
		}
	}
}

// nacked records a failed attempt. For a live delivery without a position, it returns the
// delay after which to call it again.
func (in *inbox) nacked(id uint64, nack retry.Nack) time.Duration {
	r, box := in.p.r, in.Mailbox()
	position, known, open := box.PositionOf(id)
	switch {
	case !open:
		return 0
	case !known && in.p.neverStored(in, id):
		box.Finish(id)
		r.stats.Exhausted.Add(1)
		return 0
	case !known:
		return retryPoll / 10
	}
	row, _ := in.retries.Get(position)
	policy := r.retryPolicy(in.topic)
	policy.Fail(&row, nack, time.Now())
	if nack.DeadLetter || policy.Exhausted(&row) {
		in.deadLetter(&row, nack, func() { box.Finish(id) })
		return 0
	}
	in.retries.Put(row, func() { box.Finish(id) })
	in.saveRetries()
	in.scheduleRetry(&row)
	return 0
}

// deadLetter removes a retry once the dead-letter log has its message. If the session
// ends first, the next session delivers the message again.
func (in *inbox) deadLetter(row *store.Retry, last retry.Nack, done func()) {
	position, void := row.Position, in.p.watch(row.Position)
	in.sub.deadLettering.Add(1)
	finish := sync.OnceFunc(func() {
		if !void() {
			in.retryDone(position)
		}
		done()
		in.sub.deadLettering.Add(-1)
	})
	in.p.deadLetter(in.topic, row, deadletter.Rejected, last, in.sub.retryQueue, &in.fetcher, finish)
}

// scheduleRetry queues a retry for delivery when it is due.
func (in *inbox) scheduleRetry(row *store.Retry) {
	in.scheduleRetries(time.Until(time.UnixMilli(row.DueMS)), row.Position)
}

// scheduleRetries queues some retries for delivery in their order, after a delay.
func (in *inbox) scheduleRetries(after time.Duration, positions ...uint64) {
	if len(positions) == 0 {
		return
	}
	in.sub.retryQueue.Add(after, func() time.Duration {
		if len(in.retries.due) == 0 {
			in.sub.retryQueue.Add(0, in.deliverDue)
		}
		in.retries.due = append(in.retries.due, positions...)
		return 0
	})
}

// deliverDue delivers the due retries in order. If some remain, it returns the delay after
// which to call it again.
func (in *inbox) deliverDue() time.Duration {
	for ; len(in.retries.due) > 0; in.retries.due = in.retries.due[1:] {
		position := in.retries.due[0]
		row, found := in.retries.Get(position)
		if !found {
			continue
		}
		if in.p.beyondTail(int64(position)) { // it must not hold up the others
			row.DueMS = time.Now().Add(retryPoll).UnixMilli()
			in.scheduleRetry(&row)
			continue
		}
		if !in.Mailbox().Roomy() {
			return retryPoll
		}
		void := in.p.watch(position)
		switch v, err := in.fetcher.Fetch(in.topic, position); {
		case void():
		case errors.Is(err, history.ErrGone):
			in.retryDone(position)
			in.Mailbox().Recheck()
			in.ReportGap(store.GapRetention, int64(position))
		case err != nil:
			return fetchRetry
		case in.mustWait(&v):
			in.postpone(&v, position)
		case !in.Deliver(&v, position, historyOf(&row)):
			return retryPoll
		default:
			in.p.r.stats.Redelivered.Add(1)
		}
	}
	in.retries.due = nil
	return 0
}

func historyOf(row *store.Retry) delivery.History {
	return delivery.History{Failed: retry.Failed(row), Redelivered: true, Alone: retry.Suspect(row)}
}

// retryDone removes a retry. The mailbox's lock may be held.
func (in *inbox) retryDone(position uint64) {
	in.retries.Remove(position)
	in.saveRetries()
}

// saveRetries schedules a write of the changed retries.
func (in *inbox) saveRetries() {
	if in.retries.saving.Swap(true) {
		return
	}
	r, failures := in.p.r, 0
	in.sub.saveQueue.Add(0, func() time.Duration {
		in.retries.saving.Store(false)
		ctx, cancel := context.WithTimeout(r.ctx, commitTimeout)
		defer cancel()
		err := in.writeRetries(ctx)
		if err == nil || in.retries.saving.Swap(true) {
			return 0
		}
		if failures++; failures == 1 {
			r.log.Warn("retries cannot be stored; retrying", "address", in.Address, "error", err)
		}
		return delay.Backoff(failures)
	})
}

func (in *inbox) writeRetries(ctx context.Context) error {
	if in.sub.reads.Lease.Lost() {
		return nil // the address may have another consumer (delivery rule L2)
	}
	return in.retries.Save(ctx, in.p.r.store, in.Address, in.p.index.Log)
}

// commitPastRetries schedules a commit of the watermark, which passes retries. It takes a
// transaction of its own, so it stays out of the router's batch.
func (in *inbox) commitPastRetries() {
	if in.retries.committing.Swap(true) {
		return
	}
	r := in.p.r
	in.sub.saveQueue.Add(0, func() time.Duration {
		in.retries.committing.Store(false)
		position, log := in.progress()
		if position == none || in.sub.reads.Lease.Lost() {
			in.Renew()
			return 0
		}
		ctx, cancel := context.WithTimeout(r.ctx, commitTimeout)
		defer cancel()
		if err := in.retries.Commit(ctx, r.store, in.commitOf(position, log)); err != nil {
			r.stats.CommitFailures.Add(1)
			r.log.Warn("committing a position failed; retrying", "address", in.Address, "error", err)
			in.Renew()
			return 0
		}
		r.stats.Commits.Add(1)
		return 0
	})
}

// resumeRetries continues the retries of earlier sessions. A message that was not nacked
// and lies ahead in the log comes in its turn. All others come by their due time.
func (in *inbox) resumeRetries() {
	rows := slices.DeleteFunc(in.start.retries, func(row store.Retry) bool { return int64(row.Position) > in.intact.Load() })
	in.start.retries = nil
	rows = in.resumeDone(rows)
	if len(rows) == 0 {
		return
	}
	reads, policy, start := &in.sub.reads, in.p.r.retryPolicy(in.topic), in.At()
	inTurn := map[uint64]bool{} // read only from here on
	var undelayed []uint64
	for _, row := range rows {
		stored := row
		retry.Resolve(&row, reads.Resumed || row.Holder != "" && row.Holder == reads.Instance)
		if in.retries.Load(stored); row != stored {
			in.retries.Put(row, nil)
			in.saveRetries()
		}
		ahead := int64(row.Position) > start
		if ahead {
			in.Repeats = max(in.Repeats, int64(row.Position))
			inTurn[row.Position] = false
		}
		switch {
		case policy.Crashed(&stored, &row):
			in.deadLetter(&row, retry.Nack{}, in.Mailbox().Recheck)
		case ahead && row.Nacks == 0:
			inTurn[row.Position] = true
		case row.DueMS == 0:
			undelayed = append(undelayed, row.Position)
		default:
			in.scheduleRetry(&row)
		}
	}
	slices.Sort(undelayed)
	in.scheduleRetries(0, undelayed...)
	in.Earlier = func(position uint64) (h delivery.History, skip bool) {
		turn, listed := inTurn[position]
		if !listed || int64(position) > in.intact.Load() {
			return h, false
		}
		row, _ := in.retries.Get(position)
		return historyOf(&row), !turn
	}
}

// leaveRetries stores the retries of a session that ends. It adds the unacknowledged
// messages of a lost session. Unless a successor takes the watermark over, it also adds
// the messages that are done beyond it, and the last message that was sent, so that any gateway
// flags the redeliveries.
func (in *inbox) leaveRetries(ctx context.Context, how Leaving) error {
	if how.End == retry.Lost {
		var open []*store.Retry
		for _, u := range in.Unfinished() {
			if u.Out {
				row, _ := in.retries.Get(u.Position)
				open = append(open, &row)
			}
		}
		retry.Lose(open, in.sub.client())
		for _, row := range open {
			in.retries.Put(*row, nil)
		}
	}
	err := in.writeRetries(ctx) // it releases the deliveries that held the watermark back
	if how.Hurry {
		return err
	}
	in.putDone() // also after a failure, for the late commit
	if err != nil {
		return err
	}
	if last := in.Handed(in.watermark()); last != none {
		if row, found := in.retries.Get(uint64(last)); !found {
			in.retries.Put(row, nil)
		}
	}
	return in.writeRetries(ctx)
}

// neverStored reports whether a live delivery will never get a position, because the tail has
// passed its sequence number (delivery rule S3).
func (p *partition) neverStored(in *inbox, id uint64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return in.NeverStored(id, p.tailSeq)
}

// retryPolicy returns the policy of an address: its declarations first, then the
// gateway's settings.
func (r *Router) retryPolicy(name string) retry.Policy {
	var policy retry.Policy
	if a, err := address.Parse(name); err == nil {
		for _, declared := range r.opts.Topics.Retries(a) {
			policy = policy.Or(retry.Policy(declared))
		}
		if a.Mode() == address.Workers {
			policy = policy.Or(retry.Policy{MaxAttempts: r.opts.Pools.MaxAttempts})
		}
	}
	return policy.Or(r.opts.Retry).Or(retry.Default)
}
