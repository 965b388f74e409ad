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
	// Structures are the figures of Go benchmarks.
	Structures []row
	// Profiles are the CPU profiles of the missed targets.
	Profiles []profile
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
		{"Calls from Python", aboutPython, r.python()},
		{"Against NATS JetStream", aboutVersus, r.againstJetStream()},
		{"Ten times the size", aboutTenfold, r.tenfold()},
		{"Throughput", "Messages of 256 bytes at saturation. A message counts once it is stored, delivered and confirmed. `bound` is the throughput of `relay` and `raw` in series: 1/(1/relay + 1/raw).", r.throughputs()},
		{"Go SDK", "The saturated pair through the Go SDK, which gives every message an id, against the benchmark's batching client, which does not.", r.throughSDK()},
		{"Latency", "One sender and one receiver at a fixed rate. p50 is the median of the rounds' medians; p99 is taken over the samples of all rounds.", r.delays()},
		{"Two gateways", "Two gateway processes share one Redis, one database and one broker.", r.across()},
		{"Fan-out", "One agent sends to all agents of its workspace. `prepared` is a relay that encodes each message once, as a gRPC PreparedMsg, and sends it to every receiver in a loop.", r.fanouts()},
		{"Cost per message", "CPU time and allocations for each message of the saturated pair.", r.costs()},
		{"Reconnecting", "An offline agent reconnects and receives its backlog. First-time clients connect to a log full of unrelated messages.", append(r.returns(), r.arrivals()...)},
		{"Sessions", "", slices.Concat(r.memories(), r.stalledMemory(), r.connected(), r.churnRows())},
		{"HTTP proxy", "", r.proxied()},
		{"Rules, keys, progress, grants, tasks, launches", "", slices.Concat(r.decisions(), r.snapshots(), r.reported(), r.onBehalf(), r.tasked(), r.called(), r.begun())},
		{"Microbenchmarks", "Go benchmarks of single packages. Each ratio compares two benchmarks of the same run. `make model` checks the correctness of the rings, fair queues and trackers.", r.Structures},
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
	limit := bounds(relay, raw)
	many := r.rounds(cellMany, nameRelay, throughput)
	const unit = "msg/s"
	of := func(systems [2]string, cell, measure, against string, base []float64, existing, batches goal) []row {
		return r.both(systems, cell, measure, unit, throughput, against, base, [2]goal{existing, batches})
	}
	return slices.Concat(
		[]row{compare("relay, 1 → 1", unit, relay, "", nil), compare("raw, 1 → 1", unit, raw, "", nil), compare("bound, 1 → 1", unit, limit, "", nil)},
		of(gateways, cellOne, "gateway, 1 → 1", "bound", limit, atLeast(1.1), atLeast(2.5)),
		of(gateways, cellOne, "  the same, against relay", "relay", relay, goal{}, atLeast(1)),
		of(gateways, cellDefault, "  with 256 unacknowledged", "bound", limit, goal{}, goal{}),
		of(gateways, cellIDs, "  with message ids", "bound", limit, goal{}, goal{}),
		[]row{compare("relay, 8 → 8", unit, many, "", nil)},
		of(gateways, cellMany, "gateway, 8 → 8", "bound", bounds(many, raw), atLeast(1.5), atLeast(3.5)),
		of(gateways, cellMany, "  the same, against relay", "relay", many, goal{}, atLeast(1)),
		of(embeddeds, cellOne, "embedded, 1 → 1", "relay", relay, atLeast(0.6), atLeast(1.5)),
		of(embeddeds, cellDefault, "  with 256 unacknowledged", "relay", relay, goal{}, goal{}),
		of(embeddeds, cellIDs, "  with message ids", "relay", relay, goal{}, goal{}),
		of(embeddeds, cellMany, "embedded, 8 → 8", "relay", many, goal{}, goal{}),
	)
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
		title := r.rate(cell)
		relay := r.rounds(cell, nameRelay, oneWay(0.5))
		rows = append(rows, compare("relay, one way at "+title+", p50", "µs", relay, "", nil), compare("raw, one way at "+title+", p50", "µs", r.rounds(cell, nameRaw, oneWay(0.5)), "", nil))
		rows = append(rows, r.both(gateways, cell, "gateway, one way at "+title+", p50", "µs", oneWay(0.5), "relay", relay, same(atMost(ceilingP50)))...)
		rows = append(rows, r.both(embeddeds, cell, "embedded, one way at "+title+", p50", "µs", oneWay(0.5), "relay", relay, [2]goal{})...)
		slowest, n := r.pooled(cell, nameRelay, oneWays, 0.99)
		w := compare("relay, one way at "+title+", p99", "µs", slowest, "", nil)
		w.Samples = n
		rows = append(rows, w)
		for _, x := range []struct {
			name    string
			systems [2]string
			target  goal
		}{{"gateway", gateways, atMost(ceilingP99)}, {"embedded", embeddeds, goal{}}} {
			for i, system := range x.systems {
				values, n := r.pooled(cell, system, oneWays, 0.99)
				w := compare(x.name+", one way at "+title+", p99", "µs", values, "relay", slowest)
				w.Samples, w.Batches, w.Target, w.Cell, w.System = n, i == 1, x.target, cell, system
				rows = append(rows, w)
			}
		}
		confirm := r.rounds(cell, nameRaw, receipt(0.5))
		rows = append(rows, compare("raw, confirm at "+title+", p50", "µs", confirm, "", nil))
		rows = append(rows, r.both(gateways, cell, "gateway, receipt at "+title+", p50", "µs", receipt(0.5), "raw", confirm, same(atMost(ceilingReceipt)))...)
		rows = append(rows, r.both(embeddeds, cell, "embedded, receipt at "+title+", p50", "µs", receipt(0.5), "raw", confirm, [2]goal{})...)
	}
	return rows
}

// rate is a cell's rate, for names of figures.
func (r *report) rate(cell string) string {
	for _, result := range r.Results {
		if result.Cell.Name == cell {
			return fmt.Sprintf("%d/s", result.Cell.Load.Rate)
		}
	}
	return ""
}

// The targets for the gateway's CPU time per message, as multiples of the relay's, and for its
// allocations.
const (
	ceilingCPU           = 1.2
	ceilingCPUBatches    = 0.5
	ceilingAllocs        = 20
	ceilingAllocsBatches = 3
)

// perMessage is the CPU time in µs that a role used for each message.
func perMessage(role string) func(*outcome) float64 {
	return func(o *outcome) float64 { return ratio(float64(o.CPU[role])/1e3, float64(o.Messages)) }
}

// costs are CPU times and allocations per message, of the saturated pair.
func (r *report) costs() []row {
	per := perMessage
	relay := r.rounds(cellOne, nameRelay, per("server"))
	raw := r.rounds(cellOne, nameRaw, per("broker"))
	clients := r.rounds(cellOne, nameRelay, per("clients"))
	allocs := func(o *outcome) float64 { return o.Allocs }
	return slices.Concat(
		[]row{compare("CPU per message: relay", "µs", relay, "", nil)},
		r.both(gateways, cellOne, "CPU per message: gateway", "µs", per("server"), "relay", relay, [2]goal{atMost(ceilingCPU), atMost(ceilingCPUBatches)}),
		r.both(embeddeds, cellOne, "CPU per message: embedded", "µs", per("server"), "relay", relay, [2]goal{}),
		[]row{compare("CPU per message: broker with raw", "µs", raw, "", nil)},
		r.both(gateways, cellOne, "CPU per message: broker with gateway", "µs", per("broker"), "raw", raw, [2]goal{}),
		[]row{compare("CPU per message: clients of relay", "µs", clients, "", nil)},
		r.both(gateways, cellOne, "CPU per message: clients of gateway", "µs", per("clients"), "relay", clients, [2]goal{}),
		r.both(gateways, cellOne, "allocations per message: gateway", "", allocs, "", nil, [2]goal{noMore(ceilingAllocs), noMore(ceilingAllocsBatches)}),
		r.both(embeddeds, cellOne, "allocations per message: embedded", "", allocs, "", nil, [2]goal{}),
	)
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
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "measure\tvalue\tspread\tbaseline\tratio\ttarget\t")
	few := false
	for _, row := range r.rows() {
		name, base, times := row.Measure, "", ""
		if row.Batches {
			name += " (batches)"
		}
		if row.Base > 0 {
			base = row.Against + " " + amount(row.Base, row.Unit)
			times = quotient(row.Ratio)
		}
		if row.few() {
			few, name = true, name+" *"
		}
		fmt.Fprintf(w, "%s\t%s\t±%.0f %%\t%s\t%s\t%s\t%s\n", name, amount(row.Value, row.Unit), row.Spread*50, base, times, row.Target, row.verdict())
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
