package agent

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// unknownWork logs the tasks and jobs of a pool that fail for lack of a handler. It is safe for concurrent use.
type unknownWork struct {
	log      *slog.Logger // nil stands for the default logger
	warnings loglimit.Limiter
}

// suggestRetry names [Agent.RetryUnknown], at most once in ten minutes for each kind of work.
func (u *unknownWork) suggestRetry(kind string, fields ...any) {
	_, due := u.warnings.Allow(loglimit.Rate{Every: 10 * time.Minute}, time.Now(), kind)
	if due {
		cmp.Or(u.log, slog.Default()).Warn("no handler takes a "+kind+" of the pool, so it gets no further attempt; "+
			"to leave such work to newer workers during a deploy, set Agent.RetryUnknown", fields...)
	}
}
