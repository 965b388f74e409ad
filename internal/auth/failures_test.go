package auth

import (
	"net/netip"
	"testing"
	"time"
)

func newFailures(rate float64) (*Failures, func(time.Duration)) {
	at := now
	return NewFailures(FailuresOptions{Rate: rate, Clock: func() time.Time { return at }}), func(d time.Duration) { at = at.Add(d) }
}

// An address that only fails is throttled until it pauses. Other addresses are unaffected.
func TestRepeatedFailuresAreThrottled(t *testing.T) {
	t.Parallel()
	f, advance := newFailures(1)
	bad, good := netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("192.0.2.2")
	for i := range failureBurst {
		if f.Admit(bad) != 0 || failed(f, bad) != 0 {
			t.Fatalf("throttled after %d failures", i)
		}
	}
	last := time.Duration(0)
	for range 10 {
		wait := failed(f, bad)
		if wait <= last {
			t.Fatalf("the delay is %s after %s", wait, last)
		}
		last = wait
	}
	seen := 0
	for range 10_000 {
		wait := f.Admit(bad)
		if wait > maxFailureWait {
			t.Fatalf("the delay is %s", wait)
		}
		if wait == 0 {
			seen++
			failed(f, bad)
		}
		if f.Admit(good) != 0 {
			t.Fatal("another address is rejected")
		}
	}
	if seen != probesPerSecond {
		t.Errorf("%d of 10,000 were admitted", seen)
	}
	if failed(f, good) != 0 {
		t.Error("the first failure of another address is throttled")
	}
	advance(maxFailureWait + time.Second)
	if f.Admit(bad) != 0 || failed(f, bad) != 0 {
		t.Error("still throttled after the longest wait")
	}
	advance(time.Hour)
	for i := range failureBurst {
		if failed(f, bad) != 0 {
			t.Fatalf("after an hour throttled at failure %d", i)
		}
	}
}

// Clients behind a load balancer share an address. Only the failing ones are throttled.
func TestFailuresBehindOneAddress(t *testing.T) {
	t.Parallel()
	f, advance := newFailures(1)
	shared := netip.MustParseAddr("10.0.0.1")
	f.Succeeded(shared)
	for range 10_000 {
		failed(f, shared)
	}
	for range 1000 {
		if f.Admit(shared) != 0 {
			t.Fatal("a client is rejected for another client's failures")
		}
	}
	if failed(f, shared) == 0 {
		t.Error("failures are not throttled")
	}
	// Without a recent success, probes still let a valid client through.
	advance(trustedFor + time.Second)
	for range 10_000 {
		failed(f, shared)
	}
	admitted := false
	for range probesPerSecond {
		admitted = f.Admit(shared) == 0
	}
	if !admitted || f.Admit(shared) == 0 {
		t.Error("the number of admitted probes is wrong")
	}
	f.Succeeded(shared)
	for range 1000 {
		if f.Admit(shared) != 0 {
			t.Fatal("the address is rejected after a success")
		}
	}
}

func TestFailuresAreBounded(t *testing.T) {
	t.Parallel()
	f, _ := newFailures(1)
	for i := range maxAddresses + 1000 {
		f.Failed(netip.AddrFrom4([4]byte{10, byte(i >> 16), byte(i >> 8), byte(i)}))
	}
	if f.Len() != maxAddresses || f.used.Len() != maxAddresses {
		t.Errorf("%d addresses", f.Len())
	}
	// One machine can use a whole IPv6 /64.
	g, _ := newFailures(1)
	for i := range 10_000 {
		g.Failed(netip.AddrFrom16([16]byte{0x20, 1, 0xd, 0xb8, 14: byte(i >> 8), 15: byte(i)}))
	}
	if g.Len() != 1 || failed(g, netip.MustParseAddr("2001:db8::ffff")) == 0 {
		t.Errorf("%d networks", g.Len())
	}
	h, _ := newFailures(1)
	failed(h, netip.MustParseAddr("::ffff:192.0.2.1"))
	failed(h, netip.MustParseAddr("192.0.2.1"))
	failed(h, netip.MustParseAddr("fe80::1%eth0"))
	failed(h, netip.MustParseAddr("fe80::1%eth1"))
	if h.Len() != 2 {
		t.Errorf("%d addresses of 2", h.Len())
	}
}

func TestNilFailuresAndInvalidPeersAreNotThrottled(t *testing.T) {
	t.Parallel()
	var none *Failures
	some, _ := newFailures(0)
	for range 1000 {
		if none.Admit(netip.Addr{}) != 0 || failed(none, netip.MustParseAddr("192.0.2.1")) != 0 || failed(some, netip.Addr{}) != 0 || some.Admit(netip.Addr{}) != 0 {
			t.Fatal("throttled")
		}
	}
	none.Succeeded(netip.Addr{})
	some.Succeeded(netip.Addr{})
	if some.Len() != 0 {
		t.Error("a peer without an address is tracked")
	}
}

func failed(f *Failures, peer netip.Addr) time.Duration {
	wait, _ := f.Failed(peer)
	return wait
}
