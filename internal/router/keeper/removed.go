package keeper

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Page is what remains of a consumer's messages in a part of the log that retention has removed.
type Page struct {
	// Copies are ordered by position.
	Copies []store.Copy
	// Lost is the first position of a message without a copy, or [backlog.None]. It follows the copies, and
	// everything from there to UpTo is lost.
	Lost int64
	// UpTo is the last position of the page.
	UpTo int64
}

// Read returns the next page of an address or a pool after a position. first is the first position of the log.
func (p *Partition) Read(ctx context.Context, key string, after, first int64) (page Page, err error) {
	_, err = p.indexUpTo(ctx, first-1)
	if err != nil {
		return page, err
	}
	selection := store.CopyRange{Partition: p.id, Address: key, After: after, Below: first}
	if key == backlog.AllEventsKey(p.id) {
		selection.Address, selection.Prefix = "", address.EventPrefix
	}
	// The copies are read before the lists. If a sweep has deleted a copy, its consumer had passed it before, so the
	// lists that are read afterwards do not show the message as lost.
	copies, err := p.k.o.Store.ReadCopies(ctx, selection)
	if err != nil {
		return page, err
	}
	page.UpTo = first - 1
	if len(copies) > 0 {
		page.UpTo = copies[len(copies)-1].Position
	}
	r := store.Range{First: after + 1, Last: page.UpTo}
	unlisted, err := p.firstUnlisted(ctx, key, r)
	if err != nil {
		return page, err
	}
	uncopied, err := p.firstUncopied(ctx, key, r, copies)
	if err != nil {
		return page, err
	}
	page.Copies, page.Lost = copies, backlog.None
	lost := min(unlisted, uncopied)
	next, copied := slices.BinarySearchFunc(copies, lost, func(c store.Copy, position int64) int { return cmp.Compare(c.Position, position) })
	switch {
	case lost > page.UpTo:
		return page, nil
	case copied:
		page.Copies, page.UpTo = copies[:next+1], lost
		return page, nil
	case next < len(copies):
		page.Copies, page.UpTo = copies[:next], copies[next].Position-1
	}
	page.Lost = lost
	return page, p.RecordLosses(ctx)
}

// firstUnlisted returns the first position of a range that may have held a message which nothing lists. If there is
// none, it returns a position after the range, as does firstUncopied.
func (p *Partition) firstUnlisted(ctx context.Context, key string, r store.Range) (int64, error) {
	stored, err := p.k.o.Store.Backlog(ctx, p.id, key, math.MaxInt64, 1)
	if err != nil {
		return 0, err
	}
	if known, _ := p.Index.Mark(); stored.Mark.Generation != known.Generation || stored.Mark.Position < r.Last {
		return 0, backlog.ErrUnverified // the store was restored
	}
	first := r.Last + 1
	if gap := stored.Mark.Gap; gap.Reason == store.GapRetention && gap.Last >= r.First {
		first = max(gap.First, r.First)
	}
	if stored.Range == nil {
		return first, nil
	}
	holes, err := p.k.o.Store.Unlisted(ctx, key, store.Range{First: max(r.First, stored.Range.First), Last: min(r.Last, stored.Range.Last)})
	if len(holes) > 0 {
		first = min(first, holes[0].First)
	}
	return first, err
}

// firstUncopied returns the first unfinished message of a range that is not among some copies.
func (p *Partition) firstUncopied(ctx context.Context, key string, r store.Range, copies []store.Copy) (int64, error) {
	copied, first := positionSet{}, r.Last+1
	for _, c := range copies {
		copied.add(c.Position)
	}
	judge := gapJudge{p: p, at: p.now(), key: key, page: r, consumers: map[string]*consumer{}}
	for rest := r; rest.First <= r.Last && first > r.Last; {
		rows, err := p.k.o.Store.SegmentsOf(ctx, key, rest, segmentPage)
		if err != nil {
			return 0, err
		}
		for _, row := range rows {
			l := list{row: row}
			l.messages, err = backlog.Decode(row.Data, row.Sizes)
			if err != nil {
				first = min(first, max(row.First, r.First))
			}
			for m := range l.each {
				if m.Position < r.First || m.Position >= first || copied.has(m.Position) {
					continue
				}
				missed, err := judge.misses(ctx, *m)
				if err != nil {
					return 0, err
				}
				if missed {
					first = m.Position
				}
			}
			rest.First = row.Last + 1
		}
		if len(rows) < segmentPage {
			break
		}
	}
	return first, nil
}

// gapJudge decides which of a consumer's messages without a copy deserve a gap notice.
type gapJudge struct {
	p         *Partition
	at        moment
	key       string
	page      store.Range
	consumers map[string]*consumer
	// events are the unfinished events of the page. It is nil until it is needed.
	events positionSet
}

func (j *gapJudge) misses(ctx context.Context, m backlog.Sized) (bool, error) {
	key := j.key
	// The engine of all workspaces misses no event that the engine of the event's own workspace has finished.
	if strings.HasPrefix(key, address.AllEvents) {
		if m.Bytes == 0 {
			return j.missesEvent(ctx, m.Position)
		}
		key = address.EventPrefix + m.Workspace
	}
	if j.consumers[key] == nil {
		consumed, err := j.p.k.o.Store.Consumed(ctx, j.p.id, []string{key})
		if err != nil {
			return false, err
		}
		j.consumers[key] = consumerOf(key, consumed)
	}
	return j.awaits(j.consumers[key], m), nil
}

func (j *gapJudge) awaits(c *consumer, m backlog.Sized) bool {
	// A message gets no gap notice if the time to live that its sender gave it has ended. It does get one if its expiry
	// came from the retention, or if the list does not say which of the two it was.
	if m.ByRetention || m.Bytes == 0 {
		m.ExpiresMS = 0
	}
	return j.at.waits(c, &m)
}

// missesEvent judges an event by the list of its own workspace. In the list of all events, a segment without
// sizes does not record that workspace.
func (j *gapJudge) missesEvent(ctx context.Context, position int64) (bool, error) {
	if j.events != nil {
		return j.events.has(position), nil
	}
	j.events = positionSet{}
	err := j.p.eachGroup(ctx, j.page, func(group []*list) error {
		for _, l := range group {
			if !address.IsEvent(l.key) {
				continue
			}
			for m := range l.each {
				if j.awaits(l.consumer, *m) {
					j.events.add(m.Position)
				}
			}
		}
		return nil
	})
	return j.events.has(position), err
}

// Find returns up to limit positions whose copies may have a message id.
func (p *Partition) Find(ctx context.Context, messageID string, limit int) ([]int64, error) {
	return p.k.o.Store.FindCopies(ctx, p.id, messageID, limit)
}

// ScanRemoved visits the unconsumed messages of an address that exist only as copies.
func (p *Partition) ScanRemoved(ctx context.Context, key string, visit history.Visitor) error {
	first, err := p.Log.FindFirst(ctx)
	if err != nil {
		return err
	}
	consumed, err := p.k.o.Store.Consumed(ctx, p.id, []string{key})
	if err != nil {
		return err
	}
	var v envelope.View
	for r := (store.CopyRange{Partition: p.id, Address: key, After: positionIn(consumed, key), Below: first}); ; {
		page, err := p.k.o.Store.ReadCopies(ctx, r)
		if err != nil || len(page) == 0 {
			return err
		}
		for _, c := range page {
			r.After = c.Position
			if len(c.Envelope) > 0 && v.Parse(c.Envelope) == nil && !visit(&v, c.Position) {
				return nil
			}
		}
	}
}
