package history

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const agent = "ag::w::i::a"

func newOffline(o OfflineOptions) *Offline {
	if o.Limit == 0 {
		o.Limit = 64 << 10
	}
	if o.Elsewhere == nil {
		o.Elsewhere = func(string) bool { return false }
	}
	return NewOffline(o)
}

func add(t *testing.T, c *Offline, address string, position, timeMS int64, size int) {
	t.Helper()
	e := envelope.Envelope{Source: "us::u::1", Topic: address, TimestampMS: timeMS, Payload: make([]byte, size)}
	var v envelope.View
	if err := v.Parse(e.Append(nil)); err != nil {
		t.Fatal(err)
	}
	c.Add(&v, position)
}

func wantRun(t *testing.T, c *Offline, address string, after, nowMS int64, want ...int64) {
	t.Helper()
	var got []int64
	for {
		_, position, ok := c.Next(address, after, nowMS)
		if !ok {
			break
		}
		got, after = append(got, position), position
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s has %v, want %v", address, got, want)
	}
}

func TestOfflineServesOnlyRunsWithoutHoles(t *testing.T) {
	t.Parallel()
	c := newOffline(OfflineOptions{})
	add(t, c, agent, 10, 0, 100)
	add(t, c, agent, 20, 0, 100)
	add(t, c, agent, 30, 0, 8<<10) // beyond the address's share
	add(t, c, agent, 40, 0, 100)
	wantRun(t, c, agent, 9, 0, 10, 20)
	wantRun(t, c, agent, 8, 0) // position 9 is unknown
	c.Drop(agent)
	add(t, c, agent, 50, 0, 100)
	wantRun(t, c, agent, 9, 0)
	wantRun(t, c, agent, 49, 0, 50)
	c.Clear()
	wantRun(t, c, agent, 49, 0)
}

func TestOfflineIgnoresAddressesWithSeveralReceivers(t *testing.T) {
	t.Parallel()
	c := newOffline(OfflineOptions{})
	for _, address := range []string{"tb::w::i", "event::w", "ga::w"} {
		add(t, c, address, 1, 0, 10)
		wantRun(t, c, address, 0, 0)
	}
}

func TestOfflineStaysWithinItsLimit(t *testing.T) {
	t.Parallel()
	c := newOffline(OfflineOptions{})
	add(t, c, agent, 1, 0, 100)
	for i := range int64(1000) {
		add(t, c, "ag::w::i::flooded", 2+i, 0, 1000)
	}
	wantRun(t, c, agent, 0, 0, 1)
	for i := range int64(1000) {
		add(t, c, fmt.Sprint(agent, i), 2000+i, 0, 1000)
	}
	if c.bytes > c.o.Limit || len(c.runs) > c.o.Limit/1000 {
		t.Errorf("%d bytes in %d runs", c.bytes, len(c.runs))
	}
	wantRun(t, c, agent, 0, 0)
	wantRun(t, c, agent+"999", 2998, 0, 2999)
}

func TestOfflineForgetsBeforeRetention(t *testing.T) {
	t.Parallel()
	c := newOffline(OfflineOptions{MaxAge: time.Minute, MaxBytes: 1000})
	add(t, c, agent, 1, 0, 10)
	wantRun(t, c, agent, 0, 29_999, 1)
	wantRun(t, c, agent, 0, 30_000)
	add(t, c, agent, 5, 30_000, 10)
	c.Grow(499)
	wantRun(t, c, agent, 4, 30_000, 5)
	c.Grow(1)
	wantRun(t, c, agent, 4, 30_000)
}

func TestOfflineSkipsAddressesOfOtherGateways(t *testing.T) {
	t.Parallel()
	elsewhere, lookups := true, 0
	c := newOffline(OfflineOptions{Elsewhere: func(string) bool { lookups++; return elsewhere }})
	for i := range int64(100) {
		add(t, c, agent, i, i, 10)
	}
	wantRun(t, c, agent, None, 100)
	if lookups != 1 {
		t.Errorf("%d lookups within a second", lookups)
	}
	elsewhere = false
	add(t, c, agent, 200, 1000, 10)
	wantRun(t, c, agent, 199, 1000, 200)
	elsewhere = true
	add(t, c, agent, 300, 2000, 10)
	wantRun(t, c, agent, 199, 2000)
}
