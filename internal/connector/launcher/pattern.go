package launcher

import (
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// A replica gives way once it has been idle for idleTurn. One that has had no work yet gets firstTurn, because
// it may still be preparing its handlers.
const idleTurn, firstTurn = reportEvery, 10 * time.Second

// busyTurn is how long identities wait before a replica that is never idle gives way, and how long that replica runs at least.
const busyTurn = 10 * time.Second

// giveWay drains replicas for the identities that wait for room, the one that has been idle longest first. It leaves
// another launcher the time to start them instead. That is needless if the gateway has woken this launcher although
// it is full, because the gateway prefers one with room.
func (l *launcher) giveWay(status *aetherv1.LauncherStatus, now time.Time, woken bool) {
	full := len(l.replicas) == l.Max
	if now.Sub(l.waitingSince) < patience && !(woken && full) {
		return
	}
	serving := l.serving()
	lacking := int(status.GetQueuedTasks()) - (l.Max - len(serving))
	overdue := full && now.Sub(l.waitingSince) >= busyTurn && now.Sub(l.madeRoomAt) >= busyTurn
	slices.SortStableFunc(serving, func(a, b *replica) int { return a.activeAt.Compare(b.activeAt) })
	for _, r := range serving {
		idle := now.Sub(r.activeAt)
		switch {
		case lacking <= 0 || !r.status.GetOnline():
			continue
		case idle >= firstTurn || idle >= idleTurn && r.status.GetActivity() > 0:
			l.drain(r, "it is idle, and other identities wait")
		case overdue && r.status.GetLoad() == 0 && now.Sub(r.arrivedAt) >= busyTurn:
			l.drain(r, "other identities have waited for "+busyTurn.String()+"; raise --replicas to serve all at once")
		default:
			continue
		}
		lacking--
		if lacking == 0 {
			l.madeRoomAt = now
		}
	}
}

// The launcher logs a task that has blocked a replica for blockedAfter, and again every blockedEvery.
const blockedAfter, blockedEvery = 5 * time.Second, 10 * time.Minute

// warnOfBlockingTasks logs the tasks that keep replicas from giving way.
func (l *launcher) warnOfBlockingTasks(status *aetherv1.LauncherStatus, now time.Time) {
	for _, r := range l.serving() {
		task := r.status.GetBlockingTask()
		if task != r.blockingTask {
			r.blockingTask, r.warnAt = task, now.Add(blockedAfter)
		}
		if task != "" && !now.Before(r.warnAt) {
			r.warnAt = now.Add(blockedEvery)
			l.Logger.Warn("an open task keeps a replica from giving way to waiting identities; end the task, or raise --replicas",
				"identity", r.identity, "task", task, "waiting", status.GetQueuedTasks())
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
