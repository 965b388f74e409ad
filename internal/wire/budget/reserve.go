package budget

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// reservations are the charges for reads whose size is not known yet. The budget's lock guards them.
type reservations struct {
	total int64
	held  map[string]int64 // by caller
	// waiting is in the order of arrival. Each of its requests has a charge, so the budget bounds it.
	waiting []*reservation
}

type reservation struct {
	claim   *Claim
	bytes   int64
	decided chan *wireerr.Error // gets one value, which is nil for a grant
}

// Reserve is [Claim.Grow] for the worst case of a short read. Most of that memory is soon free again, so a
// reservation waits for the others instead of failing because of them. It is ERR_RATE_LIMITED if ctx ends first.
//
// Unless Reserve fails, the caller corrects the charge after the read, and then calls settled once. It must not
// wait for a client or reserve again before that.
func (c *Claim) Reserve(ctx context.Context, n int64) (settled func(), err *wireerr.Error) {
	if c == nil || n <= 0 {
		return func() {}, nil
	}
	b, r := c.of, &reservation{claim: c, bytes: n, decided: make(chan *wireerr.Error, 1)}
	b.changeReservations(func(all *reservations) { all.waiting = append(all.waiting, r) })
	select {
	case err = <-r.decided:
	case <-ctx.Done():
		late := wireerr.New(wireerr.RateLimited, "too many reads are waiting for memory; retry").After(time.Second)
		b.changeReservations(func(all *reservations) { all.decide(r, late) })
		err = <-r.decided
	}
	if err != nil {
		return nil, err
	}
	return func() { b.changeReservations(func(all *reservations) { all.add(c.caller, -n) }) }, nil
}

// changeReservations makes a change under the budget's lock, and then decides the reservations that need not
// wait. The caller that has reserved least goes first, so one caller's burst does not delay the others.
func (b *Budget) changeReservations(change func(*reservations)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := &b.reservations
	change(all)
	for len(all.waiting) > 0 {
		next := slices.MinFunc(all.waiting, func(x, y *reservation) int {
			return cmp.Compare(all.held[x.claim.caller], all.held[y.claim.caller])
		})
		if b.mustWait(next) {
			return
		}
		err := next.claim.checkRoom(next.bytes)
		if err == nil {
			next.claim.add(next.bytes)
			all.add(next.claim.caller, next.bytes)
		}
		all.decide(next, err)
	}
}

// mustWait leaves room for the requests that cannot wait. All reservations get a quarter of the budget, and
// those of a caller count twice against its share. It is true only while another reservation has yet to settle.
func (b *Budget) mustWait(r *reservation) bool {
	total, own := b.reservations.total, b.reservations.held[r.claim.caller]
	return total > 0 && total+r.bytes > b.limit/4 || own > 0 && r.claim.checkRoom(own+r.bytes) != nil
}

// decide ends the wait of a reservation, unless it has ended.
func (all *reservations) decide(r *reservation, err *wireerr.Error) {
	if i := slices.Index(all.waiting, r); i >= 0 {
		all.waiting = slices.Delete(all.waiting, i, i+1)
		r.decided <- err
	}
}

func (all *reservations) add(caller string, n int64) {
	all.total += n
	all.held[caller] += n
	if all.held[caller] == 0 {
		delete(all.held, caller)
	}
}
