package delivery_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// A nacked delivery can be the open message that stops delivery. Its own redelivery must still
// pass, or the session would deadlock (S6, S8).
func TestRedeliveryPassesTheOpenMessageLimit(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client, MaxUnacked: 2})
	b.stored("0", 0)
	b.want(b.take(), "0")
	n, err := b.box.Nack(1, true, "")
	if err != nil {
		t.Fatal(err)
	}
	position := uint64(1)
	for b.stored("m", position) {
		b.take()
		if err := b.box.AckOne(position + 1); err != nil {
			t.Fatal(err)
		}
		if position++; position > 1000 {
			t.Fatal("the open message does not stop delivery")
		}
	}
	v, _ := message("0", 1)
	if !b.redeliver(v, 0) {
		t.Fatal("the redelivery waits for itself")
	}
	b.want(b.take(), "0")
	b.watermark(1<<20, -1)
	b.box.Finish(n.ID)
	if err := b.box.AckOne(position + 1); err != nil {
		t.Fatal(err)
	}
	b.watermark(int64(position), int64(position))
	if !b.stored("m", position) {
		t.Fatal("delivery does not resume")
	}
}

// Delivery rule S8: a cumulative ack must not finish a delivery that awaits redelivery.
func TestAckLeavesNacked(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	for i := range 3 {
		b.stored(fmt.Sprint(i), uint64(i))
	}
	b.want(b.take(), "0 1 2")
	n, err := b.box.Nack(2, true, "")
	if err != nil {
		t.Fatal(err)
	}
	if err := b.box.Ack(3); err != nil {
		t.Fatal(err)
	}
	b.watermark(9, 0)
	v, _ := message("1", 2)
	if _, _, open := b.box.PositionOf(n.ID); !open || !b.redeliver(v, 1) {
		t.Fatal("the nacked message is not redelivered")
	}
	b.want(b.take(), "1")
	b.box.Finish(n.ID)
	if err := b.box.Ack(4); err != nil {
		t.Fatal(err)
	}
	b.watermark(9, 9)
}

func (b *fixture) redeliver(v *envelope.View, position uint64) bool {
	b.in.Done = func(uint64) {}
	return b.in.Deliver(v, position, delivery.History{Redelivered: true})
}

func TestLoneDeliveryIsTheOnlyOneOut(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	b.in.Done = func(uint64) {}
	b.in.Earlier = func(position uint64) (delivery.History, bool) { return delivery.History{Alone: position == 2}, false }
	for i := range 5 {
		b.stored(fmt.Sprint(i), uint64(i))
	}
	for _, step := range []struct {
		texts string
		upTo  uint64
	}{{"0 1", 2}, {"2", 3}, {"3 4", 5}} {
		b.want(b.take(), step.texts)
		if err := b.box.Ack(step.upTo); err != nil {
			t.Fatal(err)
		}
	}
}

// A retry that is due at the start of a session overtakes the older messages of the backlog.
func TestAckedRetryBeforeAnOlderMessageIsDoneAhead(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	v, _ := message("retried", 5)
	b.redeliver(v, 5)
	b.stored("open", 3)
	b.want(b.take(), "retried open")
	if done := b.in.DoneAhead(2); len(done) != 0 {
		t.Errorf("before the ack, %v are done", done)
	}
	if err := b.box.Ack(1); err != nil {
		t.Fatal(err)
	}
	b.in.Advance(9)
	b.watermark(9, 2)
	if done := b.in.DoneAhead(2); len(done) != 1 || done[0] != 5 {
		t.Errorf("%v are done, want 5", done)
	}
}
