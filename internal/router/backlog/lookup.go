package backlog

import (
	"cmp"
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// pageSegments bounds the segments of a page, from the store and from memory each.
	pageSegments = 64
	// pageEntries bounds the entries that a page leaves to the log because the index does not
	// cover them yet. It may cover them by the time of the next lookup.
	pageEntries = 4096
)

// Page is the backlog of one address between two positions.
type Page struct {
	// After and UpTo bound the page. UpTo is included, and is never beyond the tail.
	After, UpTo int64
	// More reports that the page ends before the tail.
	More bool
	// Messages are ordered by position.
	Messages []Message
	// Unindexed are the parts of the page that may hold more messages, ordered by position.
	Unindexed []store.Range
	// Gap is the partition's latest gap. It concerns a consumer whose position is below Gap.Last.
	Gap store.IndexGap

	index   *Index
	rewinds int64
}

// Lookup returns the next page of an address's backlog. after must not be below the address's
// consumed position. Lookup reads the store at most once, and never reads the log.
func (x *Index) Lookup(ctx context.Context, address string, after int64) (Page, error) {
	// Lookup reads the memory before the store. The indexer stores a batch before it drops it from memory,
	// so in this order a batch cannot be missing from both.
	r, err := x.recent(address, after)
	if err != nil {
		return Page{}, err
	}
	p := Page{After: after, UpTo: after, Gap: r.mark.Gap, index: x, rewinds: r.rewinds}
	if after < r.after {
		stored, err := x.o.Store.Backlog(ctx, x.o.Partition, address, after, pageSegments)
		if err != nil {
			return Page{}, err
		}
		if stored.Mark.Generation != r.mark.Generation || stored.Mark.Resetting {
			x.signal()
			return Page{}, ErrUnverified
		}
		if err := p.addStored(&stored, r.after); err != nil || p.More {
			return p, err
		}
	}
	for _, data := range r.data {
		p.Messages, _ = decode(p.Messages, data, p.UpTo, r.upTo) // this process encoded the data
	}
	p.Unindexed = clip(p.Unindexed, p.UpTo, r.upTo, r.unindexed...)
	p.UpTo, p.More = r.upTo, r.more
	return p, nil
}

// addStored extends the page towards a position.
func (p *Page) addStored(stored *store.Backlog, upTo int64) (err error) {
	indexed, n := min(stored.Mark.Position, upTo), len(stored.Segments)
	limited := n == pageSegments && stored.Segments[n-1].Last < indexed
	if limited {
		indexed = stored.Segments[n-1].Last
	}
	for _, s := range stored.Segments {
		p.Messages, err = AppendMessages(p.Messages, s.Data, s.Sizes, p.After, indexed)
		if err != nil {
			return err
		}
	}
	if stored.Range != nil {
		p.Unindexed = clip(nil, p.After, indexed, *stored.Range)
	}
	p.Gap, p.UpTo = stored.Mark.Gap, max(p.After, indexed)
	if !limited { // the part between the stored mark and upTo, if there is one, is left to the log
		rest := unindexed(p.UpTo)
		p.Unindexed, p.UpTo = clip(p.Unindexed, p.UpTo, upTo, rest), min(rest.Last, upTo)
	}
	p.More = p.UpTo < upTo
	return nil
}

// unindexed returns the next entries after a position.
func unindexed(after int64) store.Range {
	return store.Range{First: after + 1, Last: endOf(offsetOf(after) + pageEntries)}
}

// recent is the part of an address's backlog that is in memory.
type recent struct {
	verified
	after, upTo int64
	more        bool
	data        [][]byte
	unindexed   []store.Range
}

func (x *Index) recent(address string, after int64) (recent, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if !x.verified {
		return recent{}, ErrUnverified
	}
	r := recent{verified: verified{x.mark, x.rewinds.Load()}, after: x.after, upTo: x.tail}
	for _, b := range x.batches {
		if len(r.data) >= pageSegments {
			r.upTo, r.more = b.after, true
			break
		}
		if b.upTo > after {
			r.data, r.unindexed = b.dataOf(r.data, address), append(append(r.unindexed, b.damaged...), b.skipped...)
		}
	}
	slices.SortFunc(r.unindexed, byFirst)
	return r, nil
}

// AddUnindexed makes the page's plan read a further range. The zero range is none.
func (p *Page) AddUnindexed(r store.Range) {
	if r.Last > 0 {
		p.Unindexed = clip(p.Unindexed, p.After, p.UpTo, r)
		slices.SortFunc(p.Unindexed, byFirst)
	}
}

// PrecedesGap reports whether the address had a message before the gap was found. That is the only
// sign that the gap concerns an address without a position. It is not needed after a reset, which
// stores a position for each address that loses messages.
func (p *Page) PrecedesGap() bool {
	return p.Gap.Reason != store.GapRecreated && len(p.Messages) > 0 && p.Messages[0].TimeMS <= p.Gap.AtMS
}

// Lists reports whether Messages has the message at a position.
func (p *Page) Lists(position int64) bool {
	_, found := slices.BinarySearchFunc(p.Messages, position, func(m Message, position int64) int { return cmp.Compare(m.Position, position) })
	return found
}
