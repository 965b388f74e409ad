package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// queuedHintInterval is the time between two checks of why a call is queued.
const queuedHintInterval = 2 * time.Second

// hintWhileQueued prints why a call is queued whenever that changes, until started is called. reason
// returns "" if the gateway gives none. After started has returned, it writes nothing more.
func hintWhileQueued(ctx context.Context, w io.Writer, reason func(context.Context) string) (started func()) {
	ctx, cancel := context.WithCancel(ctx)
	var hints sync.WaitGroup
	hints.Go(func() {
		printed := ""
		for delay.Sleep(ctx, queuedHintInterval) {
			why := cmp.Or(reason(ctx), printed, "the agent is offline, starting or busy, or does not serve calls")
			if why != printed && ctx.Err() == nil {
				printed = why
				fmt.Fprintln(w, "gateway: the call is queued;", printable(why))
			}
		}
	})
	return func() {
		cancel()
		hints.Wait()
	}
}
