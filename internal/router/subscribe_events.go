package router

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// openEvents adds the inboxes of a workflow engine. Positions belong to the event addresses. An
// engine for all workspaces keeps one position per partition instead. Each kind skips what the
// other has consumed.
func (s *Subscription) openEvents(ctx context.Context) error {
	set := s.reads.Events
	if set.IsEmpty() {
		return nil
	}
	readers := map[*partition]int64{}
	for _, p := range s.r.parts { // first: verifying may lower the positions
		log, err := p.index.AwaitLog(ctx)
		if err != nil {
			return fmt.Errorf("backlog index of event addresses: %w", err)
		}
		readers[p] = log.Reader
	}
	defer func(opened int) {
		for _, in := range s.inboxes[opened:] {
			in.start.log.Reader = readers[in.p] // a rewind since then voids the rows below, too
		}
	}(len(s.inboxes))
	rows, err := s.r.store.PositionsUnder(ctx, address.EventPrefix)
	if err != nil {
		return fmt.Errorf("positions of event addresses: %w", err)
	}
	at := map[string]uint64{}
	for _, row := range rows {
		at[row.Address] = row.Position
	}
	if !set.IsAll() {
		for _, ws := range set.Names() {
			if err := s.openEvent(ctx, address.EventPrefix+ws, at); err != nil {
				return err
			}
		}
		return nil
	}
	for _, p := range s.r.parts {
		if err := s.openAnyEvent(ctx, p, at); err != nil {
			return err
		}
	}
	return nil
}

// openEvent adds the inbox of one event address. It continues after the other kind of
// engine if that has come further.
func (s *Subscription) openEvent(ctx context.Context, topic string, at map[string]uint64) error {
	p := s.r.partitionOf(topic)
	o, err := s.begin(ctx, topic, p)
	if err != nil {
		return err
	}
	if all, ok := at[backlog.AllEventsKey(p.id)]; ok && (!o.known || all > o.position) {
		o.position, o.known = all, true
	}
	s.add(p, topic, topic, o)
	return nil
}

// openAnyEvent adds the inbox of all event addresses of a partition. It skips what
// the other kind of engine has consumed.
func (s *Subscription) openAnyEvent(ctx context.Context, p *partition, at map[string]uint64) error {
	key := backlog.AllEventsKey(p.id)
	o, err := s.begin(ctx, key, p)
	if err != nil {
		return err
	}
	in := s.add(p, address.AllEvents, key, o)
	in.Skip = func(topic []byte, position uint64) bool {
		done, ok := at[string(topic)]
		return int64(position) <= min(backlog.ConsumedUpTo(done, ok, o.log.Generation), in.intact.Load())
	}
	return nil
}
