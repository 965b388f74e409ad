package main

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// cell is one measurement: a load that is applied to some systems in turn, for several rounds.
type cell struct {
	Name    string
	Title   string
	Load    load
	Systems []string
	// Aside lists the systems that a run of all cells omits, to save time.
	Aside   []string
	Foreign int // messages to other addresses, where they matter
	// Isolated cells start their own servers and take their own profiles.
	Isolated bool
	// Shrunk reports that the cell runs below the size that its targets apply to.
	Shrunk bool
	// isNew marks a cell whose feature the previous release lacks. The code that needs it is in a file new_*.go.
	isNew bool
	// open prepares the cell's resources and its measurement; nil runs the load on each system. Setup
	// and takes estimate the duration of that preparation and of one round of one system.
	open         func(ctx context.Context, s *site, c cell, rounds int) (stage, error)
	setup, takes time.Duration
	// rounds caps the cell's number of rounds; 0 means the run's default.
	rounds int
	// leastRounds is the cell's minimum number of rounds.
	leastRounds int
	// minor lists the systems that run only in the first fifth of the rounds.
	minor []string
}

// turnsOf is a system's number of rounds in a run with the given default.
func (c *cell) turnsOf(system string, rounds int) int {
	if slices.Contains(c.minor, system) {
		return max(c.turns(rounds)/5, 1)
	}
	return c.turns(rounds)
}

// turns is the cell's number of rounds in a run with the given default.
func (c *cell) turns(rounds int) int {
	rounds = max(rounds, c.leastRounds)
	if c.rounds > 0 {
		return min(c.rounds, rounds)
	}
	return rounds
}

// judged returns a target if it applies at the cell's size, or else none.
func (c cell) judged(target goal) goal {
	if c.Shrunk {
		return goal{}
	}
	return target
}

func (c cell) needsNATS() bool {
	return slices.Contains(c.Systems, nameJetStream) || slices.Contains(c.Systems, nameJetStreamSync)
}

// stage is a cell's own way of measuring its systems.
type stage interface {
	// run measures a system once. The rounds count from 0.
	run(ctx context.Context, system string, round int) (outcome, error)
	close() error
}

// result holds the rounds of a cell, by system.
type result struct {
	Cell   cell
	Rounds map[string][]outcome
}

// Names of the cells.
const (
	cellOne    = "one"
	cellMany   = "many"
	cellPaced  = "paced"
	cellFast   = "fast"
	cellFanout = "fanout"
	// Those below run only when they are named, or with -full.
	cellTwo       = "two"
	cellForeign   = "foreign"
	cellReconnect = "reconnect"
	cellStrangers = "strangers"
	cellMute      = "mute"
	cellChurn     = "churn"
	cellKeys      = "keys"
	cellGrants    = "grants"
	cellTasks     = "tasks"
	cellCalls     = "calls"
	cellAnswers   = "answers"
	cellStarts    = "starts"
	cellConnects  = "connects"
	cellHTTP      = "http"
	// The isolated cells.
	cellSmall         = "small"
	cellLarge         = "large"
	cellDialogue      = "dialogue"
	cellFleet         = "fleet"
	cellSenders4      = "senders-4"
	cellSenders32     = "senders-32"
	cellConnections32 = "connections-32"
	cellReturn        = "return"
	cellReturn10x     = "return-10x"
	cellStalled       = "stalled"
	cellStalled10x    = "stalled-10x"
	cellOffline       = "offline"
	cellOffline10x    = "offline-10x"
	// These run on three nodes.
	cellLargeReplicated    = "large-replicated"
	cellDialogueReplicated = "dialogue-replicated"
)

// usual are the cells of a run that names none.
var usual = []string{cellOne, cellMany, cellPaced}

// versusNames are the cells that compare the gateway with JetStream.
var versusNames = []string{
	cellSmall, cellLarge, cellDialogue, cellLargeReplicated, cellDialogueReplicated, cellFleet, cellSenders4, cellSenders32, cellConnections32, cellReturn, cellReturn10x,
}

// launchNames are the cells of launchers, hosts and progress reports.
var launchNames = []string{cellLaunch, cellReports, cellMailing, cellMailing10x, cellHostMemory, cellHostLaunch, cellHostState}

// every lists all cells.
var every = slices.Concat(durableNames, featureNames, []string{cellTool, cellToolLists}, namesOf(pythonWorks), versusNames, []string{cellOffline, cellOffline10x, cellExpiry, cellSleepers, cellIdle, cellPages, cellVisits, cellGrowth}, coldReturnNames, jobsNames, poolTaskNames, coordinatorNames, taskCPUNames, []string{cellHandlerTasks, cellDeadLetters, cellKeyWrites, cellTaskPages}, launchNames, objectNames(), wakeNames, []string{cellSynced}, turnoverNames, crowdNames, usual, []string{
	cellFast, cellFanout, cellHTTP, cellTwo, cellForeign, cellReconnect, cellConnects, cellStrangers, cellGrants, cellTasks, cellCalls, cellAnswers, cellStarts, cellKeys,
}, memoryNames)

// memoryNames are the cells that judge only memory. They run last, because they need no idle
// machine.
var memoryNames = []string{cellStalled, cellStalled10x, cellMute, cellChurn}

// fastRate is in messages per second.
const fastRate = 5000

// plan lists the cells.
func plan(o options) []cell {
	saturated := load{Pairs: 1, Payload: o.payload, Window: o.window, Unacked: max(o.window, 1000), Warmup: o.warmup, Duration: o.throughput}
	many := saturated
	many.Pairs = 8
	paced := saturated
	paced.Rate, paced.Duration = o.rate, o.latency
	fast := paced
	fast.Rate = fastRate
	fast.Duration = max(o.latency/4, 500*time.Millisecond) // as many samples, in less time
	cells := []cell{
		{Name: cellOne, Title: "1 → 1, saturated", Load: saturated, Systems: []string{nameRelay, nameRabbitMQ, nameRaw, nameEmbedded}},
		{Name: cellMany, Title: "8 → 8, saturated", Load: many, Systems: []string{nameRelay, nameRabbitMQ, nameEmbedded}},
		{Name: cellPaced, Title: fmt.Sprintf("1 → 1, %d msg/s", o.rate), Load: paced, Systems: []string{nameRelay, nameRabbitMQ, nameRaw}},
		{Name: cellFast, Title: fmt.Sprintf("1 → 1, %d msg/s", fastRate), Load: fast, Systems: []string{nameRelay, nameRabbitMQ, nameRaw}},
		fanoutCell(saturated), httpCell(), twoCell(o, saturated), foreignCell(saturated),
		reconnectCell(o, saturated), connectsCell(saturated), strangersCell(o, saturated), grantsCell(),
		// These leave many rows in the database, which would affect later cells.
		tasksCell(), callsCell(), answersCell(), startsCell(), keysCell(),
	}
	// The timed isolated cells run first, while no shared server competes with them.
	cells = slices.Concat(durableCells(o), featureCells(o), []cell{toolCell(o), toolListsCell(o)}, pythonCells(o, pythonWorks, nameRabbitMQ, nameEmbedded),
		versusCells(o), offlineCells(o), []cell{expiryCell(o), sleepersCell(o), idleCell(o), pagesCell(o), visitsCell(o), growthCell(o)}, coldReturnCells(o), jobsCells(o), poolTaskCells(o), coordinatorCells(o), taskCPUCells(o), handlerCells(o), backendCells(o),
		[]cell{launchCell(o), reportsCell(o)}, mailingCells(o), hostCells(o), objectCells(o), wakeCells(o), []cell{syncedCell(o)}, turnoverCells(o), crowdCells(o), cells, stalledCells(o), []cell{muteCell(o, saturated), churnCell(o, saturated)})
	names := o.cells
	all := o.everything() && len(names) == 0
	if len(names) == 0 && !all {
		names = usual
	}
	var chosen []cell
	for _, c := range cells {
		if !o.wants(names, c.Name) {
			continue
		}
		var systems []string
		for _, name := range c.Systems {
			if o.wants(o.systems, name) && !(all && len(o.systems) == 0 && slices.Contains(c.Aside, name)) {
				systems = append(systems, name)
			}
		}
		c.Systems = systems
		if all {
			c.shorten()
		} else if o.roundsGiven && !slices.Contains(memoryNames, c.Name) {
			c.leastRounds = min(c.leastRounds, fewRounds)
			c.rounds = 0 // except for memory, where an earlier round would distort the next
		}
		withRelease := slices.Contains(o.systems, nameRelease) || o.full && len(o.systems) == 0
		if i := slices.Index(systems, c.subject()); i >= 0 && withRelease && !c.isNew {
			c.Systems = slices.Insert(systems, i+1, nameRelease)
		}
		for _, commit := range o.commits {
			if c.Isolated && c.subject() == nameRabbitMQ {
				c.Systems = append(c.Systems, commitPrefix+commit)
			}
		}
		if len(systems) > 0 {
			chosen = append(chosen, c)
		}
	}
	return chosen
}

// betweenRuns is the estimated time for connecting and disconnecting.
const betweenRuns = 200 * time.Millisecond

// duration estimates how long the plan takes.
func duration(cells []cell, rounds int) time.Duration {
	var d time.Duration
	for _, c := range cells {
		if c.open == nil {
			c.takes = c.Load.Warmup + c.Load.Duration + betweenRuns
		}
		d += c.setup
		if c.hasRelease() {
			d += c.setup
		}
		for _, system := range c.Systems {
			d += time.Duration(c.turnsOf(system, rounds)) * c.takes
		}
	}
	return d
}

// brief formats an outcome as one line.
func (o *outcome) brief() string {
	text := fmt.Sprintf("%8.0f msg/s", o.perSecond())
	switch {
	case len(o.Tokens) > 0:
		return fmt.Sprintf("token p50 %v, p99 %v", micros(percentile(o.Tokens, 0.5)), micros(percentile(o.Tokens, 0.99)))
	case len(o.BySDK) > 0:
		return fmt.Sprintf("p50 %v by HTTP, %v by the SDK", micros(percentile(o.RoundTrips, 0.5)), micros(percentile(o.BySDK, 0.5)))
	case o.Streamed > 0:
		return fmt.Sprintf("p50 %v, %.0f MB/s", micros(percentile(o.RoundTrips, 0.5)), o.Streamed/1e6)
	case o.Tasks > 0:
		return fmt.Sprintf("%.0f tasks/s", o.Tasks)
	case o.Granted > 0:
		return fmt.Sprintf("%.0f msg/s under a grant, %.0f without", o.Granted, o.Ungranted)
	case o.Starts > 0:
		return fmt.Sprintf("%.0f launches/s", o.Starts)
	case len(o.Keyed) > 0:
		return fmt.Sprintf("p50 %v with %d keys, %v without any", micros(percentile(o.Keyed, 0.5)), manyKeys, micros(percentile(o.Keyless, 0.5)))
	case o.Before.Memory > 0:
		return fmt.Sprintf("%s before, %s after; %.0f identities/s", kibibytes(float64(o.Before.Memory)), kibibytes(float64(o.After.Memory)), o.perSecond())
	case o.IdleCPU > 0:
		text = fmt.Sprintf("%v of CPU time per session and second", o.IdleCPU)
	case o.Took > 0:
		text = micros(o.Took).String()
	case o.Grown > 0:
		text = fmt.Sprintf("memory grew by %.0f MiB", grownMiB(o))
	case o.Idle > 0:
		text = fmt.Sprintf("%s per session, %s more when stalled", kibibytes(o.Idle), kibibytes(o.Full))
	case len(o.First) > 0:
		text = fmt.Sprintf("first message p50 %v, max %v", micros(percentile(o.First, 0.5)), micros(percentile(o.First, 1)))
		if o.Elapsed > 0 {
			text += fmt.Sprintf("; %.0f msg/s", o.perSecond())
		}
	case len(o.OneWay) > 0:
		text = fmt.Sprintf("one way p50 %v, receipt p50 %v, %d samples", micros(percentile(o.OneWay, 0.5)), micros(percentile(o.Receipt, 0.5)), len(o.OneWay))
	}
	if o.Faults.any() {
		text += "  FAULTS: " + o.Faults.String()
	}
	return text
}
