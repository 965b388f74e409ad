package main

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// report holds the results of a run.
type report struct {
	Facts facts
	Quick bool
	// Unfinished reports that the run was interrupted.
	Unfinished bool
	Results    []result
	// Failed lists the cells that could not be measured, with the reasons.
	Failed []string
	// Profiles are the CPU profiles of the missed targets.
	Profiles []profile
	// earlier is the file that a run of selected cells or systems updates, or nil.
	earlier *document
}

func throughput(o *outcome) float64 { return o.perSecond() }

func oneWay(p float64) func(*outcome) float64 {
	return func(o *outcome) float64 { return float64(percentile(o.OneWay, p)) / 1e3 }
}

func receipt(p float64) func(*outcome) float64 {
	return func(o *outcome) float64 { return float64(percentile(o.Receipt, p)) / 1e3 }
}

// bounds is the bound of each round.
func bounds(relay, raw []float64) []float64 {
	var values []float64
	for i := range min(len(relay), len(raw)) {
		values = append(values, bound(relay[i], raw[i]))
	}
	return values
}

// sections are all figures, in the order of the report.
func (r *report) sections() []section {
	all := []section{
		{titleRelease, aboutRelease, r.againstRelease()},
		{"Default calls and chat turns", aboutDurable, r.python(durableWorks)},
		{"Chat turns at scale", aboutChatScale, r.chatScale()},
		{"Long chats, paced tokens, arguments and sleeps", aboutRealistic, r.realistic()},
		{"Triggers, rules and budgets", aboutFeatures, r.featureCosts()},
		{"Tool calls", aboutTools, r.toolCosts()},
		{"Lists of tools", aboutToolLists, r.toolLists()},
		{"Calls by HTTP", aboutRest, r.restCalls()},
		{"Calls from Python", aboutPython, r.python(pythonWorks)},
		{"Against NATS JetStream", aboutVersus, r.againstJetStream()},
		{"Streams that turn over", aboutTurnover, r.turnovers()},
		{"Cold backlogs", aboutColdReturn, r.coldReturns()},
		{"Quiet pools", aboutJobs, r.quietJobs()},
		{"Tasks beside River", aboutPoolTasks, r.againstRiver()},
		{"A coordinator's fan-out", aboutCoordinator, r.coordinators()},
		{"Tasks in TypeScript and Python", aboutTaskCPU, r.taskCPU()},
		{"Handlers that store a task or a dead letter", aboutHandlers, r.handlerCosts()},
		{"Ten times the size", aboutTenfold, r.tenfold()},
		{"Throughput", "The benchmark's own client sends batches of 256-byte messages at saturation. `gateway` is `serve`, and `embedded` is `dev`. A message counts once it is stored, delivered and confirmed. `bound` is the throughput of `relay` and `raw` in series: 1/(1/relay + 1/raw).", r.throughputs()},
		{"Latency", "One sender and one receiver at a fixed rate. p50 is the median of the rounds' medians; p99 is taken over the samples of all rounds.", r.delays()},
		{"Two gateways", "Two gateway processes share one Redis, one database and one broker.", r.across()},
		{"One to eight gateways", aboutGrowth, r.grown()},
		{"Fan-out", "One agent sends to all agents of its workspace. `prepared` is a relay that encodes each message once, as a gRPC PreparedMsg, and sends it to every receiver in a loop.", r.fanouts()},
		{"Reconnecting", "An offline agent reconnects and receives its backlog. First-time clients connect to a log full of unrelated messages.", append(r.returns(), r.arrivals()...)},
		{"Sessions", "", slices.Concat(r.memories(), r.idleCosts(), r.pageCosts(), r.stalledMemory(), r.connected(), r.visited(), r.moved(), r.churnRows())},
		{"Synced messages", aboutSynced, r.syncedTimes()},
		{"Launchers and progress reports", aboutLaunches, slices.Concat(r.launchTimes(), r.mailings(), r.hostCosts(), r.progressCosts())},
		{"Agents with a state", aboutObjects, append(r.objects(), r.wakes()...)},
		{"HTTP proxy", "", r.proxied()},
		{"Keys, grants, tasks, calls from Go, launches", "", slices.Concat(r.snapshots(), r.backendCosts(), r.onBehalf(), r.tasked(), r.called(), r.wakeUps(), r.expired(), r.begun())},
	}
	for i := range all {
		all[i].Rows = shown(all[i].Rows)
	}
	return slices.DeleteFunc(all, func(s section) bool { return len(s.Rows) == 0 })
}

// rows are all figures.
func (r *report) rows() []row {
	var rows []row
	for _, s := range r.sections() {
		rows = append(rows, s.Rows...)
	}
	return rows
}

// throughputs are the figures of saturated runs.
func (r *report) throughputs() []row {
	relay, raw := r.rounds(cellOne, nameRelay, throughput), r.rounds(cellOne, nameRaw, throughput)
	many, cpu := r.rounds(cellMany, nameRelay, throughput), perMessage("server")
	return []row{
		r.figure(nameRabbitMQ, cellOne, "1 → 1", "msg/s", throughput, "bound", bounds(relay, raw), atLeast(2.5)),
		r.figure(nameEmbedded, cellOne, "1 → 1", "msg/s", throughput, "relay", relay, atLeast(1.5)),
		r.figure(nameRabbitMQ, cellMany, "8 → 8", "msg/s", throughput, "bound", bounds(many, raw), atLeast(3.5)),
		r.figure(nameEmbedded, cellMany, "8 → 8", "msg/s", throughput, "relay", many, goal{}),
		r.figure(nameRabbitMQ, cellOne, "CPU per message", "µs", cpu, "relay", r.rounds(cellOne, nameRelay, cpu), atMost(0.5)),
		r.figure(nameEmbedded, cellOne, "CPU per message", "µs", cpu, "relay", r.rounds(cellOne, nameRelay, cpu), goal{}),
	}
}

// The targets of fixed-rate runs.
const (
	ceilingP50     = 1.2 // times the relay's
	ceilingP99     = 1.5
	ceilingReceipt = 2 // times raw's confirm
)

func oneWays(o *outcome) []time.Duration { return o.OneWay }

// delays are the figures of runs at a rate.
func (r *report) delays() []row {
	var rows []row
	for _, cell := range []string{cellPaced, cellFast} {
		at := fmt.Sprintf(" at %d/s, ", r.cell(cell).Load.Rate)
		relay, _ := r.pooled(cell, nameRelay, oneWays, 0.99)
		values, n := r.pooled(cell, nameRabbitMQ, oneWays, 0.99)
		p99 := compare("gateway, one way"+at+"p99", "µs", values, "relay", relay)
		p99.Samples, p99.Target, p99.Cell, p99.System = n, atMost(ceilingP99), cell, nameRabbitMQ
		rows = append(rows,
			r.figure(nameRabbitMQ, cell, "one way"+at+"p50", "µs", oneWay(0.5), "relay", r.rounds(cell, nameRelay, oneWay(0.5)), atMost(ceilingP50)),
			p99,
			r.figure(nameRabbitMQ, cell, "receipt"+at+"p50", "µs", receipt(0.5), "raw", r.rounds(cell, nameRaw, receipt(0.5)), atMost(ceilingReceipt)))
	}
	return rows
}

// perMessage is the CPU time in µs that a role used for each message.
func perMessage(role string) func(*outcome) float64 {
	return func(o *outcome) float64 { return ratio(float64(o.CPU[role])/1e3, float64(o.Messages)) }
}

// faulty reports whether a system has failed other than by being slow.
func (r *report) faulty() bool {
	for _, result := range r.Results {
		for _, rounds := range result.Rounds {
			if slices.ContainsFunc(rounds, func(o outcome) bool { return o.Faults.any() }) {
				return true
			}
		}
	}
	return false
}

// text is the report as it is printed.
func (r *report) text() string {
	var b strings.Builder
	b.WriteString(r.losses())
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "measure\tvalue\tspread\tbaseline\tratio\ttarget\t")
	few := false
	for _, row := range r.rows() {
		name, base, times := row.Measure, "", ""
		if row.Base > 0 {
			base = row.Against + " " + amount(row.Base, row.Unit)
			times = row.ratioText()
		}
		if row.few() {
			few, name = true, name+" *"
		}
		variation := "" // one round has none
		if row.Spread > 0 {
			variation = fmt.Sprintf("±%.0f %%", row.Spread*50)
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\t%s\n", name, amount(row.Value, row.Unit), variation, base, times, row.Target, row.verdict())
	}
	w.Flush()
	if few {
		fmt.Fprintf(&b, "* from fewer than %d samples: too few for a p99\n", enough)
	}
	b.WriteString("\n" + r.notes() + "\n" + r.Facts.String())
	return b.String()
}

// notes returns the results of the correctness checks.
func (r *report) notes() string {
	var b strings.Builder
	var messages, overslept, sends uint64
	for _, result := range r.Results {
		for _, name := range result.Cell.Systems {
			for _, o := range result.Rounds[name] {
				messages += o.Messages
				if result.Cell.Load.Rate > 0 {
					sends += o.Messages
					overslept += o.Overslept
				}
				if o.Faults.any() {
					fmt.Fprintf(&b, "FAULTS of %s in %q: %s\n", name, result.Cell.Title, o.Faults)
				}
			}
		}
	}
	for _, failure := range r.Failed {
		fmt.Fprintf(&b, "NOT MEASURED: %s\n", strings.ReplaceAll(failure, "\n", "; "))
	}
	if b.Len() == 0 {
		fmt.Fprintf(&b, "%d messages checked: none lost, duplicated, reordered or rejected\n", messages)
	}
	if overslept > 0 {
		fmt.Fprintf(&b, "%d of %d timed sends were more than 5 ms late: other work is loading the machine\n", overslept, sends)
	}
	return b.String()
}

// number writes a figure with about three digits.
func number(v float64) string {
	switch {
	case v >= 10_000:
		return fmt.Sprintf("%.0f k", v/1000)
	case v >= 100:
		return fmt.Sprintf("%.0f", v)
	case v >= 10:
		return fmt.Sprintf("%.1f", v)
	}
	return fmt.Sprintf("%.2f", v)
}

// amount is a figure with its unit; times get one that suits them.
func amount(v float64, unit string) string {
	units := []string{"ns", "µs", "ms", "s"}
	for i := slices.Index(units, unit); i >= 0 && i+1 < len(units) && v >= 1000; i++ {
		v, unit = v/1000, units[i+1]
	}
	return strings.TrimSpace(number(v) + " " + unit)
}

// quotient writes a ratio.
func quotient(v float64) string {
	if v > 0 && v < 0.01 {
		return fmt.Sprintf("%.2g", v)
	}
	return fmt.Sprintf("%.2f", v)
}

// micros rounds to microseconds, for display.
func micros(d time.Duration) time.Duration { return d.Round(time.Microsecond) }
