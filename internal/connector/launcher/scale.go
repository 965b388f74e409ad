package launcher

import (
	"cmp"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// patience is how long work stays queued beside busy workers before the launcher adds a replica.
	patience = time.Second
	// healthyAfter is how long a replica stays connected to end a series of failures.
	healthyAfter = 10 * time.Second
	// maxCrashBackoff bounds the backoff after a failure that a request may have caused,
	// for which the other callers must not wait.
	maxCrashBackoff = 2 * time.Second
	// exitWait is how long a process may take to exit by itself after its token has ended.
	exitWait = 2 * time.Second
)

// restartBackoff applies from the second failure in a row.
var restartBackoff = delay.Exponential{First: 250 * time.Millisecond, Max: 30 * time.Second}

// scaler is the state from which the launcher decides on starts and drains.
type scaler struct {
	replicas []*replica
	// calmAt is when the queue was last empty, or a replica was last starting.
	calmAt time.Time
	// waitingSince is when no identity of a pattern last waited, and madeRoomAt when replicas last gave way to all that did.
	waitingSince, madeRoomAt time.Time
	// ignored counts the queued messages that an idle replica did not take, for lack of a handler. They start no other.
	ignored uint32

	failure             string
	failures            int
	failedAt, notBefore time.Time
}

func (s *scaler) clearFailures() { s.failure, s.failures, s.notBefore = "", 0, time.Time{} }

// backOff delays the next start after a failure. byRequest reports that a request may have caused it, as when the
// replica had connected, or a sender has chosen its specifier.
func (s *scaler) backOff(now time.Time, byRequest bool) {
	s.failedAt, s.notBefore = now, now
	s.failures++
	if s.failures < 2 {
		return
	}
	wait := restartBackoff.Delay(s.failures - 2)
	if byRequest {
		wait = min(wait, maxCrashBackoff)
	}
	s.notBefore = now.Add(wait)
}

func (s *scaler) queued(status *aetherv1.LauncherStatus) int {
	return int(status.GetQueuedTasks() + status.GetQueuedMessages() - s.ignored)
}

// observe records a response.
func (s *scaler) observe(status *aetherv1.LauncherStatus, now time.Time) {
	s.ignored = min(s.ignored, status.GetQueuedMessages())
	if s.queued(status) == 0 || status.GetStartingElsewhere() {
		s.calmAt = now
	}
	for _, seen := range status.GetReplicas() {
		i := slices.IndexFunc(s.replicas, func(r *replica) bool { return r.id == seen.GetId() })
		if i < 0 {
			continue
		}
		r := s.replicas[i]
		if !seen.GetOnline() || !r.status.GetOnline() || seen.GetLoad()+r.status.GetLoad() > 0 || seen.GetActivity() != r.status.GetActivity() {
			r.activeAt = now
		}
		if !r.status.GetArrived() {
			r.arrivedAt, s.calmAt = now, now
		}
		if !r.status.GetEnded() {
			r.endedAt = now
		}
		r.status = seen
		if seen.GetOnline() && now.Sub(r.arrivedAt) >= healthyAfter {
			s.recovered(r)
		}
	}
}

// recovered ends a series of failures, unless the healthy replica is older than the last of them.
func (s *scaler) recovered(r *replica) {
	if r.arrivedAt.After(s.failedAt) {
		s.failure, s.failures = "", 0
	}
}

// serving returns the replicas that are not draining.
func (s *scaler) serving() []*replica {
	return slices.DeleteFunc(slices.Clone(s.replicas), func(r *replica) bool { return r.draining })
}

// drainUnneeded drains the replicas that have no token, and the idle ones above the minimum.
func (l *launcher) drainUnneeded(status *aetherv1.LauncherStatus, now time.Time) {
	for _, r := range slices.Backward(l.serving()) {
		switch {
		case r.status.GetEnded() && now.Sub(r.endedAt) >= exitWait:
			l.drain(r, cmp.Or(r.status.GetFailure(), "the gateway has ended it"))
		case l.Idle == 0 || now.Sub(r.activeAt) < l.Idle || status.GetQueuedTasks() > 0 && !l.Pattern:
		case len(l.serving()) > l.Min:
			if len(l.serving()) == 1 && status.GetWorkers() <= 1 {
				l.ignored = status.GetQueuedMessages()
			}
			l.recovered(r)
			l.drain(r, "it is idle")
		}
	}
}

// wanted returns the number of replicas to start. now is the time that observe got.
func (l *launcher) wanted(status *aetherv1.LauncherStatus, now time.Time) int {
	if now.Before(l.notBefore) {
		return 0
	}
	return min(max(l.Min-len(l.serving()), l.needed(status, now)), l.Max-len(l.replicas))
}

// needed returns the number of further replicas that the queue calls for. It at most doubles them.
func (s *scaler) needed(status *aetherv1.LauncherStatus, now time.Time) int {
	serving, queued, load := s.serving(), s.queued(status), 0
	for _, r := range serving {
		if !r.status.GetOnline() || r.activeAt.Before(now) {
			return 0 // this replica will take the work, or else another one could not either
		}
		load += int(r.status.GetLoad())
	}
	switch {
	case queued == 0, status.GetStartingElsewhere(), status.GetWorkers() > 0 && now.Sub(s.calmAt) < patience:
		return 0
	case load == 0:
		return 1
	}
	return min((queued*len(serving)+load-1)/load, len(serving))
}
