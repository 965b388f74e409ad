package app

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

const (
	// waitingLogInterval is how often a starting gateway logs what it waits for.
	waitingLogInterval = 5 * time.Second
	// retryPause is the delay between two attempts to reach a dependency.
	retryPause = time.Second
)

// dependency is a service that a starting gateway waits for.
type dependency struct {
	check string // the name of its line in /readyz
	title string
	Key   string // its configuration key
}

// The servers for which a start may wait.
var (
	onPostgres = dependency{"postgres", "PostgreSQL", "postgres.url"}
	onLog      = dependency{logCheck, "RabbitMQ", "rabbitmq.stream_url"}
	onRedis    = dependency{"redis", "Redis", "redis.url"}
	onFile     = dependency{logCheck, "the log", "data_dir"}
)

var errNotTried = errors.New("not checked yet")

// waits reports the dependencies that a starting gateway waits for, in the log and in /readyz. It
// is safe for concurrent use.
type waits struct {
	log *slog.Logger
	// partitions is the log, which has another name if it is embedded.
	partitions dependency

	mu    sync.Mutex
	state map[dependency]error // nil: available
	since map[dependency]time.Time

	warnings loglimit.Limiter
}

func newWaits(cfg *config.Config, log *slog.Logger) *waits {
	w := &waits{log: log, partitions: onFile, state: map[dependency]error{}, since: map[dependency]time.Time{}}
	if !cfg.EmbeddedStore() {
		w.state[onPostgres] = errNotTried
	}
	if cfg.EmbeddedLog() {
		return w
	}
	w.partitions = onLog
	w.state[onLog] = errNotTried
	if cfg.Redis.URL != "" {
		w.state[onRedis] = errNotTried
	}
	return w
}

// show gives each dependency a line in /readyz. The parts' own checks replace those later.
func (w *waits) show(h *ops.Health) {
	for _, d := range []dependency{onPostgres, onLog, onRedis} {
		if _, needed := w.state[d]; needed {
			h.Register(d.check, func(context.Context) error {
				w.mu.Lock()
				defer w.mu.Unlock()
				return w.state[d]
			})
		}
	}
}

// until calls try until it succeeds or fails with an error that is not transient. It reports the
// wait meanwhile.
func (w *waits) until(ctx context.Context, d dependency, try func() error, transient func(error) bool) error {
	for {
		err := try()
		if err == nil {
			w.have(d)
			return nil
		}
		if !transient(err) || ctx.Err() != nil {
			return err
		}
		w.report(d, err)
		if !delay.Sleep(ctx, retryPause) {
			return err
		}
	}
}

// report records that a dependency is unavailable, and logs that periodically.
func (w *waits) report(d dependency, reason error) {
	w.mu.Lock()
	now := time.Now()
	w.state[d] = reason
	began, again := w.since[d]
	if !again {
		began = now
		w.since[d] = now
	}
	w.mu.Unlock()
	_, due := w.warnings.Allow(loglimit.Rate{Every: waitingLogInterval}, now, d.Key)
	if due {
		// The elapsed time makes each line unique, so that none is suppressed.
		w.log.Warn("waiting for "+d.title, "key", d.Key, "waited", now.Sub(began).Round(time.Second), "reason", reason)
	}
}

// have records that a dependency is available.
func (w *waits) have(d dependency) {
	w.mu.Lock()
	w.state[d] = nil
	began, waited := w.since[d]
	delete(w.since, d)
	w.warnings.Forget(d.Key)
	w.mu.Unlock()
	if waited {
		w.log.Info(d.title+" is available", "waited", time.Since(began).Round(time.Second))
	}
}
