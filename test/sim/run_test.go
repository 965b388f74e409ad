//go:build integration

package sim

import (
	"context"
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/test/sim/world"
	"github.com/aether-gateway/gateway/test/tools/eventload"
)

const (
	// stormTime is the phase of a run in which faults begin, and afterTime the time for which the
	// clients start new work after the last fault has ended.
	stormTime, afterTime = 100 * time.Second, 25 * time.Second
	// drainLimit bounds the phase in which the open work must finish.
	drainLimit = 5 * time.Minute
)

// A workload is a group of clients with a ledger of what they were promised.
type workload interface {
	// start starts the clients.
	start()
	// finished reports whether no work is open. It is called after new work has stopped.
	finished() bool
	// check reports each broken promise. The clients are still connected.
	check()
}

// A preparer is a workload that needs some time before the faults begin.
type preparer interface{ prepare() }

var workloads = map[string]func(*run) workload{
	"messages": newMessages, "probes": newProbes, "tasks": newTasks, "calls": newCalls, "applications": newApplications, "bursts": newBursts,
	"orders": newOrders, "wide": newWideTrees, eventload.Queue: newTriggered(eventload.Queue), eventload.Join: newTriggered(eventload.Join),
	eventload.Changes: newChanges, renderPool: newRenders, broadcastWorkload: newBroadcasts, inboxWorkload: newInboxes,
}

// plan is what a seed has chosen for a run.
type plan struct {
	gateways, partitions int
	// cacheBytes is the size of a partition's cache. A small one makes receivers read the log.
	cacheBytes        int
	faults, workloads []string
	// proxy puts a load balancer that answers pings between the clients and the gateways.
	proxy bool
}

func (p plan) String() string {
	return fmt.Sprintf("%d gateways, proxy %t, %d partitions, a cache of %d bytes, faults %s, workloads %s",
		p.gateways, p.proxy, p.partitions, p.cacheBytes, strings.Join(p.faults, ","), strings.Join(p.workloads, ","))
}

// run is one deployment under one schedule of faults.
type run struct {
	seed     uint64
	plan     plan
	tally    *tally
	trace    trace
	timeline timeline
	turns    turns

	t *testing.T
	w *world.World
	// storm ends when no new fault may begin, work when no new work may begin, and ctx with the run.
	storm, work, ctx context.Context
	// faults and clients count the goroutines that inject faults and that run clients.
	faults, clients sync.WaitGroup
	// occupied has the parts that have a fault, and stopped the processes that have begun to shut down.
	occupied, stopped sync.Map
	// rollouts counts those of [eventload.Rollouts] that have begun.
	rollouts atomic.Int64

	mu         sync.Mutex
	violations map[string][]string // by promise
}

// soleFaults take turns as the only fault of every fourth run, which has only orders and is quick. Among
// other faults they are too rare, and the time limits that they test are mostly suspended.
var soleFaults = []string{"restore", "blocked", clientFreezes}

func newRun(seed uint64, all *tally) *run {
	r := &run{seed: seed, tally: all, violations: map[string][]string{}}
	d := r.dice("plan")
	// The workloads of triggers, renders, broadcasts and inboxes are not drawn. They run with certain seeds.
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(workloads)), func(name string) bool {
		return *workloadsFlag == "" && (slices.Contains(eventWorkloads, name) || name == eventload.Changes || name == renderPool || name == broadcastWorkload || name == inboxWorkload)
	})
	r.plan = plan{
		gateways: oneOf(d, 1, 2, 2, 3), partitions: oneOf(d, 1, 2, 4), cacheBytes: oneOf(d, 500, 5000, 16<<20),
		// A run with few kinds of fault reaches states that a run with all kinds leaves too soon.
		faults:    someOf(d, slices.Sorted(maps.Keys(faultKinds)), oneOf(d, 0.15, 0.35, 0.8), *faultsFlag),
		workloads: someOf(d, names, 0.65, *workloadsFlag),
		proxy:     d.IntN(2) == 0,
	}
	if seed%4 == 3 && *faultsFlag == "" && *workloadsFlag == "" {
		r.plan.workloads, r.plan.faults = []string{"orders"}, []string{soleFaults[seed/4%uint64(len(soleFaults))]}
	}
	if seed%8 == 1 && *workloadsFlag == "" {
		r.plan.workloads = append(r.plan.workloads, eventWorkloads...)
	}
	if seed%8 == 5 && *workloadsFlag == "" {
		r.plan.workloads = append(r.plan.workloads, eventload.Changes)
	}
	if seed%4 == 2 && *workloadsFlag == "" {
		r.plan.workloads = append(r.plan.workloads, renderPool)
	}
	if seed%4 == 0 && *workloadsFlag == "" {
		r.plan.workloads = append(r.plan.workloads, broadcastWorkload)
	}
	if seed%8 == 0 && seed > usualRuns {
		r.plan.gateways = 6 // a gateway then compares only some others for a pool's call
	}
	if seed >= 17 && seed%17 < 2 && *workloadsFlag == "" || slices.Contains(r.plan.workloads, inboxWorkload) {
		r.plan.workloads, r.plan.partitions = []string{inboxWorkload}, 1
	}
	return r
}

func (r *run) run(t *testing.T) {
	r.t = t
	began := time.Now()
	triggers := slices.DeleteFunc(slices.Clone(eventWorkloads), func(name string) bool { return !slices.Contains(r.plan.workloads, name) })
	settings := map[string]string{"streams.partitions": fmt.Sprint(r.plan.partitions), "triggers": eventload.Setting(triggers...)}
	settings["tasks.hide_errors"] = "false" // the users judge the cause of each failure
	turnsOver := slices.Contains(r.plan.workloads, inboxWorkload)
	if turnsOver {
		maps.Copy(settings, inboxSettings)
	}
	r.w = world.New(t, world.Options{
		Gateways: r.plan.gateways, Logger: r.trace.logger(), Settings: settings, TrimLog: turnsOver,
		Proxy: r.plan.proxy, Tune: func(o *gateway.Options) {
			o.CacheBytes = r.plan.cacheBytes
			r.addChangingTrigger(o)
		},
	})
	var endStorm, endWork, end context.CancelFunc
	r.ctx, end = context.WithCancel(context.Background())
	defer r.clients.Wait()
	defer end()
	r.work, endWork = context.WithCancel(r.ctx)
	defer endWork()

	var loads []workload
	for _, name := range r.plan.workloads {
		l := workloads[name](r)
		if p, ok := l.(preparer); ok {
			p.prepare()
		}
		loads = append(loads, l)
	}
	r.storm, endStorm = context.WithTimeout(r.work, stormTime)
	defer endStorm()
	for _, l := range loads {
		l.start()
	}
	r.injectFaults()
	r.faults.Wait()
	r.trace.note("all faults have ended")
	time.Sleep(afterTime)
	endWork()
	open := func(l workload) bool { return !l.finished() }
	for limit := time.Now().Add(drainLimit); ; {
		time.Sleep(3 * time.Second)
		if !slices.ContainsFunc(loads, open) || time.Now().After(limit) {
			break
		}
	}
	r.trace.note("checking")
	for _, l := range loads {
		l.check()
	}
	r.tally.add("virtual seconds", int(time.Since(began).Seconds()))
	r.report()
}

// violate records a broken promise.
func (r *run) violate(promise, format string, args ...any) {
	detail := fmt.Sprintf(format, args...)
	r.trace.note("VIOLATION %s: %s", promise, detail)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.violations[promise] = append(r.violations[promise], detail)
}

func (r *run) report() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, promise := range slices.Sorted(maps.Keys(r.violations)) {
		cases := r.violations[promise]
		r.t.Errorf("broken %d times: %s\n%s", len(cases), promise, strings.Join(cases[:min(len(cases), 3)], "\n"))
	}
}

// dice returns the random numbers of one goroutine.
func (r *run) dice(name string) *rand.Rand {
	h := fnv.New64a()
	_, _ = h.Write([]byte(name))
	return rand.New(rand.NewPCG(r.seed, h.Sum64()))
}

func upTo(d *rand.Rand, limit time.Duration) time.Duration {
	return time.Duration(d.Int64N(int64(limit)))
}

func oneOf[T any](d *rand.Rand, choices ...T) T { return choices[d.IntN(len(choices))] }

// someOf picks each name with a probability, and at least one. A list in a flag overrides the choice.
func someOf(d *rand.Rand, names []string, probability float64, listed string) []string {
	sure := oneOf(d, names...)
	picked := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return d.Float64() >= probability && name != sure })
	if listed == "" {
		return picked
	}
	picked = slices.DeleteFunc(strings.Split(listed, ","), func(name string) bool { return name == "none" })
	for _, name := range picked {
		if !slices.Contains(names, name) {
			panic(fmt.Sprintf("%q is none of %v", name, names))
		}
	}
	return picked
}
