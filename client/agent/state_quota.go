package agent

import (
	"fmt"
	"sync/atomic"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/internal/giveway"
)

// quotaWait tells a host how many handlers of an agent only wait for a quota. Such a wait can last for days, and the
// agents of one full workspace would otherwise take all places of the host. It is safe for concurrent use.
type quotaWait struct {
	hosted atomic.Bool
	// blocked is set while a quota refuses the request of the lock's holder, for whom all other handlers wait.
	blocked atomic.Bool
	// resumable counts the state's handlers whose message or task launches the agent again if it closes.
	resumable atomic.Int32
	// standIns counts the timer tasks that wait for a successor without the lock.
	standIns atomic.Int32
}

func (q *quotaWait) waitingHandlers() int {
	if q.blocked.Load() {
		return int(q.resumable.Load())
	}
	return int(q.standIns.Load())
}

// giveUp returns the error of a request that the agent stops retrying, because it closes.
func (q *quotaWait) giveUp(err error) error {
	if q.hosted.Load() && atQuota(err) {
		return fmt.Errorf("%w; %w", err, giveway.Err)
	}
	return err
}

func atQuota(err error) bool { return client.CodeOf(err) == client.CodeQuotaExceeded }

// count adds one to a counter, until the caller calls the result.
func count(counter *atomic.Int32) (done func()) {
	counter.Add(1)
	return func() { counter.Add(-1) }
}
