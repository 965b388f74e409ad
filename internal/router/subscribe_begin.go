package router

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/backlog"
	"github.com/aether-gateway/gateway/internal/store"
)

// startPoint is the stored state from which an inbox starts.
type startPoint struct {
	position   uint64        // committed
	known      bool          // a position is committed
	own        bool          // the position is stored under this key
	generation int64         // of the log that the position refers to
	retries    []store.Retry // until the inbox has taken them
}

// begin records in the store that a session has begun on an address, and returns its start point.
func (s *Subscription) begin(ctx context.Context, key string, p *partition) (startPoint, error) {
	// First: verifying may lower the position.
	mark, err := p.index.Verify(ctx)
	if err != nil {
		return startPoint{}, fmt.Errorf("backlog index of %s: %w", key, err)
	}
	from, err := s.r.store.ResumeSession(ctx, store.Session{
		Identity: key, Address: key, Workspace: s.reads.Workspace, Epoch: s.reads.Lease.Epoch,
	})
	if err != nil {
		return startPoint{}, fmt.Errorf("begin a session on %s: %w", key, err)
	}
	position, known, err := s.resumePosition(ctx, key, from, mark)
	if err != nil {
		return startPoint{}, fmt.Errorf("position of %s: %w", key, err)
	}
	return startPoint{position: position, known: known, own: known, generation: mark.Generation, retries: from.Retries}, nil
}

// locate moves an inbox to its first pending message, or to the tail if it has none.
func (s *Subscription) locate(ctx context.Context, in *inbox) error {
	p, o := in.p, &in.start
	page, err := p.index.Lookup(ctx, in.Address, in.At())
	if mark, _ := p.index.Mark(); err == nil && mark.Generation != o.generation {
		err = backlog.ErrUnverified
	}
	if err != nil {
		return fmt.Errorf("backlog of %s: %w", in.Address, err)
	}
	if !o.known && !page.PrecedesGap() {
		in.gap = page.Gap
	}
	reported := in.reportGap(&page)
	in.plan.Store(page.Plan(s.r.deletedAt(in.Address)))
	p.mu.Lock()
	at, _ := p.skipAhead(in)
	p.mu.Unlock()
	s.r.log.Debug("a session begins reading", "address", in.Address, "partition", p.id, "at", at, "committed", page.After,
		"indexed", len(page.Messages), "up_to", page.UpTo, "epoch", s.reads.Lease.Epoch)
	if o.own || reported || at < 0 {
		return nil
	}
	// The row fences older epochs, and lists the address for operators.
	if err := s.r.store.Commit(ctx, []store.Commit{in.commitOf(at, o.generation)}); err != nil {
		return fmt.Errorf("first position of %s: %w", in.Address, err)
	}
	in.SetSaved(at)
	return nil
}
