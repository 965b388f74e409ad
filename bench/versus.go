package main

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// versusJetStream is the name of the cells below in the flag -cells.
const versusJetStream = "jetstream"

const fleetPairs, fleetTurns = 250, 40

// versus is a workload that the gateway and JetStream both run.
type versus struct {
	name, title string
	payload     int // bytes
	workload    workload
	returning   *returning // in place of workload
	// target is JetStream's time divided by the gateway's, and ofLimit the same for the limit; 0 is none.
	target, ofLimit float64
	synced          bool          // JetStream also runs with sync on every write
	replicated      bool          // both systems run on three nodes
	takes           time.Duration // a round of one system at full size, or the traffic of returning, about
}

// hasLimit reports whether the bare relays also run the workload.
func (v versus) hasLimit() bool { return v.workload != nil && !v.replicated }

// comparisons returns the workloads, with their sizes divided by shrink.
func comparisons(shrink int) []versus {
	small, large := shrunk(200_000, shrink), shrunk(6000, shrink)
	turns, pairs := 2*shrunk(500, shrink), shrunk(fleetPairs, shrink)
	back := func(name string, foreign int, takes time.Duration) versus {
		return versus{
			name: name, title: fmt.Sprintf("an agent returns to its %d messages among %d of 1 KiB", backlogMessages, foreign),
			payload: 1 << 10, returning: &returning{foreign, shrunk(others, shrink)}, target: 1,
			takes: takes,
		}
	}
	awaiting := func(name string, senders, each int) versus {
		messages := senders * shrunk(each, shrink)
		return versus{
			name: name, title: fmt.Sprintf("%d senders that await their receipts, %d × 256 B", senders, messages),
			payload: 256, workload: awaitingSenders(senders, messages), takes: 1500 * time.Millisecond,
		}
	}
	foreign := shrunk(100_000, shrink)
	return []versus{
		{
			name: cellSmall, title: fmt.Sprintf("one pair, %d × 256 B, %d in flight", small, inFlight),
			payload: 256, workload: onePair(small), target: 2, takes: 2 * time.Second,
		},
		{
			name: cellLarge, title: fmt.Sprintf("one pair, %d × 32 KiB", large),
			payload: 32 << 10, workload: onePair(large), target: 0.8, ofLimit: 0.75, takes: 1500 * time.Millisecond,
		},
		{
			name: cellDialogue, title: fmt.Sprintf("dialogue, %d turns of 1 KiB", turns),
			payload: 1 << 10, workload: dialogues(1, turns), ofLimit: 0.9, synced: true, takes: 500 * time.Millisecond,
		},
		{
			name: cellLargeReplicated, title: fmt.Sprintf("three nodes, one pair, %d × 32 KiB", large),
			payload: 32 << 10, workload: onePair(large), target: 1, replicated: true, takes: 3 * time.Second,
		},
		{
			name: cellDialogueReplicated, title: fmt.Sprintf("three nodes, dialogue, %d turns of 1 KiB", turns),
			payload: 1 << 10, workload: dialogues(1, turns), target: 1, replicated: true, takes: 1500 * time.Millisecond,
		},
		{
			name: cellFleet, title: fmt.Sprintf("fleet, %d pairs, %d turns of 1 KiB each", pairs, fleetTurns),
			payload: 1 << 10, workload: dialogues(pairs, fleetTurns), target: 3, takes: 3 * time.Second,
		},
		awaiting(cellSenders4, 4, 1500),
		awaiting(cellSenders32, 32, 750),
		{
			name: cellConnections32, title: fmt.Sprintf("32 senders with a connection each that await their receipts, %d × 256 B", 32*shrunk(750, shrink)),
			payload: 256, workload: connectedSenders(32, shrunk(750, shrink)), takes: 2 * time.Second,
		},
		back(cellReturn, foreign, 3*time.Second),
		back(cellReturn10x, 10*foreign, 25*time.Second),
	}
}

// shrunk divides a size, and keeps it positive.
func shrunk(size, by int) int { return max(size/by, 1) }

// deployTime is the mean time that a system needs to start and stop, about.
const deployTime = time.Second

// versusCells returns a cell for each comparison.
func versusCells(o options) []cell {
	var cells []cell
	for _, v := range comparisons(o.shrink) {
		c := cell{
			Name: v.name, Title: v.title, Systems: []string{nameJetStream, nameRabbitMQ, nameEmbedded},
			Shrunk: o.shrink > 1, takes: deployTime + v.takes/time.Duration(o.shrink),
		}
		if v.hasLimit() {
			c.Systems = []string{nameJetStream, nameRabbitMQ, nameRelayStream, nameEmbedded, nameRelaySQLite}
		}
		if v.synced {
			c.Systems = append(c.Systems, nameJetStreamSync)
		}
		if !c.Shrunk {
			c.leastRounds = fewRounds
		}
		if v.name == cellFleet { // its agents need seconds to connect
			c.rounds = someRounds
		}
		c = isolated(c, v.measure)
		if v.replicated {
			c.Systems, c.rounds = []string{nameJetStream, nameRabbitMQ}, someRounds
			c = replicated(c)
		}
		if v.returning != nil {
			c.takes /= time.Duration(o.rounds) // a system stores its traffic once
			c.open = func(_ context.Context, s *site, _ cell, rounds int) (stage, error) {
				return &returnStage{site: s, versus: v, rounds: rounds, stored: map[string]*traffic{}}, nil
			}
		}
		cells = append(cells, c)
	}
	return cells
}

func (v versus) measure(ctx context.Context, d *deployment) (outcome, error) {
	cpu := append(d.brokerProcesses(), clients)
	for _, server := range d.children {
		cpu = append(cpu, process{"server", func() int { return server.pid }})
	}
	var used map[string]time.Duration
	o, err := runTeam(ctx, d.sdk, v.payload, func(t *team) (outcome, error) {
		return v.workload(t, func(measured func() error) (time.Duration, error) {
			before := usageOf(cpu)
			defer func() { used = before.since(cpu) }()
			return d.stopwatch(ctx, d.system, v.name)(measured)
		})
	})
	o.CPU = used
	return o, err
}

// stopwatch returns a stopwatch that also profiles the gateway, if profiles are wanted.
func (s *site) stopwatch(ctx context.Context, system, cell string) stopwatch {
	return func(measured func() error) (time.Duration, error) {
		end, err := s.beginProfile(ctx, system, cell)
		if err != nil {
			return 0, err
		}
		took, err := wallClock(measured)
		return took, errors.Join(err, end())
	}
}

const aboutVersus = "Both systems run through their public Go SDKs, alternately, each round on empty storage. " +
	"The rounds of a returning agent share one run of the foreign traffic, and each has its own agent. Only the first follows the traffic directly. " +
	"The ratio is the baseline's time divided by the gateway's: above 1 the gateway is faster. " +
	"JetStream has one file stream, a durable filtered consumer for each agent, message ids and explicit acks. " +
	"The gateway has no rate limits, and 20 GiB of retention when an agent returns. All other settings are the defaults. " +
	"`dev` syncs before it confirms a message. JetStream by default does not; \"JetStream, sync\" syncs every write. " +
	"On three nodes, every stream of RabbitMQ and of JetStream has three replicas. " +
	"The limit is a bare gRPC relay that forwards each frame at once, and confirms it after the raw stream client or a synced SQLite commit has stored it. " +
	"It has no SDK, checks, message ids or acks, and never reads its log."

// backends are the gateway's two logs.
var backends = []struct{ system, title string }{{nameRabbitMQ, "RabbitMQ"}, {nameEmbedded, "dev"}}

func tookMillis(o *outcome) float64 { return float64(o.Took) / 1e6 }

// againstJetStream returns the figures of the comparisons.
func (r *report) againstJetStream() []row {
	var rows []row
	for _, v := range comparisons(1) {
		c := r.cell(v.name)
		add := func(backend, system, against, baseline string, target goal) {
			ours, theirs := r.rounds(v.name, system, tookMillis), r.rounds(v.name, baseline, tookMillis)
			w := compare(backend+": "+c.Title, "ms", ours, against, theirs)
			w.divide(theirs, ours)
			w.Target, w.Cell, w.System = c.judged(target), v.name, system
			rows = append(rows, w)
			if v.returning != nil && len(ours) > 1 && len(theirs) > 1 {
				first := compare("  the first round alone", "ms", ours[:1], against, theirs[:1])
				first.divide(theirs[:1], ours[:1])
				rows = append(rows, first)
			}
		}
		for _, b := range backends {
			add(b.title, b.system, "JetStream", nameJetStream, atLeast(v.target))
			if v.hasLimit() {
				add(b.title, b.system, "the limit", limits[b.system], atLeast(v.ofLimit))
				rows = append(rows, r.againstLimit(v.name, b.system)...)
			}
		}
		if v.synced {
			add("dev", nameEmbedded, "JetStream, sync", nameJetStreamSync, goal{})
		}
	}
	return rows
}

// againstLimit returns the figures that show where a gateway takes more time than its limit.
func (r *report) againstLimit(cell, system string) (rows []row) {
	add := func(measure, unit string, of func(*outcome) float64) {
		ours, theirs := r.rounds(cell, system, of), r.rounds(cell, limits[system], of)
		w := compare(measure, unit, ours, "the limit", theirs)
		w.divide(theirs, ours)
		rows = append(rows, w)
	}
	for _, role := range []string{"clients", "server", roleBroker} {
		add("  CPU per message: "+role, "µs", perMessage(role))
	}
	add("  until each first reply has its receipt", "ms", firstAfter(1))
	return rows
}
