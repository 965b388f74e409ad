package tables

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// roundsOf splits the commits of one call into rounds, which are stored in order. A round has
// each key at most once and is sorted by key, so that concurrent calls cannot deadlock. There
// is one round unless a key has several epochs. Those go into successive rounds, oldest first,
// and the database's guard checks each.
//
// It returns [store.ErrRange] or [store.ErrText] if a commit cannot be stored.
func roundsOf(commits []store.Commit) ([][]store.Commit, error) {
	for i := range commits {
		c := &commits[i]
		if c.Position > math.MaxInt64 || c.Epoch > math.MaxInt64 {
			return nil, store.ErrRange
		}
		if err := checkTexts(c.Identity, c.Address); err != nil {
			return nil, err
		}
	}
	sorted := slices.Clone(commits)
	slices.SortFunc(sorted, func(a, b store.Commit) int {
		return cmp.Or(compareKeys(a, b), cmp.Compare(a.Epoch, b.Epoch), cmp.Compare(a.Position, b.Position))
	})
	var rounds [][]store.Commit
	round := 0 // the round of the current key
	for i, c := range sorted {
		switch {
		case i == 0 || compareKeys(sorted[i-1], c) != 0:
			round = 0
		case sorted[i-1].Epoch != c.Epoch:
			round++
		default: // same key and epoch: the higher position replaces the lower
			last := rounds[round]
			last[len(last)-1] = c
			continue
		}
		if round == len(rounds) {
			rounds = append(rounds, nil)
		}
		rounds[round] = append(rounds[round], c)
	}
	return rounds, nil
}

func compareKeys(a, b store.Commit) int {
	return cmp.Or(strings.Compare(a.Identity, b.Identity), strings.Compare(a.Address, b.Address))
}
