package delivery_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// Delivery rule S5: the final commit must not pass a message that arrived after the mailbox closed.
func TestWatermarkAfterClose(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	b.in.Stop()
	b.box.Close()
	if !b.stored("m", 10) {
		t.Fatal("a closed mailbox asks to be fed again")
	}
	b.watermark(20, 9)
}

// Delivery rule S5: an unacknowledged live delivery holds the watermark back, even if the tail
// reads it after the mailbox closed.
func TestLiveDeliveryReadAfterClose(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	b.live("m", 5, 0, 4)
	b.want(b.take(), "m")
	b.in.Stop()
	b.box.Close()
	b.show("m", 5, 10)
	b.watermark(20, 9)
}

// Delivery rule S7: an ending session waits only for live deliveries that the log may still contain.
func TestEndingInboxWaitsOnlyForLiveDeliveries(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	b.live("never stored", 5, 0, 4)
	if !b.in.Expecting(4) || b.in.Expecting(6) {
		t.Fatal("the inbox waits for a message that was never stored")
	}
	b.in.Starve(0)
	if !b.in.Behind() || !b.in.Expecting(6) {
		t.Fatal("an inbox without a feeder stopped expecting its live delivery")
	}
}

// Messages acknowledged beyond an open one are redelivered to the next session, and must be
// flagged. That also holds after a session that read none of them.
func TestHanded(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	for i := range 4 {
		b.stored(fmt.Sprint(i), uint64(10+i))
	}
	b.want(b.take(), "0 1 2 3")
	for _, id := range []uint64{2, 3} {
		if err := b.box.AckOne(id); err != nil {
			t.Fatal(err)
		}
	}
	if got := b.in.Handed(9); got != 13 {
		t.Fatalf("Handed returned %d", got)
	}
	_ = b.box.Ack(4)
	if got := b.in.Handed(12); got != 13 {
		t.Fatalf("Handed returned %d", got)
	}
	if got := b.in.Handed(13); got != delivery.NoPosition {
		t.Fatalf("Handed returned %d, although all deliveries are done", got)
	}
	b = setup(t, delivery.Options{Mode: delivery.Client})
	b.in.Repeats = 13
	if got := b.in.Handed(9); got != 13 {
		t.Fatalf("Handed returned %d", got)
	}
}

// A live delivery that is acknowledged before it has a position still counts as sent.
func TestHandedBehindAnOpenMessage(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	for seq := uint64(1); seq <= 2; seq++ {
		b.live(fmt.Sprint(seq), seq, 0, 0)
	}
	b.want(b.take(), "1 2")
	_ = b.box.AckOne(2)
	b.show("1", 1, 10)
	b.show("2", 2, 11)
	_ = b.box.AckOne(1)
	if got := b.in.Handed(5); got != 11 {
		t.Fatalf("Handed returned %d", got)
	}
}
