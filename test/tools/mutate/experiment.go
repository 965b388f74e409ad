package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"
)

// A finding is the verdict on a fault so far.
type finding struct {
	fault   *fault
	verdict verdict
	// failedIn names the package and the test behind the verdicts uncertain and caught.
	failedIn string
}

func (f *finding) String() string {
	switch f.verdict {
	case unreached:
		return fmt.Sprintf("SURVIVED  %s (no test reaches this case)", f.fault)
	case survived:
		return fmt.Sprintf("SURVIVED  %s", f.fault)
	case uncertain:
		return fmt.Sprintf("UNCERTAIN %s (%s fails irregularly)", f.fault, f.failedIn)
	default:
		return fmt.Sprintf("caught    %s (%s)", f.fault, f.failedIn)
	}
}

// An experiment runs tests against the planted faults, and prints each catch.
type experiment struct {
	module   *module
	out      io.Writer
	findings []*finding
}

// suitesElsewhere names the package that runs the shared test suite of another one.
var suitesElsewhere = map[string]string{"internal/store/tables": "internal/store/sqlite"}

// testOwnPackages runs the tests of each fault's package, or of the nearest one above it that has tests.
func (e *experiment) testOwnPackages(ctx context.Context, r round) error {
	tested, err := e.module.testedPackages(ctx, "./...")
	if err != nil {
		return err
	}
	byPackage := map[string][]*finding{}
	for _, f := range e.findings {
		dir := path.Dir(f.fault.file.path)
		for dir != "." && !slices.Contains(tested, dir) {
			dir = path.Dir(dir)
		}
		if slices.Contains(tested, dir) {
			byPackage[dir] = append(byPackage[dir], f)
		}
		if other := suitesElsewhere[dir]; slices.Contains(tested, other) {
			byPackage[other] = append(byPackage[other], f)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(byPackage)) {
		err := e.testPackage(ctx, dir, r, byPackage[dir])
		if err != nil {
			return err
		}
	}
	return nil
}

// testFurther runs the tests of further packages against the faults that are not yet caught.
func (e *experiment) testFurther(ctx context.Context, dirs []string) error {
	for _, dir := range dirs {
		open := e.uncaught()
		if len(open) == 0 {
			break
		}
		err := e.testPackage(ctx, dir, furtherRound, open)
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *experiment) uncaught() []*finding {
	return slices.DeleteFunc(slices.Clone(e.findings), func(f *finding) bool { return f.verdict == caught })
}

func (e *experiment) testPackage(ctx context.Context, dir string, r round, findings []*finding) error {
	fmt.Fprintf(e.out, "==> %s (faults: %d)\n", dir, len(findings))
	baselines, err := e.module.baselines(ctx, dir, r)
	if err != nil {
		return err
	}
	for _, b := range baselines {
		for _, f := range findings {
			if f.verdict == caught || !slices.Contains(b.reached, f.fault.id()) {
				continue
			}
			v, failedTest, err := r.judge(b, func(test string, faultOn bool, limit time.Duration) (result, error) {
				id := allOff
				if faultOn {
					id = f.fault.id()
				}
				return b.suite.execute(ctx, limit, id, runFlag(test))
			})
			if err != nil {
				return err
			}
			if v > f.verdict {
				f.verdict, f.failedIn = v, strings.TrimSpace(dir+" "+failedTest)
			}
			if v == caught {
				fmt.Fprintln(e.out, f)
			}
		}
	}
	return nil
}

// report lists the faults that are not caught, and the totals.
func (e *experiment) report() {
	open := e.uncaught()
	slices.SortFunc(open, func(a, b *finding) int {
		return cmp.Or(cmp.Compare(a.fault.file.path, b.fault.file.path), a.fault.index-b.fault.index)
	})
	fmt.Fprintln(e.out)
	for _, f := range open {
		fmt.Fprintln(e.out, f)
	}
	counts := map[verdict]int{}
	for _, f := range e.findings {
		counts[f.verdict]++
	}
	fmt.Fprintf(e.out, "%d planted, %d caught, %d survived, %d uncertain\n",
		len(e.findings), counts[caught], counts[unreached]+counts[survived], counts[uncertain])
}
