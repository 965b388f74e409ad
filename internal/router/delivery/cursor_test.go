package delivery_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
)

func TestRecoveredFramesCountTowardsACursorsBytes(t *testing.T) {
	t.Parallel()
	const mebibyte = 1 << 20
	box := delivery.NewMailbox(delivery.Options{})
	c := box.NewCursor("ga::w")
	c.Prepend(slices.Repeat([]delivery.Shared{{Frame: make([]byte, mebibyte)}}, 5)...)
	c.Append(delivery.Shared{Frame: sharedFrame("live")})
	var batch delivery.Batch
	box.Take(&batch)
	if len(batch.Gaps) != 1 || batch.Gaps[0].Dropped != 1 || batch.Gaps[0].Bytes != mebibyte {
		t.Errorf("the gaps are %+v, want one for the frame beyond 4 MiB", batch.Gaps)
	}
}
