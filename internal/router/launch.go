package router

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// maxLaterLaunches bounds the offline addresses that wait for a retry. The orchestrator's periodic
// scan finds the others, and those of a gateway that died.
const maxLaterLaunches = 1 << 16

// launchState holds the [Launcher], and the offline addresses whose backlog is only delayed
// retries.
type launchState struct {
	launcher atomic.Pointer[Launcher]
	servers  atomic.Pointer[CallServers]
	timers   *delay.Queue

	mu  sync.Mutex
	due map[string]time.Time
}

// Launcher hears of the messages that are stored for offline addresses, so that it can launch their
// consumers. It is safe for concurrent use, and does not block.
type Launcher interface {
	// Enabled reports whether anything can be launched. It is called for every confirmed
	// batch.
	Enabled() bool
	// Trigger reports a stored message for an address that has no session here. For a durable pool
	// without workers it is also called periodically, with an empty sender.
	Trigger(to, sender string)
}

// SetLauncher sets the launcher. It is called before the first session.
func (r *Router) SetLauncher(s Launcher) { r.launches.launcher.Store(&s) }

// offlineTarget is the address and the sender of a message that has no receiver here.
type offlineTarget struct{ to, sender string }

// offlineTargets returns the launchable addresses of confirmed messages that have no receiver here.
// The lock is held.
func (p *partition) offlineTargets(items []pending) (list []offlineTarget) {
	last, offline := "", false
	for i := range items {
		it := &items[i]
		to := it.key.address
		if it.sender == nil || !it.unattended && !strings.HasPrefix(to, "ag::") && !strings.HasPrefix(to, "tu::") {
			continue
		}
		if to == last {
			continue // once per run of messages
		}
		if last, offline = to, p.findString(to) == nil; offline {
			list = append(list, offlineTarget{to, it.sender.source})
		}
	}
	return list
}

// activeLauncher returns the launcher, or nil if nothing can be launched.
func (r *Router) activeLauncher() Launcher {
	if s := r.launches.launcher.Load(); s != nil && (*s).Enabled() {
		return *s
	}
	return nil
}

func (r *Router) notifyLauncher(s Launcher, list []offlineTarget) {
	for _, w := range list {
		if r.heldElsewhere(w.to) {
			continue // that gateway checks the backlog when the session ends (delivery rule L6)
		}
		s.Trigger(w.to, w.sender)
	}
}

// heldElsewhere reports whether a session of another gateway certainly reads an address. A lease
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

// NeedConsumers reports which addresses certainly have a backlog, and which could not be counted in
// time. A pool counts only if it is durable and has no worker.
func (r *Router) NeedConsumers(ctx context.Context, list []string) (needed, unknown map[string]bool, err error) {
	needed, unknown = map[string]bool{}, map[string]bool{}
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
			needed[text] = true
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
			needed[text] = true
		case !b.Exact:
			unknown[text] = true
		case b.Delayed > 0:
			r.launchLater(text, b.NextRetry)
		}
	}
	return needed, unknown, nil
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

// launchLater reports the backlog of an address to the launcher when a retry is due.
func (r *Router) launchLater(address string, due time.Time) {
	l := &r.launches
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
		needed, _, _ := r.NeedConsumers(ctx, []string{address}) // after an error, the scan finds it
		if s := r.activeLauncher(); s != nil && needed[address] {
			r.notifyLauncher(s, []offlineTarget{{to: address}})
		}
		return 0
	})
}
