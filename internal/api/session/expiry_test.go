package session

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
)

func TestHold(t *testing.T) {
	t.Parallel()
	now := time.Unix(1_000_000, 0)
	at := func(s int) time.Time { return now.Add(time.Duration(s) * time.Second) }
	for _, c := range []struct {
		what            string
		issued, expires time.Time
		warning         time.Time
	}{
		{"issued now", now, at(100), at(75)},
		{"issued before", at(-100), at(100), at(50)},
		{"nearly over", at(-900), at(100), at(-150)},
		{"without an issue time", time.Time{}, at(100), at(75)},
		{"issued by a clock that is ahead", at(50), at(100), at(75)},
	} {
		h := newHeldCredential(&auth.Credential{Claims: auth.Claims{IssuedAt: c.issued, ExpiresAt: c.expires}}, now)
		if h.warning != c.warning.UnixNano() || h.expires != c.expires.UnixNano() || h.expiresAtMs() != c.expires.UnixMilli() {
			t.Errorf("%s: warned at %s", c.what, time.Unix(0, h.warning))
		}
	}
	// An expiry in the year 9999 must not overflow into the past.
	for _, never := range []time.Time{{}, time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC), time.Date(2263, 1, 1, 0, 0, 0, 0, time.UTC)} {
		h := newHeldCredential(&auth.Credential{Claims: auth.Claims{ExpiresAt: never}}, now)
		if h.warning != forever || h.expires != forever || h.expiresAtMs() != 0 {
			t.Errorf("a credential that expires at %s: warned at %d, over at %d", never, h.warning, h.expires)
		}
	}
}

// The queue and the rate of renewals are bounded, and both recover.
func TestRenewalsAreBounded(t *testing.T) {
	t.Parallel()
	now := time.Unix(1_000_000, 0)
	var r renewals
	var allowed int
	for range 100 {
		if r.allow(now) {
			allowed++
		}
	}
	if allowed != renewalBurst || !r.allow(now.Add(renewalRefill)) || r.allow(now.Add(renewalRefill)) {
		t.Errorf("%d at once", allowed)
	}
	for range 2 { // an emptied queue starts again
		starts, queued := 0, 0
		for range 100 {
			if r.put(renewal{}, func() { starts++ }) {
				queued++
			}
		}
		if queued != maxRenewals || starts != 1 {
			t.Errorf("%d queued, %d starts", queued, starts)
		}
		for range r.queue.All() {
			queued--
		}
		if queued != 0 {
			t.Errorf("%d were lost", queued)
		}
	}
}
