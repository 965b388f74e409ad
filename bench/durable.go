package main

import "slices"

const (
	// defaultPath is the name of the cells of this file in the flag -cells.
	defaultPath = "durable"
	// nameCheckpointer is LangGraph with its own PostgreSQL checkpointer.
	nameCheckpointer = "checkpointer"
	// nameGraph is the same graph without any persistence.
	nameGraph   = "graph"
	nameRestate = "restate"
)

// durableWorks are the workloads of python/conversations.py: resumable calls to a pool, in conversations.
var durableWorks = []pythonWork{
	{"default-calls", "%d empty calls, 32 at a time", 480, "call", []string{nameRestate, nameDBOS, nameClaim}, []float64{1.5, 1.5}},
	{"default-latency", "an empty call, p50 of %d", 75, "call", []string{nameRestate, nameClaim}, []float64{1}},
	{"default-steps", "%d calls of ten empty steps, 32 at a time", 160, "call", []string{nameRestate, nameDBOS}, []float64{2, 4}},
	{"children", "a call with 100 children, p50 of %d", 5, "call", []string{nameRestate}, []float64{1.5}},
	{"turn", "a LangGraph chat turn, p50 of %d", 15, "turn", []string{nameCheckpointer, nameGraph}, []float64{0.6}},
	manyTurns,
}

var manyTurns = pythonWork{"turns", "%d LangGraph chat turns, 16 at a time", 80, "turn", []string{nameCheckpointer, nameGraph}, []float64{1}}

var durableNames = append(namesOf(durableWorks), cellFarTurns, cellEarlyTurn, cellLateTurn, cellPacedTurns, cellArgumentSteps, cellSleep, cellRest)

func durableCells(o options) []cell {
	var cells []cell
	for _, w := range durableWorks {
		w.size = shrunk(w.size, o.shrink)
		cells = append(cells, inShortRounds(w.cell(o, nameRabbitMQ), w.prepare))
	}
	return slices.Concat(cells, chatScaleCells(o), realisticCells(o), []cell{restCell(o)})
}

const aboutDurable = "Resumable calls from Python to a pool on `serve`, five in each conversation. Every system syncs before it answers. " +
	"The ratio is the peer's time divided by the gateway's: above 1 the gateway is faster. " +
	"A chat turn is a tool call with a result of 1 kB, and then 20 instant tokens. " +
	"Restate has a virtual object for each conversation and an idempotency key for each call, and its service runs on Hypercorn. " +
	"DBOS and LangGraph's checkpointer run in the caller's process, and store no stream. " +
	"Two baselines without a target show the floor. The bare graph stores nothing. The limit with a claim is a bare gRPC relay in Python with one synced commit. " +
	"The CPU time of each process stands beside that of the first peer, and the sum of all processes beside that of each baseline."
