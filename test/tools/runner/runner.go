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
	phases, err := selectStages(t, only)
	if err != nil {
		return err
	}
	err = os.MkdirAll(r.logDir, 0o755)
	if err != nil {
		return err
	}
	if only != everything {
		t.leftOut = strings.TrimSpace(fmt.Sprintf("ONLY has selected a part of \"make %s\".\n%s", t.target, t.leftOut))
	}
	t.env = slices.Concat(t.env, []string{strict})
	r.tier, r.began, r.running = t, time.Now(), map[string]stage{}

	done := make(chan struct{})
	var reporter sync.WaitGroup
	reporter.Go(func() { r.reportProgress(done) })
	if r.prepare() {
		for _, lanes := range phases {
			r.runPhase(lanes)
		}
	}
	close(done)
	reporter.Wait()
	return r.summarise()
}

// selectStages returns the phases of a tier with only the selected stages. A stage's exact name selects no other stage.
func selectStages(t tier, only string) ([]phase, error) {
	var names []string
	for _, s := range slices.Concat(slices.Concat(t.phases...)...) {
		names = append(names, s.name)
	}
	if !t.selectsTests && slices.Contains(names, only) {
		only = "^" + regexp.QuoteMeta(only) + "$"
	}
	selected, err := regexp.Compile(only)
	if err != nil {
		return nil, fmt.Errorf("ONLY is not a regular expression: %w", err)
	}
	if !t.selectsTests && !slices.ContainsFunc(names, selected.MatchString) {
		return nil, fmt.Errorf("no stage of make %s matches %q; its stages are %q", t.target, only, names)
	}
	phases := make([]phase, len(t.phases))
	for i, lanes := range t.phases {
		for _, stages := range lanes {
			var kept lane
			for _, s := range stages {
				if t.selectsTests {
					s.command = slices.Concat(s.command, []string{"-run", only})
				}
				if t.selectsTests || selected.MatchString(s.name) {
					kept = append(kept, s)
				}
			}
			phases[i] = append(phases[i], kept)
		}
	}
	return phases, nil
}

func (r *runner) prepare() (passed bool) {
	for _, s := range r.tier.preparations {
		if !r.runStage(s, s.command) {
			return false
		}
	}
	return true
}

func (r *runner) runPhase(lanes phase) {
	var all sync.WaitGroup
	for _, stages := range lanes {
		all.Go(func() {
			for _, s := range stages {
				whole := []string{"make", r.tier.target}
				if !r.tier.selectsTests {
					whole = append(whole, "ONLY="+s.name)
				}
				r.runStage(s, whole)
			}
		})
	}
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
	return filepath.Join(r.logDir, r.tier.target+"-"+notInFileName.ReplaceAllString(s.name, "-")+".log")
}

func (r *runner) outputOf(s stage) string {
	output, _ := os.ReadFile(r.logOf(s)) // execute reports a log that it cannot create
	return string(output)
}

// tierVariable matches a variable that decides which tests run. A repeated test builds its own gateway.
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
		if s.packages > 1 {
			passed := strings.Count("\n"+r.outputOf(s), "\nok  \t")
			names[i] += fmt.Sprintf(" (%d of %d have passed)", passed, s.packages)
		}
	}
	fmt.Fprintf(r.out, "==> after %.0f s, running: %s\n", time.Since(r.began).Seconds(), strings.Join(names, "; "))
}

// summarise prints the stages and the failures. .ci/run finds both lists by their headings.
func (r *runner) summarise() error {
	fmt.Fprintf(r.out, "\n==> stages\n%s\n%5.0f s  in all\n", strings.Join(r.results, "\n"), time.Since(r.began).Seconds())
	if r.tier.leftOut != "" {
		fmt.Fprintf(r.out, "\n%s\n", r.tier.leftOut)
	}
	if len(r.failures) == 0 {
		return nil
	}
	fmt.Fprintf(r.out, "\n==> failed, each with the command that repeats it\n%s\n", strings.Join(r.failures, "\n"))
	return errTestsFailed
}
