package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

const (
	cellColdReturn     = "cold-return"
	cellColdReturn1000 = "cold-return-1000"
	cellColdReturn10x  = "cold-return-10x"

	// coldBacklog is the number of messages for each agent.
	coldBacklog = 5
	// coldIndexing is the time in which a gateway stores the index of its newest messages.
	coldIndexing = 4 * time.Second
)

var coldReturnNames = []string{cellColdReturn, cellColdReturn1000, cellColdReturn10x}

const aboutColdReturn = "The gateway or JetStream restarts, and then all agents connect at once. Each has five messages of 1 KiB, and all of these lie evenly among consumed ones. " +
	"`streams.recent_bytes` is 1 MiB, which stands for a backlog that is older than the cache. Counts and CPU times are for one message, and include the connects. " +
	"The ratio is the gateway's figure divided by JetStream's. The clients' process also runs the proxy that counts the broker's bytes."

// coldReturn is the workload of agents that return together to backlogs that no cache holds.
type coldReturn struct {
	name            string
	agents, foreign int
}

func coldReturnCells(o options) (cells []cell) {
	add := func(name string, agents, foreign, rounds int, takes time.Duration, systems ...string) {
		w := coldReturn{name, shrunk(agents, o.shrink), shrunk(foreign, o.shrink)}
		cells = append(cells, isolated(cell{
			Name: name, Title: fmt.Sprintf("%d agents return after a restart, among %d messages", w.agents, w.foreign), Systems: systems,
			Shrunk: o.shrink > 1, rounds: rounds, takes: 2*deployTime + takes/time.Duration(o.shrink),
		}, w.measure, "AETHER_STREAMS_RECENT_BYTES=1MiB"))
	}
	add(cellColdReturn, 100, 200_000, fewRounds, 10*time.Second, nameJetStream, nameRabbitMQ)
	add(cellColdReturn1000, 1000, 200_000, 1, 20*time.Second, nameJetStream, nameRabbitMQ)
	add(cellColdReturn10x, 100, 2_000_000, 1, 200*time.Second, nameRabbitMQ)
	return cells
}

func (w coldReturn) measure(ctx context.Context, d *deployment) (outcome, error) {
	return runTeam(ctx, d.sdk, 1<<10, func(t *team) (outcome, error) {
		returners := membersNamed("returner", w.agents)
		if err := w.store(t, returners); err != nil {
			return outcome{}, err
		}
		cost, err := restartCold(ctx, d)
		if err != nil {
			return outcome{}, err
		}
		t.sdk = d.sdk
		server := d.children[0].pid
		before, beforeErr := settledMemory(ctx, server)
		o, err := cost.measure(ctx, w.name, w.agents*coldBacklog, func() error {
			return inLines(ctx, w.agents, w.agents, func(_ context.Context, i int) error {
				if err := t.connect(returners[i]); err != nil {
					return err
				}
				return t.await(returners[i], coldBacklog)
			})
		})
		after, afterErr := memoryOf(server)
		o.Grown = float64(after - min(before, after))
		return o, errors.Join(err, beforeErr, afterErr)
	})
}

// store makes the returners known, writes the log, and leaves all agents offline.
func (w coldReturn) store(t *team, returners []*member) error {
	t.members = slices.Clone(returners)
	err := inLines(t.ctx, visitLines, w.agents, func(_ context.Context, i int) error {
		return errors.Join(t.connect(returners[i]), t.disconnect(returners[i]))
	})
	if err != nil {
		return err
	}
	sender, busy := newMember("sender"), membersNamed("busy", others)
	if err := t.join(append([]*member{sender}, busy...)...); err != nil {
		return err
	}
	own, all := 0, w.agents*coldBacklog
	_, err = t.stream(sender, inFlight, func(i int) *member {
		switch foreign := i - own; {
		case own < all && foreign >= w.foreign*own/all:
			own++
			return returners[own%w.agents]
		case foreign < w.foreign:
			return busy[foreign%len(busy)]
		}
		return nil
	})
	if err == nil {
		err = t.awaitAll(busy...)
	}
	for _, m := range t.members {
		err = errors.Join(err, t.disconnect(m))
	}
	return err
}

// restartCold restarts the server of a deployment on its data.
func restartCold(ctx context.Context, d *deployment) (*costMeter, error) {
	js, isJetStream := d.sdk.(*jetStream)
	if !isJetStream {
		time.Sleep(coldIndexing / time.Duration(d.options.shrink))
		return newCostMeter(ctx, d)
	}
	d.end(d.children[0])
	server, err := d.startNATS(ctx, nameJetStream, "", "")
	if err != nil {
		return nil, err
	}
	js.url = "nats://" + server.addr
	return newCostMeter(ctx, d)
}

var (
	coldTime  = headline{"time", "ms", tookMillis}
	coldBytes = headline{"read from the broker", "kB", func(o *outcome) float64 {
		return ratio(float64(o.Traffic.FromBroker)/1e3, float64(o.Messages))
	}}
	coldLogins = headline{"broker logins for 100 messages", "", func(o *outcome) float64 {
		return ratio(100*float64(o.Traffic.Logins), float64(o.Messages))
	}}
)

// coldReturns returns the figures of the cells. The larger cells are judged against the previous release.
func (r *report) coldReturns() (rows []row) {
	for _, name := range coldReturnNames {
		var bytes, logins, cpu goal
		if name == cellColdReturn {
			bytes, logins, cpu = noMore(120), noMore(10), atMost(4)
		}
		rows = append(rows, r.costRow(name, coldTime, goal{}), r.costRow(name, coldBytes, bytes), r.costRow(name, coldLogins, logins),
			r.costRow(name, headline{"memory growth", "MiB", grownMiB}, goal{}))
		rows = append(rows, r.cpuRows(name, cpu)...)
	}
	return rows
}
