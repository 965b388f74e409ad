//go:build integration

package sim

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// The scopes of disturbances, besides the names of clients and pools.
const (
	// everyone is the scope of a fault of a gateway or a backend.
	everyone = "everyone"
	// stalls holds the times in which a gateway's frames were held back.
	stalls = "stalls"
	// restarts holds the times at which a gateway lost its memory.
	restarts = "restarts"
)

// forever is later than the end of any run.
var forever = time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)

// disturbance lasts from the start of a fault to the end of the time in which the product must
// recover from it.
type disturbance struct {
	scope string
	// cause is the kind of fault, if a check must know it.
	cause    string
	from, to time.Time
}

// dataLoss is a restore of the database, which loses the commits between from and at, or a loss of
// the log's end.
type dataLoss struct{ from, at time.Time }

// cut is the loss of one partition's end.
type cut struct {
	dataLoss
	partition int
	entries   []streams.Entry
	// survived reports that a gateway outlived the outage. It is set after the recovery.
	survived atomic.Bool
}

// timeline records when the promises of a run are suspended. It is safe for concurrent use.
type timeline struct {
	mu           sync.Mutex
	disturbances []*disturbance
	restores     []dataLoss
	logLosses    []dataLoss
	onLogLoss    []func(*cut)
	onRestore    []func()
}

// disturb begins a disturbance. end ends its fault; the disturbance lasts for the recovery time more.
func (l *timeline) disturb(scope string) (end func(recovery time.Duration)) {
	return l.disturbBy("", scope)
}

// disturbBy is disturb with a cause.
func (l *timeline) disturbBy(cause, scope string) (end func(recovery time.Duration)) {
	d := &disturbance{scope: scope, cause: cause, from: time.Now(), to: forever}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.disturbances = append(l.disturbances, d)
	return func(recovery time.Duration) {
		l.mu.Lock()
		defer l.mu.Unlock()
		d.to = time.Now().Add(recovery)
	}
}

// count returns the number of disturbances in the scopes that overlap a period.
func (l *timeline) count(from, to time.Time, scopes ...string) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, d := range l.disturbances {
		if slices.Contains(scopes, d.scope) && !d.from.After(to) && d.to.After(from) {
			n++
		}
	}
	return n
}

// causes returns the cause of each disturbance of everyone that overlaps a period.
func (l *timeline) causes(from, to time.Time) (causes []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, d := range l.disturbances {
		if d.scope == everyone && !d.from.After(to) && d.to.After(from) {
			causes = append(causes, d.cause)
		}
	}
	return causes
}

// calm reports whether a period is free of disturbances of everyone and of the scopes.
func (l *timeline) calm(from, to time.Time, scopes ...string) bool {
	return l.count(from, to, append(scopes, everyone)...) == 0
}

// deadline returns the end of the first calm period of that length from start on.
func (l *timeline) deadline(start time.Time, length time.Duration, scopes ...string) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, d := range l.disturbances { // in the order of their starts
		if (d.scope == everyone || slices.Contains(scopes, d.scope)) && !d.from.After(start.Add(length)) && d.to.After(start) {
			start = d.to
		}
	}
	return start.Add(length)
}

func (l *timeline) restored(backup time.Time) {
	l.mu.Lock()
	l.restores = append(l.restores, dataLoss{backup, time.Now()})
	watchers := l.onRestore
	l.mu.Unlock()
	for _, f := range watchers {
		f()
	}
}

// watchRestores calls f just before each restore of the database.
func (l *timeline) watchRestores(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.onRestore = append(l.onRestore, f)
}

// rolledBack reports whether a restore may have undone a commit of a period.
func (l *timeline) rolledBack(from, to time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.restores, func(x dataLoss) bool { return !x.from.After(to) && !x.at.Before(from) })
}

// lostUnwitnessed reports whether a period has both lost commits and the restart of a gateway. The
// guarantees then allow a handler to miss the loss of a step, and to get ERR_NOT_FOUND for a child.
func (l *timeline) lostUnwitnessed(from, to time.Time) bool {
	return l.rolledBack(from, to) && l.count(from, to, restarts) > 0
}

// watchLog has f called with each cut.
func (l *timeline) watchLog(f func(*cut)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.onLogLoss = append(l.onLogLoss, f)
}

func (l *timeline) logLost(from time.Time, cuts []*cut) {
	l.mu.Lock()
	l.logLosses = append(l.logLosses, dataLoss{from, time.Now()})
	watchers := l.onLogLoss
	l.mu.Unlock()
	for _, f := range watchers {
		for _, c := range cuts {
			f(c)
		}
	}
}

// lostData reports whether the database or the log lost data during a period.
func (l *timeline) lostData(from, to time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(slices.Concat(l.restores, l.logLosses), func(x dataLoss) bool { return !x.at.Before(from) && !x.at.After(to) })
}

// logLossesSince returns the losses of the log after a time.
func (l *timeline) logLossesSince(t time.Time) []dataLoss {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(l.logLosses), func(x dataLoss) bool { return !x.at.After(t) })
}
