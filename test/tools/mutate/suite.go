package main

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	// baselineLimit bounds a run without a fault.
	baselineLimit = 20 * time.Minute
	// withLimits runs a command with 4 GiB, and with the seconds of processor time in its first argument, because a
	// fault can make a loop allocate or compute without end.
	withLimits = `ulimit -d 4194304 2>/dev/null; ulimit -t "$1" 2>/dev/null; shift; exec "$@"`
	// maxOutput bounds the bytes that a result keeps. The rest is dropped.
	maxOutput = 1 << 20
)

// A round says how the tests of a package run.
type round struct {
	oneByOne bool
	// tags are the build tags of the test program.
	tags string
	// patience is the time that a test with a fault may take beyond five times its usual time.
	patience time.Duration
}

// reportsHang leaves a test the minute in which it reports a hang itself.
const reportsHang = 90 * time.Second

var (
	// A package's own tests run together, because they may share servers and wait in parallel.
	ownRound = round{tags: "integration", patience: reportsHang}
	// A guarded package has many faults, and many quick tests that need neither a server nor real time.
	// So only the tests that reach a fault run against it, and the tests that start whole gateways are left out.
	guardedRound = round{oneByOne: true, patience: 10 * time.Second}
	// Further tests run one by one, because few of them reach any one fault.
	furtherRound = round{oneByOne: true, tags: "integration", patience: reportsHang}
)

// A suite is the test program of one package, with all planted faults.
type suite struct {
	module       *module
	dir, program string
	round        round
	// mostCPU is the processor time of the costliest baseline. Unlike a duration, it does not depend on the machine's load.
	mostCPU time.Duration
}

// A result is the outcome of one run of a suite.
type result struct {
	passed bool
	// failedTest is empty after a timeout, or a crash outside a test's own goroutine.
	failedTest string
	took, cpu  time.Duration
	output     string
}

// A baseline is a run that has passed with all faults off.
type baseline struct {
	suite *suite
	// test is empty for all tests of the suite.
	test string
	took time.Duration
	// reached has the ids of the faults that would have made a difference. The tests cannot catch any other.
	reached []string
}

// timeLimit returns when a run counts as hung.
func (r round) timeLimit(withoutFault time.Duration) time.Duration {
	return r.patience + 5*withoutFault
}

// baselines builds a package's tests, and runs them with all faults off. The quickest baseline comes first.
func (m *module) baselines(ctx context.Context, dir string, r round) ([]baseline, error) {
	s := &suite{module: m, dir: dir, round: r, program: filepath.Join(m.scratch, "programs", dir, "suite.test")}
	_, err := m.output(ctx, "go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-tags", r.tags, "-o", s.program, "./"+dir)
	if err != nil {
		return nil, err
	}
	tests := []string{""}
	if r.oneByOne {
		listing, err := s.execute(ctx, baselineLimit, allOff, "-test.list=.")
		if err != nil || !listing.passed {
			return nil, cmp.Or(err, fmt.Errorf("cannot list the tests of %s:\n%s", dir, listing.output))
		}
		tests = testName.FindAllString(listing.output, -1)
	}
	all := make([]baseline, len(tests))
	for i, test := range tests {
		all[i], err = s.baseline(ctx, test)
		if err != nil {
			return nil, err
		}
	}
	slices.SortFunc(all, func(a, b baseline) int { return cmp.Compare(a.took, b.took) })
	return all, nil
}

var (
	testName    = regexp.MustCompile(`(?m)^(Test|Fuzz|Example)\w*$`)
	failureLine = regexp.MustCompile(`^--- FAIL: (\w+)`)
)

func (s *suite) baseline(ctx context.Context, test string) (baseline, error) {
	r, err := s.execute(ctx, baselineLimit, allOff, runFlag(test))
	if err == nil && !r.passed { // one failure on a loaded machine should not end a long run
		r, err = s.execute(ctx, baselineLimit, allOff, runFlag(test))
	}
	if err != nil || !r.passed {
		return baseline{}, cmp.Or(err, fmt.Errorf("the tests of %s fail without a fault:\n%s", s.dir, r.output))
	}
	s.mostCPU = max(s.mostCPU, r.cpu)
	b := baseline{suite: s, test: test, took: r.took}
	files, err := os.ReadDir(s.module.reachedPath())
	for _, file := range files {
		b.reached = append(b.reached, file.Name())
	}
	return b, err
}

func runFlag(test string) string {
	if test == "" {
		return "-test.run="
	}
	return "-test.run=^" + test + "$"
}

// execute runs the test program until it ends, a test fails or the limit passes. A failed test is not an error.
func (s *suite) execute(ctx context.Context, limit time.Duration, faultID, selection string) (result, error) {
	temporary, err := os.MkdirTemp("", "m") // a killed test does not remove its files
	if err != nil {
		return result{}, err
	}
	defer os.RemoveAll(temporary)
	err = os.Chmod(temporary, 0o711) // a server may run as another user
	if err == nil {
		err = s.module.switchOn(faultID)
	}
	if err != nil {
		return result{}, err
	}
	running, kill := context.WithTimeout(ctx, limit)
	defer kill()
	cpuLimit := "unlimited"
	if faultID != allOff {
		cpuLimit = fmt.Sprint(int((5*time.Second + 5*s.mostCPU).Seconds()))
	}
	command := s.module.command(running, "sh", "-c", withLimits, "sh", cpuLimit, s.program,
		"-test.failfast", "-test.paniconexit0", selection)
	command.Dir = filepath.Join(s.module.root, s.dir)
	command.Env = append(command.Env, "TMPDIR="+temporary)
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) }
	pipe, err := command.StdoutPipe()
	if err != nil {
		return result{}, err
	}
	command.Stderr = command.Stdout
	context.AfterFunc(running, func() { _ = pipe.Close() }) // a test's child process may keep it open
	began := time.Now()
	err = command.Start()
	if err != nil {
		return result{}, err
	}
	var r result
	var output strings.Builder
	for lines := bufio.NewReader(pipe); ; {
		line, _, err := lines.ReadLine()
		if err != nil {
			break
		}
		if output.Len() < maxOutput {
			fmt.Fprintf(&output, "%s\n", line)
		}
		if failure := failureLine.FindSubmatch(line); failure != nil && r.failedTest == "" {
			r.failedTest = string(failure[1])
			kill() // failfast does not stop parallel tests
		}
	}
	r.passed = command.Wait() == nil
	r.took, r.output = time.Since(began), output.String()
	r.cpu = command.ProcessState.UserTime() + command.ProcessState.SystemTime()
	return r, ctx.Err()
}
