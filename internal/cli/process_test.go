//go:build integration

package cli

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// process is a gateway that runs in the test's process, as main would run it.
type process struct {
	grpc, http string
	signals    chan os.Signal
	stdout     *bufio.Reader
	stderr     *buffer
	exit       chan int
	rest       chan string // standard output after the first line
}

// launch runs a serving command and waits until it is ready. The test's cleanup stops it.
func launch(t *testing.T, environ []string, args ...string) *process {
	t.Helper()
	g := begin(t, environ, args...)
	g.await(t)
	return g
}

// begin starts a serving command without waiting.
func begin(t *testing.T, environ []string, args ...string) *process {
	t.Helper()
	r, w := io.Pipe()
	g := &process{
		signals: make(chan os.Signal), stderr: &buffer{}, exit: make(chan int, 1), rest: make(chan string, 1), stdout: bufio.NewReader(r),
	}
	go func() {
		code := run(args, &program{stdin: strings.NewReader(""), stdout: w, stderr: g.stderr, environ: environ, signals: g.signals, defaultTimeout: testtier.HangGuard})
		_ = w.Close()
		g.exit <- code
	}()
	return g
}

// await waits for the ready line.
func (g *process) await(t *testing.T) {
	t.Helper()
	line, err := g.stdout.ReadString('\n')
	if err != nil {
		t.Fatalf("exit %d before it was ready\n%s", <-g.exit, g.stderr)
	}
	if n, err := fmt.Sscanf(line, "ready grpc=%s http=%s\n", &g.grpc, &g.http); n != 2 {
		t.Fatalf("the first line is %q: %v", line, err)
	}
	go func() {
		rest, _ := io.ReadAll(g.stdout)
		g.rest <- string(rest)
	}()
	t.Cleanup(func() { g.stop(t) })
}

// launchDev runs dev on free ports.
func launchDev(t *testing.T, dir string, args ...string) *process {
	t.Helper()
	return launch(t, nil, append([]string{"dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"}, args...)...)
}

// stop sends SIGTERM and checks that the process exits cleanly.
func (g *process) stop(t *testing.T) {
	t.Helper()
	if g.exit == nil {
		return
	}
	select {
	case g.signals <- syscall.SIGTERM:
	case code := <-g.exit:
		t.Fatalf("the gateway had already exited: exit %d\n%s", code, g.stderr)
	}
	select {
	case code := <-g.exit:
		if code != 0 {
			t.Errorf("exit %d\n%s", code, g.stderr)
		}
	case <-time.After(testtier.HangGuard):
		t.Fatalf("the gateway does not exit\n%s", g.stderr)
	}
	g.exit = nil
	if rest := <-g.rest; rest != "" {
		t.Errorf("more than one line on standard output: %q", rest)
	}
}

// buffer is a bytes.Buffer that is safe for concurrent use, and that can wait for a text.
type buffer struct {
	mu   sync.Mutex
	b    bytes.Buffer
	more chan struct{}
}

func (b *buffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.more != nil {
		close(b.more)
		b.more = nil
	}
	return b.b.Write(p)
}

func (b *buffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.b.String()
}

// wait waits until the text has been written.
func (b *buffer) wait(t *testing.T, text string) {
	t.Helper()
	timeout := time.After(testtier.HangGuard)
	for {
		b.mu.Lock()
		found := strings.Contains(b.b.String(), text)
		if b.more == nil {
			b.more = make(chan struct{})
		}
		more := b.more
		b.mu.Unlock()
		if found {
			return
		}
		select {
		case <-more:
		case <-timeout:
			t.Fatalf("%q was not written:\n%s", text, b)
		}
	}
}
