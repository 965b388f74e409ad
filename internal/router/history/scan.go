package history

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// maxScanBytes bounds what one scan reads from the broker.
	maxScanBytes = 256 << 20
	// scanIdle is how long a scan waits for its next entry.
	scanIdle = 3 * time.Second
)

// ErrIdle ends a scan that receives no entry in time.
var ErrIdle = errors.New("history: the log does not respond")

// Visitor receives the messages of a scan, and returns false to end it. It must copy what it keeps.
type Visitor func(v *envelope.View, position int64) bool

// Scan visits the messages from a position up to the tail. complete is false if ctx or the bound
// on bytes ended the scan early; that is not an error. No lock is held during a visit.
func (l *Log) Scan(ctx context.Context, from int64, visit Visitor) (complete bool, err error) {
	l.o.Lock.Lock()
	end := *l.o.TailAt
	var cached []streams.Entry
	if l.o.Cache.Covers(from - 1) {
		cached = slices.Clone(l.o.Cache.entries)
	}
	l.o.Lock.Unlock()
	if from > end {
		return true, nil
	}
	if cached == nil {
		return l.scanBroker(ctx, streams.From(streams.Position(max(from, 0)).Offset()), from, end, visit)
	}
	for _, e := range cached {
		select {
		case <-ctx.Done():
			return false, nil
		default:
		}
		if EndOf(e.Offset) >= from && !ScanEntry(e, from, visit) {
			break
		}
	}
	return true, nil
}

// ScanSince is Scan from the entries that were stored at a time, or slightly earlier.
func (l *Log) ScanSince(ctx context.Context, since time.Time, visit Visitor) (complete bool, err error) {
	end := l.Tail()
	if end < 0 {
		return true, nil
	}
	return l.scanBroker(ctx, streams.Since(since), 0, end, visit)
}

// ScanEntry visits the messages of one entry from a position on. It reports false if visit did.
func ScanEntry(e streams.Entry, from int64, visit Visitor) bool {
	var v envelope.View
	for it := streams.Open(e.Data); it.Next(); {
		position := int64(streams.At(e.Offset, it.Index()))
		if position < from || v.Parse(it.Bytes()) != nil || v.Kind > envelope.Progress {
			continue
		}
		if !visit(&v, position) {
			return false
		}
	}
	return true
}

func (l *Log) scanBroker(ctx context.Context, start streams.Start, from, end int64, visit Visitor) (complete bool, err error) {
	select {
	case l.o.Slots.scans <- struct{}{}:
		defer func() { <-l.o.Slots.scans }()
	case <-ctx.Done():
		return false, nil
	}
	alive, finished := make(chan struct{}, 1), make(chan bool, 1)
	read, ended := 0, false // owned by the consumer's goroutine
	opening, cancel := context.WithTimeout(ctx, scanIdle)
	c, err := l.o.Driver.OpenConsumer(opening, l.o.Partition, start, func(e streams.Entry) {
		if ended {
			return
		}
		select {
		case alive <- struct{}{}:
		default:
		}
		done := !ScanEntry(e, from, visit) || EndOf(e.Offset) >= end
		if read += len(e.Data); done || read > maxScanBytes {
			ended = true
			finished <- done
		}
	})
	cancel()
	if err != nil {
		return false, err
	}
	defer func() { _ = c.Close() }()
	idle, quiet := time.NewTimer(scanIdle), time.NewTimer(quietTime)
	defer idle.Stop()
	defer quiet.Stop()
	for {
		select {
		case complete := <-finished:
			return complete, nil
		case <-alive:
			idle.Reset(scanIdle)
			quiet.Reset(quietTime)
		case <-quiet.C:
			if l.removed(ctx, streams.Position(end).Offset()) {
				return true, nil
			}
			idle.Reset(scanIdle) // entries may have arrived meanwhile
		case <-c.Done():
			return false, streams.ErrClosed
		case <-idle.C:
			return false, ErrIdle
		case <-ctx.Done():
			return false, nil
		}
	}
}
