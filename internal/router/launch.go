package router

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/pool"
)

// maxLaterLaunches bounds the offline addresses that wait for a retry. The orchestrator's periodic
// scan finds the others, and those of a gateway that died.
const maxLaterLaunches = 1 << 16

// launcher holds the [Starter], and the offline addresses whose backlog is only delayed retries.
type launcher struct {
	starter atomic.Pointer[Starter]
	timers  *delay.Queue

	mu  sync.Mutex
	due map[string]time.Time
}

// Starter is told of messages that are stored for somebody who is not there, so
// that they can be started. It is safe for concurrent use, and
// does not block.
type Starter interface {
	// Armed reports whether anybody can be started at all. It is asked for every
	// batch of messages.
	Armed() bool
	// Waits says that a message of a sender was stored, and that nobody here reads
	// the address. For a durable pool without workers it is also called periodically,
	// with an empty sender.
	Waits(to, sender, workspace string)
}

// SetStarter sets who is told. It is called before anybody is served.
func (r *Router) SetStarter(s Starter) { r.launcher.starter.Store(&s) }

// waiting is a stored message that nobody here reads.
type waitingMail struct{ to, sender string }

// absentees returns those of stored messages that wait for somebody who can be
// started. The lock is held.
func (p *partition) absentees(items []pending) (list []waitingMail) {
	last, absent := "", false
	for i := range items {
		it := &items[i]
		to := it.key.address
		if it.sender == nil || !it.unattended && !strings.HasPrefix(to, "ag::") && !strings.HasPrefix(to, "tu::") {
			continue
		}
		if to == last {
			continue // one is enough
		}
		if last, absent = to, p.findString(to) == nil; absent {
			list = append(list, waitingMail{to, it.sender.source})
		}
	}
	return list
}

// armed returns who is told, nil if nobody can be started.
func (r *Router) armed() Starter {
	if s := r.launcher.starter.Load(); s != nil && (*s).Armed() {
		return *s
	}
	return nil
}

// tellStarter tells of them.
func (r *Router) tellStarter(s Starter, list []waitingMail) {
	for _, w := range list {
		if r.heldElsewhere(w.to) {
			continue // the end of that session is looked at there (delivery rule L6)
		}
		workspace := ""
		if a, err := address.Parse(w.to); err == nil {
			workspace = a.Workspace()
		}
		s.Waits(w.to, w.sender, workspace)
	}
}

// heldElsewhere reports whether a session of another gateway surely reads an address. A lease
// alone does not count, because its session may fail to begin.
func (r *Router) heldElsewhere(name string) bool {
	if r.presence == nil {
		return false
	}
	if held, certain := r.presence.Held(name); !held || !certain {
		return false
	}
	e, ok := r.presence.Lookup(name)
	return ok && e.Active && e.Instance != r.presence.Self().ID
}

// Unread reports for which exclusive addresses mail surely waits, and for which
// that was not found out in the time that there is; for the others none does.
// A pool counts only if it is durable and has no worker.
func (r *Router) Unread(ctx context.Context, list []string) (unread, unknown map[string]bool, err error) {
	unread, unknown = map[string]bool{}, map[string]bool{}
	addresses := make([]address.Address, 0, len(list))
	for _, text := range list {
		a, err := address.Parse(text)
		if err != nil {
			continue
		}
		if a.Mode() != address.Workers {
			addresses = append(addresses, a)
			continue
		}
		switch needs, known, err := r.poolNeedsWorker(ctx, text); {
		case err != nil:
			return nil, nil, err
		case needs:
			unread[text] = true
		case !known:
			unknown[text] = true
		}
	}
	found, err := r.inspector.BacklogsUpTo(ctx, addresses, 1)
	if err != nil {
		return nil, nil, err
	}
	for text, b := range found {
		switch {
		case b.Count > b.Delayed:
			unread[text] = true
		case !b.Exact:
			unknown[text] = true
		case b.Delayed > 0:
			r.launchLater(text, b.NextRetry)
		}
	}
	return unread, unknown, nil
}

// poolNeedsWorker reports whether a durable pool has jobs and no worker. known is false if the
// backlog could not be counted in time.
func (r *Router) poolNeedsWorker(ctx context.Context, name string) (needs, known bool, err error) {
	state, _, err := r.store.Pool(ctx, name)
	if err != nil || !state.Durable || pool.Workers(&state) > 0 {
		return false, true, err
	}
	info, err := r.inspector.Pool(ctx, &state, 1)
	if needs = info.InFlight+info.Retrying+info.Backlog > info.Delayed; !needs && info.Delayed > 0 {
		r.launchLater(name, info.NextRetry)
	}
	return needs, info.Exact, err
}

// launchLater reports the backlog of an address to the starter when a retry is due.
func (r *Router) launchLater(address string, due time.Time) {
	l := &r.launcher
	l.mu.Lock()
	defer l.mu.Unlock()
	if earlier, found := l.due[address]; found && !due.Before(earlier) || l.timers.Len() >= maxLaterLaunches {
		return
	}
	l.due[address] = due
	l.timers.Add(time.Until(due), func() time.Duration {
		l.mu.Lock()
		delete(l.due, address)
		l.mu.Unlock()
		ctx, cancel := context.WithTimeout(r.ctx, commitTimeout)
		defer cancel()
		unread, _, _ := r.Unread(ctx, []string{address}) // after an error, the scan finds it
		if s := r.armed(); s != nil && unread[address] {
			r.tellStarter(s, []waitingMail{{to: address}})
		}
		return 0
	})
}
