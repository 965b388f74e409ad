//go:build integration

package sim

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/pprof"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

var (
	seedFlag      = flag.Uint64("sim.seed", 0, "repeat this seed in every run")
	runsFlag      = flag.Int("sim.runs", 0, "the number of runs")
	minutesFlag   = flag.Float64("sim.minutes", 0, "run random seeds for this long, in real time")
	faultsFlag    = flag.String("sim.faults", "", "the kinds of fault, separated by commas, or none; default: the seed chooses")
	workloadsFlag = flag.String("sim.workloads", "", "the workloads, separated by commas; default: the seed chooses")
	traceFlag     = flag.Bool("sim.trace", false, "also keep the traces of runs that pass")
)

// usualRuns is the number of runs in make check. They have the seeds from 1 up.
const usualRuns = 18

// maxFailures ends a long simulation early.
const maxFailures = 20

// nextSeed returns a source of the seeds that the flags ask for. It is safe for concurrent use.
func nextSeed() func() (seed uint64, ok bool) {
	first, runs, end := uint64(1), int64(testtier.Size(usualRuns, 2*usualRuns)), time.Time{}
	if *minutesFlag > 0 {
		first, end = 1+rand.Uint64N(1e9), time.Now().Add(time.Duration(*minutesFlag*float64(time.Minute)))
	}
	if *seedFlag != 0 {
		runs = 1
	}
	if *runsFlag > 0 {
		runs = int64(*runsFlag)
	}
	var started atomic.Int64
	return func() (uint64, bool) {
		n := started.Add(1)
		more := end.IsZero() && n <= runs || time.Now().Before(end)
		if *seedFlag != 0 {
			return *seedFlag, more
		}
		return first + uint64(n-1), more
	}
}

func TestSimulation(t *testing.T) {
	t.Setenv("GODEBUG", os.Getenv("GODEBUG")+",tracebacklabels=1") // a panic prints the label with the seed
	next, all := nextSeed(), &tally{}
	var workers sync.WaitGroup
	// The goroutine of a timer has no label, so each run also prints the seeds that a crash can belong to.
	var mu sync.Mutex
	latest := make([]uint64, runtime.GOMAXPROCS(0)) // by worker
	for i := range latest {
		workers.Go(func() {
			for seed, ok := next(); ok && all.get("failed runs") < maxFailures; seed, ok = next() {
				mu.Lock()
				latest[i] = seed
				fmt.Println("latest seeds:", latest)
				mu.Unlock()
				all.add("runs", 1)
				if !t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) { simulate(t, seed, all) }) {
					all.add("failed runs", 1)
				}
			}
		})
	}
	workers.Wait()
	t.Log("\n" + all.String())
}

// simulate makes one run.
func simulate(t *testing.T, seed uint64, all *tally) {
	r := newRun(seed, all)
	var ticks atomic.Int64
	stopWatching := r.watchClock(&ticks)
	defer stopWatching()
	passed := false
	defer func() {
		if !passed || *traceFlag {
			t.Logf("seed %d: %s; its trace is in %s", seed, r.plan, r.trace.save(seed))
		}
	}()
	pprof.Do(t.Context(), pprof.Labels("seed", fmt.Sprint(seed)), func(context.Context) {
		synctest.Test(t, func(t *testing.T) {
			go countSeconds(t.Context(), &ticks)
			r.run(t)
		})
	})
	passed = !t.Failed()
}

// tally counts events over all runs. It is safe for concurrent use.
type tally struct {
	mu     sync.Mutex
	counts map[string]int
}

func (t *tally) add(name string, n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.counts == nil {
		t.counts = map[string]int{}
	}
	t.counts[name] += n
}

func (t *tally) get(name string) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.counts[name]
}

func (t *tally) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(t.counts)) {
		fmt.Fprintf(&b, "%10d  %s\n", t.counts[name], name)
	}
	return b.String()
}
