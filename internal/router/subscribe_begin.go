package router

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
)

// startPoint is the stored state from which an inbox starts.
type startPoint struct {
	position uint64        // committed
	known    bool          // a position is committed
	own      bool          // the position is stored under this key
	log      store.LogRef  // as it was verified before the position was read
	retries  []store.Retry // until the inbox has taken them
}

// begin records in the store that a session has begun on an address, and returns its start point.
func (s *Subscription) begin(ctx context.Context, key string, p *partition) (startPoint, error) {
	// First: verifying may lower the position.
	log, err := p.index.AwaitLog(ctx)
	if err != nil {
		return startPoint{}, fmt.Errorf("backlog index of %s: %w", key, err)
	}
	from, err := s.r.store.ResumeSession(ctx, store.Session{
		Identity: key, Address: key, Workspace: s.reads.Workspace, Epoch: s.reads.Lease.Epoch,
	})
	if err != nil {
		return startPoint{}, fmt.Errorf("begin a session on %s: %w", key, err)
	}
	position, known, err := s.resumePosition(ctx, p, key, from, log)
	if err != nil {
		return startPoint{}, fmt.Errorf("position of %s: %w", key, err)
	}
	return startPoint{position: position, known: known, own: known, log: log, retries: from.Retries}, nil
}

// locate moves an inbox to its first pending message, or to the tail if it has none.
func (s *Subscription) locate(ctx context.Context, in *inbox) error {
	p, o, f := in.p, &in.start, in.feed.Load()
	page, err := p.index.Lookup(ctx, in.Address, in.At())
	log, _ := p.index.Log()
	if err == nil && log.Reader != o.log.Reader {
		err = backlog.ErrUnverified
	}
	if err != nil {
		return fmt.Errorf("backlog of %s: %w", in.Address, err)
	}
	if !o.known && !page.PrecedesGap() {
		in.gap = page.Gap
	}
	reported := in.reportGap(&page)
	f.plan.Store(page.Plan(s.r.deletedAt(in.Address)))
	p.mu.Lock()
	at, _ := p.skipAhead(f)
	p.mu.Unlock()
	s.r.log.Debug("a session begins reading", "address", in.Address, "partition", p.id, "at", at, "committed", page.After,
		"indexed", len(page.Messages), "up_to", page.UpTo, "epoch", s.reads.Lease.Epoch)
	if at = min(at, log.Position); o.own || reported || at < 0 {
		return nil
	}
	// The row fences older epochs, and lists the address for operators.
	if err := s.r.store.Commit(ctx, []store.Commit{in.commitOf(at, log)}); err != nil {
		return fmt.Errorf("first position of %s: %w", in.Address, err)
	}
	in.SetSaved(at)
	return nil
}
