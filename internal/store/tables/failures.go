package tables

import (
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// An operation is logged when the database has rejected it failuresToLog times, each within failureMemory
// of the one before, and then once in each failureLogInterval.
const (
	failuresToLog      = 3
	failureMemory      = 2 * time.Hour // some jobs run once an hour
	failureLogInterval = time.Minute
)

// FailureLog reports statements that the database keeps rejecting. Many callers retry without a log
// line, which suits an outage but would hide a schema that does not fit. It is safe for concurrent use.
type FailureLog struct {
	// Log may be nil, to report nothing.
	Log *slog.Logger

	mu          sync.Mutex
	byOperation map[string]failures // bounded, because the code names the operations
	warnings    loglimit.Limiter
}

type failures struct {
	count int
	last  time.Time
}

// Rejected records that the database has rejected a statement of an operation. A success does not
// reset the count, because one operation has many statements.
func (l *FailureLog) Rejected(operation string, err error) {
	if l.Log == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	now, f := time.Now(), l.byOperation[operation]
	if now.Sub(f.last) > failureMemory {
		f.count = 0
	}
	f.count++
	f.last = now
	if l.byOperation == nil {
		l.byOperation = map[string]failures{}
	}
	l.byOperation[operation] = f
	if f.count < failuresToLog {
		return
	}
	_, due := l.warnings.Allow(loglimit.Rate{Every: failureLogInterval}, now, operation)
	if due {
		l.Log.Error("a database statement keeps failing", "operation", operation, "failures", f.count, "error", err)
	}
}
