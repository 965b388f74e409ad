package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	cellLaunch = "launch"
	phaseBare  = "a bare start and connect"

	launchesPerRound = 8
	// launcherPoll is the interval of a launcher's reports. The messages of a round are spread evenly over it.
	launcherPoll = 500 * time.Millisecond
	// exitTime lets a process end before the next measurement.
	exitTime = 100 * time.Millisecond
)

const aboutLaunches = "`gateway run` starts one small Go program for each customer of a pattern, on `serve` with fsync. " +
	"The counts of a mailing include the periodic work of the gateway; those of a report exclude it."

// customerProgram builds the launched agent, on the SDK of the measured version.
var customerProgram = sync.OnceValues(func() (string, error) { return buildAgent("customer") })

// buildAgent builds the program in a folder of the benchmark, and returns its path.
func buildAgent(name string) (string, error) {
	root, err := productDir(context.Background())
	if err != nil {
		return "", err
	}
	path := filepath.Join(os.TempDir(), name)
	_, err = goOutput(exec.Command(filepath.Join(root, "scripts", "go.sh"), "build", "-C", filepath.Join(root, "bench"), "-buildvcs=false", "-o", path, "./"+name))
	return path, err
}

// customerName has the length that the agent prints.
func customerName(n int) string { return fmt.Sprintf("%06d", n) }

// letterTo returns a message of 4 KiB for a customer, which begins with its name.
func letterTo(name string) []byte { return fmt.Appendf(nil, "%-4096s", name) }

// awaitLine waits for a child's next line, which must have a prefix.
func awaitLine(prefix string) readiness {
	return func(ctx context.Context, c *child) error {
		line, err := c.nextLine(ctx, childStart)
		if err == nil && !strings.HasPrefix(line, prefix) {
			return fmt.Errorf("it printed %q instead of %q", line, prefix)
		}
		return err
	}
}

// startLauncher starts `gateway run` for all customers. Its output has their lines.
func (d *deployment) startLauncher(ctx context.Context, room int, flags ...string) (*child, error) {
	program, err := customerProgram()
	if err != nil {
		return nil, err
	}
	keys, err := auth.LoadKeyFiles(d.key)
	if err != nil {
		return nil, err
	}
	token, err := auth.Mint(keys.First(), auth.Claims{
		Kind: auth.KindOrchestrator, Workspaces: []string{workspace}, Impl: implementation, Spec: "launcher", ExpiresAt: time.Now().Add(tokenLife),
	})
	if err != nil {
		return nil, err
	}
	environ := []string{"AETHER_ADDR=" + d.gateways[d.system].addr, "AETHER_TOKEN=" + token}
	args := append([]string{"run", "--as", address("*"), "--replicas", fmt.Sprint("0..", room), "--", program}, flags...)
	return d.childUntil(ctx, awaitLine("running "), "launcher", environ, d.binary, args...)
}

// launchCell measures the time from a send to the handler of a stopped agent.
func launchCell(o options) cell {
	return inShortRounds(cell{
		Name: cellLaunch, Title: "a message to a stopped Go agent", Systems: []string{nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: fewRounds, setup: 3 * deployTime, takes: launchesPerRound * launcherPoll,
	}, prepareLaunches)
}

func prepareLaunches(ctx context.Context, d *deployment) (roundFunc, error) {
	sender, err := d.sdk.connect(ctx, "sender", func([]byte) {})
	if err != nil {
		return nil, err
	}
	d.cleanups = append(d.cleanups, func() { _ = sender.close(ctx) }) // it holds no work
	launcher, err := d.startLauncher(ctx, 16)
	if err != nil {
		return nil, err
	}
	customers := 0
	return func(ctx context.Context) (o outcome, err error) {
		var bare outcome
		for i := range time.Duration(launchesPerRound) {
			customers++
			name := customerName(customers)
			time.Sleep(i * launcherPoll / launchesPerRound)
			began := time.Now()
			if err := sender.send(ctx, name, letterTo(name)); err != nil {
				return o, err
			}
			if err := awaitLine("handled "+name)(ctx, launcher); err != nil {
				return o, fmt.Errorf("launch %s: %w", name, err)
			}
			o.First = append(o.First, time.Since(began))
			time.Sleep(exitTime)
			took, err := d.startBare(ctx, "bare-"+name)
			if err != nil {
				return o, err
			}
			bare.First = append(bare.First, took)
		}
		o.Messages, o.Phases = launchesPerRound, map[string]outcome{phaseBare: bare}
		return o, nil
	}, nil
}

// startBare returns the time in which the agent starts and connects without a launcher.
func (d *deployment) startBare(ctx context.Context, name string) (time.Duration, error) {
	program, err := customerProgram()
	if err != nil {
		return 0, err
	}
	cmd := exec.CommandContext(ctx, program, "-bare")
	cmd.Env = []string{"AETHER_ADDR=" + d.gateways[d.system].addr, "AETHER_TOKEN=" + d.token, "AETHER_IDENTITY=" + address(name)}
	var printed lastWrite
	cmd.Stdout, cmd.Stderr = &printed, os.Stderr
	began := time.Now()
	err = cmd.Run()
	return printed.at.Sub(began), err
}

// lastWrite is a writer that only keeps the time.
type lastWrite struct{ at time.Time }

func (w *lastWrite) Write(b []byte) (int, error) {
	w.at = time.Now()
	return len(b), nil
}

// ofPhase applies a figure to one phase of a round.
func ofPhase(name string, of func(*outcome) float64) func(*outcome) float64 {
	return func(round *outcome) float64 { return of(new(round.Phases[name])) }
}

func (r *report) launchTimes() []row {
	c, p50 := r.cell(cellLaunch), firstAfter(0.5)
	w := compare(c.Title+", until its handler, p50", "ms", r.rounds(cellLaunch, nameRabbitMQ, p50), phaseBare, r.rounds(cellLaunch, nameRabbitMQ, ofPhase(phaseBare, p50)))
	w.Target = c.judged(atMost(3))
	return []row{w}
}
