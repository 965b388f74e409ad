// Package clienttest runs a real gateway for a test, and connects clients to it.
//
//	g := clienttest.Start(t)
//	g.Connect(t, client.Task("demo", "worker"), myAgent.Configure)
//	alice := g.Connect(t, client.User("alice", "tab"))
//
// It links no server code. It starts the program that AETHER_TEST_GATEWAY names, or else bin/gateway
// beside the module's go.mod, or else gateway from the PATH.
package clienttest

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client/access"
	"github.com/aether-gateway/gateway/internal/base/input"
)

const (
	// patience limits each wait of this package.
	patience = time.Minute
	// shownLog is how many bytes of the gateway's log a failed test shows.
	shownLog = 4 << 10
)

// Gateway is a running `gateway dev` with free ports and an empty data directory.
type Gateway struct {
	// Addr is its gRPC address, and URL that of its HTTP port.
	Addr, URL string
	// Issuer signs its tokens.
	Issuer *access.Issuer

	program, dir string
	credentials  *sync.Map // the token or API key of each client; a pointer keeps the struct comparable
}

// Start runs a gateway until the test or its process ends. The flags are those of `gateway dev`, such as
// "--config", "gateway.yaml". The AETHER_ variables of the test's environment do not apply to it. A failed test
// shows the gateway's last warnings.
func Start(tb testing.TB, flags ...string) *Gateway {
	tb.Helper()
	program, err := findProgram()
	if err != nil {
		tb.Fatalf("clienttest: %v\nGet the program from a release's archive, or with `make build` in the gateway's repository. "+
			"Then name it in AETHER_TEST_GATEWAY, copy it to bin/gateway in your module, or add it to your PATH.", err)
	}
	dir, err := os.MkdirTemp("", "aether-") //nolint:usetesting // a data directory needs a short path
	check(tb, err)
	tb.Cleanup(func() { os.RemoveAll(dir) })
	g := &Gateway{program: program, dir: dir, credentials: new(sync.Map)}
	g.start(tb, flags)
	g.Issuer, err = access.New(access.Options{Addr: g.Addr, KeyFile: filepath.Join(dir, "aether-dev.hs256")})
	check(tb, err)
	return g
}

func (g *Gateway) start(tb testing.TB, flags []string) {
	tb.Helper()
	ctx, kill := context.WithCancel(context.WithoutCancel(tb.Context())) // the clients close first
	tb.Cleanup(kill)
	if t, ok := tb.(*testing.T); ok {
		if deadline, ok := t.Deadline(); ok { // a test that times out runs no cleanup
			timer := time.AfterFunc(time.Until(deadline)-100*time.Millisecond, kill)
			tb.Cleanup(func() { timer.Stop() })
		}
	}
	var log strings.Builder
	cmd := g.command(ctx, append([]string{"dev", "--grpc-addr=127.0.0.1:0", "--http-addr=127.0.0.1:0"}, flags...))
	cmd.Stderr = &log
	stdout, err := cmd.StdoutPipe()
	check(tb, err)
	check(tb, cmd.Start())
	tb.Cleanup(func() {
		kill()
		_ = cmd.Wait() // it was killed
		if text := g.shown(log.String()); tb.Failed() && text != "" {
			tb.Logf("the gateway's log ends with:\n%s", text)
		}
	})
	guard(tb, cmd.Process.Pid, g.dir) // its cleanup runs first, while the process id is still the gateway's
	defer time.AfterFunc(patience, kill).Stop()
	var httpAddr string
	if _, err := fmt.Fscanf(bufio.NewReader(stdout), "ready grpc=%s http=%s", &g.Addr, &httpAddr); err != nil {
		tb.Fatalf("clienttest: %s did not start: %v", g.program, err)
	}
	g.URL = "http://" + httpAddr
}

// shown returns the end of the gateway's output. Of a gateway that has started, it keeps only the log
// records, because the welcome text has tokens.
func (g *Gateway) shown(output string) string {
	if g.URL != "" {
		lines := slices.DeleteFunc(strings.Split(output, "\n"), func(line string) bool { return !strings.HasPrefix(line, "{") })
		output = strings.Join(lines, "\n")
	}
	return output[max(0, len(output)-shownLog):]
}

// Command runs a command of the program as this gateway's operator, such as "dead", "list", and
// returns its standard output. The test fails if the command does.
func (g *Gateway) Command(tb testing.TB, args ...string) string {
	tb.Helper()
	ctx, cancel := context.WithTimeout(tb.Context(), patience)
	defer cancel()
	var stderr strings.Builder
	cmd := g.command(ctx, args)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		tb.Fatalf("clienttest: gateway %s: %v\n%s", strings.Join(args, " "), err, &stderr)
	}
	return string(out)
}

func (g *Gateway) command(ctx context.Context, args []string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, g.program, args...)
	cmd.WaitDelay = 5 * time.Second
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "AETHER_") })
	cmd.Env = append(cmd.Env, "AETHER_DATA_DIR="+g.dir, "AETHER_OPS_ADDR=off", "AETHER_LOG_LEVEL=warn", "AETHER_LOG_FORMAT=json",
		"AETHER_AUTH_ISSUER=aether", "AETHER_AUTH_AUDIENCE=aether")
	return cmd
}

func findProgram() (string, error) {
	if named := os.Getenv("AETHER_TEST_GATEWAY"); named != "" {
		return exec.LookPath(named)
	}
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if input.Exists(filepath.Join(dir, "go.mod")) {
			if program, err := exec.LookPath(filepath.Join(dir, "bin", "gateway")); err == nil {
				return program, nil
			}
			break
		}
	}
	return exec.LookPath("gateway")
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatalf("clienttest: %v", err)
	}
}
