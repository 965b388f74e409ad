//go:build integration || race

package router

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// No job is lost, and redeliveries are flagged (delivery rule T3).
func TestRedisLosesItsState(t *testing.T) {
	for name, lose := range map[string]func(ps *peers){
		"flushed":   func(ps *peers) { ps.raw.FlushAll(ps.t.Context()) },
		"restarted": func(ps *peers) { ps.server.Kill(); ps.server.Start() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ps := together(t, 2)
			a := ps.list[0]
			y := ps.startWorkers(16)
			from := a.agent("a", client(0))
			const n = 3000
			for i := range 3 {
				flood(from, i*n/3, n/3)
				if i == 1 {
					testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() > n/3 })
					lose(ps)
				}
			}
			testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == n })
			t.Logf("%d were redelivered", y.check(t, n))
			testwait.Eventually(a.t, "no job is open", func() bool { return ps.open() == 0 })
		})
	}
}

// The two gateways notice the new log at different times.
func TestPoolSurvivesARecreatedLogOnTwoGateways(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	a := ps.list[0]
	y := ps.startWorkers(4)
	from := a.agent("a", client(0))
	for i := range 20 {
		flood(from, i, 1)
		a.settled() // an entry each
	}
	testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == 20 })
	testwait.Eventually(a.t, "no job is open", func() bool { return ps.open() == 0 })
	a.log.Lose(0, 0)
	flood(from, 100, 20)
	testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == 40 })
	y.check(t, 40)
}
