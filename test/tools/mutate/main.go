// Command mutate plants a sample of small faults in the Go code, and lists those that the tests do not catch.
// docs/internals/mutation.md describes it.
//
//	scripts/go.sh run ./test/tools/mutate -since main -count 10 internal/acl
//
// It changes no file of the working tree. A survivor does not make it fail, because some faults are harmless.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
)

type options struct {
	since, then string
	paths       []string
	count       int
	seed        uint64
	guarded     bool
}

func main() {
	var o options
	flag.StringVar(&o.since, "since", "", "plant faults only in the lines that have changed since this commit")
	flag.IntVar(&o.count, "count", 25, "the number of faults")
	flag.Uint64Var(&o.seed, "seed", 1, "the seed of the sample")
	flag.StringVar(&o.then, "then", "", "the packages whose tests run after those of a fault's own package, separated by spaces")
	flag.BoolVar(&o.guarded, "guarded", false, "run only the unit tests of a fault's own package, and of those only the ones that reach the fault")
	flag.Parse()
	o.paths = flag.Args()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	root, err := os.Getwd()
	if err == nil {
		err = run(ctx, root, o, os.Stdout)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutate:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, root string, o options, out io.Writer) error {
	if o.since == "" && len(o.paths) == 0 {
		return errors.New("select the code with SINCE=commit, ONLY=paths or both")
	}
	if o.count < 1 {
		return errors.New("COUNT must be at least 1")
	}
	scratch, err := os.MkdirTemp("", "mutate")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	m := &module{root: root, scratch: scratch}
	err = m.writeOverlay(nil)
	if err != nil {
		return err
	}
	further, err := m.testedPackages(ctx, strings.Fields(o.then)...)
	if err != nil {
		return err
	}
	candidates, err := m.candidates(ctx, o)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "==> planting %d of %d possible faults, with seed %d\n", min(o.count, len(candidates)), len(candidates), o.seed)
	faults, err := m.plant(ctx, candidates, o.count)
	if err != nil {
		return err
	}
	if len(faults) == 0 {
		return errors.New("the selected lines have no condition or statement that can take a fault")
	}

	e := &experiment{module: m, out: out}
	for _, f := range faults {
		e.findings = append(e.findings, &finding{fault: f})
	}
	own := ownRound
	if o.guarded {
		own = guardedRound
	}
	err = e.testOwnPackages(ctx, own)
	if err == nil {
		err = e.testFurther(ctx, further)
	}
	if err != nil {
		for _, f := range e.uncaught() {
			fmt.Fprintln(out, "undecided", f.fault)
		}
		return err
	}
	e.report()
	return nil
}
