package streams_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// awaitHealth waits until health returns an error that contains text, or nil if text is empty.
func awaitHealth(t *testing.T, what string, health func() error, text string) {
	t.Helper()
	testwait.Eventually(t, what+" to report "+text, func() bool {
		err := health()
		if text == "" || err == nil {
			return text == "" && err == nil
		}
		return strings.Contains(err.Error(), text)
	})
}

// A writer is unhealthy while it is disconnected, and while its connection confirms nothing.
func TestWriterHealth(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupUnavailable(t, nil)
		awaitHealth(t, "a writer that cannot connect", f.Health, "refuse")
		f.m.Refuse(false)
		f.awaitConnection()
		awaitHealth(t, "a connected writer", f.Health, "")
		f.m.HoldConfirms(true)
		f.entry(1, "a1")
		if err := f.Health(); err != nil {
			t.Errorf("just after a send: %v", err)
		}
		f.clock.Advance(3 * time.Second)
		awaitHealth(t, "a writer without confirms", f.Health, "nothing has been confirmed for 3s")
		f.m.Refuse(true)
		f.Reset()
		awaitHealth(t, "a disconnected writer", f.Health, "connection is closed")
		f.m.Refuse(false)
		f.awaitConnection()
		awaitHealth(t, "a reconnected writer without a confirm", f.Health, "nothing has been confirmed")
		f.m.HoldConfirms(false)
		f.reconnect()
		f.flush()
		awaitHealth(t, "a writer whose entry is confirmed", f.Health, "")
	})
}

func TestTailHealth(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.First(), nil)
		awaitHealth(t, "a tail", f.Health, "")
		f.m.Refuse(true)
		f.m.Drop()
		awaitHealth(t, "a tail whose log is unavailable", f.Health, "connection is closed")
		f.clock.AdvanceUntil(t, time.Second, "an attempt", func() bool { return f.Health() != nil && strings.Contains(f.Health().Error(), "refuse") })
		f.m.Refuse(false)
		f.clock.AdvanceUntil(t, time.Second, "a connection", func() bool { return f.Health() == nil })
	})
}
