package cli

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

const demandTimeout = 5 * time.Second

// withDemand adds the demand of pools, for autoscalers, to the handler of a port that serves the metrics.
func (g *running) withDemand(others http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", others)
	mux.HandleFunc("GET /demand/{workspace}/{implementation}", g.serveDemand)
	return mux
}

// serveDemand fails if the demand is unknown, because a zero would stop the pool's workers.
func (g *running) serveDemand(w http.ResponseWriter, r *http.Request) {
	pool, err := address.TaskBroadcast(r.PathValue("workspace"), r.PathValue("implementation"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if !g.ready.Load() {
		http.Error(w, "the gateway is not ready", http.StatusServiceUnavailable)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), demandTimeout)
	defer cancel()
	demand, err := g.core.Load().Orchestration.Demand(ctx, pool)
	if err != nil {
		g.log.Warn("counting the demand of a pool failed", "pool", pool, "error", err)
		http.Error(w, "the demand cannot be counted now", http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(demand) // it fails only if the client has gone
}
