package deadletter

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// How long a count waits for the first record of the queue, and for each further one.
const (
	firstRecordWait = 200 * time.Millisecond
	nextRecordWait  = 25 * time.Millisecond
)

// Count returns the number of dead letters that [Queue.List] returns without a filter. Every scrape of
// the metrics calls Count, so it writes a barrier record only if the queue has changed.
func (q *Queue) Count(ctx context.Context) (n int, err error) {
	err = q.eachIndexed(ctx, func(indexed) { n++ })
	return n, err
}

// Bytes returns the size of the dead letters that [Queue.Count] counts, by workspace.
func (q *Queue) Bytes(ctx context.Context) (map[string]int64, error) {
	bytes := map[string]int64{}
	if !q.exists() {
		return bytes, nil
	}
	err := q.eachIndexed(ctx, func(l indexed) { bytes[l.workspace.Value()] += int64(l.size) })
	delete(bytes, "")
	return bytes, err
}

// eachIndexed updates the index, and then calls visit for each dead letter.
func (q *Queue) eachIndexed(ctx context.Context, visit func(indexed)) error {
	done, err := q.admit(ctx)
	if err != nil {
		return err
	}
	defer done()
	changed, err := q.changed(ctx)
	if changed {
		err = q.refresh(ctx)
	}
	if err != nil {
		return err
	}
	if len(q.index.letters)+len(q.index.samples) == 0 {
		return nil
	}
	first, err := q.firstPosition(ctx)
	if err != nil {
		return err
	}
	q.forgetBefore(first)
	for _, l := range q.index.letters {
		if !q.inDeletedWorkspace(l) {
			visit(l)
		}
	}
	return nil
}

// changed reports whether the index needs an update, and moves it past new barrier records. It writes
// nothing, so it cannot find the end of the queue: it may miss a record that a slow log delivers
// late, and the next call then finds it.
func (q *Queue) changed(ctx context.Context) (bool, error) {
	x := &q.index
	from := x.last.position
	entries, ended := make(chan streams.Entry), make(chan struct{})
	c, err := q.o.Driver.OpenConsumer(ctx, q.o.Partition, streams.From(streams.Position(from).Offset()), func(e streams.Entry) {
		select {
		case entries <- e:
		case <-ended:
		}
	})
	if err != nil {
		return false, err
	}
	defer func() {
		close(ended)
		_ = c.Close()
	}()
	idle := time.NewTimer(firstRecordWait)
	defer idle.Stop()
	// The first record must be the last one that was read. Otherwise the stream may have been recreated.
	awaitsLast := x.hasRead()
	for {
		select {
		case e := <-entries:
			for position, m := range records(e, from) {
				isBarrier := len(m.GetMetadata()) == 0
				if !isBarrier || awaitsLast && stampOf(position, m) != x.last {
					return true, nil
				}
				awaitsLast = false
				x.read, x.last, x.barrierMS = position, stampOf(position, m), m.GetTimestampMs()
				idle.Reset(nextRecordWait)
			}
		case <-idle.C:
			return awaitsLast, nil
		case <-c.Done():
			return false, streams.ErrClosed
		case <-ctx.Done():
			return false, ctx.Err()
		}
	}
}
