package launcher

import (
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// A replica gives way once it has been idle for idleTurn. One that has had no work yet gets firstTurn, because
// it may still be preparing its handlers.
const idleTurn, firstTurn = reportEvery, 10 * time.Second

// giveWay drains idle replicas for the identities that wait for room, the one that has been idle longest first.
// It leaves another launcher the time to start them instead.
func (l *launcher) giveWay(status *aetherv1.LauncherStatus, now time.Time) {
	if now.Sub(l.waitingSince) < patience {
		return
	}
	serving := l.serving()
	lacking := int(status.GetQueuedTasks()) - (l.Max - len(serving))
	slices.SortStableFunc(serving, func(a, b *replica) int { return a.activeAt.Compare(b.activeAt) })
	for _, r := range serving {
		idle := now.Sub(r.activeAt)
		if lacking > 0 && r.status.GetOnline() && (idle >= firstTurn || idle >= idleTurn && r.status.GetActivity() > 0) {
			l.drain(r, "it is idle, and other identities wait")
			lacking--
		}
	}
}

// observePattern records what only the launcher of a pattern needs from a response. now is the time that observe got.
func (l *launcher) observePattern(status *aetherv1.LauncherStatus, now time.Time) {
	if status.GetQueuedTasks() == 0 || l.waitingSince.IsZero() {
		l.waitingSince = now
	}
	if slices.ContainsFunc(l.replicas, func(r *replica) bool { return r.status.GetArrived() && r.arrivedAt.Equal(now) }) {
		l.clearFailures()
	}
}

// wantedForPattern returns the number of replicas to start. While the command keeps failing, it tries one identity at a time.
func (l *launcher) wantedForPattern(status *aetherv1.LauncherStatus, now time.Time) int {
	n := min(int(status.GetQueuedTasks()), l.Max-len(l.replicas))
	switch {
	case now.Before(l.notBefore):
		return 0
	case l.failures > 1:
		return min(n, 1)
	}
	return n
}
