//go:build release

package testservices

import (
	"testing"
	"time"
)

func TestBrokerFaults(t *testing.T) {
	t.Parallel()
	b := NewBroker(t)
	publish(t, b, "kept")
	pid := b.PID()

	b.Kill()
	if dial(b.StreamPort()) == nil {
		t.Error("the stream port is open after Kill")
	}
	began := time.Now()
	b.Start()
	t.Logf("up again after %v", time.Since(began))
	if b.PID() == pid {
		t.Error("the same process id after Start")
	}
	b.AwaitStreams("kept")
	if err := tryPublish(b.URL(), "kept"); err != nil {
		t.Errorf("a stream that is served takes nothing: %v", err)
	}

	b.Stop()
	if got := state(b.PID()); got != 'T' {
		t.Errorf("state %c after Stop, want T", got)
	}
	b.Cont()
	publish(t, b, "kept")

	b.Stop() // cleaning up a stopped node must not hang
}
