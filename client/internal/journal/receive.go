package journal

import (
	"context"
	"fmt"
	"time"
)

// pollInterval is the time between two reads of a callback while other branches keep the call on its worker.
const pollInterval = time.Second

// receiving is the part of an operation that waits for the body of a callback.
type receiving struct {
	callback  string
	position  uint32
	readAgain chan struct{} // has one signal at most
}

// NewReceive returns the operation that waits for the body at a position. read returns nil while there is none.
// The empty name stands for the messages of the caller.
func (r *Run) NewReceive(callback string, position uint32, read func(context.Context) (*Result, error)) *Operation {
	wait := &receiving{callback: callback, position: position, readAgain: make(chan struct{}, 1)}
	op := &Operation{Type: Receive, Name: fmt.Sprint(position, " ", callback), Behind: true, receiving: wait}
	if callback == "" {
		op.Type, op.Name = Messages, fmt.Sprint(position)
	}
	op.Perform = func(ctx context.Context) (*Result, error) {
		for {
			result, err := read(ctx)
			if result != nil || err != nil {
				return result, err
			}
			r.update(func() { op.Behind = len(wait.readAgain) > 0 })
			select {
			case <-wait.readAgain:
			case <-time.After(pollInterval):
			case <-ctx.Done():
				return nil, ErrInterrupted
			}
		}
	}
	return op
}

// LimitReceive is [Run.Limit] for a body that begins with a receive. Even without time, that gets a stored body.
func (r *Run) LimitReceive(ctx context.Context, callback string, durationMS int64, body func(context.Context)) {
	r.limit(ctx, &Operation{Type: Timeout, Name: Digest("callback", callback), DurationMS: durationMS, needsReceive: true}, body)
}

// noteReceive lets the time limit of a branch's new receive fire.
func (r *Run) noteReceive(b *branch) {
	for _, op := range r.open {
		op.needsReceive = op.needsReceive && op.branch != b
	}
}

// rereadCallbacks holds back all results until each receive has read again, because its body may be older than they are.
func (r *Run) rereadCallbacks() {
	for _, op := range r.open {
		if op.receiving == nil || op.phase != performing {
			continue
		}
		op.Behind = true
		select {
		case op.receiving.readAgain <- struct{}{}:
		default:
		}
	}
}

// preferBodies puts the timers of this run behind the bodies that the handler has not got. The worker's clock
// is too rough to call such a body late.
func (r *Run) preferBodies() {
	for _, receive := range r.open {
		if receive.receiving == nil || receive.result == nil {
			continue
		}
		for _, timer := range r.open {
			if timer.Type.isTimer() && timer.New && timer.result != nil {
				timer.result.AtMs = max(timer.result.GetAtMs(), receive.result.GetAtMs()+1)
			}
		}
	}
}

// awaitedCallbacks returns the WaitSpec.callbacks of the open receives, and one of those or nil.
func (r *Run) awaitedCallbacks() (positions map[string]uint32, receive *Operation) {
	positions = map[string]uint32{}
	for _, op := range r.open {
		if op.receiving == nil {
			continue
		}
		wait := op.receiving
		if other, listed := positions[wait.callback]; !listed || wait.position < other {
			positions[wait.callback], receive = wait.position, op
		}
	}
	return positions, receive
}
