package app

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"
)

const (
	// repeatInterval is the shortest time between two identical warnings in the log.
	repeatInterval = 10 * time.Second
	// maxRecentWarnings bounds the remembered warnings. At the limit all are forgotten, which costs
	// a few repeated lines.
	maxRecentWarnings = 256
)

// repeatFilter is a log handler that suppresses a warning or error if it logged an identical one in
// the last ten seconds. The next one that it logs carries the number suppressed.
type repeatFilter struct {
	slog.Handler
	context string // attributes and groups of the logger
	recent  *recentWarnings
}

// recentWarnings records when each warning was last logged. It is safe for concurrent use.
type recentWarnings struct {
	mu    sync.Mutex
	texts map[string]*recentWarning
}

type recentWarning struct {
	at         time.Time
	suppressed int
}

func newRepeatFilter(h slog.Handler) slog.Handler {
	return &repeatFilter{Handler: h, recent: &recentWarnings{texts: map[string]*recentWarning{}}}
}

func (q *repeatFilter) Handle(ctx context.Context, r slog.Record) error {
	if r.Level >= slog.LevelWarn {
		suppressed, ok := q.recent.admit(q.text(r), r.Time)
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

// admit reports whether a warning is to be logged now, and how often it was suppressed since it was
// last logged.
func (s *recentWarnings) admit(text string, at time.Time) (suppressed int, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	last, known := s.texts[text]
	switch {
	case known && at.Sub(last.at) < repeatInterval:
		last.suppressed++
		return 0, false
	case known:
		suppressed = last.suppressed
	case len(s.texts) >= maxRecentWarnings:
		clear(s.texts)
	}
	s.texts[text] = &recentWarning{at: at}
	return suppressed, true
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
