package keeper

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
)

// loadMark reads the copy mark. It creates a missing one, and lowers one from before a reset of the index.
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

// renewed returns the copy mark for a new generation of the index. A new mark does not report the losses before it.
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

func (p *Partition) adopt(m *store.CopyMark) {
	known := p.mark.Load()
	moved := known == nil || known.Copied != m.Copied || known.Generation != m.Generation
	if moved {
		p.guardedSince.Store(p.Index.Grown())
	}
	p.mark.Store(m)
	p.checkMargin()
	if moved { // package usage forgets the messages since the last count when the log removes them
		p.k.counter.outdated.Store(true)
		signal(p.k.counter.wake)
	}
}
