package history

import (
	"cmp"
	"context"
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
	// shortWait is how long a short scan waits for the shared connection.
	shortWait = time.Second
)

// ErrIdle ends a scan that receives no entry in time.
var ErrIdle = streams.ErrIdle

// Visitor receives the messages of a scan, and returns false to end it. It must copy what it keeps.
type Visitor func(v *envelope.View, position int64) bool

// Scan visits the messages from a position up to the tail. complete is false if ctx or the bound
// on bytes ended the scan early; that is not an error. Of the entries that retention has removed, it visits
// the messages that have copies. No lock is held during a visit.
func (l *Log) Scan(ctx context.Context, from int64, visit Visitor) (complete bool, err error) {
	return l.scanFrom(ctx, from, visit.onlyMessages)
}

// ScanRecords is [Log.Scan], or [Log.ScanSince] if since is not zero, for envelopes of all kinds.
func (l *Log) ScanRecords(ctx context.Context, from int64, since time.Time, visit Visitor) (complete bool, err error) {
	if since.IsZero() {
		return l.scanFrom(ctx, from, visit)
	}
	return l.scanSince(ctx, since, visit)
}

// onlyMessages is the visitor for which a scan skips the gateways' own records.
func (visit Visitor) onlyMessages(v *envelope.View, position int64) bool {
	return v.Kind > envelope.Progress || visit(v, position)
}

func (l *Log) scanFrom(ctx context.Context, from int64, visit Visitor) (complete bool, err error) {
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
	if first := l.First(); cached == nil && from < first {
		stopped, err := l.scanCopies(ctx, from, first, visit)
		if stopped || err != nil {
			return outcome(ctx, stopped, err)
		}
		return l.scanFrom(ctx, first, visit)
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
		if EndOf(e.Offset) >= from && !scanEntry(e, from, visit) {
			break
		}
	}
	return true, nil
}

// ScanShort is Scan for a visitor that usually stops within the first entry, which it reads with [Log.Entry].
func (l *Log) ScanShort(ctx context.Context, from int64, visit Visitor) (complete bool, err error) {
	if from > l.Tail() {
		return true, nil
	}
	picking, cancel := context.WithTimeout(ctx, shortWait)
	defer cancel()
	e, err := l.Entry(picking, streams.Position(max(from, 0)).Offset())
	if err == nil { // otherwise the scan reads the entry or its copies
		if !ScanEntry(e, from, visit) {
			return true, nil
		}
		from = EndOf(e.Offset) + 1
	}
	return l.Scan(ctx, from, visit)
}

// ScanSince is Scan from the entries that were stored at a time, or slightly earlier.
func (l *Log) ScanSince(ctx context.Context, since time.Time, visit Visitor) (complete bool, err error) {
	return l.scanSince(ctx, since, visit.onlyMessages)
}

func (l *Log) scanSince(ctx context.Context, since time.Time, visit Visitor) (complete bool, err error) {
	end := l.Tail()
	if end < 0 {
		return true, nil
	}
	return l.scanBroker(ctx, streams.Since(since), 0, end, visit)
}

// ScanEntry visits the messages of one entry from a position on. It reports false if visit did.
func ScanEntry(e streams.Entry, from int64, visit Visitor) bool {
	return scanEntry(e, from, visit.onlyMessages)
}

func scanEntry(e streams.Entry, from int64, visit Visitor) bool {
	var v envelope.View
	for it := streams.Open(e.Data); it.Next(); {
		position := int64(streams.At(e.Offset, it.Index()))
		if position < from || v.Parse(it.Bytes()) != nil {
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
	next, byOffset := start.Offset()
	var failed error
	// skipTo visits the copies of the entries that the consumer has skipped, and reports whether the scan goes on.
	skipTo := func(offset uint64) bool {
		if !byOffset || offset <= next || l.o.Copies == nil {
			return true
		}
		var overtaken bool
		overtaken, failed = l.Overtaken(ctx, next)
		if overtaken {
			complete, failed = l.scanCopies(ctx, max(from, int64(streams.At(next, 0))), int64(streams.At(offset, 0)), visit)
		}
		return !complete && failed == nil
	}
	reading := streams.Reading{Driver: l.o.Driver, Partition: l.o.Partition, From: start, Idle: scanIdle}
	reading.Quiet = func() bool {
		last := streams.Position(end).Offset()
		if !l.removed(ctx, last) {
			return false
		}
		skipTo(last + 1)
		complete = failed == nil
		return true
	}
	read := 0
	err = reading.Each(ctx, func(e streams.Entry) bool {
		if !skipTo(e.Offset) {
			return false
		}
		next, read = e.Offset+1, read+len(e.Data)
		complete = !scanEntry(e, from, visit) || EndOf(e.Offset) >= end
		return !complete && read <= maxScanBytes
	})
	return outcome(ctx, complete, cmp.Or(err, failed))
}

// outcome returns the result of a scan, for which the end of ctx is no error.
func outcome(ctx context.Context, complete bool, err error) (bool, error) {
	select {
	case <-ctx.Done():
		return complete, nil
	default:
		return complete, err
	}
}

// scanCopies visits the copies from a position up to below, which is excluded. stopped reports that visit has ended the scan.
func (l *Log) scanCopies(ctx context.Context, from, below int64, visit Visitor) (stopped bool, err error) {
	var v envelope.View
	for l.o.Copies != nil && from < below {
		page, err := l.o.Copies(ctx, from-1, below)
		if err != nil || len(page) == 0 {
			return false, err
		}
		for _, c := range page {
			from = c.Position + 1
			if len(c.Envelope) > 0 && v.Parse(c.Envelope) == nil && !visit(&v, c.Position) {
				return true, nil
			}
		}
	}
	return false, nil
}
