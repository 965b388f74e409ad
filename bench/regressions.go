package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

const titleRelease = "Against the previous release"

const aboutRelease = "The previous release runs the same workloads with its own gateway and SDKs, in the same rounds as the working tree. " +
	"Above 1 the working tree is better: it is faster, or needs less CPU time or memory. Only the rounds that both have run count. " +
	"A figure below the target is unclear, unless its whole interval is below it."

// floorRelease is the target of every figure against the previous release, except that of dead letters.
const floorRelease = 0.95

// headline is a figure by which two releases are compared. More is better if the unit is a rate.
type headline struct {
	name, unit string
	of         func(*outcome) float64
}

func p50Micros(samples []time.Duration) float64 { return float64(percentile(samples, 0.5)) / 1e3 }

func headlines(cell string) []headline {
	roundTrip := headline{"HTTP call, p50", "µs", func(o *outcome) float64 { return p50Micros(o.RoundTrips) }}
	switch cell {
	case cellOne, cellMany, cellFanout, cellReconnect, cellConnects, cellOffline, cellOffline10x, cellSleepers:
		return []headline{{"rate", "/s", throughput}}
	case cellPaced, cellFast, cellTwo:
		return []headline{{"one way, p50", "µs", oneWay(0.5)}}
	case cellEarlyTurn, cellLateTurn, cellPacedTurns:
		return []headline{{"CPU of the agent", "µs", perMessage("agent")}}
	case cellLarge, cellDialogue, cellLargeReplicated, cellDialogueReplicated, "children":
		return []headline{{"time", "ms", tookMillis}, {"CPU of the gateway", "µs", perMessage("server")}}
	case cellManyTokens:
		return []headline{{"time", "ms", tookMillis}, {"CPU of all processes", "µs", allProcesses}}
	case cellIdle:
		return []headline{{"CPU of the gateway", "µs", idleMicros}}
	case cellToolLists:
		return []headline{{"stored bytes", "kB", storedKB}, {"time", "ms", tookMillis}}
	case cellForeign:
		return []headline{{"CPU of the second gateway", "µs", perMessage(roleSecond)}}
	case cellGrowth:
		return growthHeadlines()
	case cellRest:
		return []headline{roundTrip, {"Go SDK, p50", "µs", func(o *outcome) float64 { return p50Micros(o.BySDK) }}}
	case cellHTTP:
		return []headline{roundTrip, {"download", "MB/s", func(o *outcome) float64 { return o.Streamed / 1e6 }}}
	case cellColdReturn, cellColdReturn1000, cellColdReturn10x:
		return []headline{coldTime, coldBytes}
	case cellJobs, cellJobs100:
		return []headline{jobStatements, jobCPU}
	case cellTaskSingle, cellTaskSingleTwo:
		return []headline{taskTrips, {"time", "ms", tookMillis}}
	case cellDeadLetters:
		return []headline{allServersCPU}
	case cellReports:
		return []headline{{"statements for a report", "", statementsPerReport(phaseTenTasks)}}
	case cellStrangers, cellLaunch:
		return []headline{{"first message, p50", "ms", firstAfter(0.5)}}
	case cellHostMemory:
		return []headline{{"memory of an agent", "KiB", hostedKiB}}
	case cellHostLaunch:
		return []headline{{"CPU of the gateway", "µs", perMessage("server")}}
	case cellWakeBurst:
		return []headline{slowestRequest}
	case cellHostState:
		return []headline{{"key writes for a message", "", keyWritesPerMessage}}
	case cellTasks, cellCalls:
		return []headline{{"rate", "/s", func(o *outcome) float64 { return o.Tasks }}}
	case cellExpiry:
		return []headline{{"deleted", "/s", func(o *outcome) float64 { return o.Deleted }}}
	case cellGrants:
		return []headline{{"rate", "/s", func(o *outcome) float64 { return o.Granted }}}
	case cellStarts:
		return []headline{{"rate", "/s", func(o *outcome) float64 { return o.Starts }}}
	case cellAnswers:
		return []headline{{"token, p50", "µs", func(o *outcome) float64 { return p50Micros(o.Tokens) }}}
	case cellKeys:
		return []headline{{"snapshot, p50", "µs", func(o *outcome) float64 { return p50Micros(o.Keyed) }}}
	case cellStalled, cellStalled10x:
		return []headline{{"memory growth", "MiB", grownMiB}}
	case cellMute:
		return []headline{{"idle session", "KiB", func(o *outcome) float64 { return o.Idle / (1 << 10) }}}
	case cellChurn:
		return []headline{{"memory", "MiB", func(o *outcome) float64 { return float64(o.After.Memory) / (1 << 20) }}}
	}
	return []headline{{"time", "ms", tookMillis}}
}

// againstRelease returns the headlines of the cells in which the previous release or another commit has run.
func (r *report) againstRelease() (rows []row) {
	for _, result := range r.Results {
		for _, system := range slices.Sorted(maps.Keys(result.Rounds)) {
			if title, ok := otherVersion(system); ok {
				rows = append(rows, r.againstVersion(result.Cell, system, title)...)
			}
		}
	}
	return shown(rows)
}

// losses lists the figures that are worse than the previous release's, beyond their noise. It is empty if no other
// version has run at a size that has targets.
func (r *report) losses() string { return lossesIn(r.linesOf(r.againstRelease())) }

func lossesIn(lines []tableLine) string {
	var judged int
	var lost, single string
	for _, l := range lines {
		version, _, _ := strings.Cut(l.baseline, " ")
		item := fmt.Sprintf("- %s: %s of %s\n", l.measure, l.ratio, version)
		switch hasInterval := strings.Contains(l.ratio, " to "); {
		case l.verdict == "":
			continue
		case l.verdict == missed:
			lost += item
		case l.verdict == unclear && !hasInterval:
			single += item
		}
		judged++
	}
	if judged == 0 {
		return ""
	}
	text := fmt.Sprintf("None of the %d comparisons with the previous release has an interval below %.2f.\n\n", judged, floorRelease)
	if lost != "" {
		text = fmt.Sprintf("Of the %d comparisons with the previous release, these are losses, because their whole interval is below %.2f:\n\n%s\n", judged, floorRelease, lost)
	}
	if single != "" {
		text += fmt.Sprintf("These are below %.2f in a single round, which gives no interval. Repeat them:\n\n%s\n", floorRelease, single)
	}
	return text
}

func (r *report) againstVersion(c cell, system, title string) (rows []row) {
	for _, h := range headlines(c.Name) {
		ours, theirs := r.rounds(c.Name, c.subject(), h.of), r.rounds(c.Name, system, h.of)
		rounds := min(len(ours), len(theirs))
		w := compare(fmt.Sprintf("`%s`: %s (rounds: %d)", c.Name, h.name, rounds), h.unit, ours[:rounds], title, theirs)
		if !strings.HasSuffix(h.unit, "/s") {
			w.divide(theirs, ours)
		}
		floor := floorRelease
		if c.Name == cellDeadLetters {
			floor = floorDeadLetters
		}
		w.Target = c.judged(goal{AtLeast: floor, ByInterval: true})
		rows = append(rows, w)
	}
	return rows
}

// subject returns the system of a cell that the previous release also runs, or "".
func (c *cell) subject() string {
	for _, name := range []string{nameRabbitMQ, nameEmbedded, nameHTTPJoin} {
		if slices.Contains(c.Systems, name) {
			return name
		}
	}
	return ""
}
