package census

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// lossReportTime is how long the reports name a loss.
	lossReportTime = 7 * 24 * time.Hour
	// maxLosses bounds the totals of each kind in a report, so that closed windows cannot hide the other kinds.
	maxLosses = 100
)

// RecentLosses selects the totals that a report names from a result of [Census.Losses].
func RecentLosses(all []store.Loss, now time.Time) (recent []store.Loss) {
	ofKind := map[store.LossKind]int{}
	for _, loss := range all {
		ofKind[loss.Kind]++
		if ofKind[loss.Kind] <= maxLosses && now.Sub(time.UnixMilli(loss.FoundMS)) < lossReportTime {
			recent = append(recent, loss)
		}
	}
	return recent
}
