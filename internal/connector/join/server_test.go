//go:build unix

package join

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/url"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// shell returns a server whose command is a script. It is ready when it has printed its process id.
func shell(t *testing.T, script string, o ServerOptions) (s *Server, pids chan int) {
	o.Command, o.Env = []string{"/bin/sh", "-c", script}, []string{"PATH=/usr/bin:/bin"}
	s, pids = NewServer(o), make(chan int, 8)
	s.exitWait = testtier.HangGuard
	s.attach = func(ctx context.Context, _ io.WriteCloser, stdout io.ReadCloser) error {
		// An exit ends ctx too, but must show as the end of the output.
		defer context.AfterFunc(ctx, func() {
			if errors.Is(ctx.Err(), context.DeadlineExceeded) {
				stdout.Close()
			}
		})()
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
	fails := func(s *Server, want string) {
		t.Helper()
		if _, err := acquire(t, s); err == nil || !strings.HasSuffix(err.Error(), want) || s.Running() {
			t.Errorf("%q: %v; want %q", s.o.Command, err, want)
		}
	}
	s, _ := shell(t, "exec sleep 600", ServerOptions{StartTimeout: 50 * time.Millisecond})
	fails(s, "not ready within 50ms")

	// The handshake sees either the end of the output or the exit first.
	s, _ = shell(t, "exit 3", ServerOptions{})
	fails(s, "start: EOF; the command ended (exit status 3)")
	s, _ = shell(t, "exit 3", ServerOptions{})
	s.attach = func(ctx context.Context, _ io.WriteCloser, _ io.ReadCloser) error {
		<-ctx.Done()
		return ctx.Err()
	}
	fails(s, "start: the command ended (exit status 3)")
}

func TestACommandIsNotStartedOnAPortInUse(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	s := NewServer(ServerOptions{URL: &url.URL{Scheme: "http", Host: l.Addr().String()}, Command: []string{"/bin/sh", "-c", ":"}})
	defer s.Close()
	s.probeTimeout = testtier.HangGuard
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

func TestUnansweredCallIsLogged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		s := NewServer(ServerOptions{Logger: slog.New(slog.NewTextHandler(&log, nil))})
		s.CallWaiting("fast")()
		defer s.CallWaiting("slow", "tool", "search")()
		time.Sleep(quietCall)
		synctest.Wait()
		if got := log.String(); !strings.Contains(got, "tool=search task=slow") || strings.Contains(got, "fast") {
			t.Errorf("the log has %q, want only the slow call", got)
		}
	})
}
