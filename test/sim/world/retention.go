package world

import (
	"context"
	"time"
)

// trimInterval is how often the broker applies its retention.
const trimInterval = 100 * time.Millisecond

// trimLog applies streams.retention until the test ends.
func (w *World) trimLog() {
	ctx, stop := context.WithCancel(context.Background())
	w.tb.Cleanup(stop)
	limits := w.Config.Streams
	w.ending.Go(func() {
		for Sleep(ctx, trimInterval) {
			w.Log.Retain(limits.Retention.MaxAge, int(limits.Retention.MaxBytes), int(limits.SegmentBytes))
		}
	})
}
