package deadletter

import (
	"math/rand/v2"
	"testing"
)

// The spans agree with a table of all positions, and stay sorted and disjoint.
func TestSpansModel(t *testing.T) {
	t.Parallel()
	for seed := range uint64(300) {
		rnd := rand.New(rand.NewPCG(seed, 1))
		const most = 40
		var g spans
		var why [most]string
		for range 12 {
			first := rnd.Uint64N(most)
			s := span{first, first + rnd.Uint64N(min(8, most-first)), rnd.IntN(2) == 0}
			g.add(s)
			for p := s.first; p <= s.last; p++ {
				if why[p] == "" {
					why[p] = map[bool]string{true: "replayed", false: "purged"}[s.replayed]
				}
			}
			for p := range uint64(most) {
				got := ""
				if x, ok := g.at(p); ok {
					got = map[bool]string{true: "replayed", false: "purged"}[x.replayed]
				}
				if got != why[p] || g.has(p) != (why[p] != "") {
					t.Fatalf("seed %d: %d is %q after %+v, want %q; %+v", seed, p, got, s, why[p], g)
				}
			}
			for i, x := range g {
				if x.first > x.last || i > 0 && g[i-1].last >= x.first {
					t.Fatalf("seed %d: out of order: %+v", seed, g)
				}
			}
		}
		below := rnd.Uint64N(most)
		g.forgetBelow(below)
		for p := range uint64(most) {
			if p >= below && g.has(p) != (why[p] != "") {
				t.Fatalf("seed %d: %d was forgotten below %d", seed, p, below)
			}
		}
		if len(g) > 0 && g[0].last < below {
			t.Fatalf("seed %d: %+v is still known below %d", seed, g[0], below)
		}
	}
}

// A forgotten span would show its dead letters again, so the limit must take as few as possible.
func TestOnlyTheOldestSpanBeyondTheLimitIsForgotten(t *testing.T) {
	t.Parallel()
	g := make(spans, 0, maxSpans+3)
	for i := range uint64(maxSpans) {
		g = append(g, span{first: 2 * i, last: 2 * i})
	}
	const end = 2 * maxSpans
	g.add(span{first: 10, last: 12}) // joins two spans, which makes room for one
	g.add(span{first: end, last: end})
	if !g.has(0) {
		t.Error("the oldest span is forgotten within the limit")
	}
	g.add(span{first: end + 2, last: end + 2})
	if g.has(0) || !g.has(2) || !g.has(end+2) {
		t.Errorf("beyond the limit, the spans reach from %+v to %+v", g[0], g[len(g)-1])
	}
}

// A tombstone round-trips, and invalid metadata is no tombstone.
func TestSpanRecord(t *testing.T) {
	t.Parallel()
	for _, s := range []span{{1, 1, true}, {0, 1 << 60, false}} {
		if got, ok := spanOf(control(s.metadata())); !ok || got != s {
			t.Errorf("%+v is read as %+v, %v", s, got, ok)
		}
	}
	for _, m := range []map[string]string{
		nil,
		{metaPurgeFrom: "0"},
		{metaPurgeFrom: "2", metaPurgeTo: "1"},
		{metaPurgeFrom: "-1", metaPurgeTo: "1"},
		{metaPurgeFrom: "1", metaPurgeTo: "99999999999999999999"},
	} {
		if s, ok := spanOf(control(m)); ok {
			t.Errorf("%v is read as %+v", m, s)
		}
	}
}

// Any metadata decodes to no span, or to a valid one that round-trips.
func FuzzSpanOf(f *testing.F) {
	f.Add("1", "2", whyReplayed)
	f.Add("0", "18446744073709551615", "")
	f.Add("+1", "01", "x")
	f.Fuzz(func(t *testing.T, from, to, why string) {
		s, ok := spanOf(control(map[string]string{metaPurgeFrom: from, metaPurgeTo: to, metaPurgeWhy: why}))
		if !ok {
			return
		}
		if again, ok := spanOf(control(s.metadata())); !ok || again != s || s.first > s.last {
			t.Errorf("%q to %q is read as %+v, and then as %+v, %v", from, to, s, again, ok)
		}
		var g spans
		g.add(s)
		if !g.has(s.first) || !g.has(s.last) {
			t.Errorf("%+v is not in %+v", s, g)
		}
	})
}
