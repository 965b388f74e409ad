package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// ownWriteTimeout bounds [partition.awaitOwn].
const ownWriteTimeout = time.Second

// Barrier waits until the tail of a partition has read everything that was stored before the call,
// and returns the tail's position (delivery rule M1). It retries while the log is unavailable.
func (r *Router) Barrier(ctx context.Context, partition int) (int64, error) {
	p := r.parts[partition]
	for {
		if seq, ok := p.tryBarrier(); ok {
			return p.awaitSeq(ctx, seq)
		}
		if !delay.Sleep(ctx, barrierInterval) {
			return 0, ctx.Err()
		}
	}
}

// end is [Router.Barrier] that fails with [ErrUnready] instead of retrying.
func (p *partition) end(ctx context.Context) (int64, error) {
	seq, ok := p.tryBarrier()
	if !ok {
		return 0, ErrUnready
	}
	ctx, cancel := context.WithTimeoutCause(ctx, p.r.opts.PublishTimeout, ErrUnready)
	defer cancel()
	return p.awaitSeq(ctx, seq)
}

func (p *partition) tryBarrier() (seq uint64, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	ok = p.writeBarrier()
	return p.seq, ok
}

// awaitSeq returns the tail's position once it has read a sequence number of this gateway.
func (p *partition) awaitSeq(ctx context.Context, seq uint64) (int64, error) {
	for {
		next := p.nextEntry()
		p.mu.Lock()
		seen, at := p.tailSeq, p.tailAt
		p.mu.Unlock()
		if seen >= seq {
			return at, nil
		}
		select {
		case <-next:
		case <-ctx.Done():
			return 0, context.Cause(ctx)
		}
	}
}

// awaitOwn waits briefly until the tail has read this gateway's sends so far, so that a query finds
// every message that has a receipt.
func (p *partition) awaitOwn(ctx context.Context) {
	p.mu.Lock()
	seq := p.seq
	p.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, ownWriteTimeout)
	defer cancel()
	_, _ = p.awaitSeq(ctx, seq)
}

// writeBarrier appends a barrier record. It reports false if the writer rejects it. The lock is
// held.
func (p *partition) writeBarrier() bool {
	e := envelope.Envelope{
		Kind: envelope.Marker, TimestampMS: p.r.now().UnixMilli(), Origin: p.r.origin, Seq: p.seq + 1,
		Metadata: map[string]string{placementKey: p.r.readiness.fingerprint},
	}
	p.scratch = e.Append(p.scratch[:0])
	if p.writer.Append(p.scratch, pending{seq: e.Seq}) != nil {
		return false
	}
	p.seq = e.Seq
	p.barrierSeq, p.barrierAt = e.Seq, p.r.now()
	if p.openingBarrier == 0 {
		p.openingBarrier = e.Seq
	}
	return true
}
