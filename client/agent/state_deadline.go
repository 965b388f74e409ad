package agent

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// A timer that is due keeps the timer task running. Between its steps, and without the lock, the task asks the
// gateway how far the agent has finished its messages. The timer fires once that is past its time.
//
// A timer of OnTimer may be the one that empties the state, which a long backlog would otherwise fill. So it also fires
// once the state has grown by maxGrowth during its wait.

var inboxBackoff = delay.Exponential{First: 20 * time.Millisecond, Max: time.Second}

const (
	// inboxTimeout bounds one question to the gateway.
	inboxTimeout = 2 * time.Second
	maxGrowth    = 256 << 10
	// growthStep is how far the state can grow before a waiting task looks at it again.
	growthStep = 16 << 10
)

// inboxWatch is what a timer task knows about the agent's messages.
type inboxWatch struct {
	doneBefore int64      // the messages that were stored before this time are finished
	wanted     bool       // a timer waits for a later doneBefore
	questions  int        // since a timer has last fired
	answer     chan int64 // nil unless a question is open
	// sizeAtStart has the size of the state when each timer began to wait.
	sizeAtStart map[timer]int
}

// mayFire reports whether a timer that is due need not wait for messages.
func (r *timerRun) mayFire(name string, t timer) bool {
	if t.At <= r.inbox.doneBefore {
		return true
	}
	size, waits := r.inbox.sizeAtStart[t]
	if !waits || len(r.record.State)-size < maxGrowth {
		return false
	}
	route := r.config.timerRoute(name)
	return route != nil && !route.isDeadline
}

// awaitMessages begins or continues the wait of the timers that are due.
func (r *timerRun) awaitMessages(now int64) {
	sizes := map[timer]int{}
	for _, t := range r.record.Timers {
		if size, waits := r.inbox.sizeAtStart[t]; waits {
			sizes[t] = size
		} else if t.At <= now {
			sizes[t] = len(r.record.State)
		}
	}
	r.inbox.wanted, r.inbox.sizeAtStart = true, sizes
}

// watchInbox returns when the gateway has answered a question, or the state has grown. After an outage, or if the agent
// closes, the next step decides.
func (r *timerRun) watchInbox(ctx context.Context) {
	r.inbox.wanted = false
	if r.inbox.answer == nil {
		var pause time.Duration
		if r.inbox.questions > 0 {
			pause = inboxBackoff.Delay(r.inbox.questions - 1)
		}
		answer := make(chan int64, 1)
		r.inbox.answer, r.inbox.questions = answer, r.inbox.questions+1
		go func() { answer <- r.askInbox(ctx, pause) }()
	}
	select {
	case doneBefore := <-r.inbox.answer:
		r.inbox.answer, r.inbox.doneBefore = nil, max(r.inbox.doneBefore, doneBefore)
	case <-r.grown:
	}
}

// askInbox pauses, and then asks the gateway. It returns 0 without an answer, and does not need the lock.
func (cm *committer) askInbox(ctx context.Context, pause time.Duration) (doneBefore int64) {
	if !cm.sleep(ctx, pause, nil) {
		return 0
	}
	ctx, cancel := context.WithTimeout(ctx, inboxTimeout)
	defer cancel()
	at, err := cm.client.DoneBefore(ctx)
	if err != nil {
		return 0
	}
	return at.UnixMilli()
}
