package router

import (
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// Each follower gets its own backlog, from the cache and from the log (delivery rule C8).
func TestManyFollowersCatchUpAmongOtherTraffic(t *testing.T) {
	t.Parallel()
	for name, limit := range map[string]int{"ring": 1 << 20, "log": 1000} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t, func(o *Options) { o.CacheBytes = limit })
			a := w.agent("a", client(0))
			const readers, messages = 30, 3
			for i := range readers {
				w.hasPosition(fmt.Sprint("r", i))
			}
			for message := range messages {
				for i := range 300 {
					a.send(fmt.Sprint("ag::w::i::other", i%7), "x", "")
				}
				for i := range readers {
					a.send(fmt.Sprint("ag::w::i::r", i), fmt.Sprint(message), "")
				}
			}
			w.settled()
			all := make([]*session, readers)
			for i := range all {
				all[i] = w.agent(fmt.Sprint("r", i), client(0))
			}
			for _, s := range all {
				s.wants("0", "1", "2")
			}
			for deadline := time.Now().Add(hangGuard); ; {
				joined := true
				for _, s := range all {
					s.pump()
					joined = joined && s.sub.inboxes[0].Fed() == delivery.FedByTail
				}
				if joined || time.Now().After(deadline) {
					break
				}
				<-soon()
			}
			for _, s := range all {
				s.wantsNothing()
			}
		})
	}
}
