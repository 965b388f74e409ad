package sqlitefile

import (
	"context"
	"database/sql"
	"fmt"
	"sync/atomic"
)

const (
	// queueLen bounds the queued jobs.
	queueLen = 1024
	// maxBatch bounds the jobs of one transaction, and so the latency of its first job.
	maxBatch = 256
)

// job is one caller's part of a transaction.
type job struct {
	fn        func(*Tx) error
	exclusive func(*sql.DB) error // set instead of fn; runs outside a transaction
	done      func(error)
	state     atomic.Int32
	result    error
}

const (
	jobQueued int32 = iota
	jobRunning
	jobCancelled
)

// Submit queues fn for the writer, which runs it in a transaction with other jobs and then
// calls done. done gets nil when the writes of fn are on disk, or an error if nothing was
// written. An error of fn rolls back only its own writes. Jobs run in the order of submission,
// and each done is called exactly once, in the same order.
//
// fn and done run on the writer's goroutine. They delay all writes, and must not call a method
// that writes to or closes this File. Submit blocks while the queue is full. After Close it
// returns [ErrClosed] and does not call done.
func (f *File) Submit(fn func(*Tx) error, done func(error)) error {
	return f.enqueue(context.Background(), &job{fn: fn, done: done})
}

// Write runs fn as Submit does and waits for its outcome. If ctx ends before
// fn has begun, fn does not run and Write returns the error of ctx; once it has
// begun, Write waits for the disk, so that the outcome is always known.
func (f *File) Write(ctx context.Context, fn func(*Tx) error) error {
	return f.wait(ctx, &job{fn: fn})
}

// Exclusive runs fn on the writer's pool of one connection, outside a transaction and while no
// other job runs. Migrations use it. fn must leave no connection or transaction open.
func (f *File) Exclusive(ctx context.Context, fn func(*sql.DB) error) error {
	return f.wait(ctx, &job{exclusive: fn})
}

func (f *File) wait(ctx context.Context, j *job) error {
	outcome := make(chan error, 1)
	j.done = func(err error) { outcome <- err }
	if err := f.enqueue(ctx, j); err != nil {
		return err
	}
	select {
	case err := <-outcome:
		return err
	case <-ctx.Done():
		if j.state.CompareAndSwap(jobQueued, jobCancelled) {
			return ctx.Err()
		}
		return <-outcome
	}
}

func (f *File) enqueue(ctx context.Context, j *job) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	f.mu.RLock()
	defer f.mu.RUnlock()
	if f.closed {
		return ErrClosed
	}
	select {
	case <-f.closing:
		return ErrClosed
	default:
	}
	select {
	case f.queue <- j:
		return nil
	case <-f.closing:
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
}

// run is the writer. It ends when the queue is closed and empty.
func (f *File) run(tx *Tx) {
	defer close(f.stopped)
	batch := make([]*job, 0, maxBatch)
	for j := range f.queue {
		batch = append(batch[:0], j)
		batch = f.gather(batch)
		tx = f.process(tx, batch)
		clear(batch)
	}
	if tx != nil {
		tx.close()
	}
}

// gather appends the queued jobs to batch. It does not block.
func (f *File) gather(batch []*job) []*job {
	for len(batch) < maxBatch {
		select {
		case j, ok := <-f.queue:
			if !ok {
				return batch
			}
			batch = append(batch, j)
		default:
			return batch
		}
	}
	return batch
}

// process runs a batch in order. It returns the writer's connection, or nil if that was lost.
func (f *File) process(tx *Tx, batch []*job) *Tx {
	for len(batch) > 0 {
		n := 0
		for n < len(batch) && batch[n].exclusive == nil {
			n++
		}
		if n > 0 {
			tx = f.commit(tx, batch[:n])
			batch = batch[n:]
			continue
		}
		tx = f.runExclusive(tx, batch[0])
		batch = batch[1:]
	}
	return tx
}

func (f *File) runExclusive(tx *Tx, j *job) *Tx {
	if !j.state.CompareAndSwap(jobQueued, jobRunning) {
		return tx
	}
	if err := f.brokenErr(); err != nil {
		j.done(err)
		return tx
	}
	if tx != nil {
		tx.close()
	}
	err := j.exclusive(f.write)
	// A failure leaves the writer without a connection; commit tries again.
	next, _ := newTx(context.Background(), f.write)
	j.done(err)
	return next
}

// commit runs jobs in one transaction and calls their done functions.
func (f *File) commit(tx *Tx, jobs []*job) *Tx {
	live := jobs[:0]
	for _, j := range jobs {
		if j.state.CompareAndSwap(jobQueued, jobRunning) {
			live = append(live, j)
		}
	}
	if len(live) == 0 {
		return tx
	}
	err := f.brokenErr()
	if err == nil && tx == nil {
		tx, err = newTx(context.Background(), f.write)
	}
	if err == nil {
		err = f.transact(tx, live)
	}
	for _, j := range live {
		if j.result == nil {
			j.result = err
		}
		f.noteFull(j.result)
		j.done(j.result)
	}
	if tx != nil && err == nil {
		f.checkpoint(tx)
	}
	return tx
}

// transact commits jobs. A job that fails has its error in its result. The returned error
// applies to all other jobs.
func (f *File) transact(tx *Tx, jobs []*job) error {
	err := tx.run("begin immediate")
	if err == nil {
		err = runJobs(tx, jobs)
		if err == nil {
			err = tx.run("commit")
		}
		if err != nil {
			_ = tx.run("rollback") // fails if SQLite has done so already
		}
	}
	if err == nil {
		return nil
	}
	if isFatal(err) {
		f.markBroken(err)
		return f.brokenErr()
	}
	return fmt.Errorf("sqlitefile: %w", err)
}

// runJobs runs the jobs' functions. After an error the transaction must be rolled back.
//
// The first job needs no savepoint, because a new transaction undoes its writes. In a savepoint, each statement walks
// through the undo journal of all earlier ones, so a job with many statements takes quadratic time.
func runJobs(tx *Tx, jobs []*job) error {
	first := jobs[0]
	if first.result = first.fn(tx); first.result != nil {
		if len(jobs) == 1 {
			return first.result
		}
		// This fails if a full or failing disk has made SQLite roll back already.
		if err := tx.run("rollback"); err != nil {
			return fmt.Errorf("%w (rolled back with another write in its batch: %w)", err, first.result)
		}
		if err := tx.run("begin immediate"); err != nil {
			return err
		}
	}
	for _, j := range jobs[1:] {
		if err := tx.run("savepoint job"); err != nil {
			return err
		}
		j.result = j.fn(tx)
		if j.result != nil {
			// A full or failing disk makes SQLite roll back the whole transaction. The
			// savepoint is then gone, and this fails.
			if err := tx.run("rollback to job"); err != nil {
				return fmt.Errorf("%w (rolled back with another write in its batch: %w)", err, j.result)
			}
		}
		if err := tx.run("release job"); err != nil {
			return err
		}
	}
	return nil
}
