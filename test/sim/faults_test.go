//go:build integration

package sim

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/test/sim/world"
)

// The times within which work must flow again after a fault has ended.
const (
	// brokerRecovery is the promise for a broker that serves its streams again.
	brokerRecovery = 15 * time.Second
	// sessionRecovery applies to faults that end sessions: an identity is free after 5 s, an SDK
	// backs off for up to 10 s, and a pool's jobs wait 5 s for their worker.
	sessionRecovery = 20 * time.Second
)

// A faultKind injects one fault, and returns when it has ended.
type faultKind struct {
	// uses names the part that the fault occupies. Two faults of one part do not overlap. A fault
	// that uses aGateway occupies only the gateway that it strikes.
	uses   string
	inject func(f *fault)
}

const aGateway = "gateway"

// The clients' supervisors inject these kinds.
const clientFaults, clientFreezes = "client", "freeze"

var faultKinds = map[string]faultKind{
	"kill":     {aGateway, func(f *fault) { f.restart(f.gateway.Kill) }},
	"stop":     {aGateway, func(f *fault) { f.restart(f.stopGateway) }},
	"stall":    {aGateway, (*fault).stallGateway},
	"hang":     {aGateway, lasting(40*time.Second, 70*time.Second, (*fault).stallGateway)},
	"reset":    {aGateway, (*fault).resetConnections},
	"slow":     {aGateway, (*fault).slowBackends},
	"broker":   {"log", (*fault).breakBroker},
	"nolog":    {"log", lasting(time.Minute, 2*time.Minute, (*fault).breakBroker)},
	"confirms": {"log", (*fault).loseConfirmations},
	"logend":   {"log", func(f *fault) { f.loseLogEnd(false) }},
	"power":    {"log", func(f *fault) { f.loseLogEnd(true) }},
	"store":    {"store", func(f *fault) { f.failStore(oneOf(f.dice, world.StoreRefuses, world.StoreHangs)) }},
	"commits":  {"store", func(f *fault) { f.failStore(world.StoreLosesReplies) }},
	"restore":  {"backup", (*fault).restoreDatabase},
	"failover": {"backup", lasting(time.Second, 5*time.Second, (*fault).restoreDatabase)},
	"files":    {"files", (*fault).breakFileStore},
	"blocked":  {"replica", (*fault).blockReplica},
	"redis":    {"redis", (*fault).breakRedis},

	clientFaults:  {},
	clientFreezes: {},
}

// fault is one injection.
type fault struct {
	*run
	dice    *rand.Rand
	gateway *world.Gateway
	kind    string
	// duration is 0 if the kind has no range of its own.
	duration time.Duration
}

// lasting gives a kind of fault its own range of durations.
func lasting(least, most time.Duration, inject func(*fault)) func(*fault) {
	return func(f *fault) {
		f.duration = least + upTo(f.dice, most-least)
		inject(f)
	}
}

// injectFaults starts faults until the storm ends. They come in bursts, so that some overlap and
// others are followed by a calm period, in which the time limits apply.
func (r *run) injectFaults() {
	d := r.dice("faults")
	kinds := slices.DeleteFunc(slices.Clone(r.plan.faults), func(kind string) bool { return faultKinds[kind].inject == nil })
	for world.Sleep(r.storm, upTo(d, oneOf(d, time.Second, 5*time.Second, 5*time.Second, 40*time.Second))) {
		if len(kinds) == 0 {
			continue
		}
		name := oneOf(d, kinds...)
		kind, f := faultKinds[name], &fault{run: r, kind: name, dice: rand.New(rand.NewPCG(d.Uint64(), 0)), gateway: oneOf(d, r.w.Gateways...)}
		part := kind.uses
		if part == aGateway {
			part = f.gateway.Name
		}
		if _, taken := r.occupied.LoadOrStore(part, true); taken {
			continue
		}
		r.countFault(name)
		r.faults.Go(func() {
			defer r.occupied.Delete(part)
			r.trace.note("FAULT %s of %s begins", name, part)
			kind.inject(f)
			r.trace.note("FAULT %s of %s ends", name, part)
		})
	}
}

func (r *run) countFault(kind string) {
	r.tally.add("faults", 1)
	r.tally.add("faults: "+kind, 1)
}

// last waits for the duration of a fault. The choices lie on both sides of the product's timeouts.
func (f *fault) last() {
	if f.duration > 0 {
		time.Sleep(f.duration)
		return
	}
	time.Sleep(upTo(f.dice, oneOf(f.dice, 300*time.Millisecond, 3*time.Second, 8*time.Second, 8*time.Second, 40*time.Second)))
}

// during keeps a switch on for the duration of a fault.
func (f *fault) during(recovery time.Duration, set func(on bool)) {
	end := f.timeline.disturbBy(f.kind, everyone)
	set(true)
	f.last()
	set(false)
	end(recovery)
}

// someGateways returns one gateway or all.
func (f *fault) someGateways() []*world.Gateway {
	return oneOf(f.dice, []*world.Gateway{f.gateway}, f.w.Gateways)
}

// restart ends a gateway's process and starts another. While a second gateway runs, the recovery
// does not depend on that start.
func (f *fault) restart(endProcess func()) {
	end := f.timeline.disturb(everyone)
	endProcess()
	f.timeline.disturb(restarts)(0)
	if slices.ContainsFunc(f.w.Gateways, (*world.Gateway).Running) {
		end(sessionRecovery)
	} else {
		defer end(sessionRecovery)
	}
	f.last()
	f.gateway.Start()
}

func (f *fault) stopGateway() {
	began := time.Now()
	f.stopped.Store(f.gateway.Core(), true)
	_ = f.gateway.Stop() // it reports what other faults kept it from storing
	if took, limit := time.Since(began), f.w.Config.Shutdown.Timeout+time.Second; took > limit {
		f.violate("a gateway stops within shutdown.timeout", "%s took %v", f.gateway.Name, took)
	}
}

func (f *fault) stallGateway() {
	defer f.timeline.disturb(stalls)(time.Second)
	f.during(sessionRecovery, f.gateway.Stall)
}

func (f *fault) resetConnections() {
	f.timeline.disturb(everyone)(time.Second)
	f.gateway.ResetConnections()
}

// slowBackends widens the windows of races between gateways.
func (f *fault) slowBackends() {
	latency := oneOf(f.dice, 5*time.Millisecond, 30*time.Millisecond, 150*time.Millisecond)
	f.trace.note("the latency is %v", latency)
	f.during(brokerRecovery, func(on bool) {
		if !on {
			latency = world.Latency
		}
		f.gateway.SetLatency(latency)
	})
}

func (f *fault) breakBroker() {
	log := f.w.Log
	if f.dice.IntN(2) == 0 {
		f.during(brokerRecovery, log.Stall)
		return
	}
	f.during(brokerRecovery, func(on bool) {
		if log.Refuse(on); on {
			log.Drop()
		}
	})
}

// breakFileStore suspends no time limit, because only a step that stores a file waits for it.
func (f *fault) breakFileStore() {
	f.w.Files.Refuse(true)
	f.last()
	f.w.Files.Refuse(false)
}

// loseConfirmations lets the broker store entries whose confirmations come late or never.
func (f *fault) loseConfirmations() {
	never := f.dice.IntN(3) > 0
	f.during(brokerRecovery, func(on bool) {
		if !on && never {
			f.w.Log.Drop()
		}
		f.w.Log.HoldConfirms(on)
	})
}

// loseLogEnd is a power failure of the broker's machine, or of all machines. Each partition loses
// the entries that were only in the page cache.
func (f *fault) loseLogEnd(gatewaysToo bool) {
	end := f.timeline.disturb(everyone)
	defer end(sessionRecovery)
	if gatewaysToo {
		f.timeline.disturb(restarts)(0)
		for _, g := range f.w.Gateways {
			g.Kill()
			defer g.Start()
		}
	}
	f.w.Log.Refuse(true)
	defer f.w.Log.Refuse(false)
	f.w.Log.Drop()
	cached := oneOf(f.dice, 2*time.Second, 12*time.Second, 12*time.Second, 40*time.Second)
	var cuts []*cut
	for partition := range f.plan.partitions + 1 {
		since := time.Now().Add(-upTo(f.dice, cached))
		entries := f.w.Log.LoseSince(partition, since)
		f.trace.note("partition %d loses %d entries since %s", partition, len(entries), clock(since))
		cuts = append(cuts, &cut{dataLoss: dataLoss{since, time.Now()}, partition: partition, entries: entries})
	}
	f.timeline.logLost(time.Now().Add(-cached), cuts)
	boot := 10*time.Second + upTo(f.dice, 15*time.Second)
	for _, g := range f.w.Gateways {
		if process := g.Core(); process != nil {
			f.clients.Go(func() {
				if world.Sleep(f.ctx, boot+brokerRecovery) && g.Core() == process {
					for _, c := range cuts {
						c.survived.Store(true)
					}
				}
			})
		}
	}
	time.Sleep(boot)
}

func (f *fault) failStore(how world.StoreFault) {
	gateways := f.someGateways()
	f.trace.note("store fault %d at %d gateways from %s", how, len(gateways), gateways[0].Name)
	f.during(sessionRecovery, func(on bool) {
		if !on {
			how = world.StoreHealthy
		}
		for _, g := range gateways {
			g.FailStore(how)
		}
	})
}

// restoreDatabase is a failover to a replica that lags, or the restore of a backup.
func (f *fault) restoreDatabase() {
	taken, restore := time.Now(), f.w.Database.Backup()
	f.last()
	end := f.timeline.disturb(everyone)
	// A gateway that survives remembers its lost writes. A new one uses their event numbers again.
	if f.dice.IntN(2) == 0 {
		f.trace.note("all gateways restart with the database")
		f.timeline.disturb(restarts)(0)
		for _, g := range f.w.Gateways {
			g.Kill()
			defer g.Start()
		}
	}
	f.timeline.restored(taken)
	restore()
	end(restoreRecovery)
}

// restoreRecovery also covers the grace window of the tasks that a restore returns to a worker that
// has finished them.
const restoreRecovery = 30*time.Second + sessionRecovery

func (f *fault) breakRedis() {
	gateways := f.someGateways()
	how := oneOf(f.dice, "cut off", "cut off", "notices lost", "data lost")
	f.trace.note("Redis: %s at %d gateways from %s", how, len(gateways), gateways[0].Name)
	f.during(sessionRecovery, func(on bool) {
		for _, g := range gateways {
			switch how {
			case "cut off":
				g.CutOffRedis(on)
			case "notices lost":
				g.LoseNotices(on)
			}
		}
		if how == "data lost" && !on {
			f.w.Redis.Restart()
		}
	})
}
