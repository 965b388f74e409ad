package census

import (
	"cmp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/inspect"
)

// maxRanked bounds the backlogs of a ranking, and so its memory: about 30 MB. Beyond it the
// ranking keeps the largest and the oldest, and its total stays exact.
const maxRanked = 1 << 18

// Backlog is an address or a pool that has pending messages.
type Backlog struct {
	Address string
	// Messages includes Retrying. OldestMS is when the oldest was sent.
	Messages, Retrying, OldestMS int64
	// HasWorkers is set for a pool with a worker.
	HasWorkers bool
}

// Ranking holds the backlogs of a deployment in two orders.
type Ranking struct {
	// BySize is in the order of [LargestFirst], ByAge in that of [OldestFirst].
	BySize, ByAge []*Backlog
	// Incomplete reports that the lists lack backlogs or messages.
	Incomplete bool
	Total      Total
	// ClosedWindows is the part of Total for users' windows that are offline, most of which never return. Awaited is
	// the rest, without the events that no workflow engine reads.
	ClosedWindows, Awaited Total

	limit     int
	uncounted error // why Total is only a lower bound; nil if it is exact
}

// LargestFirst orders backlogs by their size, and then by address.
func LargestFirst(a, b *Backlog) int {
	if a.Messages != b.Messages {
		return cmp.Compare(b.Messages, a.Messages)
	}
	return strings.Compare(a.Address, b.Address)
}

// OldestFirst orders backlogs by their oldest message, and then by address.
func OldestFirst(a, b *Backlog) int {
	if a.OldestMS != b.OldestMS {
		return cmp.Compare(a.OldestMS, b.OldestMS)
	}
	return strings.Compare(a.Address, b.Address)
}

func (r *Ranking) add(s inspect.Surveyed) {
	if s.Count == 0 {
		return
	}
	b := &Backlog{Address: s.Address, Messages: int64(s.Count), Retrying: int64(s.Retrying), OldestMS: s.Oldest.UnixMilli(), HasWorkers: s.Workers > 0}
	r.Total.add(b.Messages, b.OldestMS)
	if len(r.BySize) == r.limit {
		quarter := r.limit / 4
		slices.SortFunc(r.BySize, LargestFirst)
		slices.SortFunc(r.BySize[quarter:], OldestFirst)
		r.BySize, r.Incomplete = slices.Delete(r.BySize, 2*quarter, r.limit), true
	}
	r.BySize = append(r.BySize, b)
}

func (r *Ranking) addByReader(s inspect.Surveyed, closedWindow bool) {
	switch {
	case s.Count == 0 || s.NoEngine:
	case closedWindow:
		r.ClosedWindows.add(int64(s.Count), s.Oldest.UnixMilli())
	default:
		r.Awaited.add(int64(s.Count), s.Oldest.UnixMilli())
	}
}

func (r *Ranking) sort() {
	r.ByAge = slices.Clone(r.BySize)
	slices.SortFunc(r.BySize, LargestFirst)
	slices.SortFunc(r.ByAge, OldestFirst)
}
