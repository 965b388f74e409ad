package deadletter

import (
	"cmp"
	"slices"
	"strconv"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The metadata of a tombstone.
const (
	metaPurgeFrom = "aether-purge-from"
	metaPurgeTo   = "aether-purge-to"
	metaPurgeWhy  = "aether-purge-why"
	whyReplayed   = "replayed"
)

// span is an inclusive range of removed dead letters.
type span struct {
	first, last uint64
	replayed    bool // otherwise purged
}

func (s span) metadata() map[string]string {
	m := map[string]string{metaPurgeFrom: strconv.FormatUint(s.first, 10), metaPurgeTo: strconv.FormatUint(s.last, 10)}
	if s.replayed {
		m[metaPurgeWhy] = whyReplayed
	}
	return m
}

// spanOf decodes a tombstone. ok is false for any other envelope.
func spanOf(e *aetherv1.MessageEnvelope) (s span, ok bool) {
	if e.GetKind() != aetherv1.MessageEnvelope_KIND_MARKER {
		return s, false
	}
	first, errFirst := strconv.ParseUint(e.GetMetadata()[metaPurgeFrom], 10, 64)
	last, errLast := strconv.ParseUint(e.GetMetadata()[metaPurgeTo], 10, 64)
	return span{first, last, e.GetMetadata()[metaPurgeWhy] == whyReplayed}, errFirst == nil && errLast == nil && first <= last
}

// maxSpans bounds the remembered spans; each replay may add one. Beyond it, the oldest removed dead
// letters are listed again.
const maxSpans = 1 << 18

// spans are sorted and disjoint.
type spans []span

// at returns the span that contains a position.
func (g spans) at(position uint64) (s span, ok bool) {
	i, exact := slices.BinarySearchFunc(g, position, func(s span, p uint64) int { return cmp.Compare(s.first, p) })
	if !exact {
		i--
	}
	if i < 0 || position > g[i].last {
		return s, false
	}
	return g[i], true
}

func (g spans) has(position uint64) bool {
	_, ok := g.at(position)
	return ok
}

// add adds a span. Positions that were already removed keep their reason. A tombstone follows its span, so no span in
// the list ends at the highest position.
func (g *spans) add(s span) {
	list := *g
	from, _ := slices.BinarySearchFunc(list, s.first, func(x span, p uint64) int { return cmp.Compare(x.last, p) })
	// merged replaces list[from:to]. It has the spans that overlap s, and the parts of s around them.
	var merged []span
	to, next := from, s.first
	for ; to < len(list) && list[to].first <= s.last; to++ {
		old := list[to]
		if next < old.first {
			merged = extend(merged, span{next, old.first - 1, s.replayed})
		}
		merged, next = extend(merged, old), old.last+1
	}
	if next <= s.last {
		merged = extend(merged, span{next, s.last, s.replayed})
	}
	*g = lastOf(slices.Replace(list, from, to, merged...), maxSpans)
}

// extend appends a span that begins directly behind the last one of a list. It joins the two if they have the same reason.
func extend(list []span, s span) []span {
	if n := len(list); n > 0 && list[n-1].replayed == s.replayed {
		list[n-1].last = s.last
		return list
	}
	return append(list, s)
}

// forgetBelow drops the spans that retention has removed.
func (g *spans) forgetBelow(position uint64) {
	*g = slices.DeleteFunc(*g, func(s span) bool { return s.last < position })
}
