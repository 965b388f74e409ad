package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	ossignal "os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// options are the command-line flags.
type options struct {
	full, quick                 bool
	rounds                      int
	roundsGiven                 bool
	warmup, throughput, latency time.Duration
	soak                        time.Duration
	rate, window, payload       int
	waiting, foreign            int // messages
	strangers, mute             int // sessions
	crowd                       int // users
	churn                       int // identities
	shrink                      int // divides the sizes of the isolated cells
	systems, cells, commits     []string
	binary, profile, json       string
	report                      string
	role                        string
}

// wants reports whether a name was selected. An empty selection means all.
func (o *options) wants(chosen []string, name string) bool {
	return len(chosen) == 0 || slices.Contains(chosen, name)
}

func parseFlags(args []string) (options, error) {
	var o options
	set := flag.NewFlagSet("bench", flag.ContinueOnError)
	set.BoolVar(&o.full, "full", false, "run all cells, with enough samples for a p99: about 90 minutes")
	set.BoolVar(&o.quick, "quick", false, "run all cells, with few samples: about 6 minutes")
	set.StringVar(&o.report, "report", "", "run all cells, and write the report to this file; with -cells or -systems, replace only their figures in it")
	set.IntVar(&o.rounds, "rounds", 0, "rounds per system (default 6, with -full 10, with -quick 1; at full size, the shortest cells have at least 20 and slow ones fewer, unless -cells names them)")
	set.DurationVar(&o.throughput, "throughput", 0, "duration of a saturated run (default 500ms, with -quick 1s)")
	set.DurationVar(&o.latency, "latency", 0, "duration of a fixed-rate run, per round (default 1.5s, with -full 2.55s, with -quick 2s)")
	set.DurationVar(&o.warmup, "warmup", 200*time.Millisecond, "warm-up time before each measurement")
	set.IntVar(&o.rate, "rate", 200, "messages per second in fixed-rate runs")
	set.IntVar(&o.window, "window", 1000, "maximum sends in flight per pair")
	set.IntVar(&o.payload, "payload", 256, "payload size in bytes")
	systems := set.String("systems", "", "a comma-separated subset of "+strings.Join(systemNames, ",")+" (default all; "+nameRelease+", the previous release, only with -full)")
	set.IntVar(&o.waiting, "waiting", 0, "backlog of the agent that reconnects, in messages (default 100000, with -quick 20000)")
	set.IntVar(&o.foreign, "foreign", 0, "unrelated messages in the log when first-time clients connect (default 200000, with -full 1000000)")
	set.IntVar(&o.strangers, "strangers", 200, "first-time clients that connect simultaneously")
	set.IntVar(&o.crowd, "crowd", 2000, "users who move to another gateway; each needs an open file in three processes")
	set.IntVar(&o.mute, "mute", 0, "sessions that do not read (default 100, with -quick 20)")
	set.IntVar(&o.churn, "churn", 0, "identities that connect and disconnect (default 5000, with -full 20000, with -quick 500)")
	set.IntVar(&o.shrink, "shrink", 0, "divide the sizes of the Python, JetStream, stalled and offline cells by this; only full size has targets (default 1, with -quick 50)")
	cells := set.String("cells", "", "a comma-separated subset of "+strings.Join(every, ",")+" (default "+strings.Join(usual, ",")+", with -full all); "+versusJetStream+" selects the comparisons with NATS JetStream from Go, "+fromPython+" those from Python, and "+defaultPath+" those of default calls and chat turns")
	set.Func("commits", "also run the gateways and Python SDKs of these comma-separated commits, in the cells that start their own servers", func(text string) error {
		o.commits = strings.Split(text, ",")
		return nil
	})
	set.StringVar(&o.binary, "gateway", "", "a gateway binary to measure, instead of building one")
	set.StringVar(&o.profile, "cpuprofile-gateway", "", "write CPU and heap profiles of the gateways, and CPU profiles of the clients, to this directory")
	set.StringVar(&o.json, "json", "", "also write the report to this file, as JSON")
	set.DurationVar(&o.soak, "soak", 0, "instead of the cells, stream answers for this long (10m or more), and fail unless the database and the gateway stop growing")
	set.StringVar(&o.role, "role", "", "internal: the role of a child process")
	if err := set.Parse(args); err != nil {
		return o, err
	}
	if set.NArg() > 0 {
		return o, fmt.Errorf("unexpected argument %q", set.Arg(0))
	}
	o.full = o.full || o.report != "" && !o.quick
	sizes := &usualSizes
	switch {
	case o.full && o.quick:
		return o, errors.New("-full and -quick are mutually exclusive")
	case o.full:
		sizes = &fullSizes
	case o.quick:
		sizes = &quickSizes
	}
	o.roundsGiven = o.rounds != 0
	o.fill(sizes)
	for _, n := range []int{o.rounds, o.rate, o.window, o.payload, o.waiting, o.foreign, o.strangers, o.crowd, o.mute, o.churn, o.shrink} {
		if n < 1 {
			return o, errors.New("rounds, rate, window, payload, shrink and numbers of messages, sessions and identities must be at least 1")
		}
	}
	var err error
	o.systems, err = list(*systems, systemNames...)
	if err != nil {
		return o, err
	}
	o.cells, err = list(*cells, append([]string{defaultPath, fromPython, versusJetStream}, every...)...)
	if slices.Contains(o.cells, cellConnects) {
		o.cells = append(o.cells, cellVisits)
	}
	if slices.Contains(o.cells, fromPython) {
		o.cells = append(o.cells, namesOf(pythonWorks)...)
	}
	if slices.Contains(o.cells, defaultPath) {
		o.cells = append(o.cells, durableNames...)
	}
	if slices.Contains(o.cells, versusJetStream) {
		o.cells = append(o.cells, versusNames...)
	}
	return o, err
}

// The default sizes of each kind of run.
var (
	usualSizes = options{rounds: someRounds, throughput: 500 * time.Millisecond, latency: 1500 * time.Millisecond, waiting: 100_000, foreign: 200_000, mute: 100, churn: 5000, shrink: 1}
	// A round of fullSizes at 200 messages per second is 510 samples: ten
	// are enough for a p99.
	fullSizes  = options{rounds: 10, throughput: 500 * time.Millisecond, latency: 2550 * time.Millisecond, waiting: 100_000, foreign: 1_000_000, mute: 100, churn: 20_000, shrink: 1}
	quickSizes = options{rounds: 1, throughput: time.Second, latency: 2 * time.Second, waiting: 20_000, foreign: 200_000, mute: 20, churn: 500, shrink: 50}
)

// fill applies the defaults.
func (o *options) fill(sizes *options) {
	o.rounds = cmp.Or(o.rounds, sizes.rounds)
	o.throughput = cmp.Or(o.throughput, sizes.throughput)
	o.latency = cmp.Or(o.latency, sizes.latency)
	o.waiting = cmp.Or(o.waiting, sizes.waiting)
	o.foreign = cmp.Or(o.foreign, sizes.foreign)
	o.mute = cmp.Or(o.mute, sizes.mute)
	o.churn = cmp.Or(o.churn, sizes.churn)
	o.shrink = cmp.Or(o.shrink, sizes.shrink)
}

// everything reports whether all cells are measured if none is named.
func (o *options) everything() bool { return o.full || o.quick }

// list parses a comma-separated list of names.
func list(text string, known ...string) ([]string, error) {
	if text == "" {
		return nil, nil
	}
	names := strings.Split(text, ",")
	for _, name := range names {
		if !slices.Contains(known, name) {
			return nil, fmt.Errorf("%q is not one of %s", name, strings.Join(known, ", "))
		}
	}
	return names, nil
}

func main() {
	o, err := parseFlags(os.Args[1:])
	if errors.Is(err, flag.ErrHelp) {
		return
	}
	if err == nil {
		err = dispatch(o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func dispatch(o options) error {
	if o.role != "" && o.role != nameRelease {
		return takeRole(o.role)
	}
	// The tests' servers postpone autovacuum, which would leave a long cell without the statistics that a user's database has.
	if err := os.Setenv("AETHER_TEST_AUTOVACUUM", "1"); err != nil {
		return err
	}
	ctx, cancel := ossignal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	if o.role == nameRelease {
		return serveRounds(ctx, o)
	}
	if o.soak > 0 {
		return soak(ctx, o)
	}
	return bench(ctx, o)
}

func bench(ctx context.Context, o options) (err error) {
	if o.profile != "" {
		if err := os.MkdirAll(o.profile, 0o755); err != nil {
			return err
		}
	}
	cells := plan(o)
	if len(cells) == 0 {
		return errors.New("nothing to measure: no cell has one of these systems")
	}
	r := report{Facts: gather(os.Args[1:]), Quick: o.quick, Unfinished: true}
	if o.report != "" && len(o.cells)+len(o.systems) > 0 {
		r.earlier, err = readDocument(o.report)
		if err != nil {
			return err
		}
	}
	if r.earlier != nil && (o.quick || o.shrink > 1) {
		return fmt.Errorf("only a run at full size can replace figures in %s", o.report)
	}

	fmt.Fprintf(os.Stderr, "building the servers; then measuring for about %s\n", duration(cells, o.rounds).Round(5*time.Second))
	s, err := openSite(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	if slices.ContainsFunc(cells, cell.needsNATS) {
		r.Facts.Versions["nats-server"], err = natsVersion()
		if err != nil {
			return err
		}
	}
	if slices.ContainsFunc(cells, cell.hasRelease) {
		s.release, err = buildRelease(ctx, filepath.Dir(s.dir))
		if err != nil {
			return err
		}
	}
	if err := s.buildCommits(ctx); err != nil {
		return err
	}
	save := func() error {
		r.Facts.Took = time.Since(r.Facts.Time)
		if o.report == "" {
			return nil
		}
		return r.write(o.report)
	}
	timed := slices.IndexFunc(cells, func(c cell) bool { return slices.Contains(memoryNames, c.Name) })
	if timed < 0 {
		timed = len(cells)
	}
	if err := s.measureAll(ctx, cells[:timed], &r, os.Stderr, save); err != nil {
		return err
	}
	r.Facts.LoadAfter = loadAverage()
	fmt.Fprintln(os.Stderr, "the timed cells are done; the rest needs no idle machine")
	if err := s.measureAll(ctx, cells[timed:], &r, os.Stderr, save); err != nil {
		return err
	}
	if err := s.explain(ctx, &r, save); err != nil {
		return err
	}
	r.Unfinished = false
	if err := save(); err != nil {
		return err
	}
	fmt.Print("\n", r.text())
	if o.json != "" {
		b, err := json.MarshalIndent(struct {
			Facts facts
			Rows  []row
		}{r.Facts, r.rows()}, "", "  ")
		if err != nil {
			return err
		}
		if err := os.WriteFile(o.json, b, 0o644); err != nil {
			return err
		}
	}
	if len(r.Failed) > 0 {
		return fmt.Errorf("%d cells failed", len(r.Failed))
	}
	if r.faulty() {
		return errors.New("messages were lost, duplicated, reordered or rejected: see the report")
	}
	return nil
}
