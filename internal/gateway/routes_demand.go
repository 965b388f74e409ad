package gateway

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

const demandTimeout = 5 * time.Second

// WithDemand adds the demand of pools, for autoscalers, to the handler of a port that serves the metrics.
func (r *Routes) WithDemand(others http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", others)
	mux.HandleFunc("GET /demand/{workspace}/{implementation}", r.serveDemand)
	return mux
}

// serveDemand fails if the demand is unknown, because a zero would stop the pool's workers.
func (r *Routes) serveDemand(w http.ResponseWriter, request *http.Request) {
	pool, err := address.TaskBroadcast(request.PathValue("workspace"), request.PathValue("implementation"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	core := r.core.Load()
	if core == nil || !core.accepting() {
		http.Error(w, "the gateway is not ready", http.StatusServiceUnavailable)
		return
	}
	ctx, cancel := context.WithTimeout(request.Context(), demandTimeout)
	defer cancel()
	demand, err := core.Orchestration.Demand(ctx, pool)
	if err != nil {
		r.o.Logger.Warn("counting the demand of a pool failed", "pool", pool, "error", err)
		http.Error(w, "the demand cannot be counted now", http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(demand) // it fails only if the client has gone
}
