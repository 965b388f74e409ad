//go:build unix

package join

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// shell returns a server whose command is a script. It is ready when it has printed its process id.
func shell(t *testing.T, script string, o ServerOptions) (s *Server, pids chan int) {
	o.Command, o.Env = []string{"sh", "-c", script}, []string{"PATH=" + os.Getenv("PATH")}
	s, pids = NewServer(o), make(chan int, 8)
	s.attach = func(ctx context.Context, _ io.WriteCloser, stdout io.ReadCloser) error {
		defer context.AfterFunc(ctx, func() { stdout.Close() })()
		var pid int
		if _, err := fmt.Fscan(bufio.NewReader(stdout), &pid); err != nil {
			return err
		}
		pids <- pid
		return nil
	}
	t.Cleanup(s.Close)
	return s, pids
}

func acquire(t *testing.T, s *Server) (func(), error) {
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	return s.Acquire(ctx)
}

func TestAFailedStartSaysWhy(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{"exit 3": "EOF; the command ended (exit status 3)", "exec sleep 600": "not ready within 50ms"} {
		o := ServerOptions{}
		if script != "exit 3" {
			o.StartTimeout = 50 * time.Millisecond
		}
		s, _ := shell(t, script, o)
		if _, err := acquire(t, s); err == nil || !strings.Contains(err.Error(), want) || s.Running() {
			t.Errorf("%s: %v; want %q", script, err, want)
		}
	}
}

func TestACommandIsNotStartedOnAPortInUse(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	s := NewServer(ServerOptions{URL: &url.URL{Scheme: "http", Host: l.Addr().String()}, Command: []string{"true"}})
	defer s.Close()
	if _, err := acquire(t, s); err == nil || !strings.Contains(err.Error(), "another process listens") {
		t.Errorf("got %v", err)
	}
}

func TestWorkThatArrivesDuringAStopGetsANewProcess(t *testing.T) {
	t.Parallel()
	// The command ignores SIGTERM, so only SIGKILL ends it.
	s, pids := shell(t, `trap "" TERM; echo $$; exec sleep 600`, ServerOptions{Idle: time.Millisecond, StopTimeout: 100 * time.Millisecond})
	release, err := acquire(t, s)
	if err != nil || !s.Running() {
		t.Fatalf("running: %t, %v", s.Running(), err)
	}
	first := <-pids
	release()
	release()
	for deadline := time.Now().Add(testtier.HangGuard); s.Running(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the idle command was not stopped")
		}
	}
	if _, err := acquire(t, s); err != nil {
		t.Fatal(err)
	}
	second := <-pids
	if second == first || !errors.Is(syscall.Kill(first, 0), syscall.ESRCH) {
		t.Errorf("process %d runs beside process %d", first, second)
	}
	s.Close()
	if _, err := acquire(t, s); !errors.Is(err, errClosed) || !errors.Is(syscall.Kill(second, 0), syscall.ESRCH) {
		t.Errorf("after Close: %v, or the process still runs", err)
	}
}
