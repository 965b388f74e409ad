//go:build integration

package triggers_test

import (
	"bytes"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// logLines counts the log's lines that contain a text.
type logLines struct {
	atomic.Int64
	with string
}

func (w *logLines) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(w.with)) {
		w.Add(1)
	}
	return len(line), nil
}

func TestADotInAnIDWarnsOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		warnings := logLines{with: "has a dot"}
		o := world.Options{Settings: settings{"triggers": trigger("filter: order.*.paid")}, Logger: slog.New(slog.NewTextHandler(&warnings, nil))}
		s := &shop{t: t, ctx: t.Context(), World: world.New(t, o)}
		s.sender = s.connect(client.Agent("w", "shop", "1"))
		for _, step := range []struct {
			subject  string
			warnings int64
		}{{"order.7.paid", 0}, {"order.2026.17.packed", 0}, {"order.2026.17.paid", 1}, {"order.2026.18.paid", 1}} {
			s.send(step.subject, "x")
			s.expect()
			if got := warnings.Load(); got != step.warnings {
				t.Errorf("after %s, the log has %d warnings, want %d", step.subject, got, step.warnings)
			}
		}
	})
}

func TestAFloatingPointKeyWarnsOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		warnings := logLines{with: "floating-point"}
		o := world.Options{Settings: settings{"triggers": trigger("key: /id")}, Logger: slog.New(slog.NewTextHandler(&warnings, nil))}
		s := &shop{t: t, ctx: t.Context(), World: world.New(t, o)}
		s.sender = s.connect(client.Agent("w", "shop", "1"))
		for _, step := range []struct {
			id       string
			warnings int64
		}{{"77", 0}, {`"2026.17"`, 0}, {`"12e45"`, 0}, {"77.0", 1}, {"78.0", 1}} {
			s.send("order", `{"id":`+step.id+`}`)
			s.expect()
			if got := warnings.Load(); got != step.warnings {
				t.Errorf("after %s, the log has %d warnings, want %d", step.id, got, step.warnings)
			}
		}
	})
}
