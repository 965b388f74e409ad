package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
)

const (
	cellFarTurns  = "turns-far"
	cellEarlyTurn = "turn-20"
	cellLateTurn  = "turn-200"
	// databaseDelay is added to each round trip in cellFarTurns.
	databaseDelay = time.Millisecond
)

// chatScaleCells measure chat turns with a distant database, and in a long conversation.
func chatScaleCells(o options) []cell {
	turns := manyTurns
	turns.size = shrunk(turns.size, o.shrink)
	far := inShortRounds(cell{
		Name: cellFarTurns, Title: fmt.Sprintf(turns.title+", PostgreSQL %v away", turns.size, databaseDelay),
		Systems: []string{nameRabbitMQ}, Shrunk: o.shrink > 1, rounds: someRounds, takes: 3 * time.Second,
	}, func(ctx context.Context, d *deployment) (roundFunc, error) {
		if err := d.delayDatabase(ctx, databaseDelay); err != nil {
			return nil, err
		}
		return turns.prepare(ctx, d)
	})
	around := func(name string, turn int, peers ...string) cell {
		work := pythonWork{name: "long-chat", size: shrunk(turn, o.shrink)}
		return inShortRounds(cell{
			Name: name, Title: fmt.Sprintf("the turns around turn %d of a conversation", work.size),
			Systems: append([]string{nameRabbitMQ, nameGraph}, peers...), Shrunk: o.shrink > 1,
			rounds: roundsPerDeployment, setup: 20 * time.Second, takes: time.Second,
		}, work.prepare)
	}
	return []cell{far, around(cellEarlyTurn, 20), around(cellLateTurn, 200, nameCheckpointer)}
}

// delayDatabase restarts the gateway with a proxy that adds a delay on its way to PostgreSQL.
func (d *deployment) delayDatabase(ctx context.Context, delay time.Duration) error {
	database := d.services.database
	direct := fmt.Sprintf("127.0.0.1:%d", database.Port())
	var proxy *faultproxy.Proxy
	if err := caught(func() { proxy = faultproxy.New(&d.services.host, direct) }); err != nil {
		return err
	}
	proxy.DelayUp(delay)
	return d.restart(ctx, nameRabbitMQ, "AETHER_POSTGRES_URL="+strings.Replace(database.URL(), direct, proxy.Addr(), 1))
}

const aboutChatScale = "A proxy in the benchmark's process delays each request to PostgreSQL; its own CPU time counts against the gateway. " +
	"The CPU time of a turn in a long conversation comes from the 40 turns around it, in ten rounds of four. " +
	"The turns that a core carries are those of the cell `turns`, divided by the CPU time of the process."

// chatScale returns the figures of chatScaleCells, and the capacity that manyTurns shows.
func (r *report) chatScale() []row {
	of := func(cell string, figure func(*outcome) float64) []float64 {
		return r.rounds(cell, nameRabbitMQ, figure)
	}
	rate := func(o *outcome) float64 { return ratio(float64(o.Messages), o.Took.Seconds()) }
	far := compare(r.cell(cellFarTurns).Title, "/s", of(cellFarTurns, rate), "loopback", of(manyTurns.name, rate))
	far.Target = r.cell(cellFarTurns).judged(atLeast(0.8))
	rows := []row{far}
	var capacities []row
	for _, p := range []struct {
		role, title string
		growth      goal
	}{{roleDatabase, "PostgreSQL", atMost(2)}, {"server", "the gateway", atMost(2)}, {"agent", "the agent", goal{}}} {
		late := compare("CPU of "+p.title+" at turn 200", "µs", of(cellLateTurn, perMessage(p.role)), "turn 20", of(cellEarlyTurn, perMessage(p.role)))
		late.Target = r.cell(cellLateTurn).judged(p.growth)
		rows = append(rows, late)
		perCore := func(o *outcome) float64 { return ratio(float64(o.Messages), o.CPU[p.role].Seconds()) }
		capacities = append(capacities, compare("chat turns that one core of "+p.title+" carries", "/s", of(manyTurns.name, perCore), "", nil))
	}
	bare := func(cell string) []float64 { return r.rounds(cell, nameGraph, perMessage("caller")) }
	rows = append(rows, compare("CPU of the bare graph at turn 200", "µs", bare(cellLateTurn), "turn 20", bare(cellEarlyTurn)))
	return append(rows, capacities...)
}
