package backlog

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// lossReportTime is how long operators are shown a loss.
const lossReportTime = 7 * 24 * time.Hour

// Loss reports that a partition of the log has lost confirmed entries.
type Loss struct {
	Partition int
	// FoundAt is when a gateway found the loss.
	FoundAt time.Time
	// Damaged is set for corrupt entries. Otherwise the log has lost its end, or was recreated.
	Damaged bool
}

// RecentLoss returns the loss that a mark has recorded in the last seven days. Retention is no loss, and neither
// is the empty log that an operator has put in place.
func RecentLoss(mark store.IndexMark, replacement store.LogReplacement, now time.Time) (loss Loss, found bool) {
	loss = Loss{Partition: mark.Partition, FoundAt: time.UnixMilli(mark.Gap.AtMS), Damaged: mark.Gap.Reason == store.GapDamaged}
	replaced := mark.Gap.First == 0 && mark.Generation == replacement[mark.Partition]
	lost := loss.Damaged || mark.Gap.Reason == store.GapRecreated && !replaced
	return loss, lost && now.Sub(loss.FoundAt) < lossReportTime
}
