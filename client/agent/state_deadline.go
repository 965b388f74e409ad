package agent

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// A deadline that is due keeps the timer task running. Between its steps, and without the lock, the task asks the
// gateway how far the agent has finished its messages. The deadline fires once that is past its time.

var inboxBackoff = delay.Exponential{First: 20 * time.Millisecond, Max: time.Second}

// inboxTimeout bounds one question to the gateway, which delays the other timers.
const inboxTimeout = 2 * time.Second

// inboxWatch is what a timer task knows about the agent's messages.
type inboxWatch struct {
	doneBefore int64 // the messages that were stored before this time are finished
	wanted     bool  // a deadline waits for a later doneBefore
	questions  int   // since a timer has last fired
}

// waitsForMessages reports whether a timer is a deadline that may not fire yet.
func (r *timerRun) waitsForMessages(name string, t timer) bool {
	route := r.config.timerRoute(name)
	return route != nil && route.isDeadline && t.At > r.inbox.doneBefore
}

// awaitMessages plans the next question for a deadline that is due. It comes no later than the next other timer.
func (r *timerRun) awaitMessages() {
	r.inbox.wanted, r.notBefore = true, time.Now()
	if r.inbox.questions > 0 {
		r.notBefore = r.notBefore.Add(inboxBackoff.Delay(r.inbox.questions - 1))
	}
	if name, at := r.nextTimer(); name != "" && at < r.notBefore.UnixMilli() {
		r.notBefore = time.UnixMilli(at)
	}
}

// askInbox pauses, and then asks the gateway. After an outage, or if the agent closes, the next step decides.
func (r *timerRun) askInbox(ctx context.Context) {
	r.inbox.wanted = false
	r.inbox.questions++
	pause := time.Until(r.notBefore)
	r.notBefore = time.Time{}
	if !r.sleep(ctx, pause, nil) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, inboxTimeout)
	defer cancel()
	doneBefore, err := r.client.DoneBefore(ctx)
	if err == nil {
		r.inbox.doneBefore = max(r.inbox.doneBefore, doneBefore.UnixMilli())
	}
}
