package cli

import (
	"fmt"
	"io"
	"sync"
	"time"
)

// queuedHintDelay is how long a call may be queued before the command explains the wait.
const queuedHintDelay = 2 * time.Second

// hintWhileQueued explains the wait of a call, unless started is called in time. After started
// has returned, it writes nothing more.
func hintWhileQueued(w io.Writer) (started func()) {
	printed := make(chan struct{})
	timer := time.AfterFunc(queuedHintDelay, func() {
		defer close(printed)
		fmt.Fprintln(w, "gateway: the call is queued; the agent is offline, starting or busy, or does not serve calls")
	})
	return sync.OnceFunc(func() {
		if !timer.Stop() {
			<-printed
		}
	})
}
