package delivery_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
)

// A slow reader of a shared topic loses the oldest messages and gets a gap.
func TestSharedDropsOldest(t *testing.T) {
	t.Parallel()
	size := len(sharedFrame("0"))
	b := setup(t, delivery.Options{})
	publish := b.follow(3 * size)
	for i := range 7 {
		publish(fmt.Sprint(i))
	}
	b.want(b.take(), "gap ga::w 4 4 5 6")
	publish("7")
	b.want(b.take(), "7")
}

// The publisher detects a stalled reader of a topic that disconnects slow readers, and reports
// it once. Other readers are unaffected.
func TestSlowReaderIsEnded(t *testing.T) {
	t.Parallel()
	var ended []string
	b := setup(t, delivery.Options{Lagged: func(topic string) { ended = append(ended, topic) }})
	r := delivery.NewRing(4, 0, nil)
	b.box.NewCursor("ga::w").Follow(r, ring.Join{Class: ring.Every, Disconnect: true})
	other := setup(t, delivery.Options{})
	other.box.NewCursor("ga::w").Follow(r, ring.Join{Class: ring.Every, Disconnect: true})
	for i := range 20 {
		f := sharedFrame(fmt.Sprint(i))
		r.Publish(ring.Message[delivery.Shared]{Item: delivery.Shared{Frame: f}, Size: len(f)})
		other.want(other.take(), fmt.Sprint(i))
	}
	if len(ended) != 1 || ended[0] != "ga::w" {
		t.Errorf("Lagged was called for %q", ended)
	}
}

// A ring holds one copy of a frame for all its sessions.
func TestSharedFramesAreShared(t *testing.T) {
	t.Parallel()
	r := delivery.NewRing(0, 0, nil)
	var list []*fixture
	for range 3 {
		b := setup(t, delivery.Options{})
		b.box.NewCursor("ga::w").Follow(r, ring.Join{Class: ring.Every})
		list = append(list, b)
	}
	f := sharedFrame("m")
	r.Publish(ring.Message[delivery.Shared]{Item: delivery.Shared{Frame: f}, Size: len(f)})
	for _, b := range list {
		if !b.box.Take(&b.batch) || &b.batch.Frames[0][0] != &f[0] {
			t.Fatal("the session's frame is a copy of the shared frame")
		}
	}
	if s := r.Stats(); s.Messages != 0 {
		t.Errorf("the ring keeps a message that all readers have read: %+v", s)
	}
}
