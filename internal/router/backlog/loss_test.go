package backlog_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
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
		if _, lost := backlog.RecentLoss(c.mark, store.LogReplacement{0: 2}, time.UnixMilli(0)); lost != c.lost {
			t.Errorf("%s: lost is %t", name, lost)
		}
	}
}

func TestLossIsShownForSevenDays(t *testing.T) {
	const week = 7 * 24 * time.Hour
	foundAt := time.UnixMilli(5000)
	for reason, lost := range map[store.GapReason]bool{0: false, store.GapRetention: false, store.GapRecreated: true, store.GapDamaged: true} {
		mark := store.IndexMark{Partition: 3, Generation: 2, Gap: store.IndexGap{Reason: reason, AtMS: 5000}}
		want := backlog.Loss{Partition: 3, FoundAt: foundAt, Damaged: reason == store.GapDamaged}
		if loss, found := backlog.RecentLoss(mark, nil, foundAt.Add(week-1)); found != lost || found && loss != want {
			t.Errorf("reason %d: got %+v, %v", reason, loss, found)
		}
		if _, found := backlog.RecentLoss(mark, nil, foundAt.Add(week)); found {
			t.Errorf("reason %d: the loss is shown after seven days", reason)
		}
	}
}
