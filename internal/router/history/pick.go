package history

import (
	"bytes"
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// A short scan waits pickWait for its entry. The picker keeps its connection for pickLinger after a request, and
// takes requests for pickLife.
const pickWait, pickLinger, pickLife = time.Second, 2 * time.Second, 10 * time.Second

// pickRequest asks for one entry. found has room for it, and is closed after a failure.
type pickRequest struct {
	offset uint64
	found  chan streams.Entry
}

// ScanShort is Scan for a visitor that usually stops within the first entry. Such scans share a connection
// to the broker for that entry.
func (l *Log) ScanShort(ctx context.Context, from int64, visit Visitor) (complete bool, err error) {
	if l.Cached(from-1) || from < l.First() || from > l.Tail() {
		return l.Scan(ctx, from, visit)
	}
	// After a failure, the scan reads the entry or finds that retention has removed it.
	if e, ok := l.pick(ctx, streams.Position(max(from, 0)).Offset()); ok {
		if !ScanEntry(e, from, visit) {
			return true, nil
		}
		from = EndOf(e.Offset) + 1
	}
	return l.Scan(ctx, from, visit)
}

// pick gets an entry from the log's picker, which it starts if none runs.
func (l *Log) pick(ctx context.Context, offset uint64) (e streams.Entry, ok bool) {
	ctx, cancel := context.WithTimeout(ctx, pickWait)
	defer cancel()
	request := pickRequest{offset, make(chan streams.Entry, 1)}
	select {
	case l.picks <- request:
	case l.picking <- struct{}{}:
		l.o.Spawn(func(ctx context.Context) { l.runPicker(ctx, request) })
	case <-ctx.Done():
	}
	select {
	case e, ok = <-request.found:
	case <-ctx.Done():
	}
	return e, ok
}

// runPicker serves a request, and those that follow it soon. It ends at a rewind, because it may have read ahead.
func (l *Log) runPicker(ctx context.Context, request pickRequest) {
	ctx, cancel := context.WithTimeout(ctx, pickLife)
	defer cancel()
	rewinds := l.rewinds.Load()
	_ = l.o.Driver.Pick(ctx, l.o.Partition, request.offset, func(e streams.Entry) (next uint64, more bool) {
		e.Data = bytes.Clone(e.Data)
		request.found <- e
		select {
		case request = <-l.picks:
			return request.offset, l.rewinds.Load() == rewinds
		case <-time.After(pickLinger):
		case <-ctx.Done():
		}
		return 0, false
	})
	close(request.found)
	<-l.picking
}
