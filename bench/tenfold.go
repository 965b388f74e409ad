package main

import (
	"context"
	"fmt"
	"time"
)

const (
	stalledReaders = 60
	stalledPayload = 32 << 10
	stalledBytes   = 3 << 20 // for each reader
	// ceilingStalled is the target of the memory growth with stalledReaders, in MiB.
	ceilingStalled = 100

	offlineAddresses = 10_000
	// offlineSample is how many of the offline agents connect.
	offlineSample = 20

	// ceilingReturn is the target of a returning agent's time with ten times the
	// foreign traffic, as a multiple of its time with the base traffic.
	ceilingReturn = 1.5
)

// tenfoldCells returns a cell at its base size and at ten times that size.
func tenfoldCells(o options, sized func(name string, size int) cell, base, large string, size int) []cell {
	size = shrunk(size, o.shrink)
	cells := []cell{sized(base, size), sized(large, 10*size)}
	for i := range cells {
		cells[i].Shrunk = o.shrink > 1
	}
	return cells
}

func stalledCells(o options) []cell {
	return tenfoldCells(o, stalledCell, cellStalled, cellStalled10x, stalledReaders)
}

func offlineCells(o options) []cell {
	return tenfoldCells(o, offlineCell, cellOffline, cellOffline10x, offlineAddresses)
}

// stalledCell measures how much the memory of `gateway dev` grows when connected
// readers do not read. Afterwards they read, and must receive every message.
func stalledCell(name string, readers int) cell {
	c := cell{
		Name: name, Title: fmt.Sprintf("%d stalled readers, 3 MiB each in 32 KiB messages", readers),
		Systems: []string{nameEmbedded}, rounds: 1, takes: 3*time.Second + time.Duration(readers)*40*time.Millisecond,
	}
	return isolated(c, func(ctx context.Context, d *deployment) (outcome, error) {
		m := &mute{mute: readers, bytes: stalledBytes, load: load{Payload: stalledPayload, Window: inFlight, Unacked: 256}}
		o, err := m.measureMute(ctx, d.systems[d.system].(*server).target, d.gateways[d.system].pid, d.stopwatch(ctx, d.system, name))
		o.Grown = o.Full * float64(readers)
		return o, err
	}, keepAll, "AETHER_SESSION_WRITE_TIMEOUT=1h") // the readers are blocked on purpose
}

// offlineCell sends one message to each of many addresses that have never
// connected. Then a sample of the agents connects, one after the other.
func offlineCell(name string, addresses int) cell {
	c := cell{
		Name: name, Title: fmt.Sprintf("%d offline addresses", addresses), Systems: []string{nameRabbitMQ, nameEmbedded},
		rounds: fewRounds, takes: deployTime + 3*time.Second + time.Duration(addresses)*50*time.Microsecond,
	}
	return isolated(c, func(ctx context.Context, d *deployment) (outcome, error) {
		return runTeam(ctx, d.sdk, 256, func(t *team) (outcome, error) {
			return toOffline(t, d.stopwatch(ctx, d.system, name), d.gateways[d.system].pid, membersNamed("offline", addresses))
		})
	})
}

func toOffline(t *team, timed stopwatch, pid int, offline []*member) (o outcome, err error) {
	sender := newMember("sender")
	if err := t.join(sender); err != nil {
		return o, err
	}
	before, err := settledMemory(t.ctx, pid)
	if err != nil {
		return o, err
	}
	o.Elapsed, err = timed(func() error {
		_, err := t.stream(sender, inFlight, func(i int) *member {
			if i == len(offline) {
				return nil
			}
			return offline[i]
		})
		return err
	})
	if err != nil {
		return o, err
	}
	after, err := settledMemory(t.ctx, pid)
	if err != nil {
		return o, err
	}
	o.Messages, o.Grown = uint64(len(offline)), float64(after-min(before, after))
	sample := min(offlineSample, len(offline))
	for i := range sample {
		m := offline[i*len(offline)/sample]
		began := time.Now()
		if err := t.join(m); err != nil {
			return o, err
		}
		if err := t.await(m, 1); err != nil {
			return o, err
		}
		o.Last = append(o.Last, time.Since(began))
	}
	return o, nil
}

func grownMiB(o *outcome) float64 { return o.Grown / (1 << 20) }

// stalledMemory returns the figure of stalled readers at the base size.
func (r *report) stalledMemory() []row {
	c, grown := r.cell(cellStalled), r.rounds(cellStalled, nameEmbedded, grownMiB)
	w := compare("dev: memory growth, "+c.Title, "MiB", grown, "", nil)
	w.Target, w.Cell, w.System, w.known = c.judged(noMore(ceilingStalled)), cellStalled, nameEmbedded, len(grown) > 0
	return []row{w}
}

const aboutTenfold = "Each figure is measured at ten times the size of its baseline, on empty storage. " +
	"One message goes to each offline address; a sample of those agents then connects."

// tenfold returns the figures at ten times the size, against those at the base size.
func (r *report) tenfold() []row {
	var rows []row
	for _, b := range backends {
		add := func(base, large, measure, unit string, of func(*outcome) float64, target goal) {
			c, values := r.cell(large), r.rounds(large, b.system, of)
			w := compare(fmt.Sprintf("%s: %s, %s", b.title, measure, c.Title), unit, values, "a tenth", r.rounds(base, b.system, of))
			w.Target, w.Cell, w.System, w.known = c.judged(target), large, b.system, len(values) > 0
			rows = append(rows, w)
		}
		add(cellReturn, cellReturn10x, "time to the last message", "ms", tookMillis, atMost(ceilingReturn))
		add(cellOffline, cellOffline10x, "send rate", "msg/s", throughput, goal{})
		add(cellOffline, cellOffline10x, "time from connect to message (p50)", "ms", lastAfter(0.5), goal{})
		add(cellOffline, cellOffline10x, "memory growth", "MiB", grownMiB, goal{})
		add(cellStalled, cellStalled10x, "memory growth", "MiB", grownMiB, goal{})
	}
	return rows
}
