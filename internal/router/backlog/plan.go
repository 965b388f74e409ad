package backlog

import (
	"cmp"
	"slices"
	"sort"

	"github.com/aether-gateway/gateway/internal/store"
)

// Plan says which parts of the log a consumer has to read. It is immutable, and a rewind of the
// log voids it. A nil plan covers no position.
type Plan struct {
	after, upTo int64
	parts       []store.Range // ordered and disjoint
	duplicates  []int64       // ordered

	index   *Index
	rewinds int64
}

func byFirst(a, b store.Range) int { return cmp.Compare(a.First, b.First) }

// Plan returns the plan to read a page. It omits the messages for which skip reports true.
func (p *Page) Plan(skip func(Message) bool) *Plan {
	plan := &Plan{after: p.After, upTo: p.UpTo, index: p.index, rewinds: p.rewinds}
	var parts []store.Range
	for _, m := range p.Messages {
		if skip(m) {
			continue
		}
		if m.Duplicate {
			plan.duplicates = append(plan.duplicates, m.Position)
		}
		if n := len(parts); n > 0 && offsetOf(parts[n-1].Last) == offsetOf(m.Position) {
			parts[n-1].Last = m.Position
		} else {
			parts = append(parts, store.Range{First: m.Position, Last: m.Position})
		}
	}
	parts = append(parts, p.Unindexed...)
	slices.SortFunc(parts, byFirst)
	for _, part := range parts {
		if n := len(plan.parts); n > 0 && part.First <= plan.parts[n-1].Last {
			plan.parts[n-1].Last = max(plan.parts[n-1].Last, part.Last)
		} else {
			plan.parts = append(plan.parts, part)
		}
	}
	return plan
}

// Scan returns the plan to read every entry for a while after a position. It serves a consumer
// for which the index is unavailable.
func (x *Index) Scan(after int64) *Plan {
	all := unindexed(after)
	return &Plan{after: after, upTo: all.Last, parts: []store.Range{all}, index: x, rewinds: x.rewinds.Load()}
}

func (p *Plan) valid() bool { return p != nil && p.index.rewinds.Load() == p.rewinds }

// Skip returns the position to which a consumer at a position may skip. With read, the consumer
// has to read the log from there. Otherwise the plan says nothing about what follows.
func (p *Plan) Skip(at int64) (to int64, read bool) {
	if !p.valid() || at < p.after {
		return at, false
	}
	i := sort.Search(len(p.parts), func(i int) bool { return p.parts[i].Last > at })
	if i == len(p.parts) {
		return max(at, p.upTo), false
	}
	return max(at, p.parts[i].First-1), true
}

// Duplicate reports whether the message at a position is known to be a duplicate.
func (p *Plan) Duplicate(position int64) bool {
	if !p.valid() {
		return false
	}
	_, found := slices.BinarySearch(p.duplicates, position)
	return found
}
