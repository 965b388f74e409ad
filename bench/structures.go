package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// benchmark holds the results of a Go benchmark by unit: "ns/op", "allocs/op", or a custom one.
type benchmark map[string]float64

// suite selects benchmarks of a package. Their setup is in that package.
type suite struct {
	folder, pkg, pattern, time string
}

// suites lists the benchmarks in the report.
var suites = []suite{
	{"wire", "subject", "^BenchmarkMatch$", ""},
	{"acl", "policy", "^BenchmarkParseDecideMatch$", ""},
	{"router", "delivery/fairqueue", "^Benchmark(PushPop|Push|Fairness)$", ""},
	{"router", "delivery/ring", "^BenchmarkPublish$", ""},
	{"router", "delivery/tracker", "^BenchmarkFirst$", ""},
	{"router", "delivery/tracker", "^BenchmarkLeave$", "10x"},
}

// cellInside stands for the Go benchmarks in a row. The row's system is the benchmark's
// package and name, such as "subject.Match/HasPrefix".
const cellInside = "inside"

// suiteOf returns the suite of one benchmark, given with its package.
func suiteOf(name string) suite {
	pkg, name, _ := strings.Cut(name, ".")
	one := suite{pkg: pkg, pattern: "^Benchmark" + strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^") + "$"}
	top, _, _ := strings.Cut(name, "/")
	for _, s := range suites {
		if s.pkg != pkg {
			continue
		}
		one.folder = s.folder
		if regexp.MustCompile(s.pattern).MatchString("Benchmark" + top) {
			one.time = s.time
		}
	}
	return one
}

// run returns the output of the suite's benchmarks. flags go to `go test`.
func (s suite) run(ctx context.Context, time string, flags ...string) ([]byte, error) {
	root, err := productDir(ctx)
	if err != nil {
		return nil, err
	}
	args := []string{"test", path.Join(module, "internal", s.folder, s.pkg), "-vet=off", "-ldflags=-w", "-run", "^$", "-bench", s.pattern, "-benchmem", "-benchtime", cmp.Or(s.time, time)}
	cmd := exec.CommandContext(ctx, filepath.Join(root, "scripts", "go.sh"), append(args, flags...)...)
	cmd.Dir = root
	out, err := cmd.CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("benchmarks of %s: %w\n%s", s.pkg, err, out)
	}
	return out, nil
}

// structures runs the benchmarks, each suite some rounds, so that a benchmark and
// its baseline take turns.
func structures(ctx context.Context, time string, rounds int) ([]row, error) {
	runs := map[string][]benchmark{}
	for _, s := range suites {
		for range rounds {
			out, err := s.run(ctx, time)
			if err != nil {
				return nil, err
			}
			for name, b := range parseBenchmarks(out) {
				runs[s.pkg+"."+name] = append(runs[s.pkg+"."+name], b)
			}
		}
	}
	found := map[string]benchmark{}
	for name, list := range runs {
		found[name] = medians(list)
	}
	return inside(found), nil
}

// medians has for each unit the median of the rounds, of which there is at least one.
func medians(rounds []benchmark) benchmark {
	b := benchmark{}
	for unit := range rounds[0] {
		var values []float64
		for _, round := range rounds {
			values = append(values, round[unit])
		}
		b[unit] = median(values)
	}
	return b
}

// parseBenchmarks parses the output of `go test -bench`. It removes the processor count from each
// name.
func parseBenchmarks(out []byte) map[string]benchmark {
	found := map[string]benchmark{}
	scanner := bufio.NewScanner(bytes.NewReader(out))
	for scanner.Scan() {
		words := strings.Fields(scanner.Text())
		if len(words) < 4 || !strings.HasPrefix(words[0], "Benchmark") {
			continue
		}
		name := strings.TrimPrefix(words[0], "Benchmark")
		if i := strings.LastIndexByte(name, '-'); i > 0 {
			if _, err := strconv.Atoi(name[i+1:]); err == nil {
				name = name[:i]
			}
		}
		b := benchmark{}
		for i := 2; i+1 < len(words); i += 2 {
			if v, err := strconv.ParseFloat(words[i], 64); err == nil {
				b[words[i+1]] = v
			}
		}
		found[name] = b
	}
	return found
}

// inside are the figures of benchmarks, by package and name.
func inside(found map[string]benchmark) []row {
	const ns, allocs = "ns/op", "allocs/op"
	best := func(name string) float64 { return cmp.Or(found[name]["best-ns"], found[name][ns]) }
	var rows []row
	compared := func(measure, of, against, base string, target goal) {
		w := compare(measure, "ns", []float64{best(of)}, against, []float64{best(base)})
		w.Target, w.Cell, w.System = target, cellInside, of
		rows = append(rows, w)
	}
	none := func(name string) {
		if b, ok := found[name]; ok {
			rows = append(rows, row{Measure: "  allocations", Value: b[allocs], Target: noMore(0), Cell: cellInside, System: name, known: true})
		}
	}
	slowest := ""
	for name := range found {
		if strings.HasPrefix(name, "subject.Match/") && !strings.HasSuffix(name, "/HasPrefix") && (slowest == "" || found[name][ns] > found[slowest][ns]) {
			slowest = name
		}
	}
	compared("matching a filter of six segments, the slowest of four", slowest, "HasPrefix", "subject.Match/HasPrefix", atMost(10))
	none(slowest)
	compared("parse an address, decide, match a subject", "policy.ParseDecideMatch", "", "", goal{})
	none("policy.ParseDecideMatch")
	compared("fair queue: push and pop, 5,000 principals", "delivery/fairqueue.PushPop/principals=5000", "1 principal", "delivery/fairqueue.PushPop/principals=1", atMost(3))
	none("delivery/fairqueue.PushPop/principals=5000")
	compared("fair queue: push with eviction, 5,000 principals", "delivery/fairqueue.Push/evicting/principals=5000", "no eviction", "delivery/fairqueue.Push/roomy/principals=5000", atMost(3))
	none("delivery/fairqueue.Push/evicting/principals=5000")
	if b, ok := found["delivery/fairqueue.Fairness"]; ok {
		rows = append(rows, row{Measure: "fair queue: Jain index by bytes, 100 principals, 1 KiB and 64 KiB mixed", Value: b["jain"], Target: goal{AtLeast: 0.99, Own: true}, Cell: cellInside, System: "delivery/fairqueue.Fairness"})
	}
	compared("ring: a message to 1,000 readers", "delivery/ring.Publish/ring", "a channel per reader", "delivery/ring.Publish/channels", atMost(1./50))
	compared("tracked sends: register and acknowledge, FIRST", "delivery/tracker.First", "", "", goal{})
	none("delivery/tracker.First")
	compared("tracked sends: a receiver leaves with 1,000 of 100,000 open", "delivery/tracker.Leave/leave", "full scan", "delivery/tracker.Leave/scan", atMost(1./20))
	return shown(rows)
}
