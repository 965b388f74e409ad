package backlog

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestAReplacementHidesOnlyItsOwnReset(t *testing.T) {
	for name, c := range map[string]struct {
		mark store.IndexMark
		lost bool
	}{
		"the replacement":   {store.IndexMark{Generation: 2, Gap: store.IndexGap{Reason: store.GapRecreated}}, false},
		"a later reset":     {store.IndexMark{Generation: 3, Gap: store.IndexGap{Reason: store.GapRecreated}}, true},
		"another partition": {store.IndexMark{Partition: 1, Generation: 2, Gap: store.IndexGap{Reason: store.GapRecreated}}, true},
		"a lost end":        {store.IndexMark{Generation: 2, Gap: store.IndexGap{Reason: store.GapRecreated, First: 7}}, true},
		"later damage":      {store.IndexMark{Generation: 2, Gap: store.IndexGap{Reason: store.GapDamaged}}, true},
	} {
		if _, lost := RecentLoss(c.mark, store.LogReplacement{0: 2}, time.UnixMilli(0)); lost != c.lost {
			t.Errorf("%s: lost is %t", name, lost)
		}
	}
}
