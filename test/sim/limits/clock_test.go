//go:build integration

package limits

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	// step is how often a condition is checked.
	step = 20 * time.Millisecond
	// trip covers the network and a step, where the manual says when the gateway acts and the test
	// can only observe a client.
	trip = 50 * time.Millisecond
	// atOnce is the limit where the manual says "at once".
	atOnce = 250 * time.Millisecond
	// tick is the period of the gateway's sweeps, which detect that a timeout has passed.
	tick = time.Second
)

// inWorld runs a test on a deployment of its own. It calls t.Parallel.
func inWorld(t *testing.T, gateways int, test func(*testing.T, *world.World)) {
	t.Helper()
	inWorldWith(t, world.Options{Gateways: gateways}, test)
}

func inWorldWith(t *testing.T, o world.Options, test func(*testing.T, *world.World)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := world.New(t, o)
		// The gateways get to know each other, and events fall between the ticks of their timers.
		time.Sleep(2*time.Second + 10*time.Millisecond)
		test(t, w)
	})
}

// moment is the time of the event from which a limit counts.
type moment struct {
	t  *testing.T
	at time.Time
}

func now(t *testing.T) moment { return moment{t, time.Now()} }

// within waits for a condition, which must hold no later than limit after the moment.
func (m moment) within(limit time.Duration, what string, holds func() bool) {
	m.t.Helper()
	m.between(0, limit, what, holds)
}

// between is within for a condition that must not hold before earliest.
func (m moment) between(earliest, limit time.Duration, what string, holds func() bool) {
	m.t.Helper()
	for synctest.Wait(); !holds(); synctest.Wait() {
		left := limit - time.Since(m.at)
		if left <= 0 {
			m.t.Fatalf("%s: not within %v", what, limit)
		}
		time.Sleep(min(step, left))
	}
	took := time.Since(m.at)
	if took < earliest || took > limit {
		m.t.Fatalf("%s: after %v, want %v to %v", what, took, earliest, limit)
	}
	m.t.Logf("%s: after %v", what, took)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
