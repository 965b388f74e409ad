package main

import (
	"fmt"
	"time"
)

const (
	cellPacedTurns    = "paced-turns"
	cellArgumentSteps = "argument-steps"
	cellSleep         = "sleep"
)

// realisticCells measure what instant tokens and empty steps hide.
func realisticCells(o options) []cell {
	newCell := func(name, title string, size, rounds int, systems ...string) cell {
		work := pythonWork{name: name, size: shrunk(size, o.shrink)}
		return inShortRounds(cell{
			Name: name, Title: fmt.Sprintf(title, work.size), Systems: systems,
			Shrunk: o.shrink > 1, rounds: rounds, takes: 2 * time.Second,
		}, work.prepare)
	}
	return []cell{
		newCell(cellPacedTurns, "%d chat turns of 100 tokens 20 ms apart, 16 at a time", 32, fewRounds, nameRabbitMQ, nameCheckpointer),
		newCell(cellArgumentSteps, "%d calls of ten steps with 50 messages, 32 at a time", 160, someRounds, nameRabbitMQ, nameRestate),
		newCell(cellSleep, "lateness of a sleep of 200 ms, p50 of %d", 3, someRounds, nameRabbitMQ),
	}
}

const aboutRealistic = "Against a peer, the ratio is the peer's figure divided by the gateway's. The agent's CPU time stands beside that of the checkpointer's one process. " +
	"The lateness of a sleep is the time of the whole call on an idle gateway, less the 200 ms."

// realistic returns the figures of realisticCells, and that of a long conversation against the peer.
func (r *report) realistic() []row {
	against := func(measure, unit, cell, peer string, own, other func(*outcome) float64, target goal) row {
		ours, theirs := r.rounds(cell, nameRabbitMQ, own), r.rounds(cell, peer, other)
		w := compare(measure+r.cell(cell).Title, unit, ours, baselineTitles[peer], theirs)
		w.divide(theirs, ours)
		w.Target = r.cell(cell).judged(target)
		return w
	}
	agent, caller := perMessage("agent"), perMessage("caller")
	sleep := compare(r.cell(cellSleep).Title, "ms", r.rounds(cellSleep, nameRabbitMQ, tookMillis), "", nil)
	sleep.Target = r.cell(cellSleep).judged(noMore(50))
	return []row{
		against("CPU of the agent per turn: ", "µs", cellLateTurn, nameCheckpointer, agent, caller, atLeast(1)),
		against("CPU of the agent per turn: ", "µs", cellPacedTurns, nameCheckpointer, agent, caller, atLeast(0.75)),
		against("", "ms", cellArgumentSteps, nameRestate, tookMillis, tookMillis, goal{}),
		compare("  CPU of the agent per call", "µs", r.rounds(cellArgumentSteps, nameRabbitMQ, agent), "empty steps", r.rounds("default-steps", nameRabbitMQ, agent)),
		sleep,
	}
}
