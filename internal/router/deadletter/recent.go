package deadletter

import (
	"bytes"
	"context"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A database can lose its newest commits in a failover. A session that survives would then commit a position beyond a
// message whose dead letter is lost. So a gateway remembers the dead letters that it has stored, and stores the missing
// ones again when the store's history changes.
const (
	// recentBytes and recentAge bound the remembered dead letters. The oldest are forgotten.
	recentBytes = 8 << 20
	recentAge   = time.Hour
	// historyInterval is how often a gateway compares the history.
	historyInterval = 5 * time.Second
)

// storedGroup is a group of dead letters that the store had in one of its histories.
type storedGroup struct {
	letters []store.DeadLetter
	size    int64
	at      time.Time
	history string // only [Queue.restoreLost] changes it
}

// recent has the remembered groups, the oldest first.
type recent struct {
	mu     sync.Mutex
	groups []*storedGroup
	size   int64
}

// add takes over a list of dead letters.
func (r *recent) add(letters []store.DeadLetter, history string) {
	g := &storedGroup{letters: letters, at: time.Now(), history: history}
	for i := range letters {
		letters[i].Envelope = bytes.Clone(letters[i].Envelope) // the original would keep its whole entry of the log
		g.size += letters[i].Size()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.groups, r.size = append(r.groups, g), r.size+g.size
	r.forgetWhile(func(*storedGroup) bool { return r.size > recentBytes })
}

// youngerThan forgets the older groups, and returns the others.
func (r *recent) youngerThan(age time.Duration) []*storedGroup {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.forgetWhile(func(g *storedGroup) bool { return time.Since(g.at) >= age })
	return slices.Clone(r.groups)
}

// forgetWhile drops the oldest groups. The lock is held.
func (r *recent) forgetWhile(surplus func(oldest *storedGroup) bool) {
	for len(r.groups) > 0 && surplus(r.groups[0]) {
		r.size -= r.groups[0].size
		r.groups[0], r.groups = nil, r.groups[1:]
	}
}

// restoreLost stores the remembered dead letters that the store's present history lacks.
func (q *Queue) restoreLost(ctx context.Context) error {
	age, history := recentAge, q.o.Store.History()
	if q.o.MaxAge > 0 {
		age = min(age, q.o.MaxAge)
	}
	for _, g := range q.recent.youngerThan(age) {
		if g.history == history {
			continue
		}
		lost, err := q.missing(ctx, g.letters)
		if err == nil {
			err = q.o.Store.AddDeadLetters(ctx, lost)
		}
		if err != nil {
			return err
		}
		g.history = history
	}
	return nil
}

// missing returns those of some dead letters that the table has neither as listed nor as removed.
func (q *Queue) missing(ctx context.Context, letters []store.DeadLetter) (lost []store.DeadLetter, err error) {
	err = q.Import(ctx)
	if err != nil {
		return nil, err
	}
	for _, l := range letters {
		f := Filter{MessageID: l.MessageID, Original: &l.Original, Since: time.UnixMilli(l.DeadMS)}
		page, err := q.o.Store.DeadLetters(ctx, store.DeadLetterQuery{DeadLetterFilter: f, To: math.MaxUint64, Limit: math.MaxInt16, Removed: true, Brief: true})
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(page.Letters, func(row store.DeadLetter) bool { return row.Topic == l.Topic && row.FailedBy == l.FailedBy }) {
			lost = append(lost, l)
		}
	}
	return lost, nil
}
