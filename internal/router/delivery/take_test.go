package delivery_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// An inbox that waits to queue a large message is not fed until it fits. Otherwise the pump
// would spin until the next ack.
func TestStalledInboxWaitsForEnoughRoom(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client, MaxUnacked: 1, QueueBytes: 1000})
	large := strings.Repeat("x", 950)
	b.stored("1", 0)
	b.stored("2", 1)
	b.want(b.take(), "1")
	if b.stored(large, 2) {
		t.Fatal("the large message fits, so the test proves nothing")
	}
	b.in.Starve(1)
	b.want(b.take(), "")
	if err := b.box.Ack(1); err != nil {
		t.Fatal(err)
	}
	b.want(b.take(), "2 feed")
	if !b.stored(large, 2) {
		t.Fatal("the inbox was fed before it had room")
	}
}

// A worker whose session is ending takes no more jobs.
func TestLeavingWorkerHasNoCredit(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client})
	if _, free := b.box.Credit(); free == 0 {
		t.Fatal("an idle worker has no credit")
	}
	b.box.OnlyAnswers()
	if _, free := b.box.Credit(); free > 0 {
		t.Fatal("a leaving worker has credit")
	}
}

// An unsent delivery is not an attempt.
func TestUnfinishedAttempts(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Client, MaxUnacked: 1})
	b.stored("1", 0)
	b.stored("2", 1)
	b.want(b.take(), "1")
	list := b.in.Unfinished()
	if len(list) != 2 || list[0].Attempts != 1 || list[1].Attempts != 0 {
		t.Fatalf("got %v", list)
	}
}
