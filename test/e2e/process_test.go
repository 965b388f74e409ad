package e2e

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// logsVariable names a directory that keeps the logs of all gateways.
const logsVariable = "AETHER_E2E_LOGS"

// process is a running gateway.
type process struct {
	*testservices.Child
	tb         testing.TB
	grpc, http string
	log        string // file with its standard error
}

// launch starts the program and waits for its ready line. The caller must call finish.
func launch(tb testing.TB, env []string, args ...string) *process {
	tb.Helper()
	dir := tb.TempDir()
	p := &process{tb: tb, log: filepath.Join(dir, "stderr")}
	var err error
	p.Child, err = testservices.StartChild(testservices.Command(dir, env, testservices.Gateway(tb), args...), p.log)
	check(tb, err)
	p.grpc, p.http, err = p.AwaitGateway()
	if err != nil {
		p.finish()
		tb.Fatal(err)
	}
	return p
}

// terminate asks the process to end, as a service manager does.
func (p *process) terminate() { p.Signal(syscall.SIGTERM) }

// awaitExit waits for the end of a terminated process, which must be clean.
func (p *process) awaitExit() {
	p.tb.Helper()
	if err := p.WaitAtMost(patience); err != nil {
		p.tb.Errorf("after SIGTERM: %v", err)
	}
}

// finish ends the process and reports its failures, especially data races.
func (p *process) finish() {
	p.Finish(p.tb)
	if _, extra, _ := strings.Cut(p.Stdout(), "\n"); extra != "" {
		p.tb.Errorf("more than one line on standard output: %q", extra)
	}
	if dir := os.Getenv(logsVariable); dir != "" {
		check(p.tb, os.WriteFile(filepath.Join(dir, fmt.Sprintf("%s.%d.log", p.tb.Name(), p.PID())), []byte(p.Log()), 0o600))
	}
}

// command runs the program to its end.
func command(env []string, args ...string) (stdout, stderr string, code int, err error) {
	program, err := testservices.BuildGateway()
	if err != nil {
		return "", "", 0, err
	}
	cmd := exec.Command(program, args...)
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "GORACE=atexit_sleep_ms=0"}, env...)
	var out, errs strings.Builder
	cmd.Stdout, cmd.Stderr = &out, &errs
	err = cmd.Run()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return out.String(), errs.String(), exit.ExitCode(), nil
	}
	return out.String(), errs.String(), 0, err
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
