package app

import (
	"context"
	"log/slog"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// repeatInterval is the shortest time between two identical warnings in the log.
const repeatInterval = 10 * time.Second

// repeatFilter is a log handler that suppresses a warning or error if it logged an identical one in
// the last ten seconds. The next one that it logs carries the number suppressed.
type repeatFilter struct {
	slog.Handler
	context string // attributes and groups of the logger
	recent  *loglimit.Limiter
}

func newRepeatFilter(h slog.Handler) slog.Handler {
	return &repeatFilter{Handler: h, recent: &loglimit.Limiter{}}
}

func (q *repeatFilter) Handle(ctx context.Context, r slog.Record) error {
	if r.Level >= slog.LevelWarn {
		suppressed, ok := q.recent.Allow(loglimit.Rate{Every: repeatInterval}, r.Time, q.text(r))
		if !ok {
			return nil
		}
		if suppressed > 0 {
			r = r.Clone()
			r.AddAttrs(slog.Int("left_out", suppressed))
		}
	}
	return q.Handler.Handle(ctx, r)
}

// text returns a record's contents without its time.
func (q *repeatFilter) text(r slog.Record) string {
	var b strings.Builder
	b.WriteString(q.context + "\x00" + r.Level.String() + "\x00" + r.Message)
	r.Attrs(func(a slog.Attr) bool {
		b.WriteString("\x00" + a.String())
		return true
	})
	return b.String()
}

func (q *repeatFilter) WithAttrs(attrs []slog.Attr) slog.Handler {
	context := q.context
	for _, a := range attrs {
		context += "\x00" + a.String()
	}
	return &repeatFilter{q.Handler.WithAttrs(attrs), context, q.recent}
}

func (q *repeatFilter) WithGroup(name string) slog.Handler {
	return &repeatFilter{q.Handler.WithGroup(name), q.context + "\x00" + name, q.recent}
}
