package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// runner runs the stages of one tier, and reports on them.
type runner struct {
	out io.Writer
	// logDir gets the whole output of each stage.
	logDir string
	// progressEvery is how often the runner names the running stages, because a cold compile is silent for minutes.
	progressEvery time.Duration

	tier  tier
	began time.Time

	mu       sync.Mutex // also guards out
	running  map[string]stage
	results  []string
	failures []string
}

// everything is the selection without ONLY.
const everything = "."

// run runs the stages that a regular expression selects. It returns errTestsFailed if one has failed.
func (r *runner) run(t tier, only string) error {
	t, err := selectStages(t, only)
	if err != nil {
		return err
	}
	err = os.MkdirAll(r.logDir, 0o755)
	if err != nil {
		return err
	}
	r.tier, r.began, r.running = t, time.Now(), map[string]stage{}

	done := make(chan struct{})
	var reporter sync.WaitGroup
	reporter.Go(func() { r.reportProgress(done) })
	if r.prepare() {
		r.runLanes()
	}
	close(done)
	reporter.Wait()
	return r.summarise()
}

// selectStages returns a tier with only the selected stages. A stage's exact name selects no other stage.
func selectStages(t tier, only string) (tier, error) {
	var names []string
	for _, s := range slices.Concat(t.stages, t.linters) {
		names = append(names, s.name)
	}
	if slices.Contains(names, only) {
		only = "^" + regexp.QuoteMeta(only) + "$"
	}
	selected, err := regexp.Compile(only)
	if err != nil {
		return t, fmt.Errorf("ONLY is not a regular expression: %w", err)
	}
	if !slices.ContainsFunc(names, selected.MatchString) {
		return t, fmt.Errorf("no stage of %s matches %q; its stages are %q", shellLine(t.command), only, names)
	}
	isLeftOut := func(s stage) bool { return !selected.MatchString(s.name) }
	t.stages = slices.DeleteFunc(slices.Clone(t.stages), isLeftOut)
	t.linters = slices.DeleteFunc(slices.Clone(t.linters), isLeftOut)
	return t, nil
}

func (r *runner) prepare() (passed bool) {
	for _, s := range r.tier.preparations {
		if !r.runStage(s, s.command) {
			return false
		}
	}
	return true
}

// runLanes runs every stage and linter, also after a failure.
func (r *runner) runLanes() {
	repeat := func(s stage) []string { return append(slices.Clone(r.tier.command), "ONLY="+s.name) }
	var all sync.WaitGroup
	all.Go(func() {
		for _, s := range r.tier.linters {
			r.runStage(s.inSpareTime(), repeat(s))
		}
	})
	queue := make(chan stage)
	for range r.tier.lanes {
		all.Go(func() {
			for s := range queue {
				r.runStage(s, repeat(s))
			}
		})
	}
	for _, s := range r.tier.stages {
		queue <- s
	}
	close(queue)
	all.Wait()
}

// runStage prints the result of a stage. whole is the command that repeats it.
func (r *runner) runStage(s stage, whole []string) (passed bool) {
	r.mu.Lock()
	r.running[s.name] = s
	r.mu.Unlock()
	began := time.Now()
	used, err := r.execute(s)

	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.running, s.name)
	verdict := "passed"
	if s.verbose {
		fmt.Fprintln(r.out, r.outputOf(s))
	}
	if err != nil {
		verdict = "FAILED"
		r.noteFailure(s, err, whole)
	}
	result := fmt.Sprintf("%5.0f s  %s: %s (%.0f s of processor time)", time.Since(began).Seconds(), s.name, verdict, used.Seconds())
	r.results = append(r.results, result)
	fmt.Fprintln(r.out, result)
	return err == nil
}

// execute returns the processor time of the command and of the descendants that it has waited for.
// It gives the command a file and not a pipe, which a process that a test has left behind would keep open.
func (r *runner) execute(s stage) (used time.Duration, err error) {
	log, err := os.Create(r.logOf(s))
	if err != nil {
		return 0, err
	}
	defer log.Close()
	cmd := exec.Command(s.command[0], s.command[1:]...)
	cmd.Env = slices.Concat(os.Environ(), r.tier.env, s.env)
	cmd.Stdout, cmd.Stderr = log, log
	err = cmd.Run()
	if ended := cmd.ProcessState; ended != nil {
		used = ended.UserTime() + ended.SystemTime()
	}
	if err != nil {
		return used, err
	}
	return used, s.checkSelection(r.outputOf(s))
}

var notInFileName = regexp.MustCompile(`\W+`)

func (r *runner) logOf(s stage) string {
	return filepath.Join(r.logDir, notInFileName.ReplaceAllString(strings.Join(r.tier.command[1:], " ")+" "+s.name, "-")+".log")
}

func (r *runner) outputOf(s stage) string {
	output, _ := os.ReadFile(r.logOf(s)) // execute reports a log that it cannot create
	return string(output)
}

// tierVariable matches a variable that changes what a test does. A repeated test builds its own gateway.
var tierVariable = regexp.MustCompile(`^AETHER_TEST_\w+=1$`)

func (r *runner) noteFailure(s stage, cause error, whole []string) {
	found := findings{output: r.outputOf(s)}
	if s.read != nil {
		found = s.read(found.output)
	}
	if !s.verbose {
		fmt.Fprintf(r.out, "==> %s: %v\n%s\n", s.name, cause, found.output)
	}
	env := slices.DeleteFunc(slices.Concat(r.tier.env, s.env), func(entry string) bool { return !tierVariable.MatchString(entry) })
	for _, f := range found.failures {
		r.failures = append(r.failures, f.name+": "+oneLine(cmp.Or(f.firstError, cause.Error()))+"\n    "+shellLine(slices.Concat(env, f.repeat)))
	}
	if len(found.failures) == 0 {
		reason := cause.Error()
		if !errors.Is(cause, errNotRun) {
			reason += ": " + found.output
		}
		r.failures = append(r.failures, s.name+": "+oneLine(reason)+"\n    "+shellLine(whole))
	}
}

func (r *runner) reportProgress(done <-chan struct{}) {
	ticker := time.NewTicker(r.progressEvery)
	defer ticker.Stop()
	for {
		select {
		case <-done:
			return
		case <-ticker.C:
			r.printRunning()
		}
	}
}

func (r *runner) printRunning() {
	r.mu.Lock()
	defer r.mu.Unlock()
	names := slices.Sorted(maps.Keys(r.running))
	for i, name := range names {
		s := r.running[name]
		passed := strings.Count("\n"+r.outputOf(s), "\nok  \t")
		if passed > 1 {
			names[i] += fmt.Sprintf(" (%d packages have passed)", passed)
		}
	}
	fmt.Fprintf(r.out, "==> after %.0f s, running: %s\n", time.Since(r.began).Seconds(), strings.Join(names, "; "))
}

// summarise prints the stages and the failures. The failures come last, because a CI service may show only the end.
func (r *runner) summarise() error {
	fmt.Fprintf(r.out, "\n==> stages\n%s\n%5.0f s  in all\n", strings.Join(r.results, "\n"), time.Since(r.began).Seconds())
	if len(r.failures) == 0 {
		return nil
	}
	fmt.Fprintf(r.out, "\n==> failed, each with the command that repeats it\n%s\n", strings.Join(r.failures, "\n"))
	return errTestsFailed
}
