package delivery_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/store"
)

// Only a delivery that was written after a notice shows that the notice has arrived (delivery rule C12).
func TestGapHoldsTheWatermarkUntilALaterAck(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	b.show("before", 1, 10)
	b.take()
	b.in.ReportGap(store.GapDamaged, 30)
	b.in.ReportGap(store.GapDamaged, 20)
	b.show("after", 2, 40)
	b.in.Advance(50)
	if b.box.Take(&b.batch); len(b.batch.Gaps) != 1 || b.batch.Gaps[0].First != 20 {
		t.Fatalf("took the gaps %v, want one from 20", b.batch.Gaps)
	}
	for i, want := range []int64{19, 50} {
		if err := b.box.AckOne(uint64(i + 1)); err != nil {
			t.Fatal(err)
		}
		if got := b.in.Watermark(50); got != want {
			t.Errorf("after ack %d the watermark is %d, want %d", i+1, got, want)
		}
	}
}
