//go:build unix

package launcher

import (
	"bufio"
	"context"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestWrapperThatExitsFirstGetsAWarning(t *testing.T) {
	const program = `sh -c 'echo ready; exec sleep 600'`
	for name, c := range map[string]struct {
		script string
		signal Signal
		warns  bool
	}{
		"a wrapper":                {program + "; :", SignalCommand, true},
		"a wrapper that traps":     {"trap 'exit 0' TERM; " + program + " & wait", SignalCommand, true},
		"exec":                     {"exec " + program, SignalCommand, false},
		"the signal for the group": {program + "; :", SignalGroup, false},
		"the default":              {program + "; :", SignalWorker, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			output, input, err := os.Pipe()
			if err != nil {
				t.Fatal(err)
			}
			defer output.Close()
			defer input.Close()
			var log strings.Builder
			command := &Command{
				Args: []string{"/bin/sh", "-c", c.script}, Env: []string{"PATH=/usr/bin:/bin"}, Stdout: input, Stderr: io.Discard,
				StopTimeout: testtier.HangGuard, Signal: c.signal, Logger: slog.New(slog.NewTextHandler(&log, nil)),
			}
			ctx, stop := context.WithCancel(t.Context())
			go func() {
				defer stop()
				_, _ = bufio.NewReader(output).ReadString('\n')
			}()
			command.Run(ctx, &aetherv1.LauncherStatus_Start{Identity: ann}, func(Exit) {})
			if warned := strings.Contains(log.String(), "with exec"); warned != c.warns {
				t.Errorf("the log is %q", &log)
			}
		})
	}
}

func TestReplicaStartsWithoutATemporaryDirectory(t *testing.T) {
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	var log strings.Builder
	command := &Command{Args: []string{"/bin/sh", "-c", ":"}, Stdout: io.Discard, Stderr: io.Discard, StopTimeout: testtier.HangGuard, Logger: slog.New(slog.NewTextHandler(&log, nil))}
	var exit Exit
	command.Run(t.Context(), &aetherv1.LauncherStatus_Start{Identity: ann}, func(e Exit) { exit = e })
	if !exit.Success || !strings.Contains(log.String(), "set TMPDIR") {
		t.Errorf("the exit is %+v, and the log %q", exit, &log)
	}
}
