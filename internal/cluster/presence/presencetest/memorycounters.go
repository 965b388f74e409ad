package presencetest

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// MemoryCounters are [presence.Counters] in memory, for the gateways of one process. Only [MemoryCounters.Len]
// drops unused keys.
type MemoryCounters struct {
	now func() time.Time

	mu   sync.Mutex
	keys map[string]*counter
}

type counter struct {
	at        time.Time
	left      [presence.Measures]float64
	reporters map[string]*reporter // by gateway
	last      presence.Usage       // the last report, for its rates
}

type reporter struct {
	at      time.Time
	used    [presence.Measures]float64
	wanted  [presence.Measures]float64
	holders int
}

// NewMemoryCounters returns empty counters. now is their clock; nil is [time.Now].
func NewMemoryCounters(now func() time.Time) *MemoryCounters {
	if now == nil {
		now = time.Now
	}
	return &MemoryCounters{now: now, keys: map[string]*counter{}}
}

// Of returns the counters for the gateway with that id.
func (c *MemoryCounters) Of(gateway string) presence.Counters { return &countersOf{c, gateway} }

type countersOf struct {
	c  *MemoryCounters
	id string
}

var _ presence.Counters = (*countersOf)(nil)

// Exchange implements [presence.Counters].
func (o *countersOf) Exchange(ctx context.Context, usages []*presence.Usage) error {
	if err := ctx.Err(); err != nil {
		return presence.ErrCounters
	}
	for _, u := range usages {
		if err := presence.CheckUsage(u); err != nil {
			return err
		}
	}
	o.c.mu.Lock()
	defer o.c.mu.Unlock()
	now := o.c.now()
	for _, u := range usages {
		o.c.exchange(o.id, u, now)
	}
	return nil
}

// Len drops the keys that no gateway uses and whose buckets are full, and returns the number of the
// others.
func (c *MemoryCounters) Len() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.now()
	for key, k := range c.keys {
		k.forget(now)
		if len(k.reporters) == 0 && k.full(now) {
			delete(c.keys, key)
		}
	}
	return len(c.keys)
}

func (c *MemoryCounters) exchange(id string, u *presence.Usage, now time.Time) {
	k := c.keys[u.Key]
	if k == nil {
		k = &counter{at: now, reporters: map[string]*reporter{}}
		for i, m := range u.Measures {
			k.left[i] = m.Burst
		}
		c.keys[u.Key] = k
	}
	k.last = *u
	k.forget(now)
	t := k.reporters[id]
	if t == nil {
		t = &reporter{}
		k.reporters[id] = t
	}
	elapsed := max(0, now.Sub(k.at).Seconds())
	k.at = now
	for i := range u.Measures {
		m := &u.Measures[i]
		used := m.Used - m.Reported
		if t.used[i] > m.Reported && t.used[i] <= m.Used {
			used = m.Used - t.used[i] // the response to the last report was lost
		}
		// The usage happened during the refill, so subtract it before capping at the burst.
		k.left[i] = min(m.Burst, max(-m.Burst, k.left[i]+m.Rate*elapsed-max(used, 0)))
		t.used[i], t.wanted[i], m.Left = m.Used, m.Wanted, k.left[i]
	}
	t.at, t.holders = now, u.Holders
	if u.Leaving {
		delete(k.reporters, id)
	}
	u.Others = u.Others[:0]
	for other, t := range k.reporters {
		if other == id {
			continue
		}
		o := presence.OtherUsage{Holders: t.holders}
		if now.Sub(t.at) <= presence.DemandTTL {
			o.Wanted = t.wanted
		}
		u.Others = append(u.Others, o)
	}
}

func (k *counter) forget(now time.Time) {
	for id, t := range k.reporters {
		if now.Sub(t.at) > presence.CounterTTL {
			delete(k.reporters, id)
		}
	}
}

func (k *counter) full(now time.Time) bool {
	for i, m := range k.last.Measures {
		if k.left[i]+m.Rate*now.Sub(k.at).Seconds() < m.Burst {
			return false
		}
	}
	return true
}
