package keeper

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
)

// loadMark reads the copy mark. It creates a missing one. If the log has lost entries and the index has therefore begun
// a new generation, it lowers the mark first, because new messages reuse the lost positions.
func (p *Partition) loadMark(ctx context.Context) (*store.CopyMark, error) {
	for {
		stored, err := p.k.o.Store.CopyMark(ctx, p.id)
		if err != nil {
			return nil, err
		}
		indexed, verified := p.Index.Mark()
		if !verified || stored.Generation > indexed.Generation {
			return nil, backlog.ErrUnverified
		}
		if stored.Generation == indexed.Generation {
			p.adopt(&stored)
			return &stored, nil
		}
		first, err := p.Log.FindFirst(ctx)
		if err != nil {
			return nil, err
		}
		_, err = p.replaceMark(ctx, stored, renewed(stored, indexed, first), nil)
		if err != nil {
			return nil, err
		}
	}
}

// renewed returns the copy mark for a new generation of the index. A partition's first mark begins at the first position
// of the log, so the messages that were removed before it existed are not reported as losses.
func renewed(m store.CopyMark, indexed store.IndexMark, first int64) store.CopyMark {
	if m.Generation == 0 {
		m.Noted.Position, m.Copied, m.RemovedBelow = backlog.None, store.Milestone{Position: backlog.None, Grown: -1}, first
	}
	valid := backlog.None
	if indexed.Generation == m.Generation+1 && indexed.Gap.Reason == store.GapRecreated {
		valid = indexed.Gap.First - 1
	}
	m.Generation, m.RemovedBelow = indexed.Generation, min(m.RemovedBelow, first)
	m.Noted.Position, m.Copied.Position = min(m.Noted.Position, valid), min(m.Copied.Position, valid)
	return m
}

// moveMark stores the result of a round that began at the mark from. It does nothing if another gateway's round or a
// reset has moved the mark meanwhile. Recording a loss changes the row too, but that only costs another attempt.
func (p *Partition) moveMark(ctx context.Context, from *store.CopyMark, copied, noted store.Milestone) error {
	for {
		stored, err := p.loadMark(ctx)
		if err != nil || stored.Generation != from.Generation || stored.Copied != from.Copied {
			return err
		}
		moved := *stored
		moved.Copied, moved.Noted = copied, noted
		replaced, err := p.replaceMark(ctx, *stored, moved, nil)
		if replaced || err != nil {
			return err
		}
	}
}

// replaceMark reports false if the stored mark is no longer from.
func (p *Partition) replaceMark(ctx context.Context, from, to store.CopyMark, losses []store.Loss) (replaced bool, err error) {
	err = p.k.o.Store.ReplaceCopyMark(ctx, from, to, losses)
	if errors.Is(err, store.ErrMarkMoved) {
		return false, nil
	}
	if err == nil {
		p.adopt(&to)
	}
	return err == nil, err
}

// adopt remembers the stored mark.
func (p *Partition) adopt(m *store.CopyMark) {
	known := p.mark.Load()
	if known == nil {
		p.startedAt.Store(p.Index.Grown())
	}
	moved := known == nil || known.Copied != m.Copied || known.Generation != m.Generation
	if moved {
		p.progressAt.Store(p.Index.Grown())
	}
	p.mark.Store(m)
	p.checkMargin()
	// The log may now remove messages that were sent after the last count. Package usage then forgets their bytes,
	// although some of them live on as copies.
	if moved {
		p.k.counter.outdated.Store(true)
		signal(p.k.counter.wake)
	}
}
