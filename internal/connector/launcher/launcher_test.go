package launcher

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const startTime, idle = 2 * time.Second, time.Minute

// pool is a gateway whose replicas connect after startTime, and take one call each and no messages.
type pool struct {
	mu               sync.Mutex
	calls, messages  uint32
	activity         uint64
	broken, revoked  bool
	success          bool
	err              error
	started          map[string]time.Time
	alive            int
	exits            []*aetherv1.LauncherReport_Exit
	failure, changed string
	kill             chan struct{}
	wakes            chan struct{}
	reports, scans   int
	result           chan error
}

func (p *pool) LauncherWakes() <-chan struct{} { return p.wakes }

func (*pool) Err() error { return nil }

func (p *pool) ReportReplicas(_ context.Context, r *aetherv1.LauncherReport) (*aetherv1.LauncherStatus, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.reports++
	if p.err != nil {
		return nil, p.err
	}
	p.exits, p.failure = append(p.exits, r.GetExits()...), r.GetFailure()
	s := &aetherv1.LauncherStatus{QueuedTasks: p.calls, QueuedMessages: p.messages}
	for _, id := range r.GetRunning() {
		x := &aetherv1.LauncherStatus_Replica{Id: id, Ended: p.revoked && id == "0"}
		if time.Since(p.started[id]) >= startTime && !x.GetEnded() {
			x.Arrived, x.Online, x.Load, x.Activity = true, true, min(s.GetQueuedTasks(), 1), p.activity
			s.QueuedTasks -= x.GetLoad()
			s.Workers++
		}
		s.Replicas = append(s.Replicas, x)
	}
	if r.GetStart() {
		s.Start = &aetherv1.LauncherStatus_Start{Id: fmt.Sprint(len(p.started))}
		p.started[s.GetStart().GetId()] = time.Now()
		p.alive++
	}
	return s, nil
}

func (p *pool) process(ctx context.Context, _ *aetherv1.LauncherStatus_Start, exited func(Exit)) {
	var broken bool
	if p.with(func() { broken = p.broken }); !broken {
		select {
		case <-ctx.Done():
		case <-p.kill:
		}
	}
	exit := Exit{Cause: "cause", Output: "output"}
	p.with(func() { p.alive, exit.Success = p.alive-1, p.success })
	exited(exit)
}

func (p *pool) with(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f()
}

func (p *pool) reportedExits() (exits []*aetherv1.LauncherReport_Exit) {
	p.with(func() { exits = p.exits })
	return exits
}

func (p *pool) reportedFailure() (failure string) {
	p.with(func() { failure = p.failure })
	return failure
}

// expect checks the number of processes, and of starts so far, after a time.
func (p *pool) expect(t *testing.T, after time.Duration, alive, starts int) {
	t.Helper()
	time.Sleep(after)
	synctest.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.alive != alive || len(p.started) != starts {
		t.Fatalf("%d replicas after %d starts, want %d after %d", p.alive, len(p.started), alive, starts)
	}
}

func withLauncher(t *testing.T, least, most int, test func(*testing.T, *pool)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		p := &pool{started: map[string]time.Time{}, wakes: make(chan struct{}), kill: make(chan struct{}), result: make(chan error, 1)}
		o := Options{Gateway: p, Min: least, Max: most, Idle: idle, Process: p.process, Ready: func() {}, Logger: slog.New(slog.DiscardHandler)}
		o.Changed = func() (file string) {
			p.with(func() { file, p.changed, p.scans = p.changed, "", p.scans+1 })
			return file
		}
		go func() { p.result <- Run(t.Context(), o) }()
		p.expect(t, 2*idle, least, least)
		test(t, p)
	})
}

func TestReplicasGoFromZeroToTheMaximumAndBack(t *testing.T) {
	t.Parallel()
	withLauncher(t, 0, 3, func(t *testing.T, p *pool) {
		p.with(func() { p.calls = 1 })
		p.expect(t, reportEvery, 1, 1)
		p.expect(t, 2*idle, 1, 1)
		p.with(func() { p.calls = 100 })
		p.expect(t, reportEvery, 1, 1)
		p.expect(t, 2*(startTime+patience), 3, 3)
		p.expect(t, 2*idle, 3, 3)
		p.with(func() { p.calls = 0 })
		p.expect(t, idle-time.Second, 3, 3)
		p.with(func() { p.activity++ }) // work that began and ended between two reports
		p.expect(t, idle-time.Second, 3, 3)
		if p.expect(t, 2*time.Second, 0, 3); p.reportedFailure() != "" {
			t.Errorf("a drain counts as the failure %q", p.reportedFailure())
		}
	})
}

func TestKilledReplicaIsReportedAtOnceAndReplaced(t *testing.T) {
	t.Parallel()
	withLauncher(t, 0, 3, func(t *testing.T, p *pool) {
		p.with(func() { p.calls = 3 })
		p.expect(t, idle, 3, 3)
		p.kill <- struct{}{}
		if synctest.Wait(); len(p.reportedExits()) != 1 || p.reportedExits()[0].GetFailure() != "cause\noutput" {
			t.Fatalf("reported %v", p.reportedExits())
		}
		p.expect(t, patience, 3, 4)
	})
}

func TestFailingCommandRestartsWithBackoff(t *testing.T) {
	t.Parallel()
	withLauncher(t, 0, 3, func(t *testing.T, p *pool) {
		p.with(func() { p.calls, p.broken = 1, true })
		if p.expect(t, 5*time.Minute, 0, 17); p.reportedFailure() != "cause\noutput" {
			t.Errorf("the failure is %q", p.reportedFailure())
		}
		p.with(func() { p.broken = false })
		if p.expect(t, time.Minute, 1, 18); p.reportedFailure() != "" {
			t.Errorf("the failure %q outlives the repair", p.reportedFailure())
		}
	})
}

func TestSuccessfulExitSaysWhetherTheCommandNeverConnected(t *testing.T) {
	t.Parallel()
	for _, connected := range []bool{false, true} {
		withLauncher(t, 0, 1, func(t *testing.T, p *pool) {
			p.with(func() { p.calls, p.success = 1, true })
			if p.expect(t, reportEvery, 1, 1); connected {
				p.with(func() { p.started["0"] = time.Now().Add(-startTime) }) // no report has seen this
			}
			p.kill <- struct{}{}
			if synctest.Wait(); len(p.reportedExits()) != 1 || strings.Contains(p.reportedExits()[0].GetFailure(), "never connected") == connected {
				t.Errorf("connected: %v, reported %v", connected, p.reportedExits())
			}
		})
	}
}

func TestMessagesWithoutAHandlerKeepNoReplica(t *testing.T) {
	t.Parallel()
	withLauncher(t, 0, 3, func(t *testing.T, p *pool) {
		p.with(func() { p.messages = 5 })
		p.expect(t, 10*idle, 0, 1)
		p.with(func() { p.messages++ })
		p.expect(t, reportEvery, 1, 2)
	})
}

func TestReplicaWithoutATokenIsReplaced(t *testing.T) {
	t.Parallel()
	withLauncher(t, 1, 1, func(t *testing.T, p *pool) {
		p.with(func() { p.revoked = true })
		p.expect(t, exitWait+time.Second, 1, 2)
	})
}

func TestReplicasOutliveAnOutageButNotADenial(t *testing.T) {
	t.Parallel()
	withLauncher(t, 2, 2, func(t *testing.T, p *pool) {
		p.with(func() { p.err = io.EOF })
		p.kill <- struct{}{}
		p.expect(t, 2*idle, 1, 2)
		p.with(func() { p.err = nil })
		if p.expect(t, reportEvery, 2, 3); len(p.reportedExits()) != 1 {
			t.Errorf("reported %v", p.reportedExits())
		}
		p.with(func() { p.err = &client.Error{Code: client.CodePermissionDenied} })
		if p.expect(t, reportEvery, 0, 3); !errors.Is(<-p.result, p.err) {
			t.Error("Run does not return the denial")
		}
	})
}

func TestTailIsBoundedText(t *testing.T) {
	t.Parallel()
	last := &tail{next: io.Discard}
	fmt.Fprintln(last, strings.Repeat("line\n", 10_000)+"\xff secret")
	if got := last.lines("secret"); got != strings.Repeat("line\n", tailLines-1)+"? (hidden)" || len(last.kept) > tailBytes {
		t.Errorf("kept %d bytes, and returned %q", len(last.kept), got)
	}
}

func TestRequestsThatCrashReplicasCauseNoLongBackoff(t *testing.T) {
	t.Parallel()
	withLauncher(t, 0, 1, func(t *testing.T, p *pool) {
		p.with(func() { p.calls = 1 })
		for starts := 1; starts <= 15; starts++ {
			p.expect(t, 3*time.Second+startTime, 1, starts)
			p.kill <- struct{}{}
		}
	})
}

func TestEndlessWakeUpsCauseFewReportsAndNoScanOfFiles(t *testing.T) {
	t.Parallel()
	for replicas, want := range []int{10, 2} { // the second launcher is full
		withLauncher(t, replicas, 1, func(t *testing.T, p *pool) {
			p.with(func() { p.reports, p.scans = 0, 0 })
			for range 100 {
				select {
				case p.wakes <- struct{}{}:
				default:
				}
				p.expect(t, 10*time.Millisecond, replicas, replicas)
			}
			p.with(func() {
				if p.reports != want || p.scans != 2 {
					t.Errorf("%d reports and %d scans in a second, want %d and 2", p.reports, p.scans, want)
				}
			})
		})
	}
}
