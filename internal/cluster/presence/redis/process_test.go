//go:build integration

package redis

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// childEnv makes the test binary a gateway that holds one lease.
const childEnv = "PRESENCE_TEST_CHILD"

type printingHandler struct{ presencetest.Handler }

func (*printingHandler) Lost(lease presence.Lease, reason error) {
	fmt.Println("lost", lease.SessionID, errors.Is(reason, presence.ErrFenced), errors.Is(reason, presence.ErrSuperseded))
}

// child answers each line of its input with whether its lease is lost.
func child(url string) int {
	p, err := New(Options{URL: url, Instance: "child"})
	if err == nil {
		err = p.Start(context.Background(), &printingHandler{})
	}
	var lease presence.Lease
	for err == nil && lease.Epoch == 0 {
		lease, err = p.Acquire(context.Background(), "one", "agent::x")
	}
	if err != nil {
		fmt.Println("failed:", err)
		return 1
	}
	fmt.Println("held")
	in := bufio.NewScanner(os.Stdin)
	for in.Scan() {
		fmt.Println(in.Text(), lease.Lost())
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if p.Close(ctx) != nil {
		return 1
	}
	return 0
}

// realtime returns a gateway with real clocks and heartbeats.
func (w *world) realtime(name string) (*Presence, *presencetest.Handler) {
	w.t.Helper()
	p, err := New(Options{URL: w.server.URL(), Instance: name})
	if err != nil {
		w.t.Fatal(err)
	}
	h := &presencetest.Handler{}
	if err := p.Start(w.t.Context(), h); err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		p.Close(ctx)
	})
	return p, h
}

// skipGrace lets a new Redis grant leases at once.
func (w *world) skipGrace() {
	w.t.Helper()
	if err := w.raw.HSet(w.t.Context(), "{aether}:0:inc", "until", 0).Err(); err != nil {
		w.t.Fatal(err)
	}
}

// A real process is suspended past the TTL, and another gateway gets its lease. When the process
// continues, its first check finds the lease lost. Delivery rule L2.
func TestProcessStopped(t *testing.T) {
	t.Parallel()
	w := setup(t)
	b, _ := w.realtime("b")
	w.skipGrace()

	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), childEnv+"="+w.server.URL())
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	child := testservices.Background(t, cmd)
	lines := bufio.NewScanner(out)
	next := func() string {
		if !lines.Scan() {
			t.Fatalf("the process has ended: %v", child.Wait())
		}
		return lines.Text()
	}
	if got := next(); got != "held" {
		t.Fatalf("got %q", got)
	}
	io.WriteString(in, "a\n")
	if got := next(); got != "a false" {
		t.Fatalf("got %q", got)
	}
	child.Signal(syscall.SIGSTOP)
	testwait.Eventually(t, "the lease is free", func() bool {
		_, err := b.Acquire(t.Context(), newID(), "agent::x")
		if err != nil && !errors.Is(err, presence.ErrHeld) {
			t.Fatal(err)
		}
		return err == nil
	})
	io.WriteString(in, "b\nc\n") // the child reads this as soon as it continues
	child.Signal(syscall.SIGCONT)
	reported := false
	for answers := 0; answers < 2 || !reported; {
		switch line := next(); {
		case strings.HasPrefix(line, "lost one"):
			reported = true
		case line == "b true", line == "c true":
			answers++
		default:
			t.Fatalf("got %q", line)
		}
	}
	in.Close()
	if err := child.Wait(); err != nil {
		t.Error(err)
	}
}
