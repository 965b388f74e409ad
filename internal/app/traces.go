package app

import (
	"context"
	"log/slog"
	"os"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
)

// openTracer returns the tracer, or nil if tracing is off. A failure never keeps the gateway from
// serving.
func openTracer(ctx context.Context, cfg *config.Config, log *slog.Logger) *tracing.Tracer {
	// The library reads the process's environment, so this function does too.
	to, err := TraceDestination(cfg, os.Getenv)
	var t *tracing.Tracer
	if to.Endpoint != "" {
		t, err = tracing.Open(ctx, tracing.Options{
			Endpoint: to.Endpoint, HTTP: to.HTTP, Instance: instanceID(cfg), Version: version.Version(), Failed: tracingFailed(log),
			OneIn: cfg.Tracing.OneIn, CallsOneIn: cfg.Tracing.CallsOneIn,
			StandardSampler: os.Getenv("OTEL_TRACES_SAMPLER") != "" && !cfg.IsSet("tracing.one_in") && !cfg.IsSet("tracing.calls_one_in"),
		})
	}
	if err != nil {
		log.Error("tracing is disabled", "error", err)
		return nil
	}
	return t
}

// TraceDestination returns the collector of tracing.endpoint, or else that of the OTEL_ variables.
func TraceDestination(cfg *config.Config, getenv func(string) string) (tracing.Destination, error) {
	if cfg.Tracing.Endpoint != "" {
		return tracing.FromURL(cfg.Tracing.Endpoint)
	}
	return tracing.FromEnvironment(getenv)
}

// tracingFailed logs that spans cannot be sent, at most once a minute.
func tracingFailed(log *slog.Logger) func(error) {
	var warnings loglimit.Limiter
	return func(err error) {
		_, due := warnings.Allow(loglimit.Rate{Every: time.Minute}, time.Now())
		if due {
			log.Warn("dropping spans: cannot export to the collector", "error", err)
		}
	}
}
