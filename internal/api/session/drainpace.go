package session

import (
	"context"
	"time"
)

const (
	// maxEnding is how many sessions a stopping gateway ends at once. A whole crowd would delay all
	// its other goroutines by seconds, including the one that renews the leases.
	maxEnding = 1024
	// minPatience and maxPatience bound how long a slow client keeps its place among them.
	minPatience, maxPatience = 100 * time.Millisecond, time.Second
)

// drainPace lets a drain end sessions as fast as the servers take their last writes. If those hang,
// it ends ever more sessions without a place, so that their sends still have time for receipts.
type drainPace struct {
	places   chan struct{} // a semaphore of maxEnding
	patience time.Duration
	stalls   int // how often in a row no place was freed within maxPatience
	exempt   int // how many more sessions need no place
}

// await returns when the drain may end a session.
func (p *drainPace) await(ctx context.Context, s *Session) {
	if p.exempt > 0 {
		p.exempt--
		return
	}
	select {
	case p.places <- struct{}{}:
		p.stalls = 0
		go func() {
			s.awaitLastWrites(ctx, p.patience)
			<-p.places
		}()
	case <-time.After(maxPatience):
		p.exempt = maxEnding << p.stalls
		p.stalls++
	case <-ctx.Done(): // the rest ends at once
	}
}

// patienceFor returns how long each of so many sessions may wait for its client before the next one
// ends too. It reserves the time that the last sends may need for their receipts.
func patienceFor(ctx context.Context, sessions int) time.Duration {
	deadline, ok := ctx.Deadline()
	if !ok {
		return maxPatience
	}
	share := (time.Until(deadline) - unreadTimeout) / time.Duration(sessions/maxEnding+1)
	return min(max(share, minPatience), maxPatience)
}

// awaitLastWrites waits for the teardown, unless the session needs longer than patience to send its last frame.
// So slow servers delay a drain, but slow clients hardly do.
func (s *Session) awaitLastWrites(ctx context.Context, patience time.Duration) {
	select {
	case <-s.tornDown:
	case <-ctx.Done():
	case <-time.After(patience):
	}
	select {
	case <-s.pumpDone:
		_ = awaitTeardowns(ctx, []*Session{s}) // Drain reports a timeout
	default:
	}
}
