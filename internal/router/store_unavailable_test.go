package router

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// A stalled store must not delay barrier records or the reopening of a tail.
func TestStoreHangs(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	held, release := w.holdNextCommit()
	defer release()
	b.ack(1)
	<-held // the clock's commit
	p := w.r.parts[0]
	p.mu.Lock()
	p.liveAllowed, p.openingBarrier = false, 0 // as if the barrier record had been rejected
	p.mu.Unlock()
	testwait.Eventually(w.t, "live delivery is on", func() bool {
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.liveAllowed
	})
}
