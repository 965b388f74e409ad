package cli

import (
	"context"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
	"github.com/aether-gateway/gateway/internal/version"
)

// openTracer returns the tracer, or nil if tracing is off. A failure never keeps the gateway from
// serving.
func openTracer(ctx context.Context, cfg *config.Config, log *slog.Logger) *tracing.Tracer {
	if cfg.Tracing.Endpoint == "" {
		return nil
	}
	t, err := tracing.Open(ctx, tracing.Options{
		Endpoint: cfg.Tracing.Endpoint, OneIn: cfg.Tracing.OneIn, Instance: instanceID(cfg), Version: version.Version(),
		Failed: tracingFailed(log),
	})
	if err != nil {
		log.Error("tracing is disabled", "error", err)
		return nil
	}
	return t
}

// tracingFailed logs that spans cannot be sent, at most once a minute.
func tracingFailed(log *slog.Logger) func(error) {
	last := make(chan time.Time, 1)
	last <- time.Time{}
	return func(err error) {
		at := <-last
		if now := time.Now(); now.Sub(at) > time.Minute {
			at = now
			log.Warn("dropping spans: cannot export to tracing.endpoint", "error", err)
		}
		last <- at
	}
}
